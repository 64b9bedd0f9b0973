/** Fetches records of the assigned partitions and returns them to `poll`. */
import type { Logger } from '../../base/logger.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { ClientCore } from '../client-core.ts'
import type { Isolation } from '../client-types.ts'
import type { PartitionReader } from '../records/partition-reader.ts'
import {
  type ReadFailure,
  RecordReader,
  type RecordSource,
  TopicReplacedError,
} from '../records/record-reader.ts'
import { type AssignedPartition, AssignedPartitions } from './assigned-partitions.ts'
import type { ConsumerRecord } from './consumer-types.ts'

/** Maximum time that the leader waits for records before it responds to a fetch (`fetch.max.wait.ms`). */
const FETCH_WAIT_MS = 500

/** Reads the assigned partitions of one consumer. */
export class ConsumerReader {
  readonly partitions: AssignedPartitions
  readonly #recordReader: RecordReader
  readonly #logger: Logger
  readonly #autoOffsetReset: 'earliest' | 'latest' | 'none'
  #pendingError: Error | null = null
  #firstPartitionIndex = 0

  constructor(
    core: Pick<ClientCore, 'runtime' | 'requestTimeoutMs' | 'logger'>,
    source: RecordSource,
    options: {
      readonly isolation: Isolation
      readonly autoOffsetReset: 'earliest' | 'latest' | 'none'
      /** Called when records have arrived, a fetch has failed or a fetch is due. */
      readonly onChange: () => void
    },
  ) {
    this.#logger = core.logger
    this.#autoOffsetReset = options.autoOffsetReset
    this.#recordReader = new RecordReader(source, {
      runtime: core.runtime,
      isolation: options.isolation,
      maxWaitMs: FETCH_WAIT_MS,
      fetchTimeoutMs: core.requestTimeoutMs * 2 + FETCH_WAIT_MS,
      outOfRange: 'report',
      onChange: options.onChange,
      onFailure: (partition, failure) => this.#handleFailure(partition, failure),
    })
    this.partitions = new AssignedPartitions(this.#recordReader)
  }

  /** Cancels all fetches. */
  close(): void {
    this.#recordReader.close()
  }

  /** Sends the fetches that are due. */
  sendFetches(): void {
    this.#recordReader.sendFetches()
  }

  /** Returns at most `limit` fetched records. If there are no records, throws the stored read error, if any. */
  takeRecords(limit: number): ConsumerRecord[] {
    const records: ConsumerRecord[] = []
    const { assignedPartitions } = this.partitions
    // Each call starts with a different partition, so that a busy partition does not starve the others.
    this.#firstPartitionIndex += 1
    for (let index = 0; index < assignedPartitions.length && records.length < limit; index += 1) {
      const partition = assignedPartitions[(this.#firstPartitionIndex + index) % assignedPartitions.length]
      if (partition !== undefined && !partition.isPaused) this.#takeFromPartition(partition, limit, records)
    }
    if (records.length === 0 && this.#pendingError !== null) {
      const failure = this.#pendingError
      this.#pendingError = null
      throw failure
    }
    return records
  }

  #takeFromPartition(assignedPartition: AssignedPartition, limit: number, records: ConsumerRecord[]): void {
    const { reader, topic, partition } = assignedPartition
    if (reader === null) return
    try {
      reader.read((view, batch) => {
        assignedPartition.lastLeaderEpoch = batch.partitionLeaderEpoch
        const { offset, timestampMs, key, value, headers } = view.toRecord()
        const leaderEpoch = batch.partitionLeaderEpoch
        records.push({ offset, timestampMs, key, value, headers, topic, partition, leaderEpoch })
        return records.length < limit
      })
    } catch (error) {
      this.#storeFailure(reader, error)
      this.#recordReader.refetch(reader)
    }
  }

  #handleFailure(partitionReader: PartitionReader, { error, isPermanent }: ReadFailure): void {
    const failedPartition = this.partitions.get(partitionReader)
    if (failedPartition?.reader !== partitionReader) return
    if (error.errorName === 'OFFSET_OUT_OF_RANGE' && this.#autoOffsetReset !== 'none') {
      this.#logger.info('offset is out of range: resetting the position', {
        topic: partitionReader.topic,
        partition: partitionReader.partition,
        offset: partitionReader.offset,
        resetTo: this.#autoOffsetReset,
      })
      this.partitions.seek(failedPartition, this.#autoOffsetReset)
    } else if (error instanceof TopicReplacedError) {
      // The topic was deleted and recreated. Continue at the same offset, as the Java consumer does. If the new log
      // does not contain this offset, the next fetch fails with OFFSET_OUT_OF_RANGE, and `autoOffsetReset` applies.
      partitionReader.seekInRecreatedTopic({ offset: partitionReader.offset })
    } else if (isPermanent) this.#storeFailure(partitionReader, error)
  }

  /** Stores an error. `poll` first returns the buffered records, and then throws the error. */
  #storeFailure({ topic, partition, offset }: PartitionReader, error: unknown): void {
    if (!(error instanceof KafkaError)) throw error
    const location = `${topic}-${partition} at offset ${offset}`
    this.#pendingError = new KafkaError(error.errorName, `${location}: ${error.message}`, { cause: error })
  }
}
