/**
 * A consumer that a caller drives over HTTP. Its position is never past a record that was not put into a response, and
 * an automatic commit covers only the records of earlier requests. So a lost caller repeats records, and misses none.
 */
import pLimit from 'p-limit'
import { type Clock, partitionName, SECOND_MS } from '../../../base/index.ts'
import type { Consumer, ConsumerOptions, ConsumerRecord, TopicPartition } from '../../../client/index.ts'
import { HttpError } from '../../../system/index.ts'
import type { Caller } from '../callers.ts'
import { ProxyError } from '../proxy-error.ts'
import type { Dialect } from '../proxy-options.ts'
import { type Format, writeRecord } from './formats.ts'

const AUTO_COMMIT_INTERVAL_MS = 5 * SECOND_MS
/** How long a request waits for the group to assign partitions. */
const ASSIGNMENT_WAIT_MS = 30 * SECOND_MS
const JOIN_POLL_MS = 100
/** A pattern can match a topic that is created later. */
const PATTERN_REFRESH_MS = 5 * SECOND_MS
const MAX_POLL_RECORDS = 2_000
const MAX_WAITING_REQUESTS = 16

/** What a caller chooses for a consumer. */
export interface InstanceSettings {
  readonly format: Format
  readonly dialect: Dialect
  readonly commitsAutomatically: boolean
  readonly timeoutMs: number
  readonly consumer: ConsumerOptions & { readonly groupId: string }
}

/** Run its methods inside `inTurn`. */
export class ConsumerInstance {
  readonly settings: InstanceSettings
  readonly consumer: Consumer
  subscription: readonly string[] | RegExp | null = null
  readonly #caller: Caller
  readonly #clock: Clock
  /** The ids of the topics that the positions belong to. */
  readonly #topicIds = new Map<string, string>()
  readonly #inTurn = pLimit(1)
  #nextCommitMs = 0
  #isAbandoned = false

  constructor(caller: Caller, clock: Clock, settings: InstanceSettings) {
    this.settings = settings
    this.#caller = caller
    this.#clock = clock
    this.consumer = caller.client.consumer({
      ...settings.consumer,
      maxPollRecords: MAX_POLL_RECORDS,
      metadataRefreshIntervalMs: PATTERN_REFRESH_MS,
    })
  }

  get isBusy(): boolean {
    return this.#inTurn.activeCount > 0
  }

  /** Runs `task` after the earlier ones, because a consumer does one thing at a time. @throws HttpError 429 */
  async inTurn<Result>(task: () => Result | Promise<Result>): Promise<Result> {
    if (this.#inTurn.activeCount + this.#inTurn.pendingCount >= MAX_WAITING_REQUESTS)
      throw new HttpError(429, `${MAX_WAITING_REQUESTS} requests already wait for this consumer.`)
    return this.#inTurn(task)
  }

  async subscribe(topics: readonly string[] | RegExp): Promise<void> {
    if (this.subscription === null && this.consumer.assignment().length > 0)
      throw new ProxyError(
        'illegalState',
        'The consumer has assigned partitions. Delete its subscription before you subscribe.',
      )
    await this.consumer.subscribe(topics, {
      onRevoked: () => this.#commitAutomatically().finally(() => this.#topicIds.clear()),
      onLost: () => this.#topicIds.clear(),
    })
    this.subscription = topics
  }

  async unsubscribe(): Promise<void> {
    if (this.subscription === null) await this.assign([])
    this.subscription = null
    await this.consumer.unsubscribe()
  }

  /** Partitions that stay assigned keep their positions. */
  async assign(partitions: readonly TopicPartition[]): Promise<void> {
    if (this.subscription !== null)
      throw new ProxyError(
        'illegalState',
        'The consumer has a subscription. Delete it before you assign partitions.',
      )
    await this.#commitAutomatically()
    this.consumer.assign(
      partitions.map(({ topic, partition }) => ({
        topic,
        partition,
        offset: this.consumer.position(topic, partition) ?? 'committed',
      })),
    )
    await this.#rewindRecreatedTopics()
  }

  /** Commits the given offsets, or else the positions. */
  async commit(offsets: Parameters<Consumer['commit']>[0]): Promise<void> {
    await this.join()
    const recreatedTopics = await this.#rewindRecreatedTopics()
    const staleOffset = offsets?.find(({ topic }) => recreatedTopics.has(topic))
    if (staleOffset !== undefined)
      throw new ProxyError(
        'illegalState',
        `The topic ${staleOffset.topic} was deleted and created again, so nothing was committed. Fetch its records first.`,
      )
    await this.consumer.commit(offsets)
  }

  async seek(positions: readonly (TopicPartition & { readonly offset: number })[]): Promise<void> {
    await this.join()
    await this.#rewindRecreatedTopics()
    const assigned = new Set(this.consumer.assignment().map(partitionName))
    const missing = positions.find((position) => !assigned.has(partitionName(position)))
    if (missing !== undefined)
      throw new ProxyError(
        this.settings.dialect === 'strimzi' ? 'noPartition' : 'illegalState',
        `The partition ${partitionName(missing)} is not assigned to this consumer.`,
      )
    for (const { topic, partition, offset } of positions) this.consumer.seek(topic, partition, offset)
  }

  /** Takes part in a pending rebalance. It moves no position. */
  async join(signal?: AbortSignal): Promise<void> {
    const { consumer } = this
    const deadlineMs = this.#clock.monotonicMs() + ASSIGNMENT_WAIT_MS
    const isJoining = () =>
      this.subscription !== null && (consumer.member() === null || consumer.isRebalancing())
    while (isJoining() && this.#clock.monotonicMs() < deadlineMs && signal?.aborted !== true) {
      // Without the pause, fetched records would end each poll at once.
      consumer.pause(consumer.assignment())
      await consumer
        .pollBatches({ maxWaitMs: JOIN_POLL_MS })
        .finally(() => consumer.resume(consumer.assignment()))
    }
  }

  /** Returns the next records as JSON text. A record that does not decode ends the list, and fails the next request. */
  async read({
    timeoutMs,
    maxBytes,
    signal,
  }: {
    readonly timeoutMs: number
    readonly maxBytes: number
    readonly signal: AbortSignal
  }): Promise<string> {
    if (this.subscription === null && this.consumer.assignment().length === 0)
      throw new ProxyError('illegalState', 'The consumer has no subscription and no assigned partition.')
    await this.join(signal)
    if (this.#clock.monotonicMs() >= this.#nextCommitMs) await this.#commitAutomatically()
    const records = await this.#poll(timeoutMs, signal)
    const { format, dialect } = this.settings
    const texts: string[] = []
    let sizeBytes = 0
    try {
      for (const record of records) {
        sizeBytes += (record.key?.length ?? 0) + (record.value?.length ?? 0)
        // The first record is always returned, or it would block its partition.
        if (sizeBytes > maxBytes && texts.length > 0) break
        texts.push(await writeRecord(record, { format, dialect, schemas: this.#caller.schemas }))
      }
    } catch (error) {
      if (texts.length === 0) throw error
    } finally {
      this.#putBack(records.slice(signal.aborted ? 0 : texts.length))
    }
    return `[${texts.join(',')}]`
  }

  /** An abandoned consumer commits nothing, because its caller may have failed before it processed the last records. */
  async close({ isAbandoned }: { readonly isAbandoned: boolean }): Promise<void> {
    this.#isAbandoned = isAbandoned
    try {
      if (this.subscription === null) await this.#commitAutomatically()
    } finally {
      await this.consumer.close()
    }
  }

  async #poll(maxWaitMs: number, signal: AbortSignal): Promise<readonly ConsumerRecord[]> {
    await this.#rewindRecreatedTopics()
    const records = await this.consumer.poll({ maxWaitMs, signal })
    try {
      // A topic can also be replaced while the poll waits.
      const recreatedTopics = await this.#rewindRecreatedTopics()
      return records.filter(({ topic }) => !recreatedTopics.has(topic))
    } catch (error) {
      this.#putBack(records)
      throw error
    }
  }

  /**
   * Kafka's consumer keeps its offsets in a re-created topic. Loupe starts at 0, because the caller would miss the first
   * records. Returns the names of these topics.
   */
  async #rewindRecreatedTopics(): Promise<ReadonlySet<string>> {
    const names = new Set(this.consumer.assignment().map(({ topic }) => topic))
    const recreatedTopics = new Set<string>()
    for (const name of this.#topicIds.keys()) if (!names.has(name)) this.#topicIds.delete(name)
    if (names.size === 0) return recreatedTopics
    const { topics } = await this.#caller.client.metadata({ topics: [...names], fresh: true })
    for (const { name, topicId, error } of topics.values()) {
      if (error !== null || topicId === null) continue
      if ((this.#topicIds.get(name) ?? topicId) !== topicId) recreatedTopics.add(name)
      this.#topicIds.set(name, topicId)
    }
    for (const { topic, partition } of this.consumer.assignment())
      if (recreatedTopics.has(topic)) this.consumer.seek(topic, partition, 0)
    return recreatedTopics
  }

  #putBack(records: readonly ConsumerRecord[]): void {
    const firstRecords = new Map(records.toReversed().map((record) => [partitionName(record), record]))
    for (const { topic, partition, offset } of firstRecords.values())
      this.consumer.seek(topic, partition, offset)
  }

  async #commitAutomatically(): Promise<void> {
    if (!this.settings.commitsAutomatically || this.#isAbandoned || this.consumer.positions().length === 0)
      return
    this.#nextCommitMs = this.#clock.monotonicMs() + AUTO_COMMIT_INTERVAL_MS
    await this.#rewindRecreatedTopics()
    await this.consumer.commit()
  }
}
