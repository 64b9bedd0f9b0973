import { KafkaError } from '../../protocol/index.ts'
import type { EpochEntry } from './checkpoint.ts'
import { type LeaderEpochs, MAX_LEADER_EPOCHS } from './leader-epochs.ts'
import type { Segment } from './segments/segment.ts'

/**
 * Reads the leader epochs from the batches if their checkpoint does not match them. The checkpoint is never synced, and
 * cannot be written on a full disk. Without its entries, replicas could not find the offset at which they diverge.
 * @throws DiskError.
 */
export function recoverEpochs(
  epochs: LeaderEpochs,
  segments: readonly Segment[],
  logStartOffset: number,
): void {
  const filledSegments = segments.filter(
    ({ sizeBytes, nextOffset }) => sizeBytes > 0 && nextOffset > logStartOffset,
  )
  const [first, last] = [filledSegments[0], filledSegments.at(-1)]
  if (first === undefined || last === undefined) return
  const matchesAt = (segment: Segment, offset: number): boolean => {
    const header = unlessDamaged(() => segment.locateOffset(offset)?.header)
    return header === undefined || header.partitionLeaderEpoch === epochs.epochOf(header.lastOffset)
  }
  // Epochs are missing at the start if the checkpoint of the log start offset was lost.
  const hasStart =
    epochs.epochOf(logStartOffset) >= 0 ||
    epochs.entries.length === MAX_LEADER_EPOCHS ||
    matchesAt(first, logStartOffset)
  // In a tiered log, that loss leaves a gap between the epochs of the remote checkpoint and those of the file.
  const hasGap = (): boolean => {
    const index = epochs.entries.findIndex((entry) => entry.startOffset >= logStartOffset)
    if (index < 1) return false
    const offset = (epochs.entries[index]?.startOffset ?? 0) - 1
    const segment = filledSegments.findLast(({ baseOffset }) => baseOffset <= offset)
    return segment !== undefined && !matchesAt(segment, offset)
  }
  if (hasStart && !hasGap() && matchesAt(last, last.nextOffset - 1)) return
  // The entries below the first segment describe the remote tier.
  const entries: EpochEntry[] = epochs.entries.filter((entry) => entry.startOffset < first.baseOffset)
  // Compaction may have removed the first batches of an epoch. A start that is too early makes a follower fetch some
  // records again, but one that is too late lets it keep records that were never committed.
  let startOffset = first.baseOffset
  for (const segment of filledSegments) {
    unlessDamaged(() =>
      segment.walkHeadersFrom({ fromOffset: 0 }, ({ partitionLeaderEpoch: epoch, lastOffset }) => {
        if (epoch > (entries.at(-1)?.epoch ?? -1)) entries.push({ epoch, startOffset })
        startOffset = lastOffset + 1
      }),
    )
  }
  epochs.replaceBelow(Number.POSITIVE_INFINITY, entries.slice(-MAX_LEADER_EPOCHS))
}

/** A damaged segment must not keep the others from being read. A fetch that reaches it reports the damage. */
function unlessDamaged<Result>(read: () => Result): Result | undefined {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return undefined
  }
}
