/**
 * Reads durations, both those that users type and those in records. As texts, `9s` would be longer than `100s`.
 * Values are exact to the nanosecond. `parse-duration` rounds, and finds a duration in any text with a digit (ADR 40).
 */

/** How Protobuf's `Duration` is shown. */
export const SECONDS_PATTERN = /^-?\d+(?:\.\d+)?s$/

const FRACTION_DIGITS = 9
/** Limits the work for a text that is no duration. */
const MAX_DURATION_CHARACTERS = 64
const MILLISECOND_NANOS = 1_000_000n
const SECOND_NANOS = 1_000_000_000n

/** Each unit with the symbols that programs write, and the words that only people do. `m` means minutes. */
const UNITS: readonly (readonly [nanos: bigint, symbols: string, words: string])[] = [
  [1n, 'ns', ''],
  [1_000n, 'us µs', ''],
  [MILLISECOND_NANOS, 'ms', 'millisecond milliseconds'],
  [SECOND_NANOS, 's', 'sec secs second seconds'],
  [60n * SECOND_NANOS, 'm min', 'mins minute minutes'],
  [3_600n * SECOND_NANOS, 'h', 'hr hrs hour hours'],
  [86_400n * SECOND_NANOS, 'd', 'day days'],
  [604_800n * SECOND_NANOS, '', 'w week weeks'],
]
const toUnitMap = (withWords: boolean): ReadonlyMap<string, bigint> =>
  new Map(
    UNITS.flatMap(([nanos, symbols, words]) =>
      (`${symbols} ${withWords ? words : ''}`.match(/\S+/g) ?? []).map((name) => [name, nanos] as const),
    ),
  )
const NANOS_BY_SYMBOL = toUnitMap(false)
const NANOS_BY_NAME = toUnitMap(true)

const PART = /(?<!\d)(\d+)(?:\.(\d+))? ?([a-zµ]+)(?![a-zµ]) ?/g
const DURATION = new RegExp(`^-?(?:${PART.source})+$`)
/** ISO 8601, as Java and Avro have it. Months have no fixed length. */
const ISO_DURATION = /^P(?:0M)?(\d+D)?(?:T([\d.HMS]+))?$/

/** Returns the nanoseconds of a text such as `1.500s`, `250 ms`, `1h30m` or `PT1M30S`, or null. */
export function parseRecordDuration(text: string): bigint | null {
  return readNanos(text, NANOS_BY_SYMBOL)
}

/** Like `parseRecordDuration`, and also takes words in any letter case, such as `90 Minutes`. */
export function parseDurationValue(text: string): bigint | null {
  const plainText = text.trim().replaceAll(/\s+/g, ' ')
  return readNanos(plainText.startsWith('P') ? plainText : plainText.toLowerCase(), NANOS_BY_NAME)
}

function readNanos(text: string, nanosByUnit: ReadonlyMap<string, bigint>): bigint | null {
  if (text.length > MAX_DURATION_CHARACTERS) return null
  const [iso, days = '', time = ''] = ISO_DURATION.exec(text) ?? []
  const plainText = iso === undefined ? text : (days + time).toLowerCase()
  if (!DURATION.test(plainText)) return null
  let nanos = 0n
  for (const [, whole, fraction = '', unit = ''] of plainText.matchAll(PART)) {
    const unitNanos = nanosByUnit.get(unit)
    if (unitNanos === undefined) return null
    const billionths = BigInt(whole + fraction.slice(0, FRACTION_DIGITS).padEnd(FRACTION_DIGITS, '0'))
    nanos += (billionths * unitNanos) / SECOND_NANOS
  }
  return plainText.startsWith('-') ? -nanos : nanos
}
