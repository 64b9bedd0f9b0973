/** Sorts records by a column. Numbers and times keep all their digits. */

import {
  findJsonRoot,
  isTimeArray,
  listJsonChildren,
  parseRecordDuration,
  parseRecordTime,
} from '#broker/data'
import type { RecordSort } from '#contract/app/views'
import { compareValues, JSON_NUMBER_PATTERN } from '../filter/compare-values.ts'
import { type Cell, type CellRecord, compileCellReader } from './cells.ts'

const ISO_TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/

/** The order of the types in a column that has several. The last three follow all values in both directions. */
const RANKS = {
  number: 0,
  duration: 1,
  time: 2,
  boolean: 3,
  string: 4,
  array: 5,
  object: 6,
  null: 7,
  missing: 8,
  unread: 9,
} as const

interface SortKey {
  readonly rank: number
  /** Decides most comparisons. `text` decides the others. */
  readonly number: number
  readonly text: string
}

/** Parses an ISO 8601 time with an offset. `fraction` has the digits after the second. */
export function parseInstant(text: string): { readonly secondMs: number; readonly fraction: string } | null {
  const [, second, fraction = '', offset] = ISO_TIME.exec(text) ?? []
  const secondMs = Date.parse(`${second}${offset}`)
  // JavaScript takes February 31 for a day in March.
  const isRealDay =
    second !== undefined && new Date(second.slice(0, 10)).getUTCDate() === Number(second.slice(8, 10))
  return isRealDay && !Number.isNaN(secondMs) ? { secondMs, fraction } : null
}

/**
 * Returns a function that sorts records. It reads each record once, however often it is called. Equal records keep
 * their order. A string that is a number sorts as one, because Protobuf and many applications write numbers so.
 */
export function createRecordSorter({ columnId, isDescending }: RecordSort) {
  const readCell = compileCellReader(columnId)
  const collator = new Intl.Collator('en', { numeric: true })
  const keys = new WeakMap<CellRecord, SortKey>()
  const keyOf = (record: CellRecord) => {
    const key = keys.get(record) ?? toSortKey(readCell(record))
    keys.set(record, key)
    return key
  }
  const compare = (left: SortKey, right: SortKey) => {
    if (Math.max(left.rank, right.rank) >= RANKS.null) return left.rank - right.rank
    const order =
      left.rank - right.rank ||
      left.number - right.number ||
      (left.rank <= RANKS.time
        ? compareValues(left.text, right.text)
        : collator.compare(left.text, right.text))
    return isDescending ? -order : order
  }
  return <Row extends CellRecord>(records: readonly Row[]): Row[] =>
    records
      .map((record) => ({ record, key: keyOf(record) }))
      .sort((left, right) => compare(left.key, right.key))
      .map(({ record }) => record)
}

function toSortKey({ type, text }: Cell): SortKey {
  if (type === 'array' && isTimeArray(text)) return toSortKey({ type: 'string', text })
  if (type === 'array') return { rank: RANKS.array, number: countItems(text), text }
  if (type !== 'number' && type !== 'string') return { rank: RANKS[type], number: 0, text }
  if (JSON_NUMBER_PATTERN.test(text) || /^-?Infinity$/.test(text))
    return { rank: RANKS.number, number: Number(text), text }
  const nanos = parseRecordDuration(text)
  if (nanos !== null) return { rank: RANKS.duration, number: Number(nanos), text: String(nanos) }
  const time = parseRecordTime(text)
  return time === null
    ? { rank: RANKS.string, number: 0, text }
    : { rank: RANKS.time, number: Number(time.nanos), text: String(time.nanos) }
}

function countItems(text: string): number {
  return listJsonChildren(text, findJsonRoot(text), 0).count
}
