/** Finds tables and their conditions in the syntax tree of DuckDB's `json_serialize_sql`. */

import { RECORD_COLUMNS, type ReadPaths } from '../topics/topic-content.ts'

/** A node of the syntax tree. Only the properties that Loupe reads are declared. */
export interface SyntaxNode {
  readonly type?: unknown
  readonly class?: string
  readonly alias?: string
  readonly query_location?: number
  readonly query_location_length?: number
  /** The parts of a table or function name. In a chained call such as `o.city.upper()`, the first parts name a column. */
  readonly qualified_name?: { readonly path?: readonly string[] }
  readonly schema_name?: string
  readonly table_name?: string
  readonly column_name_alias?: readonly string[]
  readonly column_names?: readonly string[]
  readonly using_columns?: readonly string[]
  readonly function_name?: string
  readonly arguments?: readonly { readonly name?: string; readonly expression: SyntaxNode }[]
  readonly function?: SyntaxNode
  readonly ref_type?: string
  readonly cte_name?: string
  readonly cte_map?: { readonly map: readonly { readonly key: string; readonly value: SyntaxNode }[] }
  readonly select_list?: readonly SyntaxNode[]
  readonly from_table?: SyntaxNode
  readonly where_clause?: SyntaxNode | null
  readonly group_sets?: readonly unknown[]
  readonly group_expressions?: readonly SyntaxNode[]
  readonly distinct_on_targets?: readonly SyntaxNode[]
  readonly orders?: readonly SyntaxNode[]
  readonly partitions?: readonly SyntaxNode[]
  readonly distinct?: boolean
  readonly setop_all?: boolean
  readonly aggregate_handling?: string
  readonly query?: SyntaxNode
  readonly query_node?: SyntaxNode
  readonly subquery?: { readonly node: SyntaxNode }
  readonly subquery_type?: string
  readonly comparison_type?: string
  /** The names of the columns of a CTE. */
  readonly aliases?: readonly string[]
  readonly setop_type?: string
  readonly join_type?: string
  readonly show_type?: string
  /** The parts of PIVOT. */
  readonly source?: SyntaxNode
  readonly groups?: readonly string[]
  readonly aggregates?: readonly SyntaxNode[]
  readonly pivots?: readonly (SyntaxNode & {
    readonly entries?: readonly { readonly star_expr?: SyntaxNode }[]
  })[]
  readonly unpivot_names?: readonly string[]
  readonly values?: readonly { readonly value?: unknown }[]
  /** The parts of a star. */
  readonly relation_name?: string
  readonly columns?: boolean
  readonly exclude_list?: readonly string[]
  readonly qualified_exclude_list?: readonly { readonly table: string; readonly column: string }[]
  readonly replace_list?: readonly { readonly key: string }[]
  readonly rename_list?: readonly { readonly key: { readonly column: string }; readonly value?: string }[]
  /** The number in `#2`. */
  readonly index?: number
  /** The parts of an item of ORDER BY. */
  readonly expression?: SyntaxNode
  readonly null_order?: string
  /** The parts of CASE. */
  readonly case_checks?: readonly { readonly then_expr: SyntaxNode }[]
  readonly else_expr?: SyntaxNode
  readonly having?: unknown
  readonly qualify?: unknown
  readonly sample?: unknown
  readonly modifiers?: readonly SyntaxNode[]
  readonly limit_type?: string
  readonly limit?: SyntaxNode | null
  readonly offset?: SyntaxNode | null
  readonly children?: readonly SyntaxNode[]
  readonly left?: SyntaxNode
  readonly right?: SyntaxNode
  /** The two sides of `->`. */
  readonly lhs?: SyntaxNode
  readonly expr?: SyntaxNode
  readonly syntax_type?: string
  readonly input?: SyntaxNode
  readonly lower?: SyntaxNode
  readonly upper?: SyntaxNode
  /** The parts of a cast. */
  readonly try_cast?: boolean
  readonly child?: SyntaxNode
  readonly type_expr?: SyntaxNode
  readonly type_name?: string
  readonly literal?: { readonly kind: string; readonly text?: string }
}

export interface SerializedSql {
  readonly error_type?: string
  readonly error_message?: string
  readonly position?: string
  readonly statements?: readonly { readonly node: SyntaxNode }[]
}

export type Operator = 'in' | '<' | '<=' | '>' | '>='

/** A WHERE comparison that can be pushed down to the topic scan. */
export interface Condition<Value> {
  readonly column: string
  readonly operator: Operator
  readonly values: readonly Value[]
  /** The byte position of the column name in the statement text. */
  readonly location: number
}

/**
 * Maps a DuckDB comparison type to two operators. The first applies if the column is on the left side, and the second
 * if it is on the right side.
 */
const OPERATORS_BY_COMPARISON = new Map<unknown, readonly [Operator, Operator]>([
  ['COMPARE_EQUAL', ['in', 'in']],
  ['COMPARE_LESSTHAN', ['<', '>']],
  ['COMPARE_LESSTHANOREQUALTO', ['<=', '>=']],
  ['COMPARE_GREATERTHAN', ['>', '<']],
  ['COMPARE_GREATERTHANOREQUALTO', ['>=', '<=']],
])

export function childrenOf(node: object): SyntaxNode[] {
  return Object.values(node).filter(
    (value: unknown): value is SyntaxNode => typeof value === 'object' && value !== null,
  )
}

export function allNodes(node: object): SyntaxNode[] {
  return [node, ...childrenOf(node).flatMap(allNodes)]
}

export function argumentsOf(call: SyntaxNode | undefined): SyntaxNode[] {
  return call?.arguments?.map(({ expression }) => expression) ?? []
}

/** Returns the operands of a comparison or a call, which DuckDB converts to one type. */
export function listOperands(node: SyntaxNode): SyntaxNode[] {
  const { left, right, input, lower, upper, children = [] } = node
  return [left, right, input, lower, upper, ...children, ...argumentsOf(node)].flatMap((each) => each ?? [])
}

/** Returns the values that a CASE can have. */
export function listResults({ case_checks: checks = [], else_expr: other }: SyntaxNode): SyntaxNode[] {
  return [...checks.map((check) => check.then_expr), ...(other ? [other] : [])]
}

/** Returns the names of a column, also of that before a chained call. Any other node has none. */
export function columnPathOf(node: SyntaxNode): readonly string[] {
  const chainedColumn = node.function_name === undefined ? [] : node.qualified_name?.path?.slice(0, -1)
  return node.column_names ?? chainedColumn ?? []
}

/** Reads the result of `json_serialize_sql`. DuckDB reports an unknown location as 2^64 - 1, which JavaScript would round. */
export function readSerializedSql(json: string): SerializedSql {
  // safe: the DuckDB version is pinned, and tests cover each property
  return JSON.parse(json.replace(/"query_location":\d{20}/g, '"query_location":0')) as SerializedSql
}

/** Returns the lower-case name of an argument such as `header = true` or `header := true`. */
export function optionNameOf(argument: SyntaxNode): string {
  return (argument.alias || (argument.left?.column_names?.[0] ?? '')).toLowerCase()
}

/** Returns the table references. References to CTEs (names defined in a WITH clause) are excluded. */
export function tableNodes(node: SyntaxNode, cteNames: readonly string[] = []): SyntaxNode[] {
  if (node.type === 'BASE_TABLE')
    return !node.schema_name && cteNames.includes(node.table_name?.toLowerCase() ?? '') ? [] : [node]
  const visibleCteNames = [...cteNames, ...(node.cte_name === undefined ? [] : [node.cte_name.toLowerCase()])]
  const tables: SyntaxNode[] = []
  for (const { key, value } of node.cte_map?.map ?? []) {
    tables.push(...tableNodes(value, visibleCteNames))
    visibleCteNames.push(key.toLowerCase())
  }
  return [
    ...tables,
    ...childrenOf({ ...node, cte_map: null }).flatMap((child) => tableNodes(child, visibleCteNames)),
  ]
}

/**
 * Returns the lower-case names of the record value fields that the statement might use, or null if it might use all
 * fields.
 */
export function usedValueFields(root: SyntaxNode): string[] | null {
  const aliases = tableNodes(root).map(aliasOf)
  const fields = new Set<string>()
  for (const node of allNodes(root)) {
    const path = columnPathOf(node).map((name) => name.toLowerCase())
    const usesWholeRow = aliases.includes(path.at(-1) ?? '')
    const usesPositions = node.class === 'POSITIONAL_REFERENCE' || Boolean(node.column_name_alias?.length)
    if (
      usesWholeRow ||
      usesPositions ||
      node.class === 'STAR' ||
      node.ref_type === 'NATURAL' ||
      node.type === 'PIVOT'
    )
      return null
    if (aliases.some((alias) => findColumn(node, RECORD_COLUMN_NAMES, { alias, isOnlyTable: true }) !== null))
      continue
    for (const name of [...path, ...(node.using_columns ?? [])]) fields.add(name.toLowerCase())
  }
  return [...fields]
}

const RECORD_COLUMN_NAMES = RECORD_COLUMNS.map(({ name }) => name)

/** Returns the lower-case paths of a statement. A path can start with the alias of a table. */
export function listReadPaths(root: SyntaxNode): ReadPaths {
  const paths = allNodes(root)
    .flatMap((node) => [columnPathOf(node), ...(node.using_columns ?? []).map((name) => [name])])
    .filter((path) => path.length > 0)
    .map((path) => path.map((name) => name.toLowerCase()))
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()]
}

/** Returns the WHERE conditions that test one of `columns`. By default, these are the metadata columns of a record. */
export function findPushdownConditions(
  root: SyntaxNode,
  table: SyntaxNode,
  columns: readonly string[] = RECORD_COLUMN_NAMES,
): Condition<SyntaxNode>[] {
  const selectNode = allNodes(root).find((node) => pushdownTables(node.from_table).includes(table))
  if (!selectNode?.where_clause || selectNode.sample || table.column_name_alias?.length) return []
  const toConditions = (
    operand: SyntaxNode | undefined,
    operator: Operator,
    operands: readonly (SyntaxNode | undefined)[],
  ) => {
    const column =
      operand &&
      findColumn(operand, columns, { alias: aliasOf(table), isOnlyTable: selectNode.from_table === table })
    const values = operands.filter((value) => value !== undefined)
    return column && values.every(isConstant)
      ? [{ column, operator, values, location: operand.query_location ?? 0 }]
      : []
  }
  const findConditions = (node: SyntaxNode): Condition<SyntaxNode>[] => {
    const { type, children = [] } = node
    if (type === 'CONJUNCTION_AND') return children.flatMap(findConditions)
    if (type === 'COMPARE_IN') return toConditions(children[0], 'in', children.slice(1))
    if (type === 'COMPARE_BETWEEN')
      return [
        ...toConditions(node.input, '>=', [node.lower]),
        ...toConditions(node.input, '<=', [node.upper]),
      ]
    const operators = OPERATORS_BY_COMPARISON.get(type)
    return operators === undefined
      ? []
      : [
          ...toConditions(node.left, operators[0], [node.right]),
          ...toConditions(node.right, operators[1], [node.left]),
        ]
  }
  return findConditions(selectNode.where_clause)
}

/**
 * A LIMIT clause that is a candidate for pushdown. If it is pushed down, the scan reads only `count` records.
 * `functionNames` lists the functions in the select list. Pushdown is safe only if they are all scalar, which the
 * caller must check.
 */
export interface PushdownLimit {
  readonly count: number
  readonly functionNames: readonly string[]
  readonly node: SyntaxNode
}

/**
 * Returns the LIMIT clause that applies to `table`. Returns `undefined` if the statement filters, groups or sorts the
 * records before its LIMIT.
 */
export function findPushdownLimit(root: SyntaxNode, table: SyntaxNode): PushdownLimit | undefined {
  const selectNode = allNodes(root).find((node) => node.from_table === table)
  const [modifier] = selectNode?.modifiers ?? []
  if (selectNode === undefined || modifier?.limit_type !== 'ROW_COUNT' || !modifier.limit) return undefined
  const isFiltered = [
    selectNode.where_clause,
    selectNode.having,
    selectNode.qualify,
    selectNode.sample,
    table.sample,
  ].some(Boolean)
  const isGrouped =
    Boolean(selectNode.group_sets?.length) || selectNode.aggregate_handling !== 'STANDARD_HANDLING'
  const functionNames = allNodes(selectNode.select_list ?? []).flatMap((node) => node.function_name ?? [])
  const count = toRowCount(modifier.limit) + (modifier.offset ? toRowCount(modifier.offset) : 0)
  if (isFiltered || isGrouped || !Number.isSafeInteger(count)) return undefined
  return { count, functionNames, node: modifier.limit }
}

/** Returns NaN for any expression other than a plain count. */
function toRowCount({ literal }: SyntaxNode): number {
  const digits = literal?.kind === 'INTEGER' ? /^[\d_]+$/.exec(literal.text ?? '')?.[0] : undefined
  return Number(digits?.replaceAll('_', ''))
}

/**
 * Returns the tables to which WHERE conditions can be pushed down. Pushdown is safe for outer joins, because each
 * pushed-down condition filters out rows in which its column is NULL. It is not safe for ASOF, NEAREST and POSITIONAL
 * joins: removing rows would change which rows match.
 */
function pushdownTables(node: SyntaxNode | undefined): SyntaxNode[] {
  if (node === undefined || node.sample) return []
  if (node.type !== 'JOIN') return [node]
  return /^(REGULAR|NATURAL|CROSS)$/.test(node.ref_type ?? '')
    ? [node.left, node.right].flatMap(pushdownTables)
    : []
}

function aliasOf(table: SyntaxNode): string {
  return (table.alias || table.table_name || '').toLowerCase()
}

function findColumn(
  node: SyntaxNode,
  names: readonly string[],
  { alias, isOnlyTable }: { readonly alias: string; readonly isOnlyTable: boolean },
): string | null {
  const path = node.column_names?.join('.').toLowerCase()
  return names.find((name) => path === `${alias}.${name}` || (isOnlyTable && path === name)) ?? null
}

function isConstant(expression: SyntaxNode): boolean {
  return allNodes(expression).every((node) => {
    if (node.class === 'COLUMN_REF')
      return /^current_(date|timestamp)$/i.test(node.column_names?.join('.') ?? '')
    return (
      node.class !== 'SUBQUERY' && node.class !== 'COLLATE' && !/random|uuid/.test(node.function_name ?? '')
    )
  })
}

/** The parser turns the argument of `COLUMNS(c -> …)` into `list_filter(*, c -> …)`, a call that is not in the text. */
export function findColumnLambda(selector: SyntaxNode): SyntaxNode | undefined {
  const [list, lambda] = argumentsOf(selector)
  return list?.class === 'STAR' && !list.query_location && lambda?.class === 'LAMBDA' ? lambda : undefined
}
