/**
 * DuckDB ignores the offset or the zone in a text that it converts to a timestamp without a zone. The syntax tree shows
 * where that can happen, and `DESCRIBE` tells the types there without reading a row.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base/logger'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes, listOperands, type SyntaxNode } from './syntax-tree.ts'
import { ZONED_TIME } from './zoned-times.ts'

const TYPE_WITHOUT_ZONE = /^(datetime|timestamp(_[mnu]?s)?)$/i
const MARK = 'loupe_type'
const REMEDY = 'To apply it, cast the text to TIMESTAMPTZ or TIMESTAMPTZ_NS.'

/** `query` has succeeded on `connection`. It does not run again. */
export async function warnOfIgnoredZones(connection: DuckDBConnection, query: string): Promise<Caveat[]> {
  if (!/\btimestamp|datetime|\d:\d/i.test(query)) return []
  const tree: object = await parseQuery(connection, query)
  const nodes = allNodes(tree)
  /** Binds a copy in which each operand is wrapped in an expression that fails for these types. */
  const hasType = async (operands: readonly SyntaxNode[], types: string) => {
    if (operands.length === 0) return false
    const probe = `SELECT if(struct_extract({a: true}, if(typeof(x) IN (${types}), '${MARK}', 'a')), x, x)`
    const [template = {}] = allNodes(await parseQuery(connection, probe)).flatMap(
      (node) => node.select_list ?? [],
    )
    const wrap = (operand: SyntaxNode) =>
      replaceNodes(template, (part) => (part.column_names?.[0] === 'x' ? copy(operand) : null))
    const copy = (root: SyntaxNode): SyntaxNode =>
      replaceNodes(root, (node) => (node !== root && operands.includes(node) ? wrap(node) : null))
    const text = await printQuery(connection, copy(tree))
    return (await connection.run(`DESCRIBE FROM (${text})`).then(() => '', describeError)).includes(MARK)
  }
  const castOperands = nodes.flatMap(({ child, type_expr: type }) =>
    child !== undefined && TYPE_WITHOUT_ZONE.test(type?.type_name ?? '') ? child : [],
  )
  const isComputed = (node: SyntaxNode) => node.literal === undefined
  const besideZonedTimes = nodes.map(listOperands).filter((operands) => operands.some(isZonedTime))
  const typesWithoutZone = "'TIMESTAMP', 'TIMESTAMP_S', 'TIMESTAMP_MS', 'TIMESTAMP_NS'"
  if (
    castOperands.some(isZonedTime) ||
    (await hasType(besideZonedTimes.flat().filter(isComputed), typesWithoutZone))
  )
    return [
      approximate(
        'ignored',
        `DuckDB ignored the offset or the zone of a text that it converted to TIMESTAMP. ${REMEDY}`,
      ),
    ]
  return (await hasType(castOperands.filter(isComputed), "'VARCHAR', 'JSON'"))
    ? [advice(`If a text has an offset or a zone, a cast to TIMESTAMP ignores it. ${REMEDY}`, 'ignored')]
    : []
}

function isZonedTime({ literal }: SyntaxNode): boolean {
  return literal?.kind === 'STRING' && ZONED_TIME.test(literal.text ?? '')
}

/** `replace` returns the replacement of a node, or null to keep it. */
function replaceNodes(root: SyntaxNode, replace: (node: SyntaxNode) => SyntaxNode | null): SyntaxNode {
  const json = JSON.stringify(root, (_, value: SyntaxNode | null) => value && (replace(value) ?? value))
  return JSON.parse(json) as SyntaxNode // safe: a copy of a node
}
