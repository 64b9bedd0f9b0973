import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { BATCH_FIELD_POSITIONS, splitBatches } from '../../../protocol/record-batch.ts'
import { pickSeed } from '../../../testing/case-counts.ts'
import { append, openTestLog, TEST_LOG_DIRECTORY } from '../../../testing/log-fixture.ts'
import type { PartitionLog } from '../partition-log.ts'
import { segmentFileName } from './segment-names.ts'

const LARGE_VALUE = 'x'.repeat(5_000)
/** Enough for two batches with `LARGE_VALUE`, and for a part of a third. */
const MAX_BYTES = 12_000

/** Returns the base offsets of the complete batches that a read returns. */
function readBaseOffsets(log: PartitionLog, fetchOffset: number, maxBytes = MAX_BYTES): number[] {
  const { records } = log.read({
    fetchOffset,
    maxBytes,
    upperBoundOffset: log.logEndOffset,
    minOneMessage: true,
  })
  return splitBatches(records, 'tolerant').map(({ baseOffset }) => baseOffset)
}

function openLogWithLargeBatches() {
  const testLog = openTestLog()
  for (let index = 0; index < 10; index += 1) append(testLog.log, [LARGE_VALUE])
  return testLog
}

describe('a read that cuts off a batch', () => {
  it('lets the next read continue with one disk operation', () => {
    const { log, disk } = openLogWithLargeBatches()
    expect(readBaseOffsets(log, 0)).toEqual([0, 1])
    const readsBefore = disk.readCount
    for (const offset of [2, 4, 6]) expect(readBaseOffsets(log, offset)).toEqual([offset, offset + 1])
    expect(disk.readCount - readsBefore).toBe(3)
  })

  it('does not affect reads after a truncation', () => {
    const { log } = openLogWithLargeBatches()
    readBaseOffsets(log, 0)
    log.truncateTo(1)
    for (const value of ['a', 'b', 'c']) append(log, [value])
    expect(readBaseOffsets(log, 2)).toEqual([2, 3])
  })

  it.each([
    ['magic byte', BATCH_FIELD_POSITIONS.magic, 0x7f],
    ['length that is negative', BATCH_FIELD_POSITIONS.batchLength, 0x80],
    ['length that exceeds the segment', BATCH_FIELD_POSITIONS.batchLength, 0x7f],
  ])('returns the earlier batches if the cut-off batch has a corrupt %s', (_, fieldPosition, byte) => {
    const { log, disk } = openLogWithLargeBatches()
    const path = disk.join(TEST_LOG_DIRECTORY, segmentFileName(0, 'log'))
    const bytes = disk.copyFileContent(path)
    const batchBytes = bytes.length / 10
    disk.open(path, { create: false }).write([Buffer.of(byte)], 2 * batchBytes + fieldPosition)
    const { records } = log.read({
      fetchOffset: 0,
      maxBytes: MAX_BYTES,
      upperBoundOffset: log.logEndOffset,
      minOneMessage: true,
    })
    expect(records.subarray(0, 2 * batchBytes).equals(bytes.subarray(0, 2 * batchBytes))).toBe(true)
  })

  it('returns the right batch to consumers at different offsets, for any batch size and limit', () => {
    const random = new SeededRandom(pickSeed(7))
    const { log } = openTestLog()
    for (let index = 0; index < 500; index += 1) append(log, ['x'.repeat(random.below(2_000)), 'y'])
    const fetchOffsets = [0, 0, 301]
    for (let step = 0; step < 1_000; step += 1) {
      const consumer = random.below(fetchOffsets.length)
      const fetchOffset = fetchOffsets[consumer] ?? 0
      const baseOffsets = readBaseOffsets(log, fetchOffset, random.below(8_000))
      expect(baseOffsets[0]).toBe(fetchOffset - (fetchOffset % 2))
      fetchOffsets[consumer] = (fetchOffset + 2 * baseOffsets.length) % log.logEndOffset
    }
  })
})
