/**
 * DuckDB ignores the offset or the zone in a text that it converts to TIMESTAMP. It would compare
 * `_timestamp > '2024-01-01T02:00:00+02:00'` with 02:00 UTC.
 */
import { quoteIdentifier, quoteStringLiteral, type SqlSpan } from '#contract/logic/sql/sql-text'
import { byteToCharOffset } from './edited-text.ts'
import { allNodes, type SyntaxNode } from './syntax-tree.ts'

/** A time that is followed by an offset other than zero, or by the name of a zone other than UTC. */
export const ZONED_TIME =
  /^\s*\d{4}[-/]\d\d?[-/]\d\d?[T ]+\d\d?:[\d:.]+(\s*[+-][0:]*[1-9]|\s+(?!UTC\s*$)[a-z])/i

/** Returns the edits that convert such a text to UTC, if the statement compares it with a column of timestamps. */
export function convertZonedTimes(root: SyntaxNode, text: string): SqlSpan[] {
  // The parser copies some expressions, such as the operand of CASE.
  const editByStart = new Map<number, SqlSpan>()
  for (const node of allNodes(root)) {
    if (!String(node.type).startsWith('COMPARE_')) continue
    const operands = node.children ?? [node.left, node.right, node.input, node.lower, node.upper]
    // All operands of BETWEEN and IN get one type, so the type of one column is not enough.
    const typedOperands = operands.filter((operand) => operand !== undefined && operand.literal === undefined)
    const columns = typedOperands.flatMap(
      (operand) => operand?.column_names?.map(quoteIdentifier).join('.') ?? [],
    )
    if (columns.length === 0 || columns.length < typedOperands.length) continue
    const column = `coalesce(${columns.join(', ')})`
    for (const operand of operands) {
      const { literal, query_location: location = 0, query_location_length: length = 0 } = operand ?? {}
      if (literal?.kind !== 'STRING' || !ZONED_TIME.test(literal.text ?? '')) continue
      const start = byteToCharOffset(text, location)
      const end = byteToCharOffset(text, location + length)
      editByStart.set(start, { start, end, text: buildConversion(literal.text ?? '', column) })
    }
  }
  return [...editByStart.values()]
}

/** The type of the column is unknown until DuckDB binds the statement, and a text column needs the original text. */
function buildConversion(time: string, column: string): string {
  const literal = quoteStringLiteral(time)
  // TIMESTAMPTZ_NS ends with the year 2262.
  const type = /\.\d{7}/.test(time) ? 'TIMESTAMPTZ_NS' : 'TIMESTAMPTZ'
  return ` cast_to_type(if(typeof(${column}) LIKE 'TIMESTAMP%', ${literal}::${type}::VARCHAR, ${literal}), ${column}) `
}
