import { formatBytes, formatCompact, formatDuration, formatInteger, readSize } from '#broker/data'
import type { MetricUnit } from '#contract/types/metric-catalog'

/** From this many seconds on, a time is given in minutes, hours or days. */
const MIN_LONG_SECONDS = 1_000

/** Formats a value and returns the number and the unit separately. The unit is empty for a plain count. */
export function formatValueParts(value: number, unit: MetricUnit): readonly [string, string] {
  if (unit.startsWith('bytes')) {
    const [, number = '', unitLabel = ''] = /^(.*)\s(\S+)$/.exec(formatBytes(Math.round(value))) ?? []
    return [number.replace(/\.0+$/, ''), unit.replace('bytes', unitLabel)]
  }
  if (unit === 'ms' && value >= 1_000) return formatValueParts(value / 1_000, 's')
  if (unit === 's' && value >= MIN_LONG_SECONDS) {
    const text = formatDuration(Math.round(value / 60) * 60_000)
    return [text.slice(0, text.lastIndexOf(' ')), text.slice(text.lastIndexOf(' ') + 1)]
  }
  const number =
    Math.abs(value) < 10 ? String(Number(value.toPrecision(2))) : formatCompact(Math.round(value))
  return [number, unit === 'count' ? '' : unit]
}

/** Formats a value with its unit, in a short form for axes and legends. */
export function formatValue(value: number, unit: MetricUnit): string {
  return joinUnit(...formatValueParts(value, unit))
}

/** Formats a value with its unit and without rounding, for the threshold of a rule. */
export function formatExactValue(value: number, unit: MetricUnit): string {
  if (unit.startsWith('bytes') && readSize(formatBytes(value)).value === value)
    return formatValue(value, unit)
  if (unit === 'ms' && value >= 1_000 && value % 100 === 0) return joinUnit(String(value / 1_000), 's')
  return joinUnit(
    Number.isSafeInteger(value) ? formatInteger(value) : String(value),
    formatValueParts(0, unit)[1],
  )
}

function joinUnit(number: string, unitLabel: string): string {
  const suffix = unitLabel.replace('records', '')
  return suffix === '' || suffix === '/s' ? number + suffix : `${number}\u00a0${suffix}`
}
