import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../base/index.ts'

/** Formats `252000` as `4 min 12 s`. Shows the two largest units. Durations below a second are in `ms`. */
export function formatDuration(ms: number): string {
  if (ms < 0) return `\u2212${formatDuration(-ms)}`
  if (ms < 1) return '0 ms'
  if (ms < SECOND_MS) return `${Math.round(ms)} ms`
  if (ms < 10 * SECOND_MS && ms % SECOND_MS !== 0) return `${(ms / SECOND_MS).toFixed(1)} s`
  if (ms < MINUTE_MS) return `${Math.floor(ms / SECOND_MS)} s`
  if (ms < HOUR_MS)
    return formatTwoUnits(ms, { unitMs: MINUTE_MS, name: 'min', minorUnitMs: SECOND_MS, minorName: 's' })
  if (ms < DAY_MS)
    return formatTwoUnits(ms, { unitMs: HOUR_MS, name: 'h', minorUnitMs: MINUTE_MS, minorName: 'min' })
  return formatTwoUnits(ms, { unitMs: DAY_MS, name: 'd', minorUnitMs: HOUR_MS, minorName: 'h' })
}

/** Formats an age in one unit: `4 s ago`, `12 min ago`, `3 d ago`. */
export function formatAgo(ageMs: number): string {
  if (ageMs < 1_500) return 'just now'
  if (ageMs < MINUTE_MS) return `${Math.floor(ageMs / SECOND_MS)} s ago`
  if (ageMs < HOUR_MS) return `${Math.floor(ageMs / MINUTE_MS)} min ago`
  if (ageMs < DAY_MS) return `${Math.floor(ageMs / HOUR_MS)} h ago`
  return `${Math.floor(ageMs / DAY_MS)} d ago`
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
