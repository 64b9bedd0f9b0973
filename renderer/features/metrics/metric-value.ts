import type { MetricUnit } from '#contract/metric-catalog'
import { formatBytes } from '../../lib/format-bytes.ts'
import { formatCompact } from '../../lib/format-number.ts'
import { roundUp } from '../../ui/charts/axis.ts'

/** Returns the number and its unit, which is empty for a count. */
export function valueParts(value: number, unit: MetricUnit): readonly [string, string] {
  if (unit.startsWith('bytes')) {
    const [, number = '', name = ''] = /^(.*)\s(\S+)$/.exec(formatBytes(Math.round(value))) ?? []
    return [number.replace(/\.0+$/, ''), unit.replace('bytes', name)]
  }
  if (unit === 'ms' && value >= 1_000) return [valueParts(value / 1_000, 'count')[0], 's']
  const number =
    Math.abs(value) < 10 ? String(Number(value.toPrecision(2))) : formatCompact(Math.round(value))
  return [number, unit === 'count' ? '' : unit]
}

/** A short text for axes and legends. */
export function formatValue(value: number, unit: MetricUnit): string {
  const [number, name] = valueParts(value, unit)
  const suffix = name.replace('records', '')
  return suffix === '' || suffix === '/s' ? number + suffix : `${number}\u00a0${suffix}`
}

/** The maximum of the value axis. It is a round number in the displayed unit. */
export function axisTop(maximum: number, unit: MetricUnit): number {
  const factor = unit.startsWith('bytes') && maximum >= 1 ? 1_024 ** Math.floor(Math.log2(maximum) / 10) : 1
  return roundUp(maximum / factor) * factor
}
