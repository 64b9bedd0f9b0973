const SECOND = 1_000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR

/** Formats `252000` as `4 m 12 s`. Shows the two largest units. Durations below a second are in `ms`. */
export function formatDuration(ms: number): string {
  if (ms < 0) return `\u2212${formatDuration(-ms)}`
  if (ms < 1) return '0 ms'
  if (ms < SECOND) return `${Math.round(ms)} ms`
  if (ms < 10 * SECOND && ms % SECOND !== 0) return `${(ms / SECOND).toFixed(1)} s`
  if (ms < MINUTE) return `${Math.floor(ms / SECOND)} s`
  if (ms < HOUR) return formatTwoUnits(ms, { unitMs: MINUTE, name: 'm', minorUnitMs: SECOND, minorName: 's' })
  if (ms < DAY) return formatTwoUnits(ms, { unitMs: HOUR, name: 'h', minorUnitMs: MINUTE, minorName: 'm' })
  return formatTwoUnits(ms, { unitMs: DAY, name: 'd', minorUnitMs: HOUR, minorName: 'h' })
}

/** Formats an age in one unit: `4 s ago`, `12 m ago`, `3 d ago`. */
export function formatAgo(ageMs: number): string {
  if (ageMs < 1_500) return 'just now'
  if (ageMs < MINUTE) return `${Math.floor(ageMs / SECOND)} s ago`
  if (ageMs < HOUR) return `${Math.floor(ageMs / MINUTE)} m ago`
  if (ageMs < DAY) return `${Math.floor(ageMs / HOUR)} h ago`
  return `${Math.floor(ageMs / DAY)} d ago`
}

interface UnitPair {
  readonly unitMs: number
  readonly name: string
  readonly minorUnitMs: number
  readonly minorName: string
}

function formatTwoUnits(ms: number, { unitMs, name, minorUnitMs, minorName }: UnitPair): string {
  const major = Math.floor(ms / unitMs)
  const minor = Math.floor((ms % unitMs) / minorUnitMs)
  return minor === 0 ? `${major} ${name}` : `${major} ${name} ${minor} ${minorName}`
}

const WEEK = 7 * DAY

/**
 * For each time unit: a regular expression that matches its spellings, and its duration in milliseconds. `m` means
 * minutes.
 */
const UNITS_MS: readonly (readonly [names: string, ms: number])[] = [
  ['ms|milliseconds?', 1],
  ['s|secs?|seconds?', SECOND],
  ['m|mins?|minutes?', MINUTE],
  ['h|hrs?|hours?', HOUR],
  ['d|days?', DAY],
  ['w|weeks?', WEEK],
]

const AMOUNT = String.raw`(\d+(?:\.\d+)?)\s*(${UNITS_MS.map(([names]) => names).join('|')})(?![a-z])`
const DURATION = new RegExp(String.raw`^(?:${AMOUNT}\s*)+$`, 'i')

/** Parses a duration such as `90 minutes` or `1 h 30 m`. Returns milliseconds, or null if the text is invalid. */
export function parseDuration(text: string): number | null {
  const trimmedText = text.trim()
  if (!DURATION.test(trimmedText)) return null
  const amounts = [...trimmedText.matchAll(new RegExp(AMOUNT, 'gi'))]
  return Math.round(amounts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * unitToMs(unit), 0))
}

function unitToMs(unit: string): number {
  return UNITS_MS.find(([names]) => new RegExp(`^(?:${names})$`, 'i').test(unit))?.[1] ?? 0
}
