/**
 * DuckDB ignores the offset or the zone in a text that it converts to a timestamp without a zone. Only the values show
 * whether that happens, so Loupe runs a copy of the statement in which such a conversion fails.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { quoteStringLiteral } from '#contract/logic/sql-text'
import { allNodes, type SyntaxNode } from './syntax-tree.ts'
import { ZONED_TIME } from './zoned-times.ts'

const TYPE_WITHOUT_ZONE = /^(datetime|timestamp(_[mnu]?s)?)$/i
const MARK = 'loupe_zone'
/** The error for this text says whether DuckDB converts it to a type without a zone. */
const INVALID_TIME = `2000-01-01 00:00:00+${MARK}`
const INVALID_TIME_ERROR = new RegExp(`${MARK}\\W+(has a timestamp that is not UTC|to INT64)`)

/** In the following expressions, `x` is the operand of a cast. */
const IS_TEXT = "typeof(x) IN ('VARCHAR', 'JSON')"
const TEXT = `trim(x::VARCHAR, '"')`
/** Fails before any row is read. */
const REJECT_TEXT = `if(struct_extract({a: true}, if(${IS_TEXT}, '${MARK}', 'a')), x, x)`
const REJECT_ZONE = `if(${IS_TEXT} AND regexp_matches(${TEXT}, ':[\\d.]+(\\s*[+-][0:]*[1-9]|\\s+[a-zA-Z])')
  AND TRY_CAST(${TEXT} AS TIMESTAMP) IS DISTINCT FROM TRY_CAST(${TEXT} AS TIMESTAMPTZ), error('${MARK}'), x)`

const READ_ALL = 'SELECT max(hash(COLUMNS(*)))'
const WARNING =
  'DuckDB ignored the offset or the zone of a text that it converted to TIMESTAMP. To apply it, cast the text to TIMESTAMPTZ or TIMESTAMPTZ_NS.'

/** Returns the replacement of a node, or null to keep it. */
type Replace = (node: SyntaxNode) => SyntaxNode | null

/** `query` has succeeded on `connection`. It runs again only if it casts text to a timestamp, or contains a zoned time. */
export async function warnOfIgnoredZones(connection: DuckDBConnection, query: string): Promise<string[]> {
  if (!/\btimestamp|datetime|\d:\d/i.test(query)) return []
  const tree = await parse(connection, query)
  /** Returns the error of a copy with replaced nodes. Returns '' if it has none, or if no node is replaced. */
  const findError = async (prefix: string, replace: Replace) => {
    if (!allNodes(tree).some(replace)) return ''
    const error = await callFunction(
      connection,
      'json_deserialize_sql',
      JSON.stringify(replaceNodes(tree, replace)),
    )
      .then((text) => connection.run(`${prefix} FROM (${text})`))
      .then(() => '', describeError)
    if (/INTERRUPT|Interrupted/.test(error)) throw new AppError('cancelled', 'The query was stopped.')
    return error
  }
  const failsInCasts = async (prefix: string, expression: string) => {
    const [template = {}] = allNodes(await parse(connection, `SELECT ${expression}`)).flatMap(
      (node) => node.select_list ?? [],
    )
    return (await findError(prefix, (node) => wrapCastOperand(node, template))).includes(MARK)
  }
  const isIgnored =
    INVALID_TIME_ERROR.test(await findError(READ_ALL, replaceZonedTime)) ||
    ((await failsInCasts('DESCRIBE', REJECT_TEXT)) && (await failsInCasts(READ_ALL, REJECT_ZONE)))
  return isIgnored ? [WARNING] : []
}

function replaceZonedTime(node: SyntaxNode): SyntaxNode | null {
  return node.literal?.kind === 'STRING' && ZONED_TIME.test(node.literal.text ?? '')
    ? { ...node, literal: { ...node.literal, text: INVALID_TIME } }
    : null
}

function wrapCastOperand(node: SyntaxNode, template: SyntaxNode): SyntaxNode | null {
  const { child, type_expr: type } = node
  // TRY would hide the error.
  if (node.type === 'OPERATOR_TRY') return node.children?.[0] ?? null
  return child !== undefined && TYPE_WITHOUT_ZONE.test(type?.type_name ?? '')
    ? {
        ...node,
        try_cast: true,
        child: replaceNodes(template, (part) => (part.column_names?.[0] === 'x' ? child : null)),
      }
    : null
}

function replaceNodes(root: SyntaxNode, replace: Replace): SyntaxNode {
  const copy: unknown = JSON.parse(
    JSON.stringify(root),
    (_, value: SyntaxNode | null) => value && (replace(value) ?? value),
  )
  return copy as SyntaxNode // safe: a copy of a node
}

async function parse(connection: DuckDBConnection, query: string): Promise<SyntaxNode> {
  const json = await callFunction(connection, 'json_serialize_sql', query)
  // DuckDB reports an unknown location as 2^64 - 1, which JavaScript would round.
  return JSON.parse(json.replace(/"query_location":\d{20}/g, '"query_location":0')) as SyntaxNode // safe: all properties are optional
}

async function callFunction(connection: DuckDBConnection, name: string, text: string): Promise<string> {
  const reader = await connection.runAndReadAll(`SELECT ${name}(${quoteStringLiteral(text)})`)
  return String(reader.getRows()[0]?.[0])
}
