/**
 * `read_csv`, `read_json` and `from_json` ignore the zone in a text for which their arguments name a type without a zone. They are asked
 * for the type with a zone instead, and their result is converted to the type that the statement names.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteIdentifier } from '#logic/sql/sql-text'
import { parseQuery, printQuery } from '../statements/query-tree.ts'
import { allNodes, argumentsOf, optionNameOf, type SyntaxNode } from '../statements/syntax-tree.ts'
import { replaceNodes } from '../statements/tree-edits.ts'

const READER = /^read_(?:csv|(?:nd)?json)(?:_auto)?$/i
const CONVERTER = /^(?:from_json|json_transform)(?:_strict)?$/i
const TYPE_OPTION = /^(?:d?types|column_types|columns|auto_type_candidates)$/
/** In the text of a type or of a JSON structure, a name is followed by a space and its type, or by a colon. */
const TYPE_WITHOUT_ZONE =
  /\b(?:datetime|timestamp(?:_[mnu]?s)?)(?:\(\d\))?(?: without time zone)?(?=\s{0,9}(?:$|[[,)]|"\s{0,9}[,\]}]))/gi

/** Returns the query itself if it needs no change. */
export async function applyZonesInReaders(connection: DuckDBConnection, query: string): Promise<string> {
  if (!/read_(?:csv|json|ndjson)|from_json|json_transform/i.test(query)) return query
  const tree = await parseQuery(connection, query)
  const parseSelect = async (sql: string) => (await parseQuery(connection, sql)).statements?.[0]?.node ?? {}
  /** Returns no columns if the select depends on its surroundings, or is invalid. The statement then reports that. */
  const describe = async (node: SyntaxNode) => {
    const sql = await printQuery(connection, { ...tree, statements: [{ node }] })
    const reader = await connection.runAndReadAll(`DESCRIBE ${sql}`).catch(() => null)
    return reader?.getRows().map(([name, type]) => ({ name: String(name), type: String(type) })) ?? []
  }
  const rewrite = async (node: SyntaxNode): Promise<SyntaxNode | null> => {
    const isReader = READER.test(node.function?.function_name ?? '')
    const options = argumentsOf(isReader ? node.function : node)
    // A format with %z gives UTC, and one without it cannot match a zone.
    if (
      isReader
        ? options.some((each) => /^timestamp_?format$/.test(optionNameOf(each)))
        : !CONVERTER.test(node.function_name ?? '')
    )
      return null
    const typeNodes = isReader
      ? options.filter((each) => TYPE_OPTION.test(optionNameOf(each)))
      : options.slice(1)
    const literals = typeNodes
      .flatMap(allNodes)
      .filter(({ literal }) => (literal?.text ?? '').search(TYPE_WITHOUT_ZONE) >= 0)
    if (literals.length === 0) return null
    const zoned = replaceNodes({ ...node, alias: isReader ? 'source' : '' }, (part) => {
      const text = part.literal?.text?.replace(TYPE_WITHOUT_ZONE, toZonedName) ?? ''
      return literals.includes(part) ? { ...part, literal: { kind: 'STRING', text } } : null
    })
    if (!isReader) {
      const call = {
        ...node,
        arguments:
          node.arguments?.with(0, {
            expression: (await parseSelect("SELECT '{}'")).select_list?.[0] ?? {},
          }) ?? [],
      }
      const [column] = await describe({ ...(await parseSelect('SELECT 1')), select_list: [call] })
      const [cast] = (column && (await parseSelect(`SELECT x::${column.type}`)).select_list) ?? []
      return cast ? { ...cast, alias: node.alias ?? '', child: zoned } : null
    }
    const all = await parseSelect('FROM x')
    const [columns, zonedColumns] = [
      await describe({ ...all, from_table: node }),
      await describe({ ...all, from_table: zoned }),
    ]
    const casts = columns
      .filter(({ type }, index) => type !== (zonedColumns[index]?.type ?? type))
      .map(({ name, type }) => `${quoteIdentifier(name)}::${type} AS ${quoteIdentifier(name)}`)
    if (casts.length === 0) return null
    const alias = quoteIdentifier(node.alias || (node.function?.function_name ?? ''))
    const { from_table: table = {} } = await parseSelect(
      `FROM (SELECT * REPLACE (${casts.join(', ')}) FROM x) ${alias}`,
    )
    return replaceNodes(table, (part) => (part.table_name === 'x' ? zoned : null))
  }
  const replacements = new Map<SyntaxNode, SyntaxNode>()
  for (const node of allNodes(tree)) {
    const replacement = await rewrite(node)
    if (replacement !== null) replacements.set(node, replacement)
  }
  if (replacements.size === 0) return query
  return printQuery(
    connection,
    replaceNodes({ ...tree, alias: '' }, (node) => replacements.get(node) ?? null),
  )
}

/** Returns the type with a zone that has at least the precision of this type. */
export function toZonedName(typeName: string): string {
  return /_ns|\([7-9]/i.test(typeName) ? 'TIMESTAMPTZ_NS' : 'TIMESTAMPTZ'
}
