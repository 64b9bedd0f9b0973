/** Tells the rows at the top of a table from its data, for imports and for SQL. */
import type { TableRow } from './text-table.ts'

/** Numbers, times, booleans, JSON, UUIDs and mail addresses are rarely the names of columns. */
export const DATA_CELL =
  /^([-+]?\d[\d.,:/ TZe+-]*$|(true|false)$|\{\s*["}]|\[\s*[\d"{\]]|[\da-f]{8}-[\da-f]{4}-|[\w.+-]+@\w)/i
/** Common names of columns. */
export const COLUMN_NAME = /^(id|name|key|value|type|email|status|timestamp|\w+_id)$/i
const PERIOD = /^(19|20)\d\d(-\d\d){0,2}$/
const NUMBER = /^[-+−]?\d[\d.,'’\s]*$/
/** Programs and people write these for a missing number. */
export const MISSING_VALUE = /^(n\/?a|nan|null|none|nil|unknown|tbd|-?inf(inity)?|\\N|[-–—?.]+|#.+)$/i
/** A unit or a name has a digit only as a power, as in m2, or in a fraction, as in 1/s. */
const LABEL = /^[[(]?(1\/)?\D+([23]\D*)?$/
const MAX_LABEL_CHARACTERS = 64

/** Compares the first row with those below it. */
export function judgeFirstRow([first, ...rows]: readonly TableRow[]): 'names' | 'data' | 'unknown' {
  const verdicts = (first?.cells ?? []).map((cell, index) => {
    const below = rows.flatMap(({ cells }) => cells[index] || [])
    if (!cell) return 'unknown'
    if (COLUMN_NAME.test(cell) && !below.includes(cell)) return 'names'
    if (!below.every((text) => DATA_CELL.test(text))) return 'unknown'
    if (!DATA_CELL.test(cell)) return below.length > 0 ? 'names' : 'unknown'
    // As in `sku,2023,2024`.
    return PERIOD.test(cell) && !below.some((text) => PERIOD.test(text)) ? 'unknown' : 'data'
  })
  const count = (wanted: string) => verdicts.filter((verdict) => verdict === wanted).length
  if (count('data') > count('names')) return 'data'
  return count('names') > 0 ? 'names' : 'unknown'
}

/**
 * `rows` are those below the header. If the first one has words and no value where the others have numbers, as a row of units or
 * a second header has, returns the sentence that says so.
 */
export function describeLabelRow([first, ...rows]: readonly TableRow[]): string | null {
  if (first === undefined || rows.length < 2) return null
  const isLabel = (cell: string) => cell.length <= MAX_LABEL_CHARACTERS && LABEL.test(cell)
  if (first.cells.some((cell) => cell && (DATA_CELL.test(cell) || !isLabel(cell)))) return null
  const label = first.cells.find((cell, index) => {
    const below = rows.flatMap(({ cells }) => cells[index] || []).filter((text) => !MISSING_VALUE.test(text))
    return cell && !MISSING_VALUE.test(cell) && below.length > 0 && below.every((text) => NUMBER.test(text))
  })
  return label
    ? `Line ${first.line} has “${label}” above a column of numbers, so it can contain units or names instead of data.`
    : null
}
