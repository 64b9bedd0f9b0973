import type { Clock, Random } from '../../base/index.ts'
import type { TopicMetadata } from '../client-types.ts'
import { partitionForKey } from '../partitioner.ts'
import { PartitionQueue } from './partition-queue.ts'
import { type PendingBatch, type PendingRecord, ProducerBatch } from './producer-batch.ts'

interface TopicQueues {
  readonly queueByPartition: Map<number, PartitionQueue>
  /** The partition for records without a key, or null if the next such record selects a random one. */
  stickyPartition: number | null
}

/** Selects the partition of each record, and collects the records in batches for the sender. */
export class RecordAccumulator {
  /** The queues of all partitions that have received a record. */
  readonly queues: PartitionQueue[] = []
  readonly #runtime: { readonly clock: Clock; readonly random: Random }
  readonly #batchBytes: number
  readonly #queuesByTopic = new Map<string, TopicQueues>()
  #lastBatchOrdinal = 0

  constructor(runtime: { readonly clock: Clock; readonly random: Random }, batchBytes: number) {
    this.#runtime = runtime
    this.#batchBytes = batchBytes
  }

  /** Adds records of one topic, in order. Returns true if a batch was created or is full. */
  append(records: readonly (PendingRecord | PendingBatch)[], topic: TopicMetadata): boolean {
    let topicQueues = this.#queuesByTopic.get(topic.name)
    if (topicQueues === undefined) {
      topicQueues = { queueByPartition: new Map(), stickyPartition: null }
      this.#queuesByTopic.set(topic.name, topicQueues)
    }
    let hasNewOrFullBatch = false
    for (const record of records) {
      const isPacked = 'encoded' in record
      const partition =
        record.partition ?? this.#choosePartition(isPacked ? null : record.input.key, topic, topicQueues)
      let queue = topicQueues.queueByPartition.get(partition)
      if (queue === undefined) {
        queue = new PartitionQueue(topic.name, partition)
        topicQueues.queueByPartition.set(partition, queue)
        this.queues.push(queue)
      }
      if (isPacked) {
        const batch = this.#createBatch(queue)
        batch.fill(record)
        queue.appendBatch(batch)
        hasNewOrFullBatch = true
        continue
      }
      const wasQueueEmpty = queue.waitingBatches.length === 0
      const isNewBatch = queue.append(record, this.#batchBytes, this.#createBatch)
      // The previous batch is full, so select a new sticky partition for the next record without a key.
      if (isNewBatch && !wasQueueEmpty) topicQueues.stickyPartition = null
      hasNewOrFullBatch ||= isNewBatch || queue.waitingBatches.at(-1)?.isSealed === true
    }
    return hasNewOrFullBatch
  }

  readonly #createBatch = ({ topic, partition }: PartitionQueue): ProducerBatch => {
    this.#lastBatchOrdinal += 1
    const createdAtMs = this.#runtime.clock.monotonicMs()
    return new ProducerBatch({ topic, partition, createdAtMs, ordinal: this.#lastBatchOrdinal })
  }

  #choosePartition(key: Uint8Array | null, topic: TopicMetadata, topicQueues: TopicQueues): number {
    if (key !== null) return partitionForKey(key, topic.partitions.length)
    const { stickyPartition } = topicQueues
    if (stickyPartition !== null && stickyPartition < topic.partitions.length) {
      const lastBatch = topicQueues.queueByPartition.get(stickyPartition)?.waitingBatches.at(-1)
      if (lastBatch !== undefined && !lastBatch.isSealed) return stickyPartition
    }
    const partitionsWithLeader = topic.partitions.filter(({ leaderId }) => leaderId >= 0)
    const candidates = partitionsWithLeader.length > 0 ? partitionsWithLeader : topic.partitions
    const index =
      stickyPartition === null ? this.#runtime.random.below(candidates.length) : stickyPartition + 1
    topicQueues.stickyPartition = candidates[index % candidates.length]?.partition ?? 0
    return topicQueues.stickyPartition
  }
}
