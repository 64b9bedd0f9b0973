/** Guards the columns of JSON files in which DuckDB reads a number as a DOUBLE that has other digits. */
import type { DuckDBType } from '@duckdb/node-api'
import { quoteIdentifier } from '#logic/sql/sql-text'
import { isExactDouble, listDigits, MAX_DECIMAL_DIGITS } from './csv-column.ts'
import { guardRoundedColumns, type RoundedField } from './guard-rounded-columns.ts'
import type { ReaderCall, ReaderColumn, ReaderCorrection } from './reader-call.ts'

/** A DOUBLE keeps every shorter number. */
const LONG_NUMBER = /(?:^|[:[,])\s*-?(\d[\d.]{15,}(?:[eE][+-]?\d+)?)(?=\s*(?:[,\]}]|$))/g
const DOUBLE_DIGITS = 17
/** The other values of a field can be doubles. Programs print up to this many decimal places before they use an exponent. */
const DOUBLE_SCALE = 20

interface RoundedNumber extends Omit<RoundedField, 'problem'> {
  readonly number: string
  readonly scale: number
  readonly integerDigits: number
}

/** The condition for the documents that can contain such a number. It spares JavaScript the numbers that DuckDB prints unchanged. */
export const MAY_ROUND_NUMBER = String.raw`list_bool_or(list_transform(regexp_extract_all(json, '\d[\d.]{15,}(?:e[+-]\d+)?"?'),
  lambda n: NOT ends_with(n, '"') AND TRY_CAST(n AS DOUBLE)::VARCHAR <> n))`

/** `source` reads the documents of the files as texts. */
export async function checkJsonNumbers(
  call: ReaderCall,
  source: string,
  allColumns: readonly ReaderColumn[],
): Promise<ReaderCorrection | null> {
  const candidates = `(SELECT json FROM ${source} WHERE ${MAY_ROUND_NUMBER})`
  const columns = allColumns.filter(({ type }) => String(type).includes('DOUBLE'))
  if (columns.length === 0) return null
  const fields = new Map<string, RoundedNumber>()
  for await (const rows of (await call.connection.stream(`FROM ${candidates}`)).yieldRows())
    for (const [json] of rows)
      for (const field of findRoundedNumbers(String(json), columns)) {
        const name = [field.column.name, ...field.path].join('.')
        const { scale, integerDigits } = fields.get(name) ?? field
        fields.set(name, {
          ...field,
          scale: Math.max(scale, field.scale),
          integerDigits: Math.max(integerDigits, field.integerDigits),
        })
      }
  return guardRoundedColumns([...fields.values()].map(describeRounding), call)
}

/** Only a DECIMAL keeps a fraction, because DuckDB makes the text of such a number from its DOUBLE. */
function describeRounding({ column, path, number, scale, integerDigits }: RoundedNumber): RoundedField {
  const isInteger = scale === 0 && /^-?\d+$/.test(number)
  const safeScale = Math.max(scale, Math.min(DOUBLE_SCALE, MAX_DECIMAL_DIGITS - integerDigits))
  const type = isInteger ? 'VARCHAR' : `DECIMAL(${MAX_DECIMAL_DIGITS}, ${safeScale})`
  const columnType = String(column.type).replaceAll(/\bDOUBLE\b/g, type)
  const option = `columns = {${quoteIdentifier(column.name)}: '${columnType.length > 100 ? `…${type}…` : columnType}', …}`
  const hasType = isInteger || scale + integerDigits <= MAX_DECIMAL_DIGITS
  const advice = hasType ? ` For exact values, pass ${option} to read_json.` : ''
  return { column, path, problem: `contains ${number.slice(0, 50)}, which would be rounded.${advice}` }
}

function findRoundedNumbers(json: string, columns: readonly ReaderColumn[]): RoundedNumber[] {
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
        const [mantissa = '', exponent = 0] = number.replace(/^-/, '').split(/e/i)
        const [integer = '', fraction = ''] = mantissa.split('.')
        const scale = Math.max(0, fraction.length - Number(exponent))
        return { column, path, number, scale, integerDigits: Math.max(0, integer.length + Number(exponent)) }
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

/** Many programs print a DOUBLE with up to 17 digits, such as 0.10000000000000001. Reading that number loses nothing. */
function isRounded(number: string): boolean {
  const digits = listDigits(number)
  if (isExactDouble(number)) return false
  const print = (count: number) => listDigits(Number(number).toPrecision(count))
  // JavaScript rounds a tie up, and C to the even digit.
  const isTie = () => print(2 * DOUBLE_DIGITS) === `${digits}5`
  return digits.length > DOUBLE_DIGITS || (print(digits.length) !== digits && !isTie())
}
