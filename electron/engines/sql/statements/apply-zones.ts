/**
 * DuckDB ignores the offset or the zone in a text that it converts to a timestamp without a zone, a date or a time. The syntax tree shows
 * where that can happen, and `DESCRIBE` tells the types there without reading a row. Such a text is converted to UTC first.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { applyZonesInReaders, toZonedName } from '../files/reader-zones.ts'
import { parseQuery } from './query-tree.ts'
import { allNodes, listOperands, listResults, type SyntaxNode } from './syntax-tree.ts'
import { printEdited, type TreeEdit, testTypes } from './tree-edits.ts'

/** A time that is followed by an offset other than zero, or by the name of a zone other than UTC. */
const ZONED_TIME = /^\s*\d{4}[-/]\d\d?[-/]\d\d?[T ]+\d\d?:[\d:.]+(\s*[+-][0:]*[1-9]|\s+(?!UTC\s*$)[a-z])/i
const TYPES_WITHOUT_ZONE = "'TIMESTAMP', 'TIMESTAMP_S', 'TIMESTAMP_MS', 'TIMESTAMP_NS'"
/** A text that is only a time of day stays as it is. */
const TEXT_IN_UTC = `coalesce(TRY_CAST(trim(x::VARCHAR, '"') AS TIMESTAMPTZ)::TIMESTAMP::VARCHAR, trim(x::VARCHAR, '"'))`
const TYPE_WITHOUT_ZONE = /^(?:date|datetime|timestamp(?:_[mnu]?s)?)$/i
/** These take each argument as a text. */
const TEXT_FUNCTION = /^(?:\|\||concat\w*|format|printf|row|struct_pack|json_\w+)$/i

/** Returns the query itself if it needs no change. */
export async function applyZones(connection: DuckDBConnection, written: string): Promise<string> {
  if (!/\btime|\bdate|\d:\d/i.test(written)) return written
  const query = await applyZonesInReaders(connection, written)
  const tree = await parseQuery(connection, query)
  const nodes = allNodes(tree)
  const hasType = (operands: readonly SyntaxNode[], types: string) =>
    testTypes(connection, tree, { operands, condition: `typeof(x) IN (${types})` })
  const edits = new Map<SyntaxNode, TreeEdit>()
  const convertLiteral = async (node: SyntaxNode) => {
    const text = node.literal?.text ?? ''
    // TIMESTAMPTZ_NS ends with the year 2262.
    const type = /\.\d{7}/.test(text) ? 'TIMESTAMPTZ_NS' : 'TIMESTAMPTZ'
    // DuckDB reports an invalid time when the statement runs.
    const sql = `SELECT TRY_CAST(${quoteStringLiteral(text)} AS ${type})::VARCHAR`
    const inUtc = (await connection.runAndReadAll(sql)).getRows()[0]?.[0]
    if (typeof inUtc === 'string') edits.set(node, { sql: quoteStringLiteral(inUtc) })
  }
  const isComputed = (node: SyntaxNode) => node.literal === undefined
  for (const node of nodes) {
    const { child = {}, type_expr: type } = node
    if (isCastWithoutZone(node)) {
      const [cast, zoned] = [
        node.try_cast ? 'TRY_CAST' : 'CAST',
        /ns$/i.test(type?.type_name ?? '') ? '_NS' : '',
      ]
      if (isZonedTime(child)) await convertLiteral(child)
      else if (isComputed(child) && (await hasType([child], "'VARCHAR', 'JSON'")))
        edits.set(child, { sql: `${cast}(trim(x::VARCHAR, '"') AS TIMESTAMPTZ${zoned})` })
    } else if (/^(?:date|time)$/i.test(type?.type_name ?? '')) {
      if (isZonedTime(child)) await convertLiteral(child)
      else if (isComputed(child) && (await hasType([child], "'VARCHAR', 'JSON'")))
        edits.set(child, { sql: TEXT_IN_UTC })
      else if (isComputed(child) && (await hasType([child], "'TIMESTAMP WITH TIME ZONE'")))
        edits.set(child, { sql: 'x::TIMESTAMP' })
    } else if (
      type !== undefined &&
      allNodes(type).some(({ type_name: name = '' }) => TYPE_WITHOUT_ZONE.test(name))
    ) {
      const condition = "regexp_matches(typeof(x), 'VARCHAR|JSON')"
      const zonedCast = { ...node, alias: '', type_expr: addZones(type) }
      if (
        child.literal !== undefined ||
        (await testTypes(connection, tree, { operands: [child], condition }))
      )
        edits.set(node, { sql: 'x', operand: { ...node, child: zonedCast } })
    } else if (!TEXT_FUNCTION.test(node.function_name ?? '')) {
      const operands = [...listOperands(node), ...listResults(node)]
      const literals = operands.filter(isZonedTime)
      const subquery =
        node.subquery_type === 'ANY' && isZonedTime(child) ? node.subquery?.node.select_list : undefined
      if (subquery && (await hasType(subquery, TYPES_WITHOUT_ZONE))) await convertLiteral(child)
      if (literals.length > 0 && (await hasType(operands.filter(isComputed), TYPES_WITHOUT_ZONE)))
        for (const literal of literals) await convertLiteral(literal)
    }
  }
  return edits.size === 0 ? query : printEdited(connection, tree, edits)
}

export function isCastWithoutZone({ type_expr: type }: SyntaxNode): boolean {
  return /^(?:datetime|timestamp(?:_[mnu]?s)?)$/i.test(type?.type_name ?? '')
}

/** Returns a list, struct or map type whose times have a zone. */
function addZones(type: SyntaxNode): SyntaxNode {
  const { type_name: name = '', children } = type
  if (!TYPE_WITHOUT_ZONE.test(name)) return children ? { ...type, children: children.map(addZones) } : type
  const zonedName = toZonedName(name)
  return { ...type, type_name: zonedName, qualified_name: { path: [zonedName] } }
}

function isZonedTime({ literal }: SyntaxNode): boolean {
  return literal?.kind === 'STRING' && ZONED_TIME.test(literal.text ?? '')
}
