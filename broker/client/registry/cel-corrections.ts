/**
 * Replaces functions of the library that differ from CEL's definition. It reads any text as a number, takes seconds for
 * milliseconds, and computes the parts of a time in the machine's time zone.
 */

import { CelScalar, celFunc, celMethod, celUint, objectType } from '@bufbuild/cel'
import { create, fromJson } from '@bufbuild/protobuf'
import { type Timestamp, TimestampSchema } from '@bufbuild/protobuf/wkt'
import { resolveZoneId } from '../../data/index.ts'
import { shiftDecimal } from '../../data/serde/index.ts'

const { DOUBLE, INT, STRING, UINT } = CelScalar
const TIMESTAMP = objectType(TimestampSchema)

/** The years 1 to 9999. */
const MIN_SECONDS = -62_135_596_800n
const MAX_SECONDS = 253_402_300_799n

const TIME_PARTS: Record<string, (time: Temporal.ZonedDateTime) => number> = {
  getFullYear: (time) => time.year,
  getMonth: (time) => time.month - 1,
  getDate: (time) => time.day,
  getDayOfMonth: (time) => time.day - 1,
  getDayOfWeek: (time) => time.dayOfWeek % 7,
  getDayOfYear: (time) => time.dayOfYear - 1,
  getHours: (time) => time.hour,
  getMinutes: (time) => time.minute,
  getSeconds: (time) => time.second,
  getMilliseconds: (time) => time.millisecond,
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
      return BigInt(read(toZonedTime(this.message, '00:00')))
    }),
    celMethod(name, TIMESTAMP, [STRING], INT, function (zone) {
      return BigInt(read(toZonedTime(this.message, zone)))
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

/** The zone is a name, or an offset with or without a sign. */
function toZonedTime({ seconds, nanos }: Timestamp, zone: string): Temporal.ZonedDateTime {
  const id = /^[+-]?\d/.test(zone) ? zone.replace(/^\d/, '+$&') : resolveZoneId(zone)
  return new Temporal.ZonedDateTime(seconds * 1_000_000_000n + BigInt(nanos), id)
}
