import { BoundedCache } from '../../../base/index.ts'
import type { ReadRange } from '../../../model/index.ts'
import type { FetchRequest } from '../../../protocol/generated/fetch.ts'
import {
  type AbortedTransaction,
  AbortedTransactionFilter,
  BATCH_ATTRIBUTES,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  decodeMarker,
  errorCode,
  BATCH_FIELD_POSITIONS as FIELD,
  KafkaError,
  readBatchHeader,
  readClampedInt64,
} from '../../../protocol/index.ts'
import type { PartitionReadResult } from '../../handlers/fetch/read.ts'
import type { Partition } from '../../replication/partition.ts'
import type { Exchange } from './observed-client.ts'

const OFFSET_OUT_OF_RANGE = errorCode('OFFSET_OUT_OF_RANGE')
const MAX_OPEN_TRANSACTIONS = 1_000
const MAX_RANGES_PER_REPORT = 10_000

/** Counts the records that a Fetch delivers. It reads only the headers of their batches. */
export function observeFetch(
  exchange: Exchange,
  request: FetchRequest,
  results: readonly PartitionReadResult[],
): void {
  const isolation = request.isolationLevel === 1 ? 'read_committed' : 'read_uncommitted'
  // Java closes its fetch session with a request that has no partitions and the default isolation.
  if (results.length > 0) exchange.tallies.count('setting', 'isolation', isolation)
  if (!exchange.isAnswered) return
  for (const { partition, fetchPartition, partitionResponse } of results) {
    const { missedOffsets } = exchange.connection.client
    const { topic: fetchedTopic, request: fetched } = fetchPartition
    if (partitionResponse.errorCode === OFFSET_OUT_OF_RANGE) {
      const topic = fetchedTopic || exchange.context.services.replicas.topicName(fetchPartition.topicId)
      missedOffsets.set(`${fetched.partition} ${topic}`, fetched.fetchOffset)
    }
    if (partition === null) continue
    if (missedOffsets.size > 0) noteReset(exchange, partition, fetched.fetchOffset)
    const tally = exchange.tallies.count('read', partition.topic, isolation)
    const { records: bytes } = partitionResponse
    if (!Buffer.isBuffer(bytes) || bytes.length === 0) continue
    const { topic, topicId } = partition
    const offset = fetched.fetchOffset
    const range = {
      topic,
      topicId,
      partition: partition.partition,
      offset,
      logStartOffset: partition.log.logStartOffset,
      endOffset: offset,
      recordCount: 0,
      lastRecordOffset: -1,
      atMs: exchange.tallies.nowMs,
    }
    walkBatches(bytes, range, isolation === 'read_uncommitted' ? exchange : null)
    if (partitionResponse.abortedTransactions?.length)
      range.recordCount -= countAborted(bytes, range, partitionResponse.abortedTransactions)
    tally.amount += range.recordCount
    exchange.recordCount += range.recordCount
    if (range.recordCount > 0) {
      exchange.records.push({ topic, partition: range.partition, offset })
      exchange.tallies.count('delivery', '')
    }
    addRange(exchange, partition, range)
  }
}

/** The first fetch after OFFSET_OUT_OF_RANGE shows where the consumer has reset its offset to. */
function noteReset(
  { connection, tallies }: Exchange,
  { topic, partition, log }: Partition,
  fetchOffset: number,
): void {
  const { missedOffsets } = connection.client
  const key = `${partition} ${topic}`
  const offset = Math.max(missedOffsets.get(key) ?? fetchOffset, log.logStartOffset)
  missedOffsets.delete(key)
  if (fetchOffset <= offset) return
  const tally = tallies.count('skipped', topic)
  tally.amount += fetchOffset - offset
  tally.records = [{ topic, partition, offset }]
}

/** Extends `range` over the complete batches. Transactions are followed only for an `uncommittedReader`. */
function walkBatches(bytes: Buffer, range: ReadRange, uncommittedReader: Exchange | null): void {
  for (let position = 0; position + BATCH_HEADER_BYTES <= bytes.length;) {
    const sizeBytes = BATCH_LOG_OVERHEAD_BYTES + bytes.readInt32BE(position + FIELD.batchLength)
    if (sizeBytes < BATCH_HEADER_BYTES || position + sizeBytes > bytes.length) return
    const attributes = bytes.readInt16BE(position + FIELD.attributes)
    range.endOffset =
      readClampedInt64(bytes, position) + bytes.readInt32BE(position + FIELD.lastOffsetDelta) + 1
    // The first batch can start before the fetch offset.
    const count = Math.min(bytes.readInt32BE(position + FIELD.recordCount), range.endOffset - range.offset)
    if ((attributes & BATCH_ATTRIBUTES.control) === 0) {
      range.recordCount += count
      range.lastRecordOffset = range.endOffset - 1
    }
    if (uncommittedReader !== null && (attributes & BATCH_ATTRIBUTES.transactional) !== 0)
      followTransaction(uncommittedReader, range, { bytes, position, count })
    position += sizeBytes
  }
}

/** Counts the records that a read_committed consumer drops. */
function countAborted(
  bytes: Buffer,
  { offset, endOffset }: ReadRange,
  transactions: readonly AbortedTransaction[],
): number {
  const filter = new AbortedTransactionFilter(transactions)
  let count = 0
  try {
    for (let position = 0, nextOffset = offset; nextOffset < endOffset;) {
      const header = readBatchHeader(bytes, position)
      nextOffset = header.lastOffset + 1
      if (filter.isAborted(bytes, header)) count += Math.min(header.recordCount, nextOffset - offset)
      position += header.sizeBytes
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error // the consumer reports a damaged batch
  }
  return count
}

/** Records count as aborted when the same connection receives the marker, which can be many fetches later. */
function followTransaction(
  { connection, tallies }: Exchange,
  { topic, partition, offset }: ReadRange,
  { bytes, position, count }: { readonly bytes: Buffer; readonly position: number; readonly count: number },
): void {
  try {
    const header = readBatchHeader(bytes, position)
    const key = `${header.producerId} ${partition} ${topic}`
    connection.uncommittedReads ??= new BoundedCache(MAX_OPEN_TRANSACTIONS)
    const delivered = connection.uncommittedReads.getOrCreate(key, () => ({
      offset: Math.max(offset, header.baseOffset),
      count: 0,
    }))
    if (!header.isControl) {
      delivered.count += count
      return
    }
    connection.uncommittedReads.delete(key)
    if (delivered.count === 0 || decodeMarker(bytes, header)?.isCommit !== false) return
    const tally = tallies.count('aborted', topic)
    tally.amount += delivered.count
    tally.records = [{ topic, partition, offset: delivered.offset }]
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error // the consumer reports a damaged batch
  }
}

function addRange(
  { connection: { client }, tallies }: Exchange,
  partition: Partition,
  range: ReadRange,
): void {
  const last = client.lastReads.get(partition)
  if (last?.endOffset === range.offset) {
    last.endOffset = range.endOffset
    last.recordCount += range.recordCount
    last.lastRecordOffset = Math.max(last.lastRecordOffset, range.lastRecordOffset)
    last.atMs = range.atMs
  } else if (client.reads.length < MAX_RANGES_PER_REPORT) {
    client.reads.push(range)
    client.lastReads.set(partition, range)
  } else tallies.isIncomplete = true
}
