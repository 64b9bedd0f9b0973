/** The streams, tables, types and persistent queries. Only `apply` changes them. */
import { assertNever } from '../../../base/index.ts'
import type { Name } from '../language/ast.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import type { DataSource } from '../plan/data-source.ts'
import type { PersistentPlan } from '../plan/plan-persistent-query.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlType } from '../types/sql-type.ts'
import type { CatalogChange, QueryDefinition } from './command.ts'

/** A query of the catalog. After a restart, a query that cannot be planned, for example without its user function, has only an error. */
export type PersistentQuery = QueryDefinition & {
  readonly isPaused: boolean
  readonly isBeingReset: boolean
} & QueryPlanning

/** The plan of a query, or the reason why it has none. */
export type QueryPlanning =
  | { readonly plan: PersistentPlan; readonly planError: null }
  | { readonly plan: null; readonly planError: string }

/** The part of the catalog that others may use. */
export type CatalogReader = Omit<Catalog, 'apply'>

/** The catalog. Its maps keep the order of creation. */
export class Catalog {
  readonly #sources = new Map<string, DataSource>()
  readonly #types = new Map<string, SqlType>()
  readonly #queries = new Map<string, PersistentQuery>()
  readonly sources: ReadonlyMap<string, DataSource> = this.#sources
  readonly types: ReadonlyMap<string, SqlType> = this.#types
  readonly queries: ReadonlyMap<string, PersistentQuery> = this.#queries

  readonly builtInSource: DataSource | undefined

  constructor(builtInSource?: DataSource) {
    this.builtInSource = builtInSource
  }

  /** @throws KsqlError with the nearest name. */
  getSource({ text, span }: Name): DataSource {
    const source = this.#sources.get(text)
    if (source !== undefined) return source
    if (text === this.builtInSource?.name) return this.builtInSource
    const onTopic = [...this.#sources.values()].find(
      ({ topic }) => topic.toUpperCase() === text.toUpperCase(),
    )
    const hint =
      suggestName(text, this.#sources.keys()) ||
      (onTopic === undefined ? '' : ` The topic ${onTopic.topic} belongs to ${quoteName(onTopic.name)}.`)
    throw new KsqlError(`There is no stream or table ${quoteName(text)}.${hint}`, span)
  }

  /** Includes the built-in source. */
  allSources(): DataSource[] {
    const { builtInSource } = this
    return [
      ...this.#sources.values(),
      ...(builtInSource === undefined || this.#sources.has(builtInSource.name) ? [] : [builtInSource]),
    ]
  }

  /** Finds a query by its id, in any letter case. @throws KsqlError with the nearest id. */
  getQuery({ text, span }: Name): PersistentQuery {
    const query = this.#queries.get(text) ?? this.#queries.get(text.toUpperCase())
    if (query !== undefined) return query
    throw new KsqlError(
      `There is no query ${text}.${suggestName(text, this.#queries.keys()) || ' SHOW QUERIES lists the ids.'}`,
      span,
    )
  }

  /** Returns the queries that read a source. */
  readersOf(name: string): PersistentQuery[] {
    return [...this.#queries.values()].filter(
      (query) => query.kind !== 'SOURCE_TABLE' && query.sources.includes(name),
    )
  }

  /** Returns the queries that fill a source. */
  writersOf(name: string): PersistentQuery[] {
    return [...this.#queries.values()].filter((query) => query.sink === name)
  }

  /** Returns the query that was created together with a source, if it was not terminated. */
  creatorOf(name: string): PersistentQuery | undefined {
    return this.writersOf(name).find((query) => query.kind !== 'INSERT')
  }

  /** `plan` is called for a new query, with the catalog as it is at this point. */
  apply(change: CatalogChange, plan: (query: QueryDefinition) => QueryPlanning): void {
    switch (change.type) {
      case 'putSource':
        return void this.#sources.set(change.source.name, change.source)
      case 'dropSource':
        return void this.#sources.delete(change.name)
      case 'putType':
        return void this.#types.set(change.name, change.sqlType)
      case 'dropType':
        return void this.#types.delete(change.name)
      case 'putQuery': {
        const { isPaused = false, isBeingReset = false } = this.#queries.get(change.query.id) ?? {}
        return void this.#queries.set(change.query.id, {
          ...change.query,
          isPaused,
          isBeingReset,
          ...plan(change.query),
        })
      }
      case 'terminateQuery':
        return void this.#queries.delete(change.id)
      case 'pauseQuery':
      case 'resumeQuery':
        return this.#update(change.id, (query) => ({ ...query, isPaused: change.type === 'pauseQuery' }))
      case 'resetQuery':
        return this.#update(change.id, (query) => ({ ...query, isBeingReset: true }))
      case 'restartQuery':
        return this.#update(change.id, (query) => {
          const next = { ...query, properties: change.properties, isPaused: false, isBeingReset: false }
          return { ...next, ...plan(next) }
        })
      default:
        return assertNever(change)
    }
  }

  #update(id: string, update: (query: PersistentQuery) => PersistentQuery): void {
    const query = this.#queries.get(id)
    if (query !== undefined) this.#queries.set(id, update(query))
  }
}
