/**
 * Merges state changes into the stored delivery states of a share partition. The functions are pure.
 *
 * For each offset, the state with the higher delivery count wins. If the counts are equal, the higher `deliveryState`
 * value wins. A duplicate or outdated change therefore has no effect. Source: KIP-932, PersisterStateBatchCombiner.
 */
import { assert } from '../../base/index.ts'

/** Offsets with the same stored state; both ends are inclusive. */
export interface StateBatch {
  readonly firstOffset: number
  readonly lastOffset: number
  /** 0 for available, 2 for acknowledged, 4 for archived. */
  readonly deliveryState: number
  readonly deliveryCount: number
}

/**
 * Applies `changes` to `storedBatches` and removes offsets before `startOffset`. The resulting ranges are in
 * order and do not overlap.
 */
export function combineStateBatches(
  storedBatches: readonly StateBatch[],
  changes: readonly StateBatch[],
  startOffset: number,
): StateBatch[] {
  let combinedBatches = storedBatches.filter(({ lastOffset }) => lastOffset >= startOffset)
  for (const change of changes) {
    // Ignore an invalid range.
    if (change.firstOffset <= change.lastOffset) combinedBatches = applyChange(combinedBatches, change)
  }
  return mergeBatches(removeOffsetsBefore(combinedBatches, startOffset))
}

/** Applies one change. `storedBatches` must be sorted by offset. */
function applyChange(storedBatches: readonly StateBatch[], change: StateBatch): StateBatch[] {
  const firstIndex = findBatchIndex(storedBatches, change.firstOffset)
  const newBatches: StateBatch[] = []
  let nextOffset = change.firstOffset
  let endIndex = firstIndex
  for (; endIndex < storedBatches.length; endIndex += 1) {
    const batch = storedBatches[endIndex]
    if (batch === undefined || batch.firstOffset > change.lastOffset) break
    if (batch.firstOffset < change.firstOffset)
      newBatches.push({ ...batch, lastOffset: change.firstOffset - 1 })
    if (nextOffset < batch.firstOffset) {
      newBatches.push({ ...change, firstOffset: nextOffset, lastOffset: batch.firstOffset - 1 })
    }
    const overlapFirstOffset = Math.max(batch.firstOffset, change.firstOffset)
    const overlapLastOffset = Math.min(batch.lastOffset, change.lastOffset)
    newBatches.push({
      ...winningState(batch, change),
      firstOffset: overlapFirstOffset,
      lastOffset: overlapLastOffset,
    })
    if (batch.lastOffset > change.lastOffset)
      newBatches.push({ ...batch, firstOffset: change.lastOffset + 1 })
    nextOffset = overlapLastOffset + 1
  }
  if (nextOffset <= change.lastOffset) newBatches.push({ ...change, firstOffset: nextOffset })
  return storedBatches.slice(0, firstIndex).concat(newBatches, storedBatches.slice(endIndex))
}

/** Index of the batch that contains `offset`, or of the next batch. */
function findBatchIndex(batches: readonly StateBatch[], offset: number): number {
  let low = 0
  let high = batches.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((batches[middle]?.lastOffset ?? 0) < offset) low = middle + 1
    else high = middle
  }
  return low
}

function winningState(storedBatch: StateBatch, change: StateBatch): StateBatch {
  if (storedBatch.deliveryCount !== change.deliveryCount) {
    return storedBatch.deliveryCount > change.deliveryCount ? storedBatch : change
  }
  return storedBatch.deliveryState > change.deliveryState ? storedBatch : change
}

function removeOffsetsBefore(batches: readonly StateBatch[], startOffset: number): StateBatch[] {
  return batches.flatMap((batch) => {
    if (batch.lastOffset < startOffset) return []
    return [batch.firstOffset < startOffset ? { ...batch, firstOffset: startOffset } : batch]
  })
}

function mergeBatches(batches: readonly StateBatch[]): StateBatch[] {
  const mergedBatches: StateBatch[] = []
  for (const batch of batches) {
    const previous = mergedBatches.at(-1)
    assert(previous === undefined || previous.lastOffset < batch.firstOffset, 'stored ranges do not overlap')
    const canMerge =
      previous !== undefined &&
      previous.lastOffset + 1 === batch.firstOffset &&
      previous.deliveryState === batch.deliveryState &&
      previous.deliveryCount === batch.deliveryCount
    if (canMerge) mergedBatches[mergedBatches.length - 1] = { ...previous, lastOffset: batch.lastOffset }
    else mergedBatches.push(batch)
  }
  return mergedBatches
}
