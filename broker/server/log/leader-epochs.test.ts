import { describe, expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { LeaderEpochs } from './leader-epochs.ts'

function createLeaderEpochs(entries: readonly (readonly [number, number])[] = [], disk = new MemoryDisk()) {
  disk.makeDirectory('/log')
  const epochs = new LeaderEpochs({ disk, directory: '/log', logger: silentLogger })
  for (const [epoch, startOffset] of entries) epochs.assign(epoch, startOffset)
  return epochs
}

const epochOffsetPairs = (epochs: LeaderEpochs) =>
  epochs.entries.map((entry) => [entry.epoch, entry.startOffset])

describe('LeaderEpochs', () => {
  it('keeps the first offset of each epoch, and ignores repeated and older epochs', () => {
    const epochs = createLeaderEpochs([
      [1, 0],
      [3, 10],
      [3, 12],
      [2, 15],
    ])
    expect(epochOffsetPairs(epochs)).toEqual([
      [1, 0],
      [3, 10],
    ])
    expect([0, 9, 10, 50].map((offset) => epochs.epochOf(offset))).toEqual([1, 1, 3, 3])
  })

  it('removes an epoch that has no records when the next epoch starts', () => {
    expect(
      epochOffsetPairs(
        createLeaderEpochs([
          [1, 0],
          [2, 10],
          [3, 10],
        ]),
      ),
    ).toEqual([
      [1, 0],
      [3, 10],
    ])
  })

  it('returns the end offset of an epoch for OffsetForLeaderEpoch', () => {
    const epochs = createLeaderEpochs([
      [2, 5],
      [4, 10],
      [7, 20],
    ])
    const epochAndEndOffset = (epoch: number) => Object.values(epochs.endOffsetFor(epoch, 30))
    expect(epochAndEndOffset(7)).toEqual([7, 30])
    expect(epochAndEndOffset(4)).toEqual([4, 20])
    expect(epochAndEndOffset(5)).toEqual([4, 20])
    expect(epochAndEndOffset(3)).toEqual([2, 10])
    expect(epochAndEndOffset(1)).toEqual([1, 5])
    expect(epochAndEndOffset(8)).toEqual([-1, -1])
    expect(epochAndEndOffset(-1)).toEqual([-1, -1])
    expect(Object.values(createLeaderEpochs().endOffsetFor(0, 0))).toEqual([-1, -1])
  })

  it('removes epochs when the log is truncated from the end or from the start', () => {
    const epochs = createLeaderEpochs([
      [1, 0],
      [2, 10],
      [3, 20],
    ])
    epochs.truncateFromEnd(20)
    expect(epochOffsetPairs(epochs)).toEqual([
      [1, 0],
      [2, 10],
    ])
    epochs.truncateFromStart(4)
    expect(epochOffsetPairs(epochs)).toEqual([
      [1, 4],
      [2, 10],
    ])
    epochs.truncateFromStart(10)
    expect(epochOffsetPairs(epochs)).toEqual([[2, 10]])
    epochs.truncateFromStart(30)
    expect(epochOffsetPairs(epochs)).toEqual([[2, 30]])
  })

  it('keeps epochs in memory if the checkpoint write fails, and persists them with the next write', () => {
    const disk = new MemoryDisk()
    const epochs = createLeaderEpochs([[1, 0]], disk)
    disk.freeBytes = 0
    epochs.assign(2, 5)
    expect(epochs.latestEpoch).toBe(2)
    expect(epochOffsetPairs(createLeaderEpochs([], disk))).toEqual([[1, 0]])
    disk.freeBytes = 1_000
    epochs.assign(3, 9)
    expect(epochOffsetPairs(createLeaderEpochs([], disk))).toEqual([
      [1, 0],
      [2, 5],
      [3, 9],
    ])
  })
})
