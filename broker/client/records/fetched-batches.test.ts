import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { writeCrc } from '../../protocol/record-batch.ts'
import { type BatchInput, encodeBatch } from '../../protocol/record-batch-records.ts'
import type { FetchedPartition, Isolation } from '../client-types.ts'
import { FetchedBatches } from './fetched-batches.ts'

const createBatch = (baseOffset: number, values: readonly string[], options: Partial<BatchInput> = {}) =>
  encodeBatch({
    baseOffset,
    partitionLeaderEpoch: 3,
    records: values.map((value) => ({ timestampMs: 1, key: null, value: Buffer.from(value) })),
    ...options,
  })

/** Encodes a transaction marker. Its key contains the version (0) and the marker type (0 for abort, 1 for commit). */
const createMarker = (baseOffset: number, producerId: number, type: 0 | 1) =>
  encodeBatch({
    baseOffset,
    producerId,
    producerEpoch: 0,
    isControl: true,
    isTransactional: true,
    records: [{ timestampMs: 1, key: Buffer.from([0, 0, 0, type]), value: Buffer.alloc(6) }],
  })

const createFetchedPartition = (
  records: readonly Buffer[],
  abortedTransactions: FetchedPartition['abortedTransactions'] = [],
): FetchedPartition => ({
  topic: 't',
  partition: 0,
  error: null,
  highWatermark: 100,
  lastStableOffset: 100,
  logStartOffset: 0,
  abortedTransactions,
  records: Buffer.concat(records),
})

const startAt = (offset: number, isolation: Isolation = 'readUncommitted') => ({ offset, isolation })

function readAll(batches: FetchedBatches, endOffset = Number.POSITIVE_INFINITY): string[] {
  const values: string[] = []
  batches.read(endOffset, (view) => {
    values.push(`${view.offset}=${String(view.value())}`)
    return true
  })
  return values
}

describe('reading fetched batches', () => {
  it('starts at the requested offset, even in the middle of a batch', () => {
    const batches = new FetchedBatches(
      createFetchedPartition([createBatch(0, ['a', 'b', 'c']), createBatch(3, ['d'])]),
      startAt(2),
    )
    expect(batches.endOffset).toBe(4)
    expect(readAll(batches)).toEqual(['2=c', '3=d'])
    expect(batches.nextOffset).toBe(4)
  })

  it('stops before `endOffset`, even in the middle of a batch', () => {
    const batches = new FetchedBatches(createFetchedPartition([createBatch(0, ['a', 'b', 'c'])]), startAt(0))
    expect(readAll(batches, 2)).toEqual(['0=a', '1=b'])
    expect(batches.nextOffset).toBe(2)
  })

  it('ignores an incomplete last batch', () => {
    const truncatedBatch = createBatch(1, ['b']).subarray(0, 40)
    const batches = new FetchedBatches(
      createFetchedPartition([createBatch(0, ['a']), truncatedBatch]),
      startAt(0),
    )
    expect(readAll(batches)).toEqual(['0=a'])
    expect(batches.nextOffset).toBe(1)
    const truncatedFetch = new FetchedBatches(createFetchedPartition([truncatedBatch]), startAt(1))
    expect([truncatedFetch.isIncomplete, readAll(truncatedFetch)]).toEqual([true, []])
  })

  it('stops when the visitor returns false, and resumes at the next record', () => {
    const batches = new FetchedBatches(
      createFetchedPartition([createBatch(0, ['a', 'b', 'c'], { compression: 'gzip' })]),
      startAt(0),
    )
    const offsets: number[] = []
    const readOne = () =>
      batches.read(Number.POSITIVE_INFINITY, (view, { partitionLeaderEpoch }) => {
        expect(partitionLeaderEpoch).toBe(3)
        offsets.push(view.offset)
        return false
      })
    expect([readOne(), batches.nextOffset, readOne(), readOne(), readOne()]).toEqual([
      true,
      1,
      true,
      true,
      false,
    ])
    expect(offsets).toEqual([0, 1, 2])
  })

  it('visits the same record again if the visitor returns `again`', () => {
    const batches = new FetchedBatches(
      createFetchedPartition([createBatch(0, ['a', 'b', 'c'], { compression: 'gzip' })]),
      startAt(0),
    )
    const visitedValues: string[] = []
    let isReady = false
    const readBatches = () =>
      batches.read(Number.POSITIVE_INFINITY, (view) => {
        visitedValues.push(String(view.value()))
        return view.offset === 2 && !isReady ? 'again' : true
      })
    expect([readBatches(), batches.nextOffset, readBatches(), batches.nextOffset]).toEqual([true, 2, true, 2])
    isReady = true
    expect([readBatches(), batches.nextOffset]).toEqual([false, 3])
    expect(visitedValues).toEqual(['a', 'b', 'c', 'c', 'c'])
  })

  it('advances past the last offset of a batch whose last records were removed by compaction', () => {
    const compactedBatch = createBatch(0, ['a'])
    compactedBatch.writeInt32BE(9, 23) // last offset delta
    const batches = new FetchedBatches(createFetchedPartition([withChecksum(compactedBatch)]), startAt(0))
    batches.read(Number.POSITIVE_INFINITY, () => false)
    expect(batches.nextOffset).toBe(10)
  })

  it('skips transaction markers and, with `readCommitted`, records of aborted transactions', () => {
    const transactionalOptions = { isTransactional: true, producerEpoch: 0 }
    const encodedBatches = [
      createBatch(0, ['plain']),
      createBatch(1, ['aborted'], { ...transactionalOptions, producerId: 7 }),
      createBatch(2, ['committed'], { ...transactionalOptions, producerId: 8 }),
      createMarker(3, 7, 0),
      createBatch(4, ['later'], { ...transactionalOptions, producerId: 7 }),
      createMarker(5, 8, 1),
      createMarker(6, 7, 1),
    ]
    const abortedTransactions = [{ producerId: 7, firstOffset: 1 }]
    const readCommittedBatches = new FetchedBatches(
      createFetchedPartition(encodedBatches, abortedTransactions),
      startAt(0, 'readCommitted'),
    )
    expect(readAll(readCommittedBatches)).toEqual(['0=plain', '2=committed', '4=later'])
    expect(readCommittedBatches.nextOffset).toBe(7)
    const readUncommittedBatches = new FetchedBatches(createFetchedPartition(encodedBatches), startAt(0))
    expect(readAll(readUncommittedBatches)).toEqual(['0=plain', '1=aborted', '2=committed', '4=later'])
  })

  it('throws for a batch with a wrong checksum until the caller skips the batch', () => {
    const corruptBatch = createBatch(0, ['a', 'b'])
    corruptBatch[corruptBatch.length - 1] = (corruptBatch.at(-1) ?? 0) ^ 1
    const batches = new FetchedBatches(
      createFetchedPartition([corruptBatch, createBatch(2, ['c'])]),
      startAt(0),
    )
    expect(() => readAll(batches)).toThrow(KafkaError)
    expect(() => readAll(batches)).toThrow('checksum')
    expect(batches.skipBatch()).toEqual({ offset: 0, lastOffset: 1, isPartlyReadable: false })
    expect(readAll(batches)).toEqual(['2=c'])
  })
})

function withChecksum(bytes: Buffer): Buffer {
  writeCrc(bytes, 0, bytes.length)
  return bytes
}
