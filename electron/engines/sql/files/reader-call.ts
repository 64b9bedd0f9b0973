/** What a check learns about a call that reads files, and how it corrects that call. */
import type { DuckDBConnection, DuckDBType } from '@duckdb/node-api'
import type { Caveat } from '#contract/caveat'
import type { SyntaxNode } from '../statements/syntax-tree.ts'

export interface ReaderColumn {
  readonly name: string
  readonly type: DuckDBType
}

export interface ReaderCall {
  readonly connection: DuckDBConnection
  /** The SQL of the first argument. */
  readonly files: string
  /** The SQL of each option's value, by lower-case name. */
  readonly options: ReadonlyMap<string, string>
  /** Returns the call with further options, which replace those of the same name. */
  readonly print: (options?: Readonly<Record<string, string>>) => string
  /** Returns no columns if the call is invalid or depends on its surroundings. The statement then reports the error. */
  readonly describe: (source: string) => Promise<ReaderColumn[]>
  readonly statement: SyntaxNode
  /** The lower-case names that the statement uses, or null if it can use any column. */
  readonly usedNames: readonly string[] | null
}

export interface ReaderCorrection {
  readonly options?: Readonly<Record<string, string>>
  /** The expressions that replace columns, by column name. */
  readonly expressions: ReadonlyMap<string, string>
  readonly caveats?: readonly Caveat[]
}
