import { partitionKey } from '../../base/index.ts'
import type { TopicPartition } from '../client-types.ts'
import type { PartitionReader } from '../records/partition-reader.ts'
import type { RecordReader } from '../records/record-reader.ts'
import type { StartPosition } from './consumer-types.ts'

/**
 * The state of one partition that is assigned to a consumer. Each assignment creates new objects, so the consumer can
 * detect and ignore responses that belong to an earlier assignment.
 */
export interface AssignedPartition extends TopicPartition {
  /** Reads the partition. Null until `start` has been resolved to an offset. */
  reader: PartitionReader | null
  /** The requested start position. It is only used while `reader` is null. */
  start: StartPosition
  /** Set while `start` replaces a position that this broker has refused as out of range. */
  refusal: { readonly offset: number; readonly leaderId: number } | null
  /** Leader epoch of the last returned record; -1 before the first record. */
  lastLeaderEpoch: number
  isPaused: boolean
  /**
   * Incremented by every `seek`, so that the consumer can ignore offset lookups that started before the latest seek.
   */
  seekCount: number
}

/** The partitions that a consumer reads. */
export class AssignedPartitions {
  readonly #recordReader: RecordReader
  readonly #partitionsByKey = new Map<string, AssignedPartition>()

  constructor(reader: RecordReader) {
    this.#recordReader = reader
  }

  get assignedPartitions(): readonly AssignedPartition[] {
    return [...this.#partitionsByKey.values()]
  }

  get topicPartitions(): TopicPartition[] {
    return this.assignedPartitions.map(({ topic, partition }) => ({ topic, partition }))
  }

  get(partition: TopicPartition): AssignedPartition | undefined {
    return this.#partitionsByKey.get(partitionKey(partition))
  }

  /** Returns true if this partition object belongs to the current assignment. */
  isAssigned(partition: AssignedPartition): boolean {
    return this.#partitionsByKey.get(partitionKey(partition)) === partition
  }

  /** Adds partitions to the assignment. */
  add(partitions: readonly (TopicPartition & { readonly start: StartPosition })[]): void {
    this.remove(partitions)
    for (const { topic, partition, start } of partitions) {
      const assignedPartition: AssignedPartition = {
        topic,
        partition,
        start,
        reader: null,
        refusal: null,
        lastLeaderEpoch: -1,
        isPaused: false,
        seekCount: 0,
      }
      this.#partitionsByKey.set(partitionKey(assignedPartition), assignedPartition)
      this.seek(assignedPartition, start)
    }
  }

  /**
   * Seeks to an offset or to a symbolic position such as `earliest`. A symbolic position is resolved to an offset
   * later.
   */
  seek(partition: AssignedPartition, start: StartPosition): void {
    partition.start = start
    partition.refusal = null
    partition.seekCount += 1
    partition.lastLeaderEpoch = -1
    if (typeof start === 'number' && partition.reader !== null) partition.reader.seek({ offset: start })
    else if (typeof start === 'number') {
      partition.reader = this.#recordReader.open(partition, { offset: start })
      partition.reader.isPaused = partition.isPaused
    } else if (partition.reader !== null) {
      this.#recordReader.remove(partition.reader)
      partition.reader = null
    }
  }

  setPaused(partition: AssignedPartition, isPaused: boolean): void {
    partition.isPaused = isPaused
    if (partition.reader !== null) partition.reader.isPaused = isPaused
  }

  remove(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) {
      const reader = this.get(partition)?.reader ?? null
      if (reader !== null) this.#recordReader.remove(reader)
      this.#partitionsByKey.delete(partitionKey(partition))
    }
  }

  clear(): void {
    this.remove(this.assignedPartitions)
  }
}
