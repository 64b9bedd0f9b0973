/**
 * Refuses a statement whose result masking can have changed. A field can be hidden in only some records, such as one attribute of a span,
 * so the statement runs once more with a guard around each value that it needs. The guard sees only where the masks are.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base'
import { formatNames, MASK, PLACEHOLDER_TAG_LENGTH } from '#broker/data'
import { approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { findMaskedUses, findPathIntoHidden } from './masked-uses.ts'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes, type SyntaxNode } from './syntax-tree.ts'

const GUARD_ERROR = 'loupe_masked_value'
const PLACEHOLDER = `${MASK}[\\w-]{0,${PLACEHOLDER_TAG_LENGTH}}`
/** A text, or an item of a list, that is hidden as a whole. */
const HIDDEN_VALUE = `^["']?${PLACEHOLDER}["']?$|^\\[(?:.*, )?["']?${PLACEHOLDER}["']?[,\\]]`

export interface MaskedTable {
  /** The paths of the masked fields that the statement names. */
  readonly paths: readonly (readonly string[])[]
  readonly hiddenNames: readonly string[]
  /** False if all hidden values have the same mask. */
  readonly hasPlaceholders: boolean
}

/** `query` has succeeded on `connection`. @throws AppError with code `invalid-input`. */
export async function checkMasks(
  connection: DuckDBConnection,
  query: string,
  tables: readonly MaskedTable[],
): Promise<Caveat[]> {
  const paths = tables.flatMap((table) => table.paths)
  if (paths.length === 0) return []
  const names = paths.map((path) => path.join('.'))
  const tree = await parseQuery(connection, query)
  const root = tree.statements?.[0]?.node ?? {}
  const deepPath = findPathIntoHidden(
    root,
    tables.flatMap(({ hiddenNames }) => hiddenNames.filter((name) => !name.includes('.'))),
  )
  if (deepPath !== undefined)
    throw new AppError(
      'invalid-input',
      `Masking hides the object that contains ${deepPath.join('.')} as a whole.`,
    )
  const { read, compared } = findMaskedUses(root, paths)
  if (compared.length > 0 && !tables.every(({ hasPlaceholders }) => hasPlaceholders))
    throw new AppError(
      'invalid-input',
      `Masking hides ${describe(compared, names)}. An assistant that may write to this cluster cannot group or join hidden values, because it could compare them with a guess. The user can reduce its permission to reading.`,
    )
  if (read.length === 0) return []
  const guarded = await printQuery(connection, await addGuards(connection, tree, read))
  const anyMask = await runGuarded(connection, guarded, MASK)
  if (anyMask === 'passed') return []
  if (anyMask === 'stopped' && (await runGuarded(connection, guarded, HIDDEN_VALUE)) === 'stopped')
    throw new AppError(
      'invalid-input',
      `Masking hides values of ${describe(read, names)} that this statement needs. It can show, count, group and join placeholders, but not compare them with a text, order them or compute with them.`,
    )
  const message = `Masking hides parts of the texts in ${describe(read, names)}, which the conditions and functions of the statement cannot see.`
  return [approximate('masked', message)]
}

async function addGuards(
  connection: DuckDBConnection,
  tree: object,
  nodes: readonly SyntaxNode[],
): Promise<object> {
  const templates = await parseQuery(connection, 'SELECT unmasked(x), CASE WHEN x THEN x ELSE false END')
  const [call, choice] = templates.statements?.[0]?.node.select_list ?? []
  const guardedNodes = new Set<unknown>(nodes)
  const isGuarded = (node: SyntaxNode) => allNodes(node).some((each) => guardedNodes.has(each))
  // DuckDB evaluates conditions in any order, but a guard must not see the rows that the others exclude.
  for (const { where_clause: where } of allNodes(tree)) {
    if (where?.type !== 'CONJUNCTION_AND' || where.children === undefined) continue
    const conditions = where.children.filter((each) => !isGuarded(each))
    for (const guarded of where.children.filter(isGuarded)) {
      const [only, other] = conditions
      const test = other === undefined ? only : { ...where, children: [...conditions] }
      const checks = [{ when_expr: test, then_expr: guarded }]
      conditions.push(test === undefined ? guarded : Object.assign({ ...choice }, { case_checks: checks }))
    }
    Object.assign(where, { children: conditions })
  }

  const addGuard = (_key: string, node: SyntaxNode) =>
    guardedNodes.has(node)
      ? {
          ...call,
          alias: node.alias || node.column_names?.at(-1) || '',
          arguments: [{ ...call?.arguments?.[0], expression: { ...node, alias: '' } }],
        }
      : node
  return JSON.parse(JSON.stringify(tree, addGuard))
}

async function runGuarded(connection: DuckDBConnection, query: string, pattern: string) {
  await connection.run(`CREATE OR REPLACE TEMP MACRO unmasked(x) AS CASE
    WHEN regexp_matches(typeof(x), 'VARCHAR|JSON') AND regexp_matches(x::VARCHAR, ${quoteStringLiteral(pattern)}) THEN error('${GUARD_ERROR}') ELSE x END`)
  try {
    await connection.run(`CREATE OR REPLACE TEMP TABLE guarded AS ${query}`)
    return 'passed'
  } catch (error) {
    if (describeError(error).includes(GUARD_ERROR)) return 'stopped'
    // Some places accept only a plain column.
    if (/"exception_type":"(?:Binder|Parser)"/.test(describeError(error))) return 'unknown'
    throw error
  }
}

function describe(nodes: readonly SyntaxNode[], fallback: readonly string[]): string {
  const names = nodes.flatMap(allNodes).flatMap(({ column_names: path }) => path?.at(-1) ?? [])
  return formatNames([...new Set(names.length > 0 ? names : fallback)])
}
