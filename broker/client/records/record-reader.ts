/**
 * Reads records of partitions from their leaders. The consumer, the message browser and the inspector use this class.
 *
 * There is at most one fetch per leader in flight, unless the source combines fetches. After an election, the reader continues at the new leader. If a
 * topic is deleted and re-created, the reader reports `TopicReplacedError` instead of reading the new topic. Failed
 * fetches are retried. The reader does not start fetches by itself: the caller must call `sendFetches` after each
 * `onChange` callback.
 */
import { type CancelTimer, MIB, partitionKey } from '../../base/index.ts'
import { EARLIEST_TIMESTAMP, KafkaError, LATEST_TIMESTAMP, tryReadBatchHeader } from '../../protocol/index.ts'
import type { FetchedPartition, Isolation, TopicMetadata, TopicPartition } from '../client-types.ts'
import { isKafkaError, MISSING_TOPIC_ERRORS, STALE_METADATA_ERRORS, UnreachableError } from '../failures.ts'
import { backoffMs, MAX_BACKOFF_MS } from '../retry.ts'
import { FetchedBatches } from './fetched-batches.ts'
import { LogMarks } from './log-marks.ts'
import { applyProbe, BrokerContacts, findProbe, type Probe } from './log-probes.ts'
import { PartitionReader, type ReadPosition } from './partition-reader.ts'
import type { RecordReaderOptions, RecordSource } from './reader-options.ts'

/** Maximum size of a response. If the first batch is larger, the broker still returns the whole batch. */
const MAX_FETCH_BYTES = 16 * MIB
/** For one response of each partition, of which it buffers two. */
const MAX_DECOMPRESSED_AHEAD_BYTES = 128 * MIB
/** Lower and upper bound for the `partitionMaxBytes` field of a Fetch request. */
const MIN_PARTITION_BYTES = 64 * 1024
const MAX_PARTITION_BYTES = MIB
/** The same if the source combines fetches: for all partitions together, and for one, which must fill a slow link alone. */
const MAX_COMBINED_BYTES = 48 * MIB
const MAX_COMBINED_PARTITION_BYTES = 2 * MIB
/**
 * If the first batch is truncated, the reader doubles the partition's fetch size, up to this limit. Only brokers before
 * Kafka 0.10.1 truncate the first batch.
 */
const MAX_TRUNCATED_PARTITION_BYTES = 64 * MIB
/** Maximum number of partitions in one fetch. */
const MAX_PARTITIONS_PER_FETCH = 256
const MIN_FETCH_BYTES = 1

/** Pause after an offset reset. It prevents a busy loop while the log is being truncated. */
const OUT_OF_RANGE_PAUSE_MS = 20

/**
 * Pause after a throttled fetch. It can be short, because the broker itself delays the next fetch until the throttle
 * time ends.
 */
const THROTTLED_PAUSE_MS = 50

/**
 * If a topic does not exist, a fetch failure becomes permanent sooner than usual: after `maxFailureMs /
 * MISSING_TOPIC_DIVISOR`.
 */
const MISSING_TOPIC_DIVISOR = 4

/**
 * The topic was deleted, and another topic with the same name exists. Call `seekInRecreatedTopic` to read the new
 * topic.
 */
export class TopicReplacedError extends KafkaError {
  constructor(topic: string) {
    super('UNKNOWN_TOPIC_ID', `Topic ${topic} was deleted and created again`)
  }
}

/** The state of a partition when its fetch was sent. */
interface SentFetch {
  readonly partition: PartitionReader
  readonly offset: number
  readonly seekCount: number
  readonly leaderId?: number
  /** Set if the fetch looks for a known batch, and not for records. */
  readonly probe?: Probe | null
  /** True if the fetch starts one offset early, to get a first mark. */
  readonly overlaps?: boolean
}

/** Fetches records from the partition leaders and buffers them until the caller reads them. */
export class RecordReader {
  readonly #source: RecordSource
  readonly #options: RecordReaderOptions
  /** In the order in which they are served. */
  readonly #partitions = new Set<PartitionReader>()
  readonly #topics = new Map<string, TopicMetadata>()
  readonly #leadersWithFetchInFlight = new Set<number>()
  readonly #maxBytesByPartition = new WeakMap<PartitionReader, number>()
  /** The size of the batch in which the last response has ended. It is used once. */
  readonly #cutBatchBytes = new WeakMap<PartitionReader, number>()
  readonly #closeController = new AbortController()
  #isRefreshingMetadata = false
  #needsMetadataRefresh = false
  #refreshedAtMs = Number.POSITIVE_INFINITY
  #failedFetchCount = 0
  readonly #contacts = new BrokerContacts()
  #cancelTimer: CancelTimer = () => {}

  constructor(source: RecordSource, options: RecordReaderOptions) {
    this.#source = source
    this.#options = options
  }

  /** Adds a partition to the reader. */
  open(partition: TopicPartition, position: ReadPosition): PartitionReader {
    const reader = new PartitionReader(partition, position)
    if (this.#options.onDiverged) reader.marks = new LogMarks(position.endOffset === undefined)
    this.#partitions.add(reader)
    return reader
  }

  /** Removes a partition. If a fetch for the partition is in flight, its response is ignored. */
  remove(partition: PartitionReader): void {
    this.#partitions.delete(partition)
  }

  /**
   * Discards the partition's buffered batches, and fetches them again after a backoff. Call this method if a batch
   * cannot be decoded.
   */
  refetch(partition: PartitionReader): void {
    const { clock, random } = this.#options.runtime
    partition.seek(partition)
    partition.notBeforeMs = clock.monotonicMs() + backoffMs(this.#failedFetchCount + 1, random)
  }

  /** Cancels all fetches. */
  close(): void {
    this.#closeController.abort(new KafkaError('NETWORK_EXCEPTION', 'The reader was closed'))
    this.#cancelTimer()
    this.#partitions.clear()
  }

  /** Sends a fetch to every leader that has fetchable partitions and no fetch in flight. */
  sendFetches(): void {
    if (this.#closeController.signal.aborted) return
    const { runtime, refreshIntervalMs } = this.#options
    const nowMs = runtime.clock.monotonicMs()
    const partitionsByLeader = new Map<number, PartitionReader[]>()
    let nextRetryAtMs = Number.POSITIVE_INFINITY
    for (const partition of this.#partitions) {
      if (partition.fetchOffset === null) continue
      if (partition.notBeforeMs > nowMs) {
        nextRetryAtMs = Math.min(nextRetryAtMs, partition.notBeforeMs)
        continue
      }
      const leader = this.#findLeaderId(partition)
      const isCombined = this.#source.combinesFetches === true
      if (leader === null) this.#needsMetadataRefresh = true
      else if (isCombined || !this.#leadersWithFetchInFlight.has(leader)) {
        const leaderEpoch = this.#findLeaderEpoch(partition)
        partition.marks?.noteContact(this.#contacts.describe({ leaderId: leader, leaderEpoch }, nowMs))
        if (isCombined) {
          void this.#fetch(leader, [partition])
          continue
        }
        partitionsByLeader.getOrInsert(leader, []).push(partition)
      }
    }
    if (nowMs >= this.#refreshedAtMs + (refreshIntervalMs ?? Number.POSITIVE_INFINITY))
      this.#needsMetadataRefresh = true
    if (this.#needsMetadataRefresh) this.#refreshMetadata()
    this.#scheduleWakeUp(nextRetryAtMs)
    for (const [leader, partitions] of partitionsByLeader)
      void this.#fetch(leader, this.#selectPartitionsForFetch(partitions))
  }

  /** Selects the partitions for one fetch. Probes do not wait for records, so they have a fetch of their own. */
  #selectPartitionsForFetch(partitions: readonly PartitionReader[]): readonly PartitionReader[] {
    const doubted = partitions.filter(({ marks }) => marks?.probe)
    // A fetch has one isolation level for all partitions.
    const isolation = partitions[0] && this.#fetchIsolationFor(partitions[0])
    const selected =
      doubted.length > 0 ? doubted : partitions.filter((each) => this.#fetchIsolationFor(each) === isolation)
    return selected.slice(0, MAX_PARTITIONS_PER_FETCH)
  }

  #fetchIsolationFor({ isBeyondStableOffset, marks }: PartitionReader): Isolation {
    const { isolation, markAbortedRecords } = this.#options
    if (marks?.probe) return 'readUncommitted'
    return markAbortedRecords === true && !isBeyondStableOffset ? 'readCommitted' : isolation
  }

  /** Returns the broker id of the partition's leader, or null if it is unknown. */
  #findLeaderId({ topic, partition }: PartitionReader): number | null {
    const leaderId = this.#topics.get(topic)?.partitions[partition]?.leaderId ?? -1
    return leaderId < 0 ? null : leaderId
  }

  #findLeaderEpoch({ topic, partition }: PartitionReader): number {
    return this.#topics.get(topic)?.partitions[partition]?.leaderEpoch ?? -1
  }

  async #fetch(leader: number, partitions: readonly PartitionReader[]): Promise<void> {
    const {
      maxWaitMs,
      fetchTimeoutMs,
      runtime,
      minBytes = MIN_FETCH_BYTES,
      maxBytes = MAX_FETCH_BYTES,
      sizeFetch,
    } = this.#options
    const [firstPartition] = partitions
    const isolation =
      firstPartition === undefined ? this.#options.isolation : this.#fetchIsolationFor(firstPartition)
    const sentAtMs = runtime.clock.monotonicMs()
    const fetches = partitions.map((partition): SentFetch => {
      const { marks, seekCount } = partition
      const probe = findProbe(marks)
      const offset = probe?.offset ?? partition.fetchOffset ?? 0
      const overlaps = marks?.wantsFirstMark === true && marks.newest === undefined && offset > 0
      return { partition, offset, seekCount, leaderId: leader, probe, overlaps }
    })
    const shareBytes =
      this.#source.combinesFetches === true
        ? Math.min(MAX_COMBINED_PARTITION_BYTES, MAX_COMBINED_BYTES / this.#partitions.size)
        : Math.min(MAX_PARTITION_BYTES, maxBytes / partitions.length)
    const partitionMaxBytes =
      this.#options.partitionMaxBytes ?? Math.max(MIN_PARTITION_BYTES, Math.floor(shareBytes))
    this.#leadersWithFetchInFlight.add(leader)
    this.#contacts.noteSent(leader)
    let hasFailed = false
    for (const partition of partitions) {
      partition.isFetching = true
      partition.topicId ??= this.#topics.get(partition.topic)?.topicId ?? null
    }
    try {
      const partitionResponses = await this.#source.fetchBatches({
        broker: leader,
        maxWaitMs: fetches[0]?.probe ? 0 : maxWaitMs,
        minBytes,
        maxBytes,
        isolation,
        ...(sizeFetch && { sharesConnection: true }),
        partitions: fetches.map(({ partition, offset, probe, overlaps }) => ({
          topic: partition.topic,
          topicId: partition.topicId,
          partition: partition.partition,
          fetchOffset: overlaps ? offset - 1 : offset,
          endOffset: probe ? offset + 1 : partition.endOffset,
          maxBytes:
            probe?.mark.sizeBytes ??
            this.#cutBatchBytes.get(partition) ??
            this.#maxBytesByPartition.get(partition) ??
            Math.min(partitionMaxBytes, sizeFetch?.(partition, offset) ?? partitionMaxBytes),
          leaderEpoch: this.#findLeaderEpoch(partition),
        })),
        signal: this.#closeController.signal,
        timeoutMs: fetchTimeoutMs,
      })
      this.#failedFetchCount = 0
      this.#handleResponse(fetches, partitionResponses, sentAtMs)
    } catch (error) {
      if (this.#closeController.signal.aborted) return
      if (!(error instanceof KafkaError)) throw error
      hasFailed = true
      this.#failedFetchCount += 1
      this.#needsMetadataRefresh = true
      // A response may have been arriving for minutes when its connection broke, and that time is no failure.
      const isDropped = error.errorName === 'NETWORK_EXCEPTION' && !(error instanceof UnreachableError)
      const failure = { error, sentAtMs: isDropped ? runtime.clock.monotonicMs() : sentAtMs }
      for (const fetch of fetches) this.#failFetch(fetch, failure)
    } finally {
      this.#leadersWithFetchInFlight.delete(leader)
      this.#contacts.noteEnded(leader, { hasFailed, nowMs: runtime.clock.monotonicMs() })
      for (const partition of partitions) partition.isFetching = false
      if (!this.#closeController.signal.aborted) this.#options.onChange()
    }
  }

  #handleResponse(
    fetches: readonly SentFetch[],
    partitionResponses: readonly FetchedPartition[],
    sentAtMs: number,
  ): void {
    const responseByPartition = new Map(
      partitionResponses.map((response) => [partitionKey(response), response]),
    )
    for (const fetch of fetches) {
      const response = responseByPartition.get(partitionKey(fetch.partition))
      if (!this.#partitions.has(fetch.partition) || fetch.partition.seekCount !== fetch.seekCount) continue
      const { marks } = fetch.partition
      if (marks !== null && response !== undefined) marks.wantsFirstMark = false
      // A broker omits the last partitions when a response is full. They keep their place, and the others go behind them.
      const isOmitted =
        response?.error === null &&
        response.records.length === 0 &&
        fetch.offset < this.#readableEndOffset(response)
      if (!isOmitted || fetch === fetches[0]) {
        this.#partitions.delete(fetch.partition)
        this.#partitions.add(fetch.partition)
      }
      if (partitionResponses.length === 0) {
        // A throttled response contains no partitions (KIP-219).
        fetch.partition.failingSinceMs = null
        this.#pause(fetch.partition, THROTTLED_PAUSE_MS)
      } else if (response === undefined) {
        const error = new KafkaError(
          'UNKNOWN_SERVER_ERROR',
          'The response of the leader does not contain the partition',
        )
        this.#failFetch(fetch, { error, sentAtMs })
      } else if (response.error !== null) {
        if (isKafkaError(response.error, STALE_METADATA_ERRORS)) {
          this.#needsMetadataRefresh = true
          marks?.doubt()
        }
        const isOutOfRange = response.error.errorName === 'OFFSET_OUT_OF_RANGE'
        // A former leader that is cut off from the controller still applies retention, and refuses offsets that exist. The
        // next fetch must therefore go to the leader that the client knows by then, which also answers its ListOffsets.
        if (isOutOfRange && fetch.overlaps) continue // the log starts at the position
        if (isOutOfRange) this.#topics.delete(fetch.partition.topic)
        if (isOutOfRange && this.#options.outOfRange === 'continue')
          void this.#seekToNearestOffset(fetch, sentAtMs)
        else this.#failFetch(fetch, { error: explainFetchError(response.error, fetch.offset), sentAtMs })
      } else if (fetch.probe && marks !== null) {
        const error = applyProbe(marks, fetch.probe, response)
        if (error !== null) this.#failFetch(fetch, { error, sentAtMs })
        else if (isOmitted && fetch === fetches[0]) this.#pause(fetch.partition, THROTTLED_PAUSE_MS)
        this.#reportDivergence(fetch.partition)
      } else if (fetch === fetches[0] && this.#endsBeforeRequestedOffset(fetch, response)) {
        const message = `The partition ends before offset ${fetch.offset}`
        this.#failFetch(fetch, { error: new KafkaError('OFFSET_NOT_AVAILABLE', message), sentAtMs })
      } else this.#bufferResponse(fetch, response, sentAtMs)
    }
  }

  #pause(partition: PartitionReader, durationMs: number): void {
    partition.notBeforeMs = this.#options.runtime.clock.monotonicMs() + durationMs
  }

  #reportDivergence(partition: PartitionReader): void {
    const divergence = partition.marks?.divergence
    if (!divergence) return
    partition.notBeforeMs = Number.POSITIVE_INFINITY
    partition.readableEndOffset = null
    partition.highWatermark = null
    this.#options.onDiverged?.(partition, divergence)
  }

  /**
   * True if the log ends before the requested end offset, because it was truncated or the new leader has not caught up.
   * Call this method only for the first partition of a fetch: later partitions can be empty because the response
   * reached its size limit.
   */
  #endsBeforeRequestedOffset({ partition, offset }: SentFetch, response: FetchedPartition): boolean {
    const isBounded = partition.endOffset !== Number.POSITIVE_INFINITY
    return isBounded && response.records.length === 0 && this.#readableEndOffset(response) <= offset
  }

  #readableEndOffset(response: FetchedPartition): number {
    return this.#options.isolation === 'readCommitted' && response.lastStableOffset >= 0
      ? response.lastStableOffset
      : response.highWatermark
  }

  /**
   * Seeks to the nearest valid offset. This needs ListOffsets, because a fetch response with OFFSET_OUT_OF_RANGE
   * contains -1 for all offsets.
   */
  async #seekToNearestOffset(fetch: SentFetch, sentAtMs: number): Promise<void> {
    const { topic, partition, seekCount, marks } = fetch.partition
    fetch.partition.notBeforeMs = Number.POSITIVE_INFINITY
    const { fetchTimeoutMs } = this.#options
    const isolation = marks === null ? this.#options.isolation : 'readUncommitted'
    const options = { isolation, signal: this.#closeController.signal, timeoutMs: fetchTimeoutMs }
    try {
      const timestamps = [EARLIEST_TIMESTAMP, LATEST_TIMESTAMP]
      const results = await this.#source.admin.listOffsets(
        timestamps.map((timestampMs) => ({ topic, partition, timestampMs })),
        options,
      )
      const error = results.find((result) => result.error !== null)?.error ?? null
      if (error !== null) throw error
      if (fetch.partition.seekCount !== seekCount) return
      const [earliestOffset = 0, latestOffset = 0] = results.map(({ offset }) => offset)
      if (marks !== null && fetch.offset > latestOffset) marks.noteEnd(latestOffset)
      else if (marks !== null && fetch.offset >= earliestOffset)
        marks.doubt() // the log has grown back
      else if (marks !== null && fetch.probe) marks.noteProbe(fetch.probe.mark, null)
      else {
        const { endOffset } = fetch.partition
        const offset = Math.min(endOffset, Math.max(earliestOffset, Math.min(fetch.offset, latestOffset)))
        // The seek also discards the buffered records.
        if (offset > fetch.partition.offset) this.#options.onDeleted?.(offset - fetch.partition.offset, topic)
        fetch.partition.seek({ offset, endOffset })
      }
      if (marks !== null) marks.asksForEnd = false
      this.#pause(fetch.partition, OUT_OF_RANGE_PAUSE_MS)
      this.#reportDivergence(fetch.partition)
      this.#options.onChange()
    } catch (error) {
      if (this.#closeController.signal.aborted) return
      if (!(error instanceof KafkaError)) throw error
      this.#failFetch(fetch, { error, sentAtMs })
      this.#options.onChange()
    }
  }

  #bufferResponse(fetch: SentFetch, response: FetchedPartition, sentAtMs: number): void {
    const { partition, offset } = fetch
    partition.readableEndOffset = this.#readableEndOffset(response)
    partition.highWatermark = response.highWatermark
    if (response.records.length > 0) this.#cutBatchBytes.delete(partition)
    try {
      const isolation = this.#fetchIsolationFor(partition)
      const { markAbortedRecords = false } = this.#options
      const batches = new FetchedBatches(response, { offset, isolation, markAbortedRecords })
      // A broker answers without records while it tries its remote tier again. That is no recovery.
      if (response.records.length > 0 || offset >= partition.readableEndOffset)
        partition.failingSinceMs = null
      if (response.records.length === 0) {
        // A response is also empty if other partitions have used up its size.
        const isAtStableEnd = offset >= response.lastStableOffset
        partition.isBeyondStableOffset =
          markAbortedRecords && isAtStableEnd && response.highWatermark > offset
        return
      }
      if (!batches.isIncomplete) {
        partition.addFetchedBatches(batches)
        partition.marks?.add(batches.headers)
        if (this.#options.decompressesAhead === true)
          void batches
            .decompressAhead(MAX_DECOMPRESSED_AHEAD_BYTES / this.#partitions.size)
            .then(() => this.#closeController.signal.aborted || this.#options.onChange())
        return
      }
      if (this.#options.sizeFetch !== undefined) {
        // It asks for more the next time. After a large part, it asks for all, or that part would come again and again.
        const cutBatch =
          response.records.length < MIN_PARTITION_BYTES ? null : tryReadBatchHeader(response.records)
        if (cutBatch !== null) this.#cutBatchBytes.set(partition, cutBatch.sizeBytes)
        return
      }
      const maxBytes = 2 * (this.#maxBytesByPartition.get(partition) ?? MAX_PARTITION_BYTES)
      if (maxBytes > MAX_TRUNCATED_PARTITION_BYTES) throw new KafkaError('RECORD_LIST_TOO_LARGE')
      this.#maxBytesByPartition.set(partition, maxBytes)
    } catch (cause) {
      if (!(cause instanceof KafkaError)) throw cause
      const message = `The records from offset ${offset} cannot be read: ${cause.message}`
      this.#failFetch(fetch, { error: new KafkaError(cause.errorName, message, { cause }), sentAtMs })
    }
  }

  #failFetch(
    { partition, seekCount, leaderId }: SentFetch,
    failure: { readonly error: KafkaError; readonly sentAtMs: number },
  ): void {
    if (!this.#partitions.has(partition) || partition.seekCount !== seekCount) return
    const { clock, random } = this.#options.runtime
    const nowMs = clock.monotonicMs()
    partition.failingSinceMs ??= failure.sentAtMs
    const failingForMs = nowMs - partition.failingSinceMs
    // The other leaders reset the count of failures, so the time slows down a partition that keeps failing.
    const minPauseMs = Math.min(failingForMs / 2, MAX_BACKOFF_MS)
    partition.notBeforeMs = nowMs + Math.max(minPauseMs, backoffMs(this.#failedFetchCount + 1, random))
    const { error } = failure
    this.#options.onFailure(partition, {
      error,
      failingForMs,
      isPermanent: this.#isPermanent(error, failingForMs),
      leaderId,
    })
  }

  #isPermanent(error: KafkaError, failingForMs: number): boolean {
    if (error instanceof TopicReplacedError) return true
    // This error is retriable only for producers. The Java consumer also throws it.
    if (error.errorName === 'CORRUPT_MESSAGE') return true
    if (!error.isRetriable && error.errorName !== 'BROKER_NOT_AVAILABLE') return true
    const { maxFailureMs = Number.POSITIVE_INFINITY } = this.#options
    // A topic that does not exist was probably deleted, so stop retrying sooner.
    const isTopicMissing = isKafkaError(error, MISSING_TOPIC_ERRORS)
    return failingForMs >= (isTopicMissing ? maxFailureMs / MISSING_TOPIC_DIVISOR : maxFailureMs)
  }

  /** Looks up the partition leaders. At most one metadata request is in flight. */
  #refreshMetadata(): void {
    if (this.#isRefreshingMetadata) return
    this.#isRefreshingMetadata = true
    this.#needsMetadataRefresh = false
    const topics = [...new Set([...this.#partitions].map(({ topic }) => topic))]
    const startedAtMs = this.#options.runtime.clock.monotonicMs()
    // The first metadata request can use the cache. Later requests need fresh metadata, because they either follow a
    // failure or check for changes.
    const bypassesCache = topics.every((topic) => this.#topics.has(topic))
    this.#source
      .metadata({
        topics,
        fresh: bypassesCache,
        signal: this.#closeController.signal,
        timeoutMs: this.#options.fetchTimeoutMs,
      })
      .then(
        (cluster) => {
          for (const topic of topics) this.#updateTopicMetadata(topic, cluster.topics.get(topic), startedAtMs)
        },
        (error: unknown) => {
          if (this.#closeController.signal.aborted) return
          if (!(error instanceof KafkaError)) throw error
          for (const partition of this.#partitions) {
            if (this.#findLeaderId(partition) === null)
              this.#failPartition(partition, { error, sentAtMs: startedAtMs })
          }
        },
      )
      .finally(() => {
        this.#isRefreshingMetadata = false
        this.#refreshedAtMs = this.#options.runtime.clock.monotonicMs()
        if (!this.#closeController.signal.aborted) this.#options.onChange()
      })
  }

  #updateTopicMetadata(name: string, topic: TopicMetadata | undefined, sentAtMs: number): void {
    if (topic !== undefined) this.#topics.set(name, topic)
    if (topic !== undefined) this.#options.onTopicMetadata?.(topic)
    for (const partition of this.#partitions) {
      if (partition.topic !== name) continue
      const { topicId } = partition
      const currentTopicId = topic?.error === null ? topic.topicId : null
      if (topicId !== null && currentTopicId !== null && topicId !== currentTopicId) {
        this.#failPartition(partition, { error: new TopicReplacedError(name), sentAtMs })
      } else if (this.#findLeaderId(partition) === null) {
        const error = topic?.error ?? new KafkaError('LEADER_NOT_AVAILABLE', 'The partition has no leader')
        this.#failPartition(partition, { error, sentAtMs })
      }
    }
  }

  #failPartition(
    partition: PartitionReader,
    failure: { readonly error: KafkaError; readonly sentAtMs: number },
  ): void {
    const { seekCount } = partition
    partition.marks?.doubt()
    if (partition.notBeforeMs === Number.POSITIVE_INFINITY) return // a lookup decides where it continues
    this.#failFetch({ partition, offset: partition.offset, seekCount }, failure)
  }

  /** Calls `onChange` at `timeMs`, or earlier if a periodic metadata request is due. */
  #scheduleWakeUp(timeMs: number): void {
    const { runtime, refreshIntervalMs = Number.POSITIVE_INFINITY } = this.#options
    this.#cancelTimer()
    const wakeUpAtMs = Math.min(timeMs, this.#refreshedAtMs + refreshIntervalMs)
    if (wakeUpAtMs === Number.POSITIVE_INFINITY) return
    const waitMs = Math.max(1, wakeUpAtMs - runtime.clock.monotonicMs())
    this.#cancelTimer = runtime.clock.after(waitMs, () => this.#options.onChange())
  }
}

/** A fetch response contains only an error code, whose usual text does not fit the remote tier. */
function explainFetchError(cause: KafkaError, offset: number): KafkaError {
  const explain = (problem: string) =>
    new KafkaError(
      cause.errorName,
      `The records from offset ${offset} ${problem} the disk of the broker or its remote tier`,
      { cause },
    )
  if (cause.errorName === 'CORRUPT_MESSAGE') return explain('are damaged or missing on')
  return cause.errorName === 'KAFKA_STORAGE_ERROR' ? explain('cannot be read from') : cause
}
