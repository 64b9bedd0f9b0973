/** Formats and parses config values with units. */
import { formatBytes, parseBytes } from '../text/format-bytes.ts'
import { formatDuration } from '../text/format-duration.ts'
import { parseDuration } from '../time/parse-duration.ts'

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

/** Returns the value in readable units, or null if the raw value is already readable. */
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
  if (unit === 'bytes') return number < 1_000 ? null : formatBytes(number)
  return unit.ms === 1 && number < 1_000 ? null : formatDuration(number * unit.ms)
}

/**
 * Converts user input to the value that Kafka expects: `172800000` for `2 d`, and `-1` for `no limit`. Other input is
 * only trimmed; the broker validates it.
 */
export function toRawConfigValue(name: string, text: string): string {
  const trimmedText = text.trim()
  if (CONFIGS_ALLOWING_UNLIMITED.has(name) && /^(no limit|unlimited|forever)$/i.test(trimmedText)) return '-1'
  const unit = configUnit(name)
  if (unit === null || /^-?\d*$/.test(trimmedText)) return trimmedText
  const amount =
    unit === 'bytes' ? parseBytes(trimmedText) : (parseDuration(trimmedText) ?? Number.NaN) / unit.ms
  return amount !== null && Number.isSafeInteger(amount) ? String(amount) : trimmedText
}

/**
 * Returns the hint to show below the input field. For example, the input `2 d` has the hint `= 172800000 ms`, and the
 * input `172800000` has the hint `2 d`. Returns null if no conversion applies.
 */
export function conversionHint(name: string, text: string): string | null {
  const value = toRawConfigValue(name, text)
  if (value === text.trim()) return readableConfigValue(name, value)
  const unit = configUnit(name)
  const symbol = unit === null || value === '-1' ? '' : ` ${unit === 'bytes' ? 'B' : unit.symbol}`
  return `= ${value}${symbol}`
}
