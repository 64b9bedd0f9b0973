import { describe, expect, it } from 'vitest'
import { encodeMarkerBatch } from '../../protocol/control-record.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { openTestLog } from '../../testing/log-fixture.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import type { PartitionLog } from './partition-log.ts'

const TIMESTAMP_MS = 1_700_000_000_000

/** Appends a transactional batch and returns its first offset. */
function appendTransactional(
  log: PartitionLog,
  batch: {
    readonly producerId: number
    readonly epoch?: number
    readonly sequence: number
    readonly count?: number
  },
): number {
  const records = Array.from({ length: batch.count ?? 1 }, () => ({
    timestampMs: TIMESTAMP_MS,
    key: null,
    value: Buffer.from('v'),
  }))
  const bytes = encodeBatch({
    records,
    producerId: batch.producerId,
    producerEpoch: batch.epoch ?? 0,
    baseSequence: batch.sequence,
    isTransactional: true,
  })
  return log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' }).firstOffset
}

function appendMarker(
  log: PartitionLog,
  markerOptions: {
    readonly producerId: number
    readonly epoch?: number
    readonly isCommit: boolean
    readonly coordinatorEpoch?: number
  },
): number {
  const bytes = encodeMarkerBatch({
    producerId: markerOptions.producerId,
    producerEpoch: markerOptions.epoch ?? 0,
    isCommit: markerOptions.isCommit,
    coordinatorEpoch: markerOptions.coordinatorEpoch ?? 0,
    timestampMs: TIMESTAMP_MS,
  })
  return log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'coordinator' }).firstOffset
}

function appendWithoutTransaction(log: PartitionLog): void {
  const bytes = encodeBatch({ records: [{ timestampMs: TIMESTAMP_MS, key: null, value: Buffer.from('p') }] })
  log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' })
}

const advanceHighWatermarkToEnd = (log: PartitionLog) => log.advanceHighWatermark(log.logEndOffset)

function thrownErrorName(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'NONE'
}

describe('PartitionLog.lastStableOffset', () => {
  it('does not advance past an aborted transaction whose index entry cannot be written', () => {
    const disk = new MemoryDisk()
    const { log } = openTestLog({ disk })
    appendTransactional(log, { producerId: 1, sequence: 0 })
    const abort = () => appendMarker(log, { producerId: 1, isCommit: false })

    disk.shouldFailWrite = (path) => path.endsWith('.txnindex')
    expect(thrownErrorName(abort)).toBe('KAFKA_STORAGE_ERROR')
    advanceHighWatermarkToEnd(log)
    expect([log.lastStableOffset, log.logEndOffset]).toEqual([0, 1])

    disk.shouldFailWrite = () => false
    abort()
    advanceHighWatermarkToEnd(log)
    expect(log.lastStableOffset).toBe(2)
    expect(log.abortedTransactions(0, 2)).toMatchObject([{ producerId: 1, firstOffset: 0, lastOffset: 1 }])
  })

  it('stays at the first offset of the earliest open transaction until its marker is replicated', () => {
    const { log } = openTestLog()
    appendWithoutTransaction(log)
    appendTransactional(log, { producerId: 1, sequence: 0 })
    appendTransactional(log, { producerId: 2, sequence: 0 })
    advanceHighWatermarkToEnd(log)
    expect(log.lastStableOffset).toBe(1)
    appendMarker(log, { producerId: 1, isCommit: true })
    expect(log.lastStableOffset).toBe(1)
    advanceHighWatermarkToEnd(log)
    expect(log.lastStableOffset).toBe(2)
    appendMarker(log, { producerId: 2, isCommit: false })
    advanceHighWatermarkToEnd(log)
    expect(log.lastStableOffset).toBe(log.logEndOffset)
  })

  it('is at most the high watermark', () => {
    const { log } = openTestLog()
    appendWithoutTransaction(log)
    expect([log.highWatermark, log.lastStableOffset]).toEqual([0, 0])
  })

  it('is the same after a crash and after a clean shutdown', async () => {
    for (const hadCleanShutdown of [true, false]) {
      const disk = new MemoryDisk()
      const beforeRestart = openTestLog({ disk })
      appendWithoutTransaction(beforeRestart.log)
      appendTransactional(beforeRestart.log, { producerId: 7, sequence: 0 })
      if (hadCleanShutdown) await beforeRestart.log.close()
      else beforeRestart.log.closeWithoutWriting()
      const { log } = openTestLog({ disk, hadCleanShutdown })
      advanceHighWatermarkToEnd(log)
      expect(log.lastStableOffset).toBe(1)
      expect(log.producerStates()).toMatchObject([{ producerId: 7, currentTransactionStartOffset: 1 }])
    }
  })

  it('decreases when a truncation removes a marker', () => {
    const { log } = openTestLog()
    appendTransactional(log, { producerId: 1, sequence: 0 })
    const marker = appendMarker(log, { producerId: 1, isCommit: false })
    appendWithoutTransaction(log)
    expect(log.abortedTransactions(0, 10)).toHaveLength(1)
    log.truncateTo(marker)
    advanceHighWatermarkToEnd(log)
    expect(log.lastStableOffset).toBe(0)
    expect(log.abortedTransactions(0, 10)).toEqual([])
  })
})

describe('PartitionLog.abortedTransactions', () => {
  it('returns only transactions with records in the requested range', () => {
    const { log } = openTestLog()
    appendTransactional(log, { producerId: 1, sequence: 0, count: 2 }) // offsets 0 and 1
    appendMarker(log, { producerId: 1, isCommit: false }) // offset 2
    appendTransactional(log, { producerId: 1, sequence: 2 }) // offset 3
    appendMarker(log, { producerId: 1, isCommit: true }) // offset 4
    appendTransactional(log, { producerId: 2, sequence: 0 }) // offset 5
    appendMarker(log, { producerId: 2, isCommit: false }) // offset 6
    advanceHighWatermarkToEnd(log)
    const abortedInRange = (startOffset: number, endOffset: number) =>
      log
        .abortedTransactions(startOffset, endOffset)
        .map(({ producerId, firstOffset, lastOffset }) => [producerId, firstOffset, lastOffset])
    expect(abortedInRange(0, 7)).toEqual([
      [1, 0, 2],
      [2, 5, 6],
    ])
    expect(abortedInRange(0, 3)).toEqual([[1, 0, 2]])
    expect(abortedInRange(3, 5)).toEqual([])
    expect(abortedInRange(4, 7)).toEqual([[2, 5, 6]])
  })

  it('returns the same aborted transactions after a crash, across several segments', () => {
    const disk = new MemoryDisk()
    const config = { segmentBytes: 300 }
    const beforeRestart = openTestLog({ disk, config })
    for (let round = 0; round < 10; round += 1) {
      appendTransactional(beforeRestart.log, { producerId: 1, sequence: round })
      appendMarker(beforeRestart.log, { producerId: 1, isCommit: round % 2 === 0 })
    }
    expect(beforeRestart.log.segmentCount).toBeGreaterThan(2)
    const abortedBeforeCrash = beforeRestart.log.abortedTransactions(0, 100)
    expect(abortedBeforeCrash).toHaveLength(5)
    beforeRestart.log.closeWithoutWriting()
    const { log } = openTestLog({ disk, config })
    expect(log.abortedTransactions(0, 100)).toEqual(abortedBeforeCrash)
  })
})

describe('PartitionLog.appendAsLeader with transactions', () => {
  it('rejects a non-transactional batch while the producer has an open transaction', () => {
    const { log } = openTestLog()
    appendTransactional(log, { producerId: 1, sequence: 0 })
    const batchOutsideTransaction = encodeBatch({
      records: [{ timestampMs: TIMESTAMP_MS, key: null, value: Buffer.from('x') }],
      producerId: 1,
      producerEpoch: 0,
      baseSequence: 1,
    })
    expect(
      thrownErrorName(() =>
        log.appendAsLeader(batchOutsideTransaction, { leaderEpoch: 0, origin: 'client' }),
      ),
    ).toBe('INVALID_TXN_STATE')
  })

  it('rejects a producer epoch that is older than the epoch of a marker', () => {
    const { log } = openTestLog()
    appendTransactional(log, { producerId: 1, sequence: 0 })
    appendMarker(log, { producerId: 1, epoch: 1, isCommit: false })
    expect(thrownErrorName(() => appendTransactional(log, { producerId: 1, sequence: 1 }))).toBe(
      'INVALID_PRODUCER_EPOCH',
    )
    expect(thrownErrorName(() => appendTransactional(log, { producerId: 1, epoch: 1, sequence: 0 }))).toBe(
      'NONE',
    )
  })

  it('rejects a marker that has an old coordinator epoch', () => {
    const { log } = openTestLog()
    appendTransactional(log, { producerId: 1, sequence: 0 })
    appendMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 5 })
    appendTransactional(log, { producerId: 1, sequence: 1 })
    expect(
      thrownErrorName(() => appendMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 4 })),
    ).toBe('TRANSACTION_COORDINATOR_FENCED')
    expect(
      thrownErrorName(() => appendMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 5 })),
    ).toBe('NONE')
  })
})
