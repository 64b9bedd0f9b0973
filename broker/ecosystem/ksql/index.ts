/**
 * What the app and the command use of streaming SQL, besides its REST API.
 *
 * `language/` parses a statement, and `plan/` compiles it onto the streams library. `engine/` keeps the catalog
 * without I/O, and `server/` runs the queries on a cluster, all in one thread. `debug/` explains a running query, and
 * replays records in memory for a dry run. `flink/` translates a query to Flink SQL. For a remote connection,
 * `electron/services/ksql/` starts a server, or sends the statements to Flink or ksqlDB.
 *
 * The steps of a query are named after their clause, not their position. Stores and internal topics carry these names.
 */
export type { FlinkTarget } from './flink/flink-target.ts'
export type { Query, Span } from './language/ast.ts'
export { suggestStreaming } from './language/completion.ts'
export { fingerprintOf, rewrite } from './language/expression-tree.ts'
export { parseColumns, parseStatement } from './language/parse-statement.ts'
export { labelOf } from './language/statement-label.ts'
export { quoteName, quoteText } from './language/suggest-name.ts'
export { splitStatements, type Token, tokenize } from './language/tokens.ts'
export { type Variables, withVariable } from './language/variables.ts'
export { toConnectorConfig } from './server/connector-statements.ts'
export { KsqlError } from './types/ksql-error.ts'

/** Loads what `loupe ksql test` needs. That is the whole engine, which no other user of this file should pay for. */
export async function loadTestRunner() {
  const { runTestScript } = await import('./engine/run-test-script.ts')
  const { loadFunctionFolder } = await import('./functions/function-folder.ts')
  return { runTestScript, loadFunctionFolder }
}
export type { KsqlOptions } from './server/server-options.ts'
