/** Decides the new offset of one partition, with the rules of `kafka-consumer-groups --reset-offsets`. */

import { clampInt64, type Int64, int64ToJson } from '#broker/protocol'
import { exactFigure, withDoubt } from '#contract/figure'
import { boundRereadAndSkipped, type PlannedOffset } from '#contract/kafka/offsets'
import { formatItemError, type GroupPosition } from '../../engines/cluster/index.ts'

/** The offset that a reset strategy selects, before it is clamped to the log's offset range. */
export type ResetTarget =
  | { readonly type: 'offset'; readonly offset: Int64; readonly note?: PlannedOffset['note'] }
  /**
   * The first record at or after a time. `offset` is null if the time is after the last record. `isLater` is true if
   * the timestamp of the record is later than the requested time.
   */
  | { readonly type: 'time'; readonly offset: number | null; readonly isLater: boolean }
  | { readonly type: 'none'; readonly note: PlannedOffset['note'] }

/**
 * Returns the plan for a partition. The target is clamped to the log's offset range. `target` is undefined if the
 * partition is not selected for the reset. `isInGroup` is true if the group already reads the topic.
 */
export function planOffset(
  position: GroupPosition & { readonly isInGroup?: boolean },
  target: ResetTarget | undefined,
  readAtMs: number,
): PlannedOffset {
  const { topic, partition, committedOffset, startOffset, endOffset, error } = position
  const unchangedPlan: PlannedOffset = {
    topic,
    partition,
    isSelected: target !== undefined,
    committedOffset: committedOffset === null ? null : int64ToJson(committedOffset),
    startOffset,
    endOffset,
    newOffset: null,
    readAgain: exactFigure(0, readAtMs),
    skipped: exactFigure(0, readAtMs),
    note: null,
    deletedCount: 0,
    error: formatItemError(error),
  }
  if (target === undefined || startOffset === null || endOffset === null) return unchangedPlan
  if (target.type === 'none') return { ...unchangedPlan, note: target.note }
  const requestedOffset = target.type === 'offset' ? clampInt64(target.offset) : (target.offset ?? endOffset)
  const newOffset = Math.min(endOffset, Math.max(startOffset, requestedOffset))
  const from = committedOffset === null ? null : clampInt64(committedOffset)
  return {
    ...unchangedPlan,
    newOffset,
    ...boundRereadAndSkipped({ from, to: newOffset }, { startOffset, endOffset, readAtMs }),
    ...(from === null &&
      position.isInGroup && {
        skipped: withDoubt(
          exactFigure(newOffset - startOffset, readAtMs),
          'atMost',
          'Without a commit, it is unknown how far the group has read.',
        ),
      }),
    note: chooseNote(target, { requestedOffset, startOffset, endOffset }),
    deletedCount: Math.max(0, startOffset - Math.max(0, requestedOffset)),
  }
}

function chooseNote(
  target: ResetTarget,
  offsets: { readonly requestedOffset: number; readonly startOffset: number; readonly endOffset: number },
): PlannedOffset['note'] {
  const { requestedOffset, startOffset, endOffset } = offsets
  if (requestedOffset < startOffset) return 'log-start'
  if (requestedOffset > endOffset) return 'log-end'
  if (target.type !== 'time') return target.note ?? null
  if (target.offset === null) return startOffset === endOffset ? null : 'log-end' // an empty log has no older records
  // Use the `log-start` note if retention may have deleted the records from the requested time.
  return target.isLater && startOffset > 0 && requestedOffset === startOffset ? 'log-start' : null
}
