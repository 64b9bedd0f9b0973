/** Formats and parses config values with units. */
import {
  formatBytes,
  formatDuration,
  type Reading,
  readDuration,
  readSize,
  readWholeNumber,
} from '#broker/data'

/**
 * Java's `Long.MAX_VALUE`. Configs such as `flush.ms` use it for "never". It is a string because a JavaScript number
 * cannot represent it exactly.
 */
const LONG_MAX = '9223372036854775807'

const CONFIGS_ALLOWING_UNLIMITED = new Set([
  'retention.ms',
  'retention.bytes',
  'log.retention.ms',
  'log.retention.bytes',
  'local.retention.ms',
  'local.retention.bytes',
])

/** The unit of a config value: either bytes or a time unit. `ms` is the length of the time unit in milliseconds. */
type ConfigUnit = { readonly ms: number; readonly symbol: string } | 'bytes'

const DURATION_UNITS: readonly (readonly [suffix: string, unit: ConfigUnit])[] = [
  ['.ms', { ms: 1, symbol: 'ms' }],
  ['.seconds', { ms: 1_000, symbol: 's' }],
  ['.minutes', { ms: 60_000, symbol: 'min' }],
  ['.hours', { ms: 3_600_000, symbol: 'h' }],
]

/** Derives the unit from the suffix of the config name. Returns null for a config without a unit. */
function configUnit(name: string): ConfigUnit | null {
  if (/(^|\.)(bytes|buffer\.size|buffer\.bytes)$/.test(name)) return 'bytes'
  return DURATION_UNITS.find(([suffix]) => name.endsWith(suffix))?.[1] ?? null
}

/** Returns the value in readable units, or null if it has no unit. */
export function readableConfigValue(name: string, value: string | null): string | null {
  if (value === null) return null
  if (value === LONG_MAX) return 'never'
  if (value === '-1') return CONFIGS_ALLOWING_UNLIMITED.has(name) ? 'no limit' : null
  if (value === '-2' && /local\.retention\.(ms|bytes)$/.test(name))
    return `same as ${name.replace('local.', '')}`
  if (!/^\d+$/.test(value) || value === '0') return null
  const number = Number(value)
  const unit = configUnit(name)
  if (unit === null || !Number.isSafeInteger(number)) return null
  return unit === 'bytes' ? formatBytes(number) : formatDuration(number * unit.ms)
}

/**
 * Converts user input to the value that Kafka expects: `172800000` for `2 d`, and `-1` for `no limit`. The value of a config without
 * a unit is only trimmed, unless Kafka's `type` says that it is an integer.
 */
export function readConfigValue(name: string, text: string, type = ''): Reading<string> {
  const trimmedText = text.trim()
  if (CONFIGS_ALLOWING_UNLIMITED.has(name) && /^(no limit|unlimited|forever)$/i.test(trimmedText))
    return { value: '-1' }
  const unit = configUnit(name)
  const isNumber = unit !== null || ['SHORT', 'INT', 'LONG'].includes(type)
  if (!isNumber || /^(-?\d*$|\$\{)/.test(trimmedText)) return { value: trimmedText }
  const { value, problem } = readAmount(trimmedText, unit)
  return problem === undefined ? { value: String(value) } : { problem }
}

/** Like `readConfigValue`, but leaves invalid text to the broker, which rejects it. */
export function toRawConfigValue(name: string, text: string): string {
  return readConfigValue(name, text).value ?? text.trim()
}

/** Says how the text is understood: `= 172800000 ms` for `2 d`, and `2 d` for `172800000`. Null if there is nothing to add. */
export function conversionHint(name: string, text: string, type = ''): string | null {
  const { value = null } = readConfigValue(name, text, type)
  const readableValue = readableConfigValue(name, value)
  if (value === null || value === text.trim()) return readableValue
  const unit = configUnit(name)
  const symbol = unit === null || value === '-1' ? '' : ` ${unit === 'bytes' ? 'B' : unit.symbol}`
  const isRepeated = [undefined, text.trim(), value + symbol].includes(readableValue?.replace('.0 ', ' '))
  return `= ${value}${symbol}${isRepeated ? '' : ` (${readableValue})`}`
}

function readAmount(text: string, unit: ConfigUnit | null): Reading<number> {
  if (unit === 'bytes') return readSize(text)
  if (unit === null) return readWholeNumber(text)
  const hasUnit = /[a-z]/i.test(text)
  const amount = hasUnit ? readDuration(text) : readWholeNumber(text)
  if (hasUnit && amount.problem !== undefined) return amount
  const value = (amount.value ?? Number.NaN) / (hasUnit ? unit.ms : 1)
  return Number.isSafeInteger(value) ? { value } : { problem: `Enter a whole number of ${unit.symbol}.` }
}
