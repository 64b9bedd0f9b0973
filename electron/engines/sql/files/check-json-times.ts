/** Chooses another type for a field of JSON files if DuckDB would change its times. It reads `03-04-24` as a day of 2003, and drops nanoseconds. */
import type { DuckDBType } from '@duckdb/node-api'
import { approximate } from '#contract/caveat'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import type { ReaderCall, ReaderColumn, ReaderCorrection } from './reader-call.ts'

const NO_ISO_DATE = String.raw`"\d\d?-\d\d?-\d[^"]*"|"(?i:-?inf|-?infinity|epoch)"`
const NANOSECONDS = String.raw`:\d\d\.\d{6}0{0,2}[1-9]`
/** Matches a JSON string that is a date in a local order, a word that DuckDB takes for a date, or a time with nanoseconds. */
export const MAY_CHANGE_TIME = `${NO_ISO_DATE}|${NANOSECONDS}`
/** The types with nanoseconds cannot store such a year. Go writes the year 1 for a missing time. */
const DISTANT_YEAR = String.raw`"(0\d|1[0-6]|2[2-9]|[3-9]\d)\d\d-`
const NANOSECOND_TYPES: Readonly<Record<string, string>> = {
  TIME: 'TIME_NS',
  TIMESTAMP: 'TIMESTAMP_NS',
  'TIMESTAMP WITH TIME ZONE': 'TIMESTAMPTZ_NS',
}

/** `source` reads the documents of the files as texts. Returns null if the call chooses the formats, or no time would change. */
export async function checkJsonTimes(
  { connection, options, usedNames }: ReaderCall,
  source: string,
  allColumns: readonly ReaderColumn[],
): Promise<Pick<ReaderCorrection, 'options' | 'caveats'> | null> {
  if (options.keys().some((name) => /^(date|timestamp)_?format$/.test(name))) return null
  const columns = allColumns.filter(({ name }) => name !== 'filename' || !options.has('filename'))
  // Documents that are not records are in the single column `json`.
  const rootsOf = (name: string) => [`$.${JSON.stringify(name)}`, ...(name === 'json' ? ['$'] : [])]
  const fields = columns
    .filter(({ name }) => usedNames?.includes(name.toLowerCase()) ?? true)
    .flatMap(({ name, type }) => listTimeFields(type).map((field) => ({ name, ...field })))
  if (fields.length === 0) return null
  const findings = fields.flatMap(({ name, path }) => {
    const text = rootsOf(name)
      .map((root) => `coalesce(json_extract(json, ${quoteStringLiteral(root + path)})::VARCHAR, '')`)
      .join(' || ')
    return [NO_ISO_DATE, NANOSECONDS, DISTANT_YEAR].map(
      (pattern) => `max(regexp_extract(${text}, '${pattern}'))`,
    )
  })
  const [row = []] = (
    await connection.runAndReadAll(`SELECT ${findings.join(', ')} FROM ${source}`)
  ).getRows()
  const changes = fields.flatMap((field, index) => {
    const [date = '', nanoseconds, distantYear] = row.slice(3 * index).map(String)
    if (date === '' && nanoseconds === '') return []
    const type = date === '' && distantYear === '' ? NANOSECOND_TYPES[field.type] : undefined
    return { ...field, date, type: type ?? 'VARCHAR' }
  })
  if (changes.length === 0) return null
  const types = columns.map(({ name, type }) => {
    const findType = (path: string) => changes.find((each) => each.name === name && each.path === path)?.type
    return `${quoteStringLiteral(name)}: ${quoteStringLiteral(printType(type, '', findType))}`
  })
  const caveats = changes
    .filter(({ date }) => /\d/.test(date))
    .map(({ name, date }) => {
      const message = `The column ${name} keeps “${date.slice(1, -1).slice(0, 40)}” as text, because JSON does not give the order of day, month and year. Convert it with strptime.`
      return approximate('assumed', message)
    })
  return { options: { columns: `{${types.join(', ')}}` }, caveats }
}

/** Returns the types inside a struct, a list or a map, each with its step of a JSON path. */
function listParts(type: DuckDBType): { step: string; type: DuckDBType; name?: string }[] {
  if ('valueType' in type) return [{ step: 'keyType' in type ? '.*' : '[*]', type: type.valueType }]
  if (!('entryNames' in type)) return []
  return type.entryNames.map((name) => ({
    step: `.${JSON.stringify(name)}`,
    type: type.typeForEntry(name),
    name,
  }))
}

function listTimeFields(type: DuckDBType, path = ''): { path: string; type: string }[] {
  if (/^(DATE|TIME[A-Z ]*)$/.test(String(type))) return [{ path, type: String(type) }]
  return listParts(type).flatMap((part) => listTimeFields(part.type, path + part.step))
}

function printType(type: DuckDBType, path: string, findType: (path: string) => string | undefined): string {
  const parts = listParts(type).map(({ step, type, name }) => {
    const text = printType(type, path + step, findType)
    return name === undefined ? text : `${quoteIdentifier(name)} ${text}`
  })
  if (parts.length === 0) return findType(path) ?? type.alias ?? String(type)
  if ('entryNames' in type) return `STRUCT(${parts.join(', ')})`
  return 'keyType' in type ? `MAP(VARCHAR, ${parts.join('')})` : `${parts.join('')}[]`
}
