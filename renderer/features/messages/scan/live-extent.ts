/**
 * The offsets that a live tail has covered since it was turned on, under any filter. A filter that matches more than the
 * one before it must read them again, because the records that the old one left out are not loaded.
 */
import type { PartitionProgress, ScanRange } from '#contract/kafka/messages'
import { MAX_LIVE_ROWS, placeKey } from './scan-model.ts'

export type LiveExtent = ReadonlyMap<ReturnType<typeof placeKey>, ScanRange>

export function extendLiveExtent(extent: LiveExtent, partitions: readonly PartitionProgress[]): LiveExtent {
  const extended = new Map(extent)
  for (const { topic, partition, fromOffset, toOffset, error } of partitions) {
    // A partition that could not be opened reports the offset 0.
    if (error !== null && toOffset === 0) continue
    const key = placeKey({ topic, partition })
    const from = Math.min(fromOffset, extent.get(key)?.from ?? fromOffset)
    extended.set(key, { ...(topic !== undefined && { topic }), partition, from, to: toOffset })
  }
  return extended
}

/** Returns where a tail reads again, and how many offsets it leaves out because a list could not hold their records. */
export function planReread(
  extent: LiveExtent,
  partitions: readonly number[],
): { readonly ranges: ScanRange[]; readonly omittedCount: number } {
  const covered = [...extent.values()].filter(
    ({ partition }) => partitions.length === 0 || partitions.includes(partition),
  )
  const totalCount = covered.reduce((sum, { from, to }) => sum + to - from, 0)
  const omittedShare = Math.max(0, 1 - MAX_LIVE_ROWS / Math.max(1, totalCount))
  const omittedIn = ({ from, to }: ScanRange) => Math.floor((to - from) * omittedShare)
  return {
    ranges: covered.map((range) => ({
      ...range,
      from: range.from + omittedIn(range),
      to: Number.MAX_SAFE_INTEGER,
    })),
    omittedCount: covered.reduce((sum, range) => sum + omittedIn(range), 0),
  }
}
