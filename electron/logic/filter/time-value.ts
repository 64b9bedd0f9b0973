/** Reads the times in records and in conditions, so that a condition compares instants and not their texts. */
import { DAY_MS } from '#broker/base'
import {
  findDayOrder,
  fractionNanos,
  NANOS_PER_MS,
  openDisplayZone,
  parseDurationValue,
  parseEpoch,
  parseRecordTime,
  toInstantMs,
  toIsoForm,
} from '#broker/data'
import type { RecordPlace } from '#contract/kafka/messages'
import type { RecordFilter } from '#contract/types/record-filter'
import { compareValues } from './compare-values.ts'
import { parseTime, type TimeContext } from './parse-time.ts'

type TimeValue = NonNullable<RecordFilter['time']>

/** Without `ago`, only such a duration also stands for a time. `250ms` or `PT1M` is compared only with durations. */
const SIMPLE_AGE = /^\d+ *(?:s|sec|seconds?|m|min|minutes?|h|hours?|d|days?|w|weeks?)$/
const TIME_OF_DAY = /^(\d\d?):(\d\d)(?::(\d\d)(?:\.(\d+))?)?$/
/** A name that starts with a date, such as the key `2026-03-02-001`. */
const DATED_NAME = /^\d{4}-\d\d-\d\d[^ T\d]/
const TYPED_ZONE = / ?(?:Z|UTC|GMT|(?<=.{10})[+-]\d\d(?::?\d\d)?(?: [a-z]{3,5})?)(?:\[.{0,100})?$/i

/** Returns the time that the value of a condition stands for, or null. */
export function parseTimeValue(text: string, context: TimeContext): TimeValue | null {
  const zone = openDisplayZone(context.timeZone)
  const typed = parseRecordTime(text)
  if (typed?.hasZone) {
    // A time that `pinTime` has given its offset still means the same wall clock.
    const wallClock = parseRecordTime((toIsoForm(text) || text).replace(TYPED_ZONE, ''))
    return { instantNs: String(typed.nanos), wallClockNs: String(wallClock?.nanos ?? typed.nanos) }
  }
  if (typed !== null) {
    const wallClockMs = Number(typed.nanos / NANOS_PER_MS)
    const offsetNs = BigInt(wallClockMs - toInstantMs(wallClockMs, zone)) * NANOS_PER_MS
    return { instantNs: String(typed.nanos - offsetNs), wallClockNs: String(typed.nanos) }
  }
  const isOnlyDuration = parseDurationValue(text) !== null && !SIMPLE_AGE.test(text.trim())
  const timeMs = /^\d+$/.test(text) || isOnlyDuration ? null : parseTime(text, context)
  const nanos = timeMs === null ? parseEpoch(text) : BigInt(timeMs) * NANOS_PER_MS
  if (nanos === null) return null
  const offsetMs = zone.offsetMsAt(Number(nanos / NANOS_PER_MS))
  return { instantNs: String(nanos), wallClockNs: String(nanos + BigInt(offsetMs) * NANOS_PER_MS) }
}

/** Returns the whole day that a date stands for. It has 23 or 25 hours if the clocks change. */
export function parseDay(text: string, context: TimeContext): TimeValue | null {
  const start = parseTimeValue(text, context)
  if (start === null) return null
  const [, namedZone] = /\[([\w/+-]{1,50})\]$/.exec(text) ?? []
  const zone = openDisplayZone(namedZone ?? context.timeZone)
  const wallClockMs = Number(BigInt(start.wallClockNs) / NANOS_PER_MS)
  const startMs = Number(BigInt(start.instantNs) / NANOS_PER_MS)
  // A date with another offset belongs to an unknown zone.
  const isInZone = toInstantMs(wallClockMs, zone) === startMs
  const lengthMs = isInZone ? toInstantMs(wallClockMs + DAY_MS, zone) - startMs : DAY_MS
  const add = (nanos: string, ms: number) => String(BigInt(nanos) + BigInt(ms) * NANOS_PER_MS)
  return {
    ...start,
    end: { instantNs: add(start.instantNs, lengthMs), wallClockNs: add(start.wallClockNs, DAY_MS) },
  }
}

/**
 * Returns a function that compares a text of a record with the time that was typed as `value`, like `compareValues`. It
 * gives null for a text that is no time.
 */
export function compileTimeComparison(
  { end, ...start }: TimeValue,
  value: string,
): (text: string) => number | null {
  const toSpan = (name: keyof typeof start) =>
    [BigInt(start[name]), end === undefined ? BigInt(start[name]) : BigInt(end[name]) - 1n] as const
  const [instants, wallClocks] = [toSpan('instantNs'), toSpan('wallClockNs')]
  const timeOfDay = parseTimeOfDay(value)
  const typedDate = parseRecordTime(value) === null ? null : value.replace(TYPED_ZONE, '')
  const compare = (nanos: bigint, [first, last]: readonly [bigint, bigint]) =>
    nanos < first ? -1 : Number(nanos > last)
  // `03/15/2026` in the condition tells how to read `03/02/2026` in a record.
  const hints = { isDayFirst: findDayOrder(value) }
  return (text) => {
    const time = parseRecordTime(text, hints)
    // 0 is the same instant in every unit.
    const nanos = time?.nanos ?? (text === '0' ? 0n : parseEpoch(text))
    if (nanos !== null) return compare(nanos, time?.hasZone === false ? wallClocks : instants)
    if (timeOfDay === null)
      return typedDate !== null && DATED_NAME.test(text) ? compareValues(text, typedDate) : null
    const nanosOfDay = parseTimeOfDay(text)
    return nanosOfDay === null ? null : compare(nanosOfDay, [timeOfDay, timeOfDay])
  }
}

function parseTimeOfDay(text: string): bigint | null {
  const [, hours, minutes, seconds = 0, fraction = ''] = TIME_OF_DAY.exec(text) ?? []
  if (hours === undefined) return null
  const secondCount = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)
  return BigInt(secondCount) * 1_000_000_000n + fractionNanos(fraction)
}

/** Returns the note for a search that has met a value which may be a time, but which it cannot read. */
export function describeUnreadableTime({ topic, partition, offset }: RecordPlace): string {
  return `Some values are not in a form of time that Loupe knows, so the condition could not compare them. One is in partition ${partition}${topic === undefined ? '' : ` of ${topic}`}, at offset ${offset}.`
}
