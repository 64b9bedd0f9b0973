/** Decides the new offset of one partition, with the rules of `kafka-consumer-groups --reset-offsets`. */
import { clampInt64, type Int64, int64ToJson } from '#broker/base/int64'
import { countEffect, type PlannedOffset } from '#contract/offsets'
import { rowError } from '../cluster-access.ts'
import type { GroupPosition } from './group-positions.ts'

/** The position that a strategy selects, before it is clamped to the log's offset range. */
export type Target =
  | { readonly type: 'offset'; readonly offset: Int64 }
  /**
   * The first record at or after a time. `offset` is null after the last record. `isLater` is true if the timestamp of
   * the record is after the time.
   */
  | { readonly type: 'time'; readonly offset: number | null; readonly isLater: boolean }
  | { readonly type: 'none'; readonly note: PlannedOffset['note'] }

/**
 * Returns the plan for a partition. The target is clamped to the log's offset range. `target` is undefined for a
 * partition that does not change.
 */
export function planOffset(position: GroupPosition, target: Target | undefined): PlannedOffset {
  const { topic, partition, committedOffset, startOffset, endOffset, error } = position
  const unchanged: PlannedOffset = {
    topic,
    partition,
    isSelected: target !== undefined,
    committedOffset: committedOffset === null ? null : int64ToJson(committedOffset),
    startOffset,
    endOffset,
    newOffset: null,
    readAgainCount: 0,
    skippedCount: 0,
    note: null,
    deletedCount: 0,
    error: rowError(error),
  }
  if (target === undefined || startOffset === null || endOffset === null) return unchanged
  if (target.type === 'none') return { ...unchanged, note: target.note }
  const requested = target.type === 'offset' ? clampInt64(target.offset) : (target.offset ?? endOffset)
  const newOffset = Math.min(endOffset, Math.max(startOffset, requested))
  const from = committedOffset === null ? null : clampInt64(committedOffset)
  return {
    ...unchanged,
    newOffset,
    ...countEffect({ from, to: newOffset }, { startOffset, endOffset }),
    note: noteOf(target, { requested, startOffset, endOffset }),
    deletedCount: Math.max(0, startOffset - Math.max(0, requested)),
  }
}

function noteOf(
  target: Target,
  log: { readonly requested: number; readonly startOffset: number; readonly endOffset: number },
): PlannedOffset['note'] {
  const { requested, startOffset, endOffset } = log
  if (requested < startOffset) return 'log-start'
  if (requested > endOffset) return 'log-end'
  if (target.type !== 'time') return null
  if (target.offset === null) return startOffset === endOffset ? null : 'log-end' // an empty log has no older records
  // Older records existed, but retention has deleted them.
  return target.isLater && startOffset > 0 && requested === startOffset ? 'log-start' : null
}
