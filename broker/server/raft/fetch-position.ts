/**
 * Checks a replica's fetch offset and epoch against the leader's log, and computes where a diverging replica must
 * truncate. The functions are pure. Source: KIP-595, KIP-630; Kafka's
 * ReplicatedLog.validateOffsetAndEpoch.
 */

/** An epoch and its end offset in a log. Both are -1 if the log has no such epoch. */
export interface EpochEnd {
  readonly epoch: number
  readonly endOffset: number
}

/** The state of a leader's log. */
export interface LogState {
  readonly startOffset: number
  readonly endOffset: number
  /** Returns the largest epoch in the log that is less than or equal to the given epoch, and its end offset. */
  readonly endOfEpoch: (epoch: number) => EpochEnd
  readonly earliestSnapshot: EpochEnd | null
  readonly latestSnapshot: EpochEnd | null
}

/** The end of a replica's log. */
export interface FetchPosition {
  readonly fetchOffset: number
  /** Epoch of the last record. Negative if the request omits this field. */
  readonly lastFetchedEpoch: number
}

/** The leader's decision about a fetch position. */
export type FetchPositionCheck =
  /** The logs match, so the leader can return records. */
  | { readonly type: 'valid' }
  /** The replica's log diverges from the leader's at or before `endOffset`, where `epoch` ends in the leader's log. */
  | { readonly type: 'diverging'; readonly epoch: number; readonly endOffset: number }
  /**
   * The leader's log no longer contains the replica's fetch offset or epoch, so the replica must load this snapshot.
   */
  | { readonly type: 'snapshot'; readonly epoch: number; readonly endOffset: number }
  | { readonly type: 'outOfRange' }

/** Compares the fetch position of a replica with the leader's log. */
export function checkFetchPosition(log: LogState, position: FetchPosition): FetchPositionCheck {
  const { fetchOffset, lastFetchedEpoch } = position
  const { earliestSnapshot, latestSnapshot } = log
  // A starting broker has no metadata, and loads a snapshot faster than it replays the log.
  const isEmpty = fetchOffset === 0 && lastFetchedEpoch < 0
  if (latestSnapshot !== null && (isEmpty || fetchOffset < log.startOffset))
    return { type: 'snapshot', ...latestSnapshot }
  if (fetchOffset < log.startOffset) return { type: 'outOfRange' }
  if (lastFetchedEpoch < 0) return fetchOffset > log.endOffset ? { type: 'outOfRange' } : { type: 'valid' }
  if (latestSnapshot !== null && earliestSnapshot !== null && log.startOffset > 0) {
    const needsSnapshot =
      (fetchOffset === earliestSnapshot.endOffset &&
        fetchOffset === log.startOffset &&
        lastFetchedEpoch !== earliestSnapshot.epoch) ||
      lastFetchedEpoch < earliestSnapshot.epoch
    if (needsSnapshot) return { type: 'snapshot', ...latestSnapshot }
  }
  const leaderEpochEnd = log.endOfEpoch(lastFetchedEpoch)
  if (leaderEpochEnd.epoch === lastFetchedEpoch && leaderEpochEnd.endOffset >= fetchOffset)
    return { type: 'valid' }
  return { type: 'diverging', epoch: leaderEpochEnd.epoch, endOffset: Math.max(0, leaderEpochEnd.endOffset) }
}

/** Returns the offset to which a replica truncates a diverging log. */
export function truncationOffset(log: Pick<LogState, 'endOfEpoch'>, divergingEpoch: EpochEnd): number {
  const localEpochEnd = log.endOfEpoch(divergingEpoch.epoch)
  return localEpochEnd.epoch < 0
    ? divergingEpoch.endOffset
    : Math.min(localEpochEnd.endOffset, divergingEpoch.endOffset)
}
