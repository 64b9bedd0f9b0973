/**
 * The timestamp of a record. Kafka expects milliseconds since 1970 but accepts any 64-bit integer. Values outside
 * JavaScript's safe integer range are represented as decimal strings.
 */
export type RecordTime = number | string

/** The last millisecond of the year 9999. Larger timestamps are assumed to be microseconds or nanoseconds. */
const LAST_PLAUSIBLE_MS = 253_402_300_799_999

/** The probable unit and date of a timestamp that is too large for milliseconds. */
export interface ProbableTime {
  readonly unit: 'microseconds' | 'nanoseconds'
  readonly timestampMs: number
}

/**
 * Returns the probable unit and date of a timestamp that is too large to be in milliseconds. Returns null for any other
 * timestamp.
 */
export function guessTimeUnit(time: RecordTime): ProbableTime | null {
  const approximateValue = Number(time)
  if (approximateValue <= LAST_PLAUSIBLE_MS) return null
  const isMicroseconds = approximateValue <= LAST_PLAUSIBLE_MS * 1_000
  return {
    unit: isMicroseconds ? 'microseconds' : 'nanoseconds',
    timestampMs: Number(BigInt(time) / (isMicroseconds ? 1_000n : 1_000_000n)),
  }
}

/**
 * Formats a timestamp for the clipboard: as an ISO date, or as the raw number if it is negative or too large for
 * milliseconds.
 */
export function timestampAsText(time: RecordTime): string {
  return Number(time) < 0 || guessTimeUnit(time) !== null
    ? String(time)
    : new Date(Number(time)).toISOString()
}
