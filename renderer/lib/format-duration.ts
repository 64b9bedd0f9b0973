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
  if (ms < HOUR) return formatTwoUnits(ms, { unit: MINUTE, name: 'm', minorUnit: SECOND, minorName: 's' })
  if (ms < DAY) return formatTwoUnits(ms, { unit: HOUR, name: 'h', minorUnit: MINUTE, minorName: 'm' })
  return formatTwoUnits(ms, { unit: DAY, name: 'd', minorUnit: HOUR, minorName: 'h' })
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
  readonly unit: number
  readonly name: string
  readonly minorUnit: number
  readonly minorName: string
}

function formatTwoUnits(ms: number, { unit, name, minorUnit, minorName }: UnitPair): string {
  const major = Math.floor(ms / unit)
  const minor = Math.floor((ms % unit) / minorUnit)
  return minor === 0 ? `${major} ${name}` : `${major} ${name} ${minor} ${minorName}`
}

const WEEK = 7 * DAY

/** A pattern for the spellings of each unit, and its length in milliseconds. `m` means minutes. */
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
  const trimmed = text.trim()
  if (!DURATION.test(trimmed)) return null
  const amounts = [...trimmed.matchAll(new RegExp(AMOUNT, 'gi'))]
  return Math.round(amounts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * msOf(unit), 0))
}

function msOf(unit: string): number {
  return UNITS_MS.find(([names]) => new RegExp(`^(?:${names})$`, 'i').test(unit))?.[1] ?? 0
}
