/** A change of the catalog in its stored form: plain JSON, with everything that was looked up or inferred already filled in. */
import type { DataSource } from '../plan/data-source.ts'
import type { Properties } from '../plan/plan-context.ts'
import type { SqlType } from '../types/sql-type.ts'

/** The highest version of a command that this code reads. */
export const COMMAND_VERSION = 3

/** A persistent query. It is planned again from its SQL after each restart. */
export interface QueryDefinition {
  readonly id: string
  /** `SOURCE_TABLE` keeps a SOURCE TABLE in a store, and writes no topic. */
  readonly kind: 'CREATE_AS' | 'INSERT' | 'SOURCE_TABLE'
  /** The statement, with the values of its variables. The spans of the steps are offsets in this text. */
  readonly sql: string
  /** The name of the stream or table that it fills. */
  readonly sink: string
  readonly sources: readonly string[]
  /** The settings at its creation. */
  readonly properties: Properties
}

/** One step of a command. */
export type CatalogChange =
  | { readonly type: 'putSource'; readonly source: DataSource }
  | { readonly type: 'dropSource'; readonly name: string }
  | { readonly type: 'putType'; readonly name: string; readonly sqlType: SqlType }
  | { readonly type: 'dropType'; readonly name: string }
  | { readonly type: 'putQuery'; readonly query: QueryDefinition }
  | { readonly type: 'terminateQuery' | 'pauseQuery' | 'resumeQuery'; readonly id: string }
  /** Between these two, the state is being deleted, so the query must not run. */
  | { readonly type: 'resetQuery'; readonly id: string }
  | { readonly type: 'restartQuery'; readonly id: string; readonly properties: Properties }

/** What one statement changed. */
export interface Command {
  readonly version: number
  readonly sql: string
  readonly changes: readonly CatalogChange[]
}

/** A command has the lowest version that can express it, so that an older Loupe can read a catalog without newer features. */
export function toCommand(sql: string, changes: readonly CatalogChange[]): Command {
  return { version: Math.max(1, ...changes.map(versionOf)), sql, changes }
}

function versionOf(change: CatalogChange): number {
  if (change.type === 'resetQuery' || change.type === 'restartQuery') return 2
  if (change.type !== 'putSource') return 1
  const { capture, key, value } = change.source
  return capture !== undefined || [key.format, value.format].includes('CONNECT_JSON') ? 3 : 1
}
