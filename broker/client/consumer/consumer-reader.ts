/** Fetches records of the assigned partitions and returns them to `poll`. */
import type { Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import type { Isolation } from '../client-types.ts'
import type { RecordVisitor } from '../records/fetched-batches.ts'
import type { PartitionReader } from '../records/partition-reader.ts'
import type { ReadFailure, RecordSource } from '../records/reader-options.ts'
import { RecordReader, TopicReplacedError } from '../records/record-reader.ts'
import { type AssignedPartition, AssignedPartitions } from './assigned-partitions.ts'
import type { ConsumerBatch, ConsumerOptions, ConsumerRecord } from './consumer-types.ts'

/** Default time that the leader waits for records before it responds to a fetch (`fetch.max.wait.ms`). */
const FETCH_WAIT_MS = 500
const QUICK_FETCH_WAIT_MS = 20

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
    options: ConsumerOptions & {
      readonly isolation: Isolation
      readonly autoOffsetReset: 'earliest' | 'latest' | 'none'
      /** Called when records have arrived, a fetch has failed or a fetch is due. */
      readonly onChange: () => void
    },
  ) {
    this.#logger = core.logger
    this.#autoOffsetReset = options.autoOffsetReset
    const { fetchMaxWaitMs = FETCH_WAIT_MS } = options
    this.#recordReader = new RecordReader(source, {
      runtime: core.runtime,
      isolation: options.isolation,
      get maxWaitMs() {
        return options.wantsQuickFetch?.() ? Math.min(QUICK_FETCH_WAIT_MS, fetchMaxWaitMs) : fetchMaxWaitMs
      },
      minBytes: options.fetchMinBytes,
      maxBytes: options.fetchMaxBytes,
      partitionMaxBytes: options.partitionFetchMaxBytes,
      fetchTimeoutMs: core.requestTimeoutMs * 2 + fetchMaxWaitMs,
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
    for (const assignedPartition of this.#findReadablePartitions()) {
      if (records.length >= limit) break
      const { topic, partition } = assignedPartition
      this.#read(assignedPartition, (view, { partitionLeaderEpoch: leaderEpoch }) => {
        const { offset, timestampMs, key, value, headers } = view.toRecord()
        records.push({ offset, timestampMs, key, value, headers, topic, partition, leaderEpoch })
        assignedPartition.lastLeaderEpoch = leaderEpoch
        return records.length < limit
      })
    }
    if (records.length === 0) this.#throwIfFailed()
    return records
  }

  /** Throws the stored read error, if any. Otherwise, returns a batch for each partition that has fetched records. */
  takeBatches(): ConsumerBatch[] {
    this.#throwIfFailed()
    return this.#findReadablePartitions().map((assignedPartition) => ({
      topic: assignedPartition.topic,
      partition: assignedPartition.partition,
      read: (visit) => this.#readBatch(assignedPartition, visit),
    }))
  }

  #findReadablePartitions(): AssignedPartition[] {
    const partitions = this.partitions.assignedPartitions.filter(
      ({ reader, isPaused }) => !isPaused && reader?.hasBufferedBatches === true,
    )
    if (partitions.length === 0) return partitions
    // Each call starts with a different partition, so that a busy partition does not starve the others.
    this.#firstPartitionIndex += 1
    return [...partitions.splice(this.#firstPartitionIndex % partitions.length), ...partitions]
  }

  #readBatch(assignedPartition: AssignedPartition, visit: Parameters<ConsumerBatch['read']>[0]): void {
    if (!this.partitions.isAssigned(assignedPartition)) return
    const visitErrors: unknown[] = []
    this.#read(assignedPartition, (view, batch) => {
      try {
        const result = visit(view, batch) ?? true
        if (result !== 'again') assignedPartition.lastLeaderEpoch = batch.partitionLeaderEpoch
        return result
      } catch (error) {
        // The position must stay before a record that the application has not processed.
        visitErrors.push(error)
        return 'again'
      }
    })
    if (visitErrors.length > 0) throw visitErrors[0]
  }

  #read({ reader }: AssignedPartition, visit: RecordVisitor): void {
    if (reader === null) return
    try {
      reader.read(visit)
    } catch (error) {
      this.#storeFailure(reader, error)
      this.#recordReader.refetch(reader)
    }
  }

  #throwIfFailed(): void {
    const failure = this.#pendingError
    this.#pendingError = null
    if (failure !== null) throw failure
  }

  #handleFailure(partitionReader: PartitionReader, { error, isPermanent, leaderId }: ReadFailure): void {
    const failedPartition = this.partitions.get(partitionReader)
    if (failedPartition?.reader !== partitionReader) return
    if (error.errorName === 'OFFSET_OUT_OF_RANGE' && this.#autoOffsetReset !== 'none') {
      this.#logger.info('offset is out of range: resetting the position', {
        topic: partitionReader.topic,
        partition: partitionReader.partition,
        offset: partitionReader.offset,
        resetTo: this.#autoOffsetReset,
      })
      const { offset } = partitionReader
      this.partitions.seek(failedPartition, this.#autoOffsetReset)
      if (leaderId !== undefined) failedPartition.refusal = { offset, leaderId }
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
