/**
 * Lists and deletes the segments of a partition in the store. A leader stores a deletion mark before it deletes, so
 * that a replica with an outdated log start offset can tell an expired segment from a lost one.
 */
import type { PartitionLog } from '../partition-log.ts'
import { parseCopyId, parseManifestNames, partitionPrefix, type RemoteSegment } from './remote-segment.ts'
import type { RemoteStore } from './remote-store.ts'

const MARK_PREFIX = 'deleted-below-'

interface Listing {
  readonly segments: readonly RemoteSegment[]
  /** The highest deletion mark, or 0. */
  readonly deletedEndOffset: number
}

/** Returns the complete copies by all leaders, including those of records that an unclean election has discarded. */
export async function listSegments(
  store: RemoteStore,
  log: Pick<PartitionLog, 'topicId' | 'partition'>,
): Promise<Listing> {
  const names = await store.list(partitionPrefix(log, 'manifests'))
  return { segments: parseManifestNames(names), deletedEndOffset: Math.max(0, ...marksIn(names)) }
}

/** True if a store contains none of the segments that it should contain, as an empty mount point or a wrong bucket. */
export function lacksAllSegments(
  { segments, deletedEndOffset }: Listing,
  expectedSegments: readonly RemoteSegment[],
): boolean {
  const storedIds = new Set(segments.map(({ id }) => id))
  const retainedSegments = expectedSegments.filter(({ endOffset }) => endOffset > deletedEndOffset)
  return retainedSegments.length > 0 && retainedSegments.every(({ id }) => !storedIds.has(id))
}

/** Raises the log start offset past the oldest remote segments if a leader has deleted them. */
export function skipDeletedSegments(log: PartitionLog, { segments, deletedEndOffset }: Listing): void {
  if (log.isClosed) return
  const storedIds = new Set(segments.map(({ id }) => id))
  let startOffset = log.logStartOffset
  for (const { segment, endOffset } of log.tiers.spans(log.tiers.localStartOffset)) {
    if (storedIds.has(segment.id) || segment.endOffset > deletedEndOffset) break
    startOffset = endOffset
  }
  log.advanceLogStartOffset(startOffset)
}

/**
 * Deletes the complete and the abandoned copies that end at or below `endOffset`. Keeps those of later leaders,
 * because this broker may have lost the leadership without knowing it.
 */
export async function deleteSegments(
  store: RemoteStore,
  log: PartitionLog,
  { endOffset, leaderEpoch }: { readonly endOffset: number; readonly leaderEpoch: number },
): Promise<void> {
  const selectExpired = (names: readonly string[]) =>
    names
      .flatMap((name) => {
        const copy = parseCopyId(name)
        return copy !== null && copy.endOffset <= endOffset && copy.copyEpoch <= leaderEpoch
          ? { ...copy, name }
          : []
      })
      .sort((a, b) => a.endOffset - b.endOffset)
  const [manifestPrefix, chunkPrefix] = [partitionPrefix(log, 'manifests'), partitionPrefix(log, 'chunks')]
  const names = await store.list(manifestPrefix)
  const manifests = selectExpired(names)
  const mark = manifests.at(-1)?.endOffset ?? 0
  if (mark > 0) await store.put(manifestPrefix + MARK_PREFIX + mark)
  // Manifests go first, so that no replica confirms a copy without chunks.
  for (const { name } of manifests) await store.delete(manifestPrefix + name)
  for (const { name } of selectExpired(await store.list(chunkPrefix))) await store.delete(chunkPrefix + name)
  for (const oldMark of marksIn(names))
    if (oldMark < mark) await store.delete(manifestPrefix + MARK_PREFIX + oldMark)
}

function marksIn(names: readonly string[]): number[] {
  return names
    .filter((name) => name.startsWith(MARK_PREFIX))
    .map((name) => Number(name.slice(MARK_PREFIX.length)))
    .filter(Number.isSafeInteger)
}
