/** Compares the tables that a sink has written with the same queries in the source. */
import { z } from 'zod'
import type { WorkloadServer } from '#broker/ecosystem/connect/testing/workloads/workload-servers'
import type { Query } from './generate-queries.ts'

/** The sink's space is `${space}_copy`. */
export interface Databases {
  readonly server: WorkloadServer
  readonly space: string
  /** If false, the source's decimals have no fixed scale, so zeros at their end mean nothing. */
  readonly hasScale: boolean
}

const TIME_COLUMNS = ['placed', 'paid', 'sold']
const DECIMAL_COLUMNS = ['amount', 'tripled', 'total']
/** The only inexact column: an average is a double in streaming SQL, and a decimal in the databases. */
const AVERAGE_COLUMN = 'mean'
const MAX_RELATIVE_ERROR = 1e-14
const MAX_SHOWN_ROWS = 3
const MAX_SHOWN_CHARACTERS = 50

type Row = readonly (string | null)[]

/** Returns a line for each query whose rows differ. */
export async function compareResults(databases: Databases, queries: readonly Query[]): Promise<string[]> {
  const { server, space } = databases
  const isMysql = server.jdbcUrl(space).startsWith('jdbc:m')
  // MySQL rounds an average to four more digits than its values have.
  const settings = isMysql ? [`SET time_zone = '+00:00', div_precision_increment = 30`] : []
  const read = async (from: string, { select, columns }: Pick<Query, 'select' | 'columns'>) => {
    const aliases = columns.map((_, index) => `c${index}`)
    const texts = aliases.map((alias) => `CAST(${alias} AS ${isMysql ? 'char' : 'text'})`)
    const sql = `WITH result (${aliases.join()}) AS (${select}) SELECT ${texts.join()} FROM result`
    const rows = await server.run(from, [...settings, sql])
    return rows.map((row) => columns.map((column, index) => toText(row[index], column, databases)))
  }
  const listing = await server.run(space, [
    `SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = '${space}_copy'`,
  ])
  // The sinks differ in the letter case of the names that they create.
  const quote = (name: string) =>
    server.dialect.quote(
      listing
        .flat()
        .map(String)
        .find((each) => isSameName(each, name)) ?? name,
    )
  const lines: string[] = []
  for (const query of queries) {
    const { name, columns } = query
    const select = `SELECT ${columns.map(quote).join()} FROM ${quote(name)}`
    const hasTable = listing.some(([table]) => isSameName(table, name))
    const copiedRows = hasTable ? await read(`${space}_copy`, { select, columns }) : []
    const { lacking, extra } = subtract(await read(space, query), copiedRows, columns.indexOf(AVERAGE_COLUMN))
    if (lacking.length + extra.length > 0)
      lines.push(`${name} (${columns.join()}) lacks ${describe(lacking)}, and has ${describe(extra)}`)
  }
  return lines
}

function isSameName(stored: unknown, name: string): boolean {
  return String(stored).toLowerCase() === name.toLowerCase()
}

/** The sink's columns can have more digits of a second than those of the source, and no zone. Sessions run in UTC. */
function toText(value: unknown, column: string, { hasScale }: Databases): string | null {
  if (value === null) return null
  const text = z.coerce.string().parse(value)
  if (TIME_COLUMNS.includes(column)) return trimFraction(text.replace(/\+00$/, ''))
  return !hasScale && DECIMAL_COLUMNS.includes(column) ? trimFraction(text) : text
}

function trimFraction(text: string): string {
  return text.includes('.') ? text.replace(/(?<!0)0+$/, '').replace(/\.$/, '') : text
}

/** A row that is there twice counts twice. */
function subtract(rows: readonly Row[], copiedRows: readonly Row[], averageIndex: number) {
  const toKey = (row: Row) =>
    JSON.stringify(row.map((text, index) => (index === averageIndex ? text === null : text)))
  const unmatched = Map.groupBy(copiedRows, toKey)
  const lacking = rows.filter((row) => {
    const candidates = unmatched.get(toKey(row)) ?? []
    const [average, copiedAverage] = [
      Number(row[averageIndex] ?? 0),
      Number(candidates[0]?.[averageIndex] ?? 0),
    ]
    const isClose = Math.abs(average - copiedAverage) <= Math.abs(average) * MAX_RELATIVE_ERROR
    return !isClose || candidates.shift() === undefined
  })
  return { lacking, extra: [...unmatched.values()].flat() }
}

function describe(rows: readonly Row[]): string {
  const samples = rows
    .slice(0, MAX_SHOWN_ROWS)
    .map((row) => JSON.stringify(row.map((text) => text?.slice(0, MAX_SHOWN_CHARACTERS) ?? null)))
  return [`${rows.length} rows`, ...samples].join(' ')
}
