/** Expands the stars of a SELECT list, and names its columns. */
import type { Expression, Query, SelectItem, Span } from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType } from '../types/sql-type.ts'
import { includesExpression } from './analyze-joins.ts'
import { columnsOf, isSystemColumn, WINDOW_COLUMNS } from './data-source.ts'
import { columnReference, type PlanContext } from './plan-context.ts'
import type { QueryNames, QuerySource } from './resolve-names.ts'

/** A column of the result. */
export interface SelectedColumn {
  readonly name: string
  readonly expression: Expression
}

/** What the list depends on. */
export interface SelectOptions {
  readonly names: QueryNames
  readonly context: PlanContext
  /** Resolves the names in an expression of the list. */
  readonly resolve: (expression: Expression) => Expression
  /** The key that a join has added, if any. */
  readonly joinKey: Expression | null
  readonly partitionBy: readonly Expression[] | null
  readonly isPersistent: boolean
}

/** @throws KsqlError */
export function expandSelectList(query: Query, options: SelectOptions): SelectedColumn[] {
  const { names } = options
  const generateName = names.createNameGenerator()
  const nameOf = (expression: Expression, isFromStar = false): string => {
    if (expression.kind !== 'column')
      return generateName(expression.kind === 'field' ? expression.name : 'KSQL_COL_0')
    const needsPrefix =
      names.isJoin &&
      expression.source !== null &&
      (isFromStar || names.aliasesWith(expression.name).length > 1)
    return needsPrefix ? `${expression.source}_${expression.name}` : expression.name
  }
  const listed = query.select.flatMap((item) =>
    item.kind === 'expression' ? [options.resolve(item.expression)] : [],
  )
  const columns = query.select.flatMap((item): SelectedColumn[] => {
    if (item.kind === 'allFields') return expandFields(options.resolve(item.base), options)
    if (item.kind === 'allColumns')
      return expandStar(item, { ...options, listed }).map((expression) => ({
        name: nameOf(expression, true),
        expression,
      }))
    const expression = options.resolve(item.expression)
    const { alias } = item
    if (
      alias !== null &&
      isSystemColumn(alias) &&
      !(expression.kind === 'column' && expression.name === alias)
    ) {
      throw new KsqlError(`${alias} is the name of a system column. Choose another alias.`, item.span)
    }
    return [{ name: alias ?? nameOf(expression), expression }]
  })
  return columns
}

/** @throws KsqlError if two columns have the same name. */
export function checkUniqueNames(columns: readonly SelectedColumn[]): void {
  const seenNames = new Set<string>()
  for (const { name, expression } of columns) {
    if (seenNames.has(name))
      throw new KsqlError(
        `The result has two columns named ${quoteName(name)}. Rename one with AS.`,
        expression.span,
      )
    seenNames.add(name)
  }
}

function expandStar(
  item: SelectItem & { kind: 'allColumns' },
  options: SelectOptions & { listed: readonly Expression[] },
): Expression[] {
  const { names, joinKey, partitionBy, listed } = options
  const sources = item.source === null ? names.sources : [names.getSource(item.source, item.span)]
  const columns = sources.flatMap((source) => columnsOfStar(source, item.span, options))
  const all =
    joinKey !== null && item.source === null && !includesExpression(listed, joinKey)
      ? [joinKey, ...columns]
      : columns
  if (partitionBy === null) return all
  const coversAll = item.source === null || !names.isJoin
  const newKeys = partitionBy.filter(
    (key) => includesExpression(all, key) || (coversAll && !includesExpression(listed, key)),
  )
  return [...newKeys, ...all.filter((column) => !includesExpression(partitionBy, column))]
}

function columnsOfStar(
  { alias, source }: QuerySource,
  span: Span,
  { names, partitionBy, isPersistent }: SelectOptions,
): Expression[] {
  const keys = columnsOf(source, 'key')
  // A sink keeps the window in its key. The bounds of a joined source become values, with the source's prefix.
  const bounds = source.window !== null && (names.isJoin || !isPersistent) ? WINDOW_COLUMNS : []
  const values = [
    ...columnsOf(source, 'value'),
    ...source.columns.filter((column) => column.role === 'headers'),
  ]
  // PARTITION BY moves the old key to the end of the value.
  const columns = partitionBy === null ? [...keys, ...bounds, ...values] : [...values, ...keys, ...bounds]
  return columns.map(({ name }) => columnReference(alias, name, span))
}

function expandFields(base: Expression, { names, context }: SelectOptions): SelectedColumn[] {
  const type = names.typeOf(base, context)
  if (type.kind !== 'STRUCT')
    throw new KsqlError(`->* needs a STRUCT, but this has the type ${formatType(type)}.`, base.span)
  return type.fields.map(({ name }) => ({ name, expression: { kind: 'field', base, name, span: base.span } }))
}
