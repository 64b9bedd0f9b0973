import type { GroupHistoryPoint } from '#contract/kafka/history'
import { highestReadRate } from '../../domain/groups/highest-read-rate.ts'

/**
 * Estimates the time until the group has no lag. Uses the highest read rate that the group reached while it had lag,
 * and the average write rate of the producers. Returns null if the rates are unknown, or if the group cannot catch up.
 */
export function estimateCatchUpMs(lagRecords: number, points: readonly GroupHistoryPoint[]): number | null {
  const maxReadPerSecond = highestReadRate(points)
  const writeRates = points.flatMap(({ writtenPerSecond }) => writtenPerSecond ?? [])
  if (maxReadPerSecond === null || writeRates.length === 0) return null
  const writtenPerSecond = writeRates.reduce((sum, rate) => sum + rate, 0) / writeRates.length
  const spareReadRate = maxReadPerSecond - writtenPerSecond
  return spareReadRate <= 0 ? null : Math.round((lagRecords / spareReadRate) * 1_000)
}
