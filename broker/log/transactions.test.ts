import { describe, expect, it } from 'vitest'
import { openTestLog } from '../testing/log-fixture.ts'
import { MemoryDisk } from '../testing/memory-disk.ts'
import { encodeMarkerBatch } from '../wire/control-record.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { encodeBatch } from '../wire/record-batch-records.ts'
import type { PartitionLog } from './partition-log.ts'

const T0 = 1_700_000_000_000

/** Appends a transactional batch and returns its first offset. */
function write(
  log: PartitionLog,
  batch: {
    readonly producerId: number
    readonly epoch?: number
    readonly sequence: number
    readonly count?: number
  },
): number {
  const records = Array.from({ length: batch.count ?? 1 }, () => ({
    timestampMs: T0,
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

function writeMarker(
  log: PartitionLog,
  marker: {
    readonly producerId: number
    readonly epoch?: number
    readonly isCommit: boolean
    readonly coordinatorEpoch?: number
  },
): number {
  const bytes = encodeMarkerBatch({
    producerId: marker.producerId,
    producerEpoch: marker.epoch ?? 0,
    isCommit: marker.isCommit,
    coordinatorEpoch: marker.coordinatorEpoch ?? 0,
    timestampMs: T0,
  })
  return log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'coordinator' }).firstOffset
}

function appendWithoutTransaction(log: PartitionLog): void {
  const bytes = encodeBatch({ records: [{ timestampMs: T0, key: null, value: Buffer.from('p') }] })
  log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' })
}

const replicateAll = (log: PartitionLog) => log.advanceHighWatermark(log.logEndOffset)

function codeOf(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'NONE'
}

describe('PartitionLog.lastStableOffset', () => {
  it('does not pass an aborted transaction whose index entry cannot be written', () => {
    const disk = new MemoryDisk()
    const { log } = openTestLog({ disk })
    write(log, { producerId: 1, sequence: 0 })
    const abort = () => writeMarker(log, { producerId: 1, isCommit: false })

    disk.failWriteOf = (path) => path.endsWith('.txnindex')
    expect(codeOf(abort)).toBe('KAFKA_STORAGE_ERROR')
    replicateAll(log)
    expect([log.lastStableOffset, log.logEndOffset]).toEqual([0, 1])

    disk.failWriteOf = () => false
    abort()
    replicateAll(log)
    expect(log.lastStableOffset).toBe(2)
    expect(log.abortedTransactions(0, 2)).toMatchObject([{ producerId: 1, firstOffset: 0, lastOffset: 1 }])
  })

  it('is the start of the first open transaction until the marker is replicated', () => {
    const { log } = openTestLog()
    appendWithoutTransaction(log)
    write(log, { producerId: 1, sequence: 0 })
    write(log, { producerId: 2, sequence: 0 })
    replicateAll(log)
    expect(log.lastStableOffset).toBe(1)
    writeMarker(log, { producerId: 1, isCommit: true })
    expect(log.lastStableOffset).toBe(1)
    replicateAll(log)
    expect(log.lastStableOffset).toBe(2)
    writeMarker(log, { producerId: 2, isCommit: false })
    replicateAll(log)
    expect(log.lastStableOffset).toBe(log.logEndOffset)
  })

  it('is at most the high watermark', () => {
    const { log } = openTestLog()
    appendWithoutTransaction(log)
    expect([log.highWatermark, log.lastStableOffset]).toEqual([0, 0])
  })

  it('is the same after a crash and after a clean shutdown', async () => {
    for (const isClean of [true, false]) {
      const disk = new MemoryDisk()
      const first = openTestLog({ disk })
      appendWithoutTransaction(first.log)
      write(first.log, { producerId: 7, sequence: 0 })
      if (isClean) await first.log.close()
      else first.log.closeWithoutWriting()
      const { log } = openTestLog({ disk, hadCleanShutdown: isClean })
      replicateAll(log)
      expect(log.lastStableOffset).toBe(1)
      expect(log.producerStates()).toMatchObject([{ producerId: 7, currentTransactionStartOffset: 1 }])
    }
  })

  it('decreases when a truncation removes a marker', () => {
    const { log } = openTestLog()
    write(log, { producerId: 1, sequence: 0 })
    const marker = writeMarker(log, { producerId: 1, isCommit: false })
    appendWithoutTransaction(log)
    expect(log.abortedTransactions(0, 10)).toHaveLength(1)
    log.truncateTo(marker)
    replicateAll(log)
    expect(log.lastStableOffset).toBe(0)
    expect(log.abortedTransactions(0, 10)).toEqual([])
  })
})

describe('PartitionLog.abortedTransactions', () => {
  it('returns only transactions with records in the requested range', () => {
    const { log } = openTestLog()
    write(log, { producerId: 1, sequence: 0, count: 2 }) // offsets 0 and 1
    writeMarker(log, { producerId: 1, isCommit: false }) // offset 2
    write(log, { producerId: 1, sequence: 2 }) // offset 3
    writeMarker(log, { producerId: 1, isCommit: true }) // offset 4
    write(log, { producerId: 2, sequence: 0 }) // offset 5
    writeMarker(log, { producerId: 2, isCommit: false }) // offset 6
    replicateAll(log)
    const results = (startOffset: number, endOffset: number) =>
      log
        .abortedTransactions(startOffset, endOffset)
        .map(({ producerId, firstOffset, lastOffset }) => [producerId, firstOffset, lastOffset])
    expect(results(0, 7)).toEqual([
      [1, 0, 2],
      [2, 5, 6],
    ])
    expect(results(0, 3)).toEqual([[1, 0, 2]])
    expect(results(3, 5)).toEqual([])
    expect(results(4, 7)).toEqual([[2, 5, 6]])
  })

  it('returns the same aborted transactions after a crash, across several segments', () => {
    const disk = new MemoryDisk()
    const config = { segmentBytes: 300 }
    const first = openTestLog({ disk, config })
    for (let round = 0; round < 10; round += 1) {
      write(first.log, { producerId: 1, sequence: round })
      writeMarker(first.log, { producerId: 1, isCommit: round % 2 === 0 })
    }
    expect(first.log.segmentCount).toBeGreaterThan(2)
    const previousTransactions = first.log.abortedTransactions(0, 100)
    expect(previousTransactions).toHaveLength(5)
    first.log.closeWithoutWriting()
    const { log } = openTestLog({ disk, config })
    expect(log.abortedTransactions(0, 100)).toEqual(previousTransactions)
  })
})

describe('PartitionLog.appendAsLeader with transactions', () => {
  it('rejects a non-transactional batch while the producer has an open transaction', () => {
    const { log } = openTestLog()
    write(log, { producerId: 1, sequence: 0 })
    const batchOutsideTransaction = encodeBatch({
      records: [{ timestampMs: T0, key: null, value: Buffer.from('x') }],
      producerId: 1,
      producerEpoch: 0,
      baseSequence: 1,
    })
    expect(
      codeOf(() => log.appendAsLeader(batchOutsideTransaction, { leaderEpoch: 0, origin: 'client' })),
    ).toBe('INVALID_TXN_STATE')
  })

  it('rejects a producer epoch that is older than the epoch of a marker', () => {
    const { log } = openTestLog()
    write(log, { producerId: 1, sequence: 0 })
    writeMarker(log, { producerId: 1, epoch: 1, isCommit: false })
    expect(codeOf(() => write(log, { producerId: 1, sequence: 1 }))).toBe('INVALID_PRODUCER_EPOCH')
    expect(codeOf(() => write(log, { producerId: 1, epoch: 1, sequence: 0 }))).toBe('NONE')
  })

  it('rejects markers of an old coordinator epoch', () => {
    const { log } = openTestLog()
    write(log, { producerId: 1, sequence: 0 })
    writeMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 5 })
    write(log, { producerId: 1, sequence: 1 })
    expect(codeOf(() => writeMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 4 }))).toBe(
      'TRANSACTION_COORDINATOR_FENCED',
    )
    expect(codeOf(() => writeMarker(log, { producerId: 1, isCommit: true, coordinatorEpoch: 5 }))).toBe(
      'NONE',
    )
  })
})
