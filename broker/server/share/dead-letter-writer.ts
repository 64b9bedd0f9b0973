/**
 * Writes the dead letters of share groups (KIP-1191), at least once.
 *
 * Kafka stores the state ARCHIVING, and archives a record even if its dead letter fails. Loupe writes the dead letter before
 * it stores any state, so that an outage of the topic loses nothing. Both drop a dead letter that the configs do not allow.
 */

import { assert, type Clock, delay, describeError, KIB, type Logger } from '../../base/index.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { produce } from '../../protocol/generated/produce.ts'
import {
  decodeRecords,
  encodeBatch,
  errorNameOf,
  KafkaError,
  type RecordInput,
  splitBatches,
} from '../../protocol/index.ts'
import { isTrue } from '../config/definition.ts'
import { resolveBrokerConfig } from '../config/resolve.ts'
import type { ClusterConfigs } from '../metadata/cluster-configs.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import type { Partition } from '../replication/partition.ts'
import type { ShareGroupConfig } from './group-config.ts'
import type { FailedRange } from './ranges.ts'

/** An acknowledgement waits for the retries, and must end before the client's request does. */
const RETRY_TIMEOUT_MS = 2_000
const RETRY_BACKOFF_MS = 250
const WRITE_TIMEOUT_MS = 2_000
const READ_BYTES = 256 * KIB
/** The last version with topic names. */
const PRODUCE_VERSION = 12
const ENABLE_CONFIG = 'errors.deadletterqueue.group.enable'

interface DeadLetterWriterOptions {
  readonly brokerId: number
  readonly clock: Clock
  readonly logger: Logger
  readonly image: ClusterImage
  readonly configs: ClusterConfigs
  readonly channels: BrokerChannels
}

/** The share partition whose records have failed. */
interface Source {
  readonly groupId: string
  readonly partition: Partition
  readonly config: ShareGroupConfig
  readonly isClosed: () => boolean
}

/** Writes the dead letters of one broker. */
export class DeadLetterWriter {
  readonly #options: DeadLetterWriterOptions

  constructor(options: DeadLetterWriterOptions) {
    this.#options = options
  }

  /** Resolves when the records may be archived. Rejects with KafkaError REQUEST_TIMED_OUT if a later try can succeed. */
  async write(source: Source, failures: readonly FailedRange[]): Promise<void> {
    try {
      let remaining = [...failures].sort((a, b) => a.first - b.first)
      for (let fetchOffset = 0; remaining[0] !== undefined;) {
        fetchOffset = Math.max(fetchOffset, remaining[0].first)
        const { letters, nextOffset } = await this.#retry(source, async () =>
          this.#readLetters(source, remaining, fetchOffset),
        )
        if (letters.length > 0) await this.#send(source, letters)
        fetchOffset = nextOffset
        remaining = remaining.filter(({ last }) => last >= nextOffset)
      }
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#warn(isTemporary(error) ? 'cannot write dead letters yet' : 'dropped dead letters', source, error)
      if (isTemporary(error))
        throw new KafkaError('REQUEST_TIMED_OUT', `The dead letters cannot be written: ${error.message}`, {
          cause: error,
        })
    }
  }

  /** Reads the log even without a copy, because a range can contain transaction markers and compacted offsets. */
  #readLetters(
    { groupId, partition, config }: Source,
    failures: readonly FailedRange[],
    fetchOffset: number,
  ) {
    const { records, nextOffset } = readRecords(partition, fetchOffset, failures[0]?.last ?? fetchOffset)
    const letters = records.flatMap(({ offset, key, value }): RecordInput[] => {
      const failure = failures.find(({ first, last }) => first <= offset && offset <= last)
      if (failure === undefined || offset < fetchOffset) return []
      const facts = {
        topic: partition.topic,
        partition: partition.partition,
        offset,
        group: groupId,
        'delivery.count': failure.deliveryCount,
        // Applications tell the causes apart by these texts of Kafka.
        message: failure.isRejected
          ? 'Offset rejected by client.'
          : 'Offset delivery count exceeded the threshold.',
      }
      const headers = Object.entries(facts).map(([name, fact]) => ({
        key: `__dlq.errors.${name}`,
        value: Buffer.from(String(fact)),
      }))
      return [
        {
          timestampMs: this.#options.clock.nowMs(),
          headers,
          ...(config.copiesDeadLetters ? { key, value } : NO_COPY),
        },
      ]
    })
    return { letters, nextOffset }
  }

  /** Halves a batch that the topic refuses. A single record that it refuses is written without its key and value. */
  async #send(source: Source, letters: readonly RecordInput[]): Promise<void> {
    try {
      await this.#retry(source, () => this.#produce(source, letters))
    } catch (error) {
      if (
        !(error instanceof KafkaError) ||
        !['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE', 'INVALID_RECORD'].includes(error.errorName)
      )
        throw error
      const [letter] = letters
      if (letters.length > 1) {
        await this.#send(source, letters.slice(0, letters.length >> 1))
        await this.#send(source, letters.slice(letters.length >> 1))
      } else if (letter?.key || letter?.value) {
        this.#warn('wrote a dead letter without its key and value', source, error)
        await this.#send(source, [{ ...letter, ...NO_COPY }])
      } else this.#warn('dropped dead letters', source, error)
    }
  }

  async #produce(
    { config: { deadLetterTopic: name }, partition }: Source,
    letters: readonly RecordInput[],
  ): Promise<void> {
    const { partitions } = await this.#requireTopic(name)
    const index = partition.partition % partitions.length
    const { responses } = await this.#options.channels.send(partitions[index]?.leaderId ?? -1, produce, {
      version: PRODUCE_VERSION,
      timeoutMs: 2 * WRITE_TIMEOUT_MS,
      body: {
        transactionalId: null,
        acks: -1,
        timeoutMs: WRITE_TIMEOUT_MS,
        topicData: [{ name, partitionData: [{ index, records: encodeBatch({ records: letters }) }] }],
      },
    })
    const errorName = errorNameOf(responses[0]?.partitionResponses[0]?.errorCode ?? -1)
    if (errorName !== 'NONE') throw new KafkaError(errorName)
  }

  async #requireTopic(name: string) {
    const { image, configs, channels, brokerId } = this.#options
    const prefix = resolveBrokerConfig('errors.deadletterqueue.topic.name.prefix', configs.sources) ?? ''
    if (!name.startsWith(prefix)) throw new KafkaError('INVALID_CONFIG', `The name must start with ${prefix}`)
    const topic = image.topics.get(name)
    if (topic !== undefined) {
      if (isTrue(configs.overrides(CONFIG_RESOURCE.TOPIC, name).get(ENABLE_CONFIG) ?? '')) return topic
      throw new KafkaError('INVALID_CONFIG', `The topic needs ${ENABLE_CONFIG}=true`)
    }
    if (
      !isTrue(resolveBrokerConfig('errors.deadletterqueue.auto.create.topics.enable', configs.sources) ?? '')
    )
      throw new KafkaError('INVALID_CONFIG', 'The topic does not exist')
    const topicConfigs = [
      { name: ENABLE_CONFIG, value: 'true' },
      { name: 'message.timestamp.type', value: 'LogAppendTime' },
    ]
    const { topics } = await channels.send(brokerId, createTopics, {
      version: createTopics.maxVersion,
      timeoutMs: 2 * WRITE_TIMEOUT_MS,
      body: {
        timeoutMs: WRITE_TIMEOUT_MS,
        topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments: [], configs: topicConfigs }],
      },
    })
    throw new KafkaError(
      errorNameOf(topics[0]?.errorCode ?? -1) === 'INVALID_TOPIC_EXCEPTION'
        ? 'INVALID_TOPIC_EXCEPTION'
        : 'UNKNOWN_TOPIC_OR_PARTITION',
    )
  }

  async #retry<Value>({ isClosed }: Source, attempt: () => Promise<Value>): Promise<Value> {
    const { clock } = this.#options
    const deadlineMs = clock.monotonicMs() + RETRY_TIMEOUT_MS
    while (!isClosed()) {
      try {
        return await attempt()
      } catch (error) {
        if (!(error instanceof KafkaError) || !isTemporary(error) || clock.monotonicMs() >= deadlineMs)
          throw error
      }
      await delay(clock, RETRY_BACKOFF_MS)
    }
    throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
  }

  #warn(message: string, { groupId, config }: Source, error: KafkaError): void {
    this.#options.logger.warn(message, {
      group: groupId,
      topic: config.deadLetterTopic,
      error: describeError(error),
    })
  }
}

const NO_COPY = { key: null, value: null }

function isTemporary(error: KafkaError): boolean {
  return error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE'
}

/** Reads some batches that start at or before `lastOffset`. A record that retention has deleted has only its offset. */
function readRecords(partition: Partition, fetchOffset: number, lastOffset: number) {
  if (fetchOffset < partition.log.logStartOffset)
    return { records: [{ offset: fetchOffset, ...NO_COPY }], nextOffset: fetchOffset + 1 }
  const { records: bytes } = partition.read({
    fetchOffset,
    maxBytes: READ_BYTES,
    minOneMessage: true,
    isolation: 'readUncommitted',
  })
  if (bytes.length === 0 && partition.log.tiers.isRemote(fetchOffset))
    throw new KafkaError('REQUEST_TIMED_OUT', 'The records are loading from the remote tier')
  const batches = splitBatches(bytes, 'tolerant').filter(({ baseOffset }) => baseOffset <= lastOffset)
  const nextOffset = (batches.at(-1)?.lastOffset ?? lastOffset) + 1
  assert(nextOffset > fetchOffset, 'a read makes progress')
  return {
    records: batches.flatMap((batch) => (batch.isControl ? [] : decodeRecords(bytes, batch))),
    nextOffset,
  }
}
