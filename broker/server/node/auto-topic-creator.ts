/**
 * Creates a missing topic when a Metadata request asks for it, and creates each internal topic when it is first needed.
 * Controller errors are only logged, because the client has already received UNKNOWN_TOPIC_OR_PARTITION and retries.
 */
import { describeError, type Logger } from '../../base/index.ts'
import { type CreateTopicsRequestTopicInput, createTopics } from '../../protocol/generated/create-topics.ts'
import { errorNameOf } from '../../protocol/index.ts'
import type { BrokerSettings } from '../config/broker-settings.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from '../handlers/internal-topics.ts'

/**
 * Maximum number of pending topic creations. If this limit is reached, requests for further topics are
 * ignored, and their clients retry.
 */
const MAX_PENDING_TOPICS = 1_000

/** Sends CreateTopics requests to the controller on demand. */
export class AutoTopicCreator {
  readonly #channel: ControllerChannel
  readonly #configs: () => BrokerSettings
  readonly #logger: Logger
  readonly #pendingTopics = new Set<string>()

  constructor(channel: ControllerChannel, configs: () => BrokerSettings, logger: Logger) {
    this.#channel = channel
    this.#configs = configs
    this.#logger = logger
  }

  /** Starts the creation of missing topics and returns immediately. */
  requestCreation(topicNames: readonly string[]): void {
    const topicsToCreate = topicNames
      .filter((name) => !this.#pendingTopics.has(name))
      .slice(0, MAX_PENDING_TOPICS - this.#pendingTopics.size)
    if (topicsToCreate.length === 0) return
    for (const name of topicsToCreate) this.#pendingTopics.add(name)
    this.#create(topicsToCreate)
      .catch((error: unknown) =>
        this.#logger.warn('could not create topics', { error: describeError(error) }),
      )
      .finally(() => {
        for (const name of topicsToCreate) this.#pendingTopics.delete(name)
      })
  }

  async #create(topicNames: readonly string[]): Promise<void> {
    const response = await this.#channel.send(createTopics, {
      topics: topicNames.map((name) => this.#buildTopicSpec(name)),
      timeoutMs: 30_000,
    })
    for (const topic of response.topics) {
      if (topic.errorCode === 0) this.#logger.info('created a topic automatically', { topic: topic.name })
      else if (errorNameOf(topic.errorCode) !== 'TOPIC_ALREADY_EXISTS') {
        this.#logger.warn('could not create topic', { topic: topic.name, error: topic.errorMessage })
      }
    }
  }

  #buildTopicSpec(name: string): CreateTopicsRequestTopicInput {
    const configs = this.#configs()
    if (name === OFFSETS_TOPIC) {
      return {
        name,
        numPartitions: configs.offsetsTopicPartitionCount,
        replicationFactor: configs.offsetsTopicReplicationFactor,
        assignments: [],
        configs: [
          { name: 'cleanup.policy', value: 'compact' },
          { name: 'compression.type', value: 'producer' },
          { name: 'segment.bytes', value: String(configs.offsetsTopicSegmentBytes) },
        ],
      }
    }
    if (name === TRANSACTIONS_TOPIC) {
      return {
        name,
        numPartitions: configs.transactionTopicPartitionCount,
        replicationFactor: configs.transactionTopicReplicationFactor,
        assignments: [],
        configs: [
          { name: 'cleanup.policy', value: 'compact' },
          { name: 'compression.type', value: 'uncompressed' },
          { name: 'min.insync.replicas', value: String(configs.transactionTopicMinIsr) },
          { name: 'segment.bytes', value: String(configs.transactionTopicSegmentBytes) },
          { name: 'unclean.leader.election.enable', value: 'false' },
        ],
      }
    }
    if (name === SHARE_STATE_TOPIC) {
      return {
        name,
        numPartitions: configs.share.topicPartitionCount,
        replicationFactor: configs.share.topicReplicationFactor,
        assignments: [],
        configs: [
          // The share coordinator deletes outdated records itself, so retention must not delete segments.
          { name: 'cleanup.policy', value: 'delete' },
          { name: 'retention.ms', value: '-1' },
          { name: 'compression.type', value: 'producer' },
          { name: 'min.insync.replicas', value: String(configs.share.topicMinIsr) },
          { name: 'segment.bytes', value: String(configs.share.topicSegmentBytes) },
        ],
      }
    }
    return { name, numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] }
  }
}
