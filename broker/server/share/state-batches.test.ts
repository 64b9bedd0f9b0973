import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { combineStateBatches, type StateBatch } from './state-batches.ts'

const batch = (firstOffset: number, lastOffset: number, deliveryState: number, deliveryCount: number) => ({
  firstOffset,
  lastOffset,
  deliveryState,
  deliveryCount,
})

describe('combineStateBatches', () => {
  it('applies a change in the middle of a range', () => {
    expect(combineStateBatches([batch(0, 9, 0, 1)], [batch(3, 5, 2, 1)], 0)).toEqual([
      batch(0, 2, 0, 1),
      batch(3, 5, 2, 1),
      batch(6, 9, 0, 1),
    ])
  })

  it('merges adjacent ranges with the same state', () => {
    expect(combineStateBatches([batch(0, 4, 2, 1)], [batch(5, 9, 2, 1)], 0)).toEqual([batch(0, 9, 2, 1)])
  })

  it('keeps the batch with the higher delivery count, or with the higher `deliveryState` if the counts are equal', () => {
    expect(combineStateBatches([batch(0, 9, 0, 3)], [batch(0, 9, 2, 2)], 0)).toEqual([batch(0, 9, 0, 3)])
    expect(combineStateBatches([batch(0, 9, 4, 2)], [batch(0, 9, 0, 2)], 0)).toEqual([batch(0, 9, 4, 2)])
    expect(combineStateBatches([batch(0, 9, 0, 2)], [batch(0, 9, 2, 2)], 0)).toEqual([batch(0, 9, 2, 2)])
  })

  it('removes offsets before the start offset', () => {
    expect(combineStateBatches([batch(0, 4, 0, 1), batch(5, 9, 0, 2)], [], 7)).toEqual([batch(7, 9, 0, 2)])
  })

  it('ignores an invalid range', () => {
    expect(combineStateBatches([], [batch(9, 7, 2, 1)], 0)).toEqual([])
  })

  it.each(listSeeds(50))('matches a simple per-offset model (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const expectedStateByOffset = new Map<number, StateBatch>()
    let batches: StateBatch[] = []
    let startOffset = 0
    for (let step = 0; step < 40; step += 1) {
      if (random.below(5) === 0) startOffset += random.below(5)
      const first = startOffset + random.below(40)
      const change = batch(first, first + random.below(10), [0, 2, 4][random.below(3)] ?? 0, random.below(5))
      batches = combineStateBatches(batches, [change], startOffset)
      for (let offset = change.firstOffset; offset <= change.lastOffset; offset += 1) {
        const existingState = expectedStateByOffset.get(offset)
        const priority = (batch: StateBatch) => batch.deliveryCount * 10 + batch.deliveryState
        if (existingState === undefined || priority(existingState) <= priority(change))
          expectedStateByOffset.set(offset, change)
      }
      for (const offset of expectedStateByOffset.keys())
        if (offset < startOffset) expectedStateByOffset.delete(offset)
    }
    const actualStates = batches.flatMap((batch) =>
      Array.from({ length: batch.lastOffset - batch.firstOffset + 1 }, (_, index) => [
        batch.firstOffset + index,
        batch.deliveryState,
        batch.deliveryCount,
      ]),
    )
    const expectedStates = [...expectedStateByOffset]
      .sort(([a], [b]) => a - b)
      .map(([offset, { deliveryState, deliveryCount }]) => [offset, deliveryState, deliveryCount])
    expect(actualStates).toEqual(expectedStates)
  })
})
