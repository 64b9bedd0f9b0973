import type { GroupPoint } from '#contract/history'

/**
 * Estimates the time until the group has no lag. Assumes that the group reads with the highest rate in the samples,
 * while producers write with the average rate. Returns null if the rates are unknown, or if the group cannot catch up.
 */
export function catchUpMs(lagRecords: number, points: readonly GroupPoint[]): number | null {
  const read = points.flatMap(({ readPerSecond }) => readPerSecond ?? [])
  const writeRates = points.flatMap(({ writtenPerSecond }) => writtenPerSecond ?? [])
  if (read.length === 0 || writeRates.length === 0) return null
  const writtenPerSecond = writeRates.reduce((sum, rate) => sum + rate, 0) / writeRates.length
  const spare = Math.max(...read) - writtenPerSecond
  return spare <= 0 ? null : Math.round((lagRecords / spare) * 1_000)
}
