/** Converts between the text of a query and DuckDB's syntax tree. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { readSerializedSql, type SerializedSql } from './syntax-tree.ts'

export async function parseQuery(connection: DuckDBConnection, query: string): Promise<SerializedSql> {
  return readSerializedSql(await callFunction(connection, 'json_serialize_sql', query))
}

export function printQuery(connection: DuckDBConnection, tree: object): Promise<string> {
  return callFunction(connection, 'json_deserialize_sql', JSON.stringify(tree))
}

async function callFunction(connection: DuckDBConnection, name: string, text: string): Promise<string> {
  const reader = await connection.runAndReadAll(`SELECT ${name}(${quoteStringLiteral(text)})`)
  return String(reader.getRows()[0]?.[0])
}
