/** Dates, times and timestamps as ISO 8601 text. */

import { DAY_MS } from '../../../base/index.ts'
import { quoteValue, toInstantMs } from '../../../data/index.ts'
import { findTimeZone, toDate, toEpochDay } from '../../../data/serde/index.ts'
import { KsqlError } from './ksql-error.ts'
import { withKsqlErrors } from './with-ksql-errors.ts'

/** The kinds of the types for time. */
export type TimeKind = 'DATE' | 'TIME' | 'TIMESTAMP'

const DATE_SOURCE = String.raw`(\d{4})(?:-(\d\d)(?:-(\d\d))?)?`
const TIME_SOURCE = String.raw`(?:([01]\d|2[0-3])(?::([0-5]\d)(?::([0-5]\d)(?:\.(\d{1,9}))?)?)?)?`
const PATTERNS = {
  DATE: new RegExp(`^${DATE_SOURCE}$`),
  TIME: new RegExp(String.raw`^()()()(?=\d\d:)${TIME_SOURCE}$`),
  TIMESTAMP: new RegExp(String.raw`^${DATE_SOURCE}(?:T${TIME_SOURCE}(Z|[+-][\d:]+)?)?$`),
}
const EXAMPLES = { DATE: '2024-12-31', TIME: '23:59:59', TIMESTAMP: '2024-12-31T23:59:59.999' }

/** True for DATE, TIME and TIMESTAMP. */
export function isTimeKind(kind: string): kind is TimeKind {
  return kind === 'DATE' || kind === 'TIME' || kind === 'TIMESTAMP'
}

/** Parses a value. Its end may be missing, as in `2024-12`. Without an offset, a timestamp is in UTC. @throws KsqlError. */
export function parseTimeText(kind: TimeKind, text: string): number {
  const [match, year, month, day, hours = 0, minutes = 0, seconds = 0, fraction = '', zone] =
    PATTERNS[kind].exec(text) ?? []
  const epochDay = toEpochDay(Number(year || 1970), Number(month || 1), Number(day || 1))
  if (match === undefined || Number.isNaN(epochDay))
    throw new KsqlError(`${quoteValue(text)} is not a ${kind}. Write it like ${EXAMPLES[kind]}.`)
  if (kind === 'DATE') return epochDay
  const localMs =
    epochDay * DAY_MS +
    ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000 +
    Number(fraction.padEnd(3, '0').slice(0, 3))
  return zone === undefined ? localMs : toInstantMs(localMs, withKsqlErrors(findTimeZone)(zone))
}

/** Formats a value in UTC. A TIME has no fraction. @throws KsqlError. */
export function formatTimeText(kind: TimeKind, value: number): string {
  const text = withKsqlErrors(toDate)(kind === 'DATE' ? value * DAY_MS : value).toISOString()
  if (kind === 'TIME') return text.slice(-13, -5)
  return text.slice(0, kind === 'DATE' ? -14 : -1)
}
