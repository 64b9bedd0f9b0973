/**
 * Replaces functions of the library that differ from CEL's definition. It reads any text as a number, takes seconds for
 * milliseconds, and computes the parts of a time in the machine's time zone.
 */

import { CelScalar, celFunc, celMethod, celUint, objectType } from '@bufbuild/cel'
import { create, fromJson } from '@bufbuild/protobuf'
import { type Timestamp, TimestampSchema } from '@bufbuild/protobuf/wkt'
import { DAY_MS } from '../../base/index.ts'
import { shiftDecimal } from '../../data/serde/index.ts'

const { DOUBLE, INT, STRING, UINT } = CelScalar
const TIMESTAMP = objectType(TimestampSchema)

/** The years 1 to 9999. */
const MIN_SECONDS = -62_135_596_800n
const MAX_SECONDS = 253_402_300_799n

const TIME_PARTS: Record<string, (date: Date) => number> = {
  getFullYear: (date) => date.getUTCFullYear(),
  getMonth: (date) => date.getUTCMonth(),
  getDate: (date) => date.getUTCDate(),
  getDayOfMonth: (date) => date.getUTCDate() - 1,
  getDayOfWeek: (date) => date.getUTCDay(),
  getDayOfYear: (date) => (date.getTime() - new Date(date).setUTCMonth(0, 1)) / DAY_MS,
  getHours: (date) => date.getUTCHours(),
  getMinutes: (date) => date.getUTCMinutes(),
  getSeconds: (date) => date.getUTCSeconds(),
  getMilliseconds: (date) => date.getUTCMilliseconds(),
}

/** Each replaces the function with the same signature. */
export const CEL_CORRECTIONS = [
  celFunc('int', [STRING], INT, (text) => parseInteger(text, 'asIntN')),
  celFunc('uint', [STRING], UINT, (text) => celUint(parseInteger(text, 'asUintN'))),
  celFunc('double', [STRING], DOUBLE, (text) => {
    if (!/^[+-]?((\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?|Infinity|NaN)$/.test(text.trim()))
      throw new RangeError('The text is not a number.')
    return Number(text)
  }),
  celFunc('timestamp', [STRING], TIMESTAMP, (text) => {
    const day = text.slice(0, 10)
    if (!new Date(day).toISOString().startsWith(day)) throw new RangeError('The day does not exist.')
    return fromJson(TimestampSchema, text)
  }),
  celFunc('timestamp', [INT], TIMESTAMP, (seconds) => toTimestamp(seconds, 0n)),
  celFunc('timestamp', [INT, INT], TIMESTAMP, toTimestamp),
  ...Object.entries(TIME_PARTS).flatMap(([name, read]) => [
    celMethod(name, TIMESTAMP, [], INT, function () {
      return BigInt(read(toWallClock(this.message, '00:00')))
    }),
    celMethod(name, TIMESTAMP, [STRING], INT, function (zone) {
      return BigInt(read(toWallClock(this.message, zone)))
    }),
  ]),
]

/** With fraction digits, this is Confluent's addition for milliseconds, microseconds and nanoseconds. */
function toTimestamp(value: bigint, fractionDigits: bigint): Timestamp {
  if (![0n, 3n, 6n, 9n].includes(fractionDigits)) throw new RangeError('The precision is not 0, 3, 6 or 9.')
  const nanos = value * 10n ** (9n - fractionDigits)
  const seconds = shiftDecimal(nanos, -9, 'floor')
  if (seconds < MIN_SECONDS || seconds > MAX_SECONDS) throw new RangeError('The time is out of range.')
  return create(TimestampSchema, { seconds, nanos: Number(nanos - seconds * 1_000_000_000n) })
}

function parseInteger(text: string, wrap: 'asIntN' | 'asUintN'): bigint {
  const value = BigInt(text)
  if (text.trim() === '' || BigInt[wrap](64, value) !== value)
    throw new RangeError('The text is not an integer of 64 bits.')
  return value
}

/** Returns a date whose UTC fields show the time in the zone, which is a name or an offset. */
function toWallClock({ seconds, nanos }: Timestamp, timeZone: string): Date {
  const timeMs = Number(seconds) * 1000 + Math.floor(nanos / 1e6)
  const offset = /^[+-]?\d\d:\d\d$/.test(timeZone)
    ? timeZone
    : new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' }).format(timeMs)
  const [, minus, hours = 0, minutes = 0, rest = 0] = /(-?)(\d\d):(\d\d)(?::(\d\d))?$/.exec(offset) ?? []
  return new Date(
    timeMs + (minus ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(rest)),
  )
}
