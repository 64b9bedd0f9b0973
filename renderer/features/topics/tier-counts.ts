import type { PartitionDetail } from '#contract/kafka/topics'

/** The numbers of offsets by place. If the broker does not report its copies, `local` includes `both`. */
export type TierCounts = Readonly<Record<'remote' | 'both' | 'local', number>>

/** Returns null if an offset is unknown. The offsets come from separate requests, so they can contradict each other. */
export function countTiers({
  startOffset,
  endOffset,
  tiers,
}: Pick<PartitionDetail, 'startOffset' | 'endOffset' | 'tiers'>): TierCounts | null {
  if (startOffset === null || endOffset === null || tiers === undefined || tiers.localStartOffset === null)
    return null
  const end = Math.max(startOffset, endOffset)
  const localStart = Math.min(end, Math.max(startOffset, tiers.localStartOffset))
  const copiedEnd = Math.min(end, Math.max(localStart, (tiers.lastCopiedOffset ?? -1) + 1))
  return { remote: localStart - startOffset, both: copiedEnd - localStart, local: end - copiedEnd }
}
