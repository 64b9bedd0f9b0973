/**
 * A mock of a remote cluster whose logs a test can restore, reset, truncate and re-create at any moment. It answers the real reader
 * as Kafka does, over a link with a latency and a speed, in virtual time.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { delay, ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import type { FetchedPartition, KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import type { ClusterAccess, ClusterAddress } from '../engines/cluster/view/cluster-access.ts'
import { createMessagesService } from '../services/messages/messages-service.ts'
import { createRecordsService } from '../services/messages/records-service.ts'

const BROKER_COUNT = 3
const ROUND_TRIP_MS = 80
/** 50 Mbit/s. */
const BYTES_PER_MS = 6_250
const TICK_MS = 20

export interface WrittenRecord {
  /** Unique in the cluster. It is the key of the record. */
  readonly id: string
  readonly timestampMs: number
}

interface Batch {
  readonly baseOffset: number
  readonly records: readonly WrittenRecord[]
  readonly leaderEpoch: number
  readonly value: Buffer
  bytes?: Buffer
}

export interface ChangingLog {
  batches: Batch[]
  startOffset: number
  leaderId: number
  leaderEpoch: number
}

const endOf = ({ batches }: ChangingLog) =>
  (batches.at(-1)?.baseOffset ?? 0) + (batches.at(-1)?.records.length ?? 0)

export class ChangingCluster {
  readonly clock = new ManualClock()
  topics = new Map<string, { readonly topicId: string; readonly logs: ChangingLog[] }>()
  /** These refuse connections. If all do, the link has dropped. */
  readonly downBrokers = new Set<number>()
  readonly counts = { fetchedBytes: 0, requests: 0 }
  #serialNumber = 0
  #restartCount = 0
  #linkFreeAtMs = 0

  create(name: string, partitionCount: number): void {
    this.#serialNumber += 1
    const logs = Array.from({ length: partitionCount }, (_, partition): ChangingLog => {
      return {
        batches: [],
        startOffset: 0,
        leaderId: (this.topics.size + partition) % BROKER_COUNT,
        leaderEpoch: 0,
      }
    })
    this.topics.set(name, { topicId: `id-${this.#serialNumber}`, logs })
  }

  /** Appends one batch. Its records have the current time, or one that is higher than all earlier ones. */
  write(
    log: ChangingLog,
    count: number,
    { value, isNow = false }: { readonly value: Buffer; readonly isNow?: boolean },
  ): void {
    const records = Array.from({ length: count }, () => {
      this.#serialNumber += 1
      return {
        id: `r${String(this.#serialNumber).padStart(7, '0')}`,
        timestampMs: this.clock.nowMs() + (isNow ? 0 : this.#serialNumber),
      }
    })
    log.batches.push({ baseOffset: endOf(log), records, leaderEpoch: log.leaderEpoch, value })
  }

  /** Returns the records that a topic has now. */
  list(topic: string): WrittenRecord[] {
    return (this.topics.get(topic)?.logs ?? []).flatMap(({ batches, startOffset }) =>
      batches.flatMap(({ baseOffset, records }) => (baseOffset >= startOffset ? records : [])),
    )
  }

  /** Returns a function that restores this state, including the leader epochs, and breaks the open requests. */
  snapshot(): () => void {
    const copy = (topics: typeof this.topics) =>
      new Map(
        [...topics].map(([name, { topicId, logs }]) => [
          name,
          { topicId, logs: logs.map((log) => ({ ...log, batches: [...log.batches] })) },
        ]),
      )
    const saved = copy(this.topics)
    return () => {
      this.topics = copy(saved)
      this.#restartCount += 1
    }
  }

  /** Lets virtual time pass until `isDone` returns true, or for at most `maxMs`. */
  async run(maxMs: number, isDone: () => boolean = () => false): Promise<void> {
    for (let passedMs = 0; passedMs < maxMs && !isDone(); passedMs += TICK_MS) {
      for (let turn = 0; turn < 4; turn += 1) await nextTurn()
      this.clock.advance(TICK_MS)
    }
  }

  /** Returns the real services on top of this cluster. */
  openServices() {
    const runtime = { clock: this.clock, random: new SeededRandom(1) }
    const { client } = this
    const address = { linkId: 'far' } as ClusterAddress // safe, because a read with its own client uses only this
    const records = createRecordsService({ ...runtime, clientFor: () => client, schemasFor: () => null })
    const access = { address: () => address, client: () => client } as unknown as ClusterAccess // the service uses only these
    return { address, records, messages: createMessagesService(access, { ...runtime, records }) }
  }

  // The cast is safe, because a read of logs without transactions calls only these.
  readonly client = {
    link: null,
    linkPace: { silenceMs: 0 },
    metadata: async ({
      topics = [...this.topics.keys()],
      fresh = false,
    }: {
      topics?: readonly string[]
      fresh?: boolean
    }) => {
      if (fresh) await this.#transfer(0)
      if (fresh && this.downBrokers.size === BROKER_COUNT) throw new KafkaError('NETWORK_EXCEPTION')
      const describe = (name: string) => {
        const { topicId = null, logs = [] } = this.topics.get(name) ?? {}
        const error = topicId === null ? new KafkaError('UNKNOWN_TOPIC_OR_PARTITION') : null
        const partitions = logs.map(({ leaderId, leaderEpoch }, partition) => ({
          partition,
          leaderId,
          leaderEpoch,
        }))
        return [name, { name, topicId, error, partitions }] as const
      }
      return { topics: new Map(topics.map(describe)) }
    },
    fetchBatches: (query: Parameters<KafkaClient['fetchBatches']>[0]) => this.#fetch(query),
    admin: {
      describeConfigs: async () => [],
      describeGroups: async () => [],
      listShareGroupOffsets: async () => [],
      listGroupOffsets: async () => [],
      listOffsets: async (queries: Parameters<KafkaClient['admin']['listOffsets']>[0]) => {
        const results = queries.map(({ topic, partition, timestampMs }) => ({
          topic,
          partition,
          leaderEpoch: 0,
          ...this.#lookUp(this.topics.get(topic)?.logs[partition], Number(timestampMs)),
        }))
        await this.#transfer(0)
        return results
      },
    },
  } as unknown as KafkaClient

  #lookUp(log: ChangingLog | undefined, timeMs: number) {
    const none = { offset: -1, timestampMs: -1, error: null }
    if (log === undefined) return { ...none, error: new KafkaError('UNKNOWN_TOPIC_OR_PARTITION') }
    if (this.downBrokers.has(log.leaderId)) return { ...none, error: new KafkaError('NETWORK_EXCEPTION') }
    if (timeMs === -1 || timeMs === -2)
      return { ...none, offset: timeMs === -1 ? endOf(log) : log.startOffset }
    const found = log.batches
      .filter(({ baseOffset }) => baseOffset >= log.startOffset)
      .flatMap(({ baseOffset, records }) =>
        records.map(({ timestampMs }, index) => ({ offset: baseOffset + index, timestampMs })),
      )
    return {
      ...none,
      ...(timeMs < 0 ? found.at(-1) : found.find(({ timestampMs }) => timestampMs >= timeMs)),
    }
  }

  async #fetch(query: Parameters<KafkaClient['fetchBatches']>[0]): Promise<FetchedPartition[]> {
    const [restartCount, untilMs] = [this.#restartCount, this.clock.monotonicMs() + query.maxWaitMs]
    for (; ; await delay(this.clock, 5 * TICK_MS, query.signal)) {
      if (restartCount !== this.#restartCount || this.downBrokers.has(query.broker)) {
        await this.#transfer(0)
        throw new KafkaError('NETWORK_EXCEPTION')
      }
      let sizeBytes = 0
      const responses = query.partitions.map((target) => {
        const maxBytes = Math.min(target.maxBytes, query.maxBytes - sizeBytes)
        const response = this.#read(query.broker, { ...target, maxBytes }, sizeBytes === 0)
        sizeBytes += response.records.length
        return response
      })
      if (
        sizeBytes === 0 &&
        responses.every(({ error }) => error === null) &&
        this.clock.monotonicMs() < untilMs
      )
        continue
      await this.#transfer(sizeBytes)
      if (restartCount !== this.#restartCount) throw new KafkaError('NETWORK_EXCEPTION')
      query.signal?.throwIfAborted()
      return responses
    }
  }

  #read(
    broker: number,
    target: Parameters<KafkaClient['fetchBatches']>[0]['partitions'][number],
    isFirst: boolean,
  ): FetchedPartition {
    const { topic, partition, fetchOffset, maxBytes } = target
    const empty = { topic, partition, abortedTransactions: [], records: Buffer.alloc(0) }
    const fail = (name: KafkaError['errorName']) => ({
      ...empty,
      error: new KafkaError(name),
      highWatermark: -1,
      lastStableOffset: -1,
      logStartOffset: -1,
    })
    const { topicId, logs = [] } = this.topics.get(topic) ?? {}
    const log = logs[partition]
    if (log === undefined || topicId !== (target.topicId ?? topicId)) return fail('UNKNOWN_TOPIC_ID')
    if (log.leaderId !== broker) return fail('NOT_LEADER_OR_FOLLOWER')
    if (log.leaderEpoch !== target.leaderEpoch) return fail('FENCED_LEADER_EPOCH')
    const endOffset = endOf(log)
    if (fetchOffset < log.startOffset || fetchOffset > endOffset) return fail('OFFSET_OUT_OF_RANGE')
    const parts: Buffer[] = []
    let sizeBytes = 0
    for (const batch of log.batches) {
      if (batch.baseOffset + batch.records.length <= fetchOffset) continue
      if (sizeBytes >= maxBytes && parts.length > 0) break
      batch.bytes ??= encodeBatch({
        baseOffset: batch.baseOffset,
        partitionLeaderEpoch: batch.leaderEpoch,
        records: batch.records.map(({ id, timestampMs }) => ({
          key: Buffer.from(id),
          value: batch.value,
          timestampMs,
        })),
      })
      parts.push(batch.bytes)
      sizeBytes += batch.bytes.length
    }
    // Only the first batch of a response can exceed the limit. Any other partition then gets nothing.
    const firstBytes = parts[0]?.length ?? 0
    const records = Buffer.concat(parts).subarray(
      0,
      firstBytes <= maxBytes ? maxBytes : isFirst ? firstBytes : 0,
    )
    return {
      ...empty,
      error: null,
      records,
      highWatermark: endOffset,
      lastStableOffset: endOffset,
      logStartOffset: log.startOffset,
    }
  }

  #transfer(sizeBytes: number): Promise<void> {
    const nowMs = this.clock.monotonicMs()
    this.counts.requests += 1
    this.counts.fetchedBytes += sizeBytes
    this.#linkFreeAtMs = Math.max(nowMs + ROUND_TRIP_MS, this.#linkFreeAtMs) + sizeBytes / BYTES_PER_MS
    return delay(this.clock, this.#linkFreeAtMs - nowMs)
  }
}
