/** Guards the columns of JSON files in which DuckDB reads a number as a DOUBLE that has other digits. */
import type { DuckDBType } from '@duckdb/node-api'
import { quoteIdentifier } from '#contract/logic/sql/sql-text'
import { isExactDouble } from './csv-column.ts'
import type { ReaderCall, ReaderColumn, ReaderCorrection } from './file-readers.ts'
import { guardRoundedColumns, type RoundedField } from './guard-rounded-columns.ts'

/** A DOUBLE keeps every shorter number. */
const LONG_NUMBER = /(?:^|[:[,])\s*-?(\d[\d.]{15,}(?:[eE][+-]?\d+)?)(?=\s*(?:[,\]}]|$))/g
const DOUBLE_DIGITS = 17

/** Finds the documents that can contain such a number. */
export const MAY_ROUND_NUMBER = String.raw`(^|[:\[,])\s*-?\d[\d.]{15}`

/** `source` reads the documents of the files as texts. */
export async function checkJsonNumbers(
  call: ReaderCall,
  source: string,
  allColumns: readonly ReaderColumn[],
): Promise<ReaderCorrection | null> {
  const candidates = `(SELECT json FROM ${source} WHERE regexp_matches(json, '${MAY_ROUND_NUMBER}'))`
  const columns = allColumns.filter(({ type }) => String(type).includes('DOUBLE'))
  if (columns.length === 0) return null
  const fields = new Map<string, RoundedField>()
  for await (const rows of (await call.connection.stream(`FROM ${candidates}`)).yieldRows())
    for (const [json] of rows)
      for (const field of findRoundedFields(String(json), columns))
        fields.set([field.column.name, ...field.path].join('.'), field)
  return guardRoundedColumns([...fields.values()], call)
}

function findRoundedFields(json: string, columns: readonly ReaderColumn[]): RoundedField[] {
  if (!json.matchAll(LONG_NUMBER).some(([, number = '']) => isRounded(number))) return []
  // Each number that would be rounded becomes a symbol, which no other JSON value can be.
  const document: unknown = JSON.parse(
    toStrictJson(json),
    (_, value: unknown, context?: { source?: string }) =>
      typeof value === 'number' && isRounded(context?.source ?? '0') ? Symbol(context?.source) : value,
  )
  return columns.flatMap((column) => {
    // Documents that are not records are in the single column `json`.
    const value = entriesOf(document).find(([name]) => name === column.name)?.[1]
    return [...findDoubles(value ?? (column.name === 'json' ? document : null), column.type, [])].map(
      ({ path, number }) => {
        const scale = /\.(\d+)/.exec(number)?.[1]?.length ?? 0
        const type = scale === 0 && !/e/i.test(number) ? 'VARCHAR' : `DECIMAL(38, ${Math.min(scale, 38)})`
        const columnType = String(column.type).replaceAll(/\bDOUBLE\b/g, type)
        const option = columnType.length > 100 ? `…${type}…` : columnType
        const problem = `contains ${number.slice(0, 50)}, which would be rounded. For exact values, pass columns = {${quoteIdentifier(column.name)}: '${option}', …} to read_json.`
        return { column, path, problem }
      },
    )
  })
}

function* findDoubles(
  value: unknown,
  type: DuckDBType,
  path: readonly string[],
): Generator<{ path: readonly string[]; number: string }> {
  if (typeof value === 'symbol' && String(type) === 'DOUBLE') yield { path, number: value.description ?? '' }
  for (const [name, item] of entriesOf(value)) {
    if ('valueType' in type) yield* findDoubles(item, type.valueType, [...path, '[]'])
    const fieldType = 'entryNames' in type ? type.entryTypes[type.entryNames.indexOf(name)] : undefined
    if (fieldType !== undefined) yield* findDoubles(item, fieldType, [...path, name])
  }
}

/** DuckDB also accepts NaN, Infinity and trailing commas. */
function toStrictJson(json: string): string {
  // Pattern cost: linear, because DuckDB has parsed the text, so each string has an end.
  return json.replaceAll(
    /("[^"\\]*(?:\\.[^"\\]*)*")|,(?=\s*[\]}])|-?(?:nan|inf(?:inity)?)/gi,
    (token, text?: string) => text ?? (token === ',' ? '' : 'null'),
  )
}

function entriesOf(value: unknown): [string, unknown][] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : []
}

/** Many programs print a DOUBLE with 17 digits, such as 0.10000000000000001. Reading that number loses nothing. */
function isRounded(number: string): boolean {
  return !isExactDouble(number) && Number(number).toPrecision(DOUBLE_DIGITS) !== number
}
