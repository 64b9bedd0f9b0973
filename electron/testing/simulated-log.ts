/** A client of one topic whose batches a function creates, so that a search can be tried on any size without storing it. */
import type { FetchedPartition, KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { RecordInput } from '#broker/protocol/record'
import { encodeBatch } from '#broker/protocol/record-batch-records'

export interface SimulatedPartition {
  readonly recordCount: number
  readonly batchRecords: number
  /** The batches that start before this offset are one aborted transaction. */
  readonly abortedCount?: number
  readonly recordAt: (offset: number) => RecordInput & { readonly timestampMs: number }
  /** Returns the first offset at or after a time, or -1. The default reads all records. */
  findOffset?(timestampMs: number): number
}

export interface SimulatedLink {
  /** Resolves when a response of this size has arrived. */
  transfer(sizeBytes: number): Promise<unknown>
  /** True for a broker before Kafka 3.0. */
  readonly lacksMaxTimestamp?: boolean
}

const BROKER_COUNT = 3
const ABORTED_PRODUCER = { producerId: 7, producerEpoch: 0, baseSequence: 0, isTransactional: true }

/** Answers as Kafka does: a partition ends inside a batch at its `maxBytes`, but the first batch of a response is whole. */
export function createSimulatedClient(
  topic: string,
  partitions: readonly SimulatedPartition[],
  link: SimulatedLink,
) {
  const counts = { fetchedBytes: 0 }
  const listTimes = ({ recordCount, recordAt }: SimulatedPartition) =>
    Array.from({ length: recordCount }, (_, offset) => recordAt(offset).timestampMs)
  const findOffset = (log: SimulatedPartition, timestampMs: number) => {
    if (timestampMs === -1 || timestampMs === -2) return timestampMs === -1 ? log.recordCount : 0
    if (timestampMs >= 0)
      return log.findOffset?.(timestampMs) ?? listTimes(log).findIndex((each) => each >= timestampMs)
    if (link.lacksMaxTimestamp) throw new KafkaError('UNSUPPORTED_VERSION')
    const timesMs = listTimes(log)
    return timesMs.indexOf(Math.max(...timesMs))
  }
  const metadata = {
    name: topic,
    topicId: null,
    error: null,
    partitions: partitions.map((_, partition) => ({ partition, leaderId: partition % BROKER_COUNT })),
  }
  const fetchBatches: KafkaClient['fetchBatches'] = async (query) => {
    let sizeBytes = 0
    const responses = query.partitions.map(({ partition, fetchOffset, maxBytes }): FetchedPartition => {
      const log = partitions[partition]
      const records = log
        ? readBatches(log, fetchOffset, { maxBytes, isFirst: sizeBytes === 0 })
        : Buffer.alloc(0)
      sizeBytes += records.length
      const endOffset = log?.recordCount ?? 0
      const offsets = { logStartOffset: 0, highWatermark: endOffset, lastStableOffset: endOffset }
      const abortedTransactions = log?.abortedCount
        ? [{ producerId: ABORTED_PRODUCER.producerId, firstOffset: 0 }]
        : []
      return { topic, partition, error: null, abortedTransactions, records, ...offsets }
    })
    counts.fetchedBytes += sizeBytes
    await link.transfer(sizeBytes)
    query.signal?.throwIfAborted()
    return responses
  }
  const listOffsets: KafkaClient['admin']['listOffsets'] = async (queries) => {
    await link.transfer(0)
    return queries.map(({ partition, timestampMs: asked }) => {
      const log = partitions[partition]
      const offset = log ? findOffset(log, Number(asked)) : -1
      const timestampMs =
        log && offset >= 0 && offset < log.recordCount ? log.recordAt(offset).timestampMs : -1
      return { topic, partition, offset, timestampMs, leaderEpoch: 0, error: null }
    })
  }
  const client = {
    metadata: async ({ fresh }: { fresh?: boolean }) => {
      if (fresh) await link.transfer(0)
      return { topics: new Map([[topic, metadata]]) }
    },
    fetchBatches,
    admin: { listOffsets },
  }
  // The cast is safe, because a scan of a log without open transactions calls only these.
  return { client: client as unknown as KafkaClient, counts }
}

function readBatches(
  log: SimulatedPartition,
  offset: number,
  limits: { maxBytes: number; isFirst: boolean },
): Buffer {
  const batches: Buffer[] = []
  let sizeBytes = 0
  let baseOffset = offset - (offset % log.batchRecords)
  for (
    ;
    offset < log.recordCount && baseOffset < log.recordCount && sizeBytes < limits.maxBytes;
    baseOffset += log.batchRecords
  ) {
    const length = Math.min(log.batchRecords, log.recordCount - baseOffset)
    const batch = encodeBatch({
      baseOffset,
      ...(baseOffset < (log.abortedCount ?? 0) && ABORTED_PRODUCER),
      records: Array.from({ length }, (_, index) => log.recordAt(baseOffset + index)),
    })
    batches.push(batch)
    sizeBytes += batch.length
  }
  return Buffer.concat(batches).subarray(
    0,
    Math.max(limits.maxBytes, limits.isFirst ? (batches[0]?.length ?? 0) : 0),
  )
}
