import type { ProduceRequest, ProduceResponseInput } from '../../../protocol/generated/produce.ts'
import { errorNameOf, tryReadBatchHeader } from '../../../protocol/index.ts'
import type { ProducedPartition } from '../../handlers/00-produce.ts'
import { withEachPartitionOnce } from '../../handlers/produce/each-partition-once.ts'
import { topicNameOf } from '../../handlers/produce/verification.ts'
import type { DuplicateDetector } from './duplicate-detector.ts'
import type { Exchange } from './observed-client.ts'
import type { RefusedRecords } from './refused-records.ts'
import { sampleKeys } from './sample-keys.ts'
import type { WrittenBatch } from './written-batch.ts'

/** Counts the batches of a Produce request. The response lists the partitions in the order of the request. */
export function observeProduce(
  exchange: Exchange,
  { request, response }: { readonly request: ProduceRequest; readonly response: ProduceResponseInput },
  { duplicates, refusals }: { readonly duplicates: DuplicateDetector; readonly refusals: RefusedRecords },
): void {
  const { connection } = exchange
  connection.writeRequestCount += 1
  const acks = request.acks === -1 ? 'all' : String(request.acks)
  exchange.tallies.count('setting', 'acks', acks)
  if (request.transactionalId !== null)
    connection.transactionalId = exchange.tallies.count('transaction', request.transactionalId).subject
  withEachPartitionOnce(request).topicData.forEach((topicData, topicIndex) => {
    const topic = topicNameOf(topicData, exchange.context) ?? topicData.topicId
    topicData.partitionData.forEach(({ index: partition, records: bytes }, index) => {
      const result: ProducedPartition | undefined = response.responses[topicIndex]?.partitionResponses[index]
      const header = bytes && tryReadBatchHeader(bytes)
      if (result === undefined || bytes === null || header === null) return
      const { errorCode, baseOffset: offset, uncommitted } = result
      const batch = { topic, partition, offset, bytes, header, ...uncommitted }
      const error = errorCode === 0 ? null : errorNameOf(errorCode)
      const { isOwn } = connection.client.identity
      if (error !== null && uncommitted === undefined) {
        if (!isOwn && acks !== '0') refusals.noteRefusal(exchange, batch, error)
        if (errorCode !== exchange.injectedCode) countRefusal(exchange, batch, { error, acks })
        return
      }
      countWrite(exchange, batch, acks)
      if (isOwn) return
      refusals.noteWrite(exchange, batch)
      if (error === null) sampleKeys(exchange, batch)
      if (header.producerId >= 0 || acks === '0') return
      duplicates.check(exchange, batch)
      if (error !== null || !exchange.isAnswered) duplicates.noteUnanswered(exchange, batch)
    })
  })
}

function countWrite(
  exchange: Exchange,
  { topic, partition, offset, header, leaderEpoch }: WrittenBatch,
  acks: string,
): void {
  const { tallies, connection } = exchange
  const isIdempotent = header.producerId >= 0
  // The log drops the retry of an idempotent batch, so only the attempt that is answered counts.
  if (!isIdempotent || (exchange.isAnswered && leaderEpoch === undefined)) {
    tallies.count('write', topic, isIdempotent && acks === 'all' ? 'idempotent' : acks).amount +=
      header.recordCount
    tallies.count('writtenBytes', topic).amount += header.sizeBytes
  }
  tallies.count('setting', 'idempotence', isIdempotent ? 'on' : 'off')
  tallies.count('setting', 'compression', header.compression)
  connection.writtenCount += header.recordCount
  connection.writtenTopic = topic
  connection.firstTopic ??= tallies.count('writer', topic, 'opened').subject
  exchange.recordCount += header.recordCount
  exchange.records.push({ topic, partition, offset })
}

function countRefusal(
  exchange: Exchange,
  { topic, header, bytes }: WrittenBatch,
  { error, acks }: { readonly error: string; readonly acks: string },
): void {
  const { tallies } = exchange
  if (error === 'MESSAGE_TOO_LARGE' || error === 'RECORD_LIST_TOO_LARGE')
    tallies.count('tooLarge', topic, header.recordCount === 1 ? 'record' : 'batch').amount += bytes.length
  if (acks !== '0') return
  tallies.count('dropped', topic, error).amount += header.recordCount
  exchange.problem = tallies.count('error', 'Produce', error).detail
}
