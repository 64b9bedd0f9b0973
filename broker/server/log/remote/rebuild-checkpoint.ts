import { KafkaError } from '../../../protocol/index.ts'
import type { RemoteCheckpoint } from './remote-checkpoint.ts'
import { type Manifest, manifestName, type RemoteSegment } from './remote-segment.ts'

/** The answers of a leader to ListOffsets. */
export interface LeaderTiers {
  readonly logStartOffset: number
  readonly localStartOffset: number
  readonly lastTiered: { readonly offset: number; readonly leaderEpoch: number }
}

/**
 * Returns the checkpoint with which a follower continues at the local part of its leader. Starts at the leader's last
 * copy and follows `previousId`, which leaves out the copies of other histories. Rejects with KafkaError.
 */
export async function rebuildCheckpoint(
  leader: LeaderTiers,
  storedSegments: readonly RemoteSegment[],
  loadManifest: (segment: RemoteSegment) => Promise<Manifest>,
): Promise<RemoteCheckpoint> {
  const { logStartOffset, lastTiered } = leader
  const newestFirst = storedSegments
    .filter(({ endOffset }) => endOffset > logStartOffset)
    .sort((a, b) => b.endOffset - a.endOffset || b.copiedAtMs - a.copiedAtMs)
  const last = newestFirst.find(
    ({ endOffset, lastBatchEpoch }) =>
      endOffset === lastTiered.offset + 1 && lastBatchEpoch === lastTiered.leaderEpoch,
  )
  if (last === undefined)
    throw new KafkaError(
      'KAFKA_STORAGE_ERROR',
      `The remote segment that ends with offset ${lastTiered.offset} is missing`,
    )
  const { epochs } = (await loadManifest(last)).endState
  const isInHistory = ({ endOffset, lastBatchEpoch }: RemoteSegment) =>
    epochs.findLast(({ startOffset }) => startOffset < endOffset)?.epoch === lastBatchEpoch
  const segmentsById = new Map(newestFirst.map((segment) => [segment.id, segment]))
  // A lost manifest must not hide the segments before it.
  const findPrevious = ({ previousId, baseOffset }: RemoteSegment) =>
    segmentsById.get(previousId) ??
    newestFirst.find((other) => other.baseOffset < baseOffset && isInHistory(other))
  const chain = new Set([last])
  for (const segment of chain) chain.add(findPrevious(segment) ?? segment)
  const segments = [...chain].reverse()
  const boundary =
    segments.find((segment) => segment.endOffset >= leader.localStartOffset && isInHistory(segment)) ?? last
  return {
    ...(await loadManifest(boundary)).endState,
    logStartOffset,
    localStartOffset: boundary.endOffset,
    manifestNames: segments.slice(0, segments.indexOf(boundary) + 1).map(manifestName),
  }
}
