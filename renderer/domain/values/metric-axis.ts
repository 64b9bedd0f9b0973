import type { MetricUnit } from '#contract/types/metric-catalog'
import { roundUpAxisMax } from '../../ui/charts/axis.ts'

/** Returns the upper bound of the value axis: the next round number at or above `maximum`, in the displayed unit. */
export function computeAxisMax(maximum: number, unit: MetricUnit): number {
  const factor = unit.startsWith('bytes') && maximum >= 1 ? 1_024 ** Math.floor(Math.log2(maximum) / 10) : 1
  return roundUpAxisMax(maximum / factor) * factor
}
