import type { DuckDBConnection } from '@duckdb/node-api'

/** Returns true if DuckDB accepts a query. DESCRIBE looks up the names, and reads no row. */
export function isValid(connection: DuckDBConnection, query: string): Promise<boolean> {
  return connection.run(`DESCRIBE FROM (${query}\n)`).then(
    () => true,
    () => false, // the user's statement reports its own errors when it runs
  )
}
