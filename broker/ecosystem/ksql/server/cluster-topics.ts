/** The topics of a cluster, as the engine and the server use them. */
import { describeError } from '../../../base/index.ts'
import type { KafkaClient, Producer } from '../../../client/index.ts'
import type { InsertedRecord, NewTopic, TopicFacts } from '../engine/index.ts'
import { brokerRetentionMsOf, topicRetentionMsOf } from '../engine/topic-retention.ts'
import { KsqlError } from '../types/ksql-error.ts'

const WRITE_TIMEOUT_MS = 15_000
/** Used where a statement names no replicas. A smaller cluster gets one replica per broker. */
const REPLICATION_FACTOR = 3

/** All writes of the server pass through here or through a persistent query, so that a read-only server makes none. */
export class ClusterTopics {
  readonly #client: KafkaClient
  readonly #isReadOnly: boolean
  #producer: Producer | null = null

  constructor(client: KafkaClient, isReadOnly: boolean) {
    this.#client = client
    this.#isReadOnly = isReadOnly
  }

  /** @throws KsqlError on a read-only server. */
  checkWritable(action: string): void {
    if (this.#isReadOnly)
      throw new KsqlError(`This statement would ${action}, but the connection is read-only.`)
  }

  /** Returns null if the topic does not exist. */
  async describe(name: string): Promise<TopicFacts | null> {
    const topic = (await this.#client.metadata({ topics: [name], fresh: true })).topics.get(name)
    if (
      topic === undefined ||
      ['UNKNOWN_TOPIC_OR_PARTITION', 'INVALID_TOPIC_EXCEPTION'].includes(topic.error?.errorName ?? '')
    )
      return null
    if (topic.error !== null) throw new KsqlError(`The topic ${name} cannot be read: ${topic.error.message}`)
    return {
      partitionCount: topic.partitions.length,
      replicationFactor: topic.partitions[0]?.replicas.length ?? 1,
    }
  }

  async defaultReplicationFactor(): Promise<number> {
    return Math.min(REPLICATION_FACTOR, (await this.#client.metadata({ topics: [] })).brokers.length)
  }

  /** Returns Infinity if the records do not expire, or if the configs cannot be read. */
  async readRetentionMs(name: string): Promise<number> {
    const configs = await this.#readConfigs('topic', name)
    return configs === null ? Number.POSITIVE_INFINITY : topicRetentionMsOf(configs)
  }

  /** Returns Kafka's default if the user may not read the configs of the brokers. */
  async readDefaultRetentionMs(): Promise<number> {
    const [broker] = (await this.#client.metadata({ topics: [] })).brokers
    return brokerRetentionMsOf((broker && (await this.#readConfigs('broker', String(broker.brokerId)))) ?? {})
  }

  /** Sets these configs, and keeps the others. */
  async configure(name: string, configs: NewTopic['configs']): Promise<void> {
    this.checkWritable(`change the configs of the topic ${name}`)
    const entries = Object.entries(configs)
    const changes = entries.map(([config, value]) => ({ name: config, operation: 'set' as const, value }))
    try {
      await this.#client.admin.alterConfigs({ type: 'topic', name }, changes)
    } catch (cause) {
      const settings = entries.map((entry) => entry.join('=')).join(' and ')
      throw new KsqlError(
        `The topic ${name} needs ${settings}, but its configs cannot be changed: ${describeError(cause)}`,
        undefined,
        { cause },
      )
    }
  }

  /** A topic that exists is no error. */
  async create({ name, partitionCount, configs, ...topic }: NewTopic): Promise<void> {
    this.checkWritable(`create the topic ${name}`)
    const replicationFactor = topic.replicationFactor ?? (await this.defaultReplicationFactor())
    const [result] = await this.#client.admin.createTopics([
      { name, partitionCount, replicationFactor, configs: new Map(Object.entries(configs)) },
    ])
    if (result?.error && result.error.errorName !== 'TOPIC_ALREADY_EXISTS')
      throw new KsqlError(`The topic ${name} cannot be created: ${result.error.message}`)
  }

  /** A missing topic is no error. */
  async delete(name: string): Promise<void> {
    this.checkWritable(`delete the topic ${name}`)
    const [result] = await this.#client.admin.deleteTopics([name])
    if (result?.error && result.error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION')
      throw new KsqlError(`The topic ${name} cannot be deleted: ${result.error.message}`)
  }

  async produce(record: InsertedRecord): Promise<void> {
    this.checkWritable(`write to the topic ${record.topic}`)
    this.#producer ??= this.#client.producer({
      lingerMs: 0,
      deliveryTimeoutMs: WRITE_TIMEOUT_MS,
      allowAutoTopicCreation: false,
    })
    await this.#producer.send(record)
  }

  async #readConfigs(type: 'topic' | 'broker', name: string): Promise<Record<string, string | null> | null> {
    const [result] = await this.#client.admin.describeConfigs([{ type, name }])
    if (result?.error !== null) return null
    return Object.fromEntries(result.configs.map((config) => [config.name, config.value]))
  }
}
