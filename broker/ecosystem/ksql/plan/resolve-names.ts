/** Finds the source of each column in a query, so that equal expressions have equal trees. */

import { compileExpression } from '../expressions/compile-expression.ts'
import type { ColumnReference, Expression, Query, Span } from '../language/ast.ts'
import { rewrite } from '../language/expression-tree.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlType } from '../types/sql-type.ts'
import { type DataSource, isWindowColumn, readableColumnsOf, readsChangeEvents } from './data-source.ts'
import { columnReference, type PlanContext, scopeOf } from './plan-context.ts'

/** A source of a query. */
export interface QuerySource {
  readonly alias: string
  readonly source: DataSource
  readonly span: Span
}

/**
 * Resolves the names of one query. A resolved column has its source's alias, except for the columns that the query itself adds: the
 * key of some joins, and the bounds of its window.
 */
export class QueryNames {
  /** In the order of the text. */
  readonly sources: readonly [QuerySource, ...QuerySource[]]
  /** The name for a join's key that is no column of a source. */
  readonly joinKeyName: string
  readonly #aliasesByColumn = new Map<string, string[]>()

  constructor(query: Query, context: PlanContext) {
    const find = ({ source, alias, span }: Query['from']) => ({
      alias,
      source: context.getSource(source),
      span,
    })
    this.sources = [find(query.from), ...query.joins.map((join) => find(join.relation))]
    for (const [index, { alias, source, span }] of this.sources.entries()) {
      const earlier = this.sources.slice(0, index)
      if (earlier.some((other) => other.source === source)) {
        throw new KsqlError(
          `${quoteName(source.name)} cannot be joined with itself. Copy it with CREATE ${source.kind} … AS SELECT, and join the copy.`,
          span,
        )
      }
      if (earlier.some((other) => other.alias === alias))
        throw new KsqlError(`The alias ${quoteName(alias)} is used twice.`, span)
      for (const { name } of readableColumnsOf(source))
        this.#aliasesByColumn.set(name, [...this.aliasesWith(name), alias])
    }
    this.joinKeyName = this.createNameGenerator()('ROWKEY')
  }

  get isJoin(): boolean {
    return this.sources.length > 1
  }

  /** Returns the aliases of the sources that have this column. */
  aliasesWith(column: string): readonly string[] {
    return this.#aliasesByColumn.get(column) ?? []
  }

  /** @throws KsqlError */
  getSource(alias: string, span: Span): QuerySource {
    const found =
      this.sources.find((other) => other.alias === alias) ??
      this.sources.find((other) => other.source.name === alias)
    if (found !== undefined) return found
    const hint =
      this.aliasesWith(alias).length > 0
        ? ` For a field of a struct, write ${quoteName(alias)}->FIELD.`
        : suggestName(
            alias,
            this.sources.map((other) => other.alias),
          )
    throw new KsqlError(`The query has no stream or table ${quoteName(alias)}.${hint}`, span)
  }

  /** Returns the type of a resolved expression that reads only the sources. @throws KsqlError */
  typeOf(expression: Expression, context: PlanContext): SqlType {
    const layout = this.sources.flatMap(({ alias, source, span }) =>
      readableColumnsOf(source).map(({ name, type }) => ({
        expression: columnReference(alias, name, span),
        type,
      })),
    )
    return compileExpression(expression, scopeOf(layout, context)).type
  }

  /** Returns a function that numbers a name, if needed, so that it differs from all source columns and from its earlier results. */
  createNameGenerator(): (name: string) => string {
    const usedNames = new Set(this.#aliasesByColumn.keys())
    const nextNumbers = new Map<string, number>()
    return (wanted) => {
      const [, base = wanted, digits] = /^(.*)_(\d{1,9})$/.exec(wanted) ?? []
      let name = wanted
      let number = nextNumbers.get(wanted) ?? Number(digits ?? 0) + 1
      while (usedNames.has(name)) name = `${base}_${number++}`
      nextNumbers.set(wanted, number)
      usedNames.add(name)
      return name
    }
  }

  /** `ownColumns` are the columns that the query has added before this clause. @throws KsqlError */
  resolve(node: Expression, ownColumns: readonly string[] = []): Expression {
    // A query for change events says AFTER->NAME, and a typed captured source has that as a column.
    const readsRows =
      this.aliasesWith('AFTER').length === 0 && this.sources.some(({ source }) => readsChangeEvents(source))
    return rewrite(node, (part) => {
      if (readsRows && part.kind === 'field' && part.base.kind === 'column' && part.base.name === 'AFTER')
        return this.#resolveColumn({ ...part.base, name: part.name, span: part.span }, ownColumns)
      return part.kind === 'column' ? this.#resolveColumn(part, ownColumns) : undefined
    })
  }

  #resolveColumn({ source, name, span }: ColumnReference, ownColumns: readonly string[]): ColumnReference {
    const alias = source === null ? null : this.getSource(source, span).alias
    if (ownColumns.includes(name) && (alias === null || (isWindowColumn(name) && !this.isJoin)))
      return columnReference(null, name, span)
    const aliases = this.aliasesWith(name).filter((other) => alias === null || other === alias)
    if (aliases.length > 1) {
      const choices = aliases.map((other) => `${quoteName(other)}.${quoteName(name)}`).join(' or ')
      throw new KsqlError(`Several sources have a column ${quoteName(name)}. Write ${choices}.`, span)
    }
    if (aliases[0] !== undefined) return columnReference(aliases[0], name, span)
    if (isWindowColumn(name))
      throw new KsqlError(
        `${name} is available only for a windowed source, and in the SELECT list of a query with WINDOW, outside of aggregate functions.`,
        span,
      )
    const searched = this.sources
      .filter((other) => alias === null || other.alias === alias)
      .map((other) => other.source)
    const suggestion = suggestName(
      name,
      searched.flatMap((other) => readableColumnsOf(other).map((column) => column.name)),
    )
    throw new KsqlError(
      `There is no column ${quoteName(name)} in ${searched.map((other) => quoteName(other.name)).join(' or ')}.${suggestion}`,
      span,
    )
  }
}
