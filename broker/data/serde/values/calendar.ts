/** Days and times in the Gregorian calendar. */

import { DAY_MS } from '../../../base/index.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { DataError } from '../model/data-error.ts'

/** Returns the days since 1970, or NaN if the date does not exist. */
export function toEpochDay(year: number, month: number, day: number): number {
  const date = new Date(0)
  const timeMs = date.setUTCFullYear(year, month - 1, day)
  return date.getUTCMonth() === month - 1 ? timeMs / DAY_MS : Number.NaN
}

/** Returns the milliseconds since midnight. */
export function toTimeOfDay(timeMs: number): number {
  return ((timeMs % DAY_MS) + DAY_MS) % DAY_MS
}

/** @throws DataError if the time has no calendar date. */
export function toDate(timeMs: number): Date {
  const date = new Date(timeMs)
  if (Number.isNaN(date.getTime()))
    throw new DataError(`The time ${quoteValue(timeMs)} is too far from 1970. Check its unit.`)
  return date
}
