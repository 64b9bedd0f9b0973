import { KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicMetadata } from '../client-types.ts'
import { isKafkaError, MISSING_TOPIC_ERRORS } from '../failures.ts'
import { maxAttemptsForError, withRetries } from '../retry.ts'

/**
 * Maximum number of lookups for a topic that does not exist. The lookup is retried, because automatic topic creation
 * takes a moment.
 */
const MAX_MISSING_TOPIC_ATTEMPTS = 8

type LookupListener = (topicOrError: TopicMetadata | Error) => void

/** Looks up topic metadata for a producer. The callbacks for one topic run in the order in which they were added. */
export class TopicMetadataLoader {
  readonly #core: ClientCore
  readonly #listenersByTopic = new Map<
    string,
    { readonly partition: number | null; readonly notify: LookupListener }[]
  >()

  readonly #allowAutoTopicCreation: boolean

  constructor(core: ClientCore, allowAutoTopicCreation: boolean) {
    this.#allowAutoTopicCreation = allowAutoTopicCreation
    this.#core = core
  }

  /**
   * Returns the cached metadata of the record's topic. Returns null if the cache lacks the record's partition, or if an
   * earlier record is still waiting for a lookup of this topic.
   */
  cachedTopic(record: { readonly topic: string; readonly partition: number | null }): TopicMetadata | null {
    const topic = this.#core.peekTopic(record.topic)
    if (topic === undefined || topic.partitions.length === 0 || this.#listenersByTopic.has(record.topic))
      return null
    return (record.partition ?? 0) < topic.partitions.length ? topic : null
  }

  /** Looks up the record's topic, then calls `notify` with the metadata or an error. */
  lookUp(
    record: { readonly topic: string; readonly partition: number | null },
    notify: LookupListener,
  ): void {
    const newListener = { partition: record.partition, notify }
    const existingListeners = this.#listenersByTopic.get(record.topic)
    if (existingListeners !== undefined) {
      existingListeners.push(newListener)
      return
    }
    this.#listenersByTopic.set(record.topic, [newListener])
    void this.#fetchTopic(record.topic)
      .catch((error: unknown) => (error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')))
      .then((topicOrError) => {
        const listeners = this.#listenersByTopic.get(record.topic) ?? []
        this.#listenersByTopic.delete(record.topic)
        for (const listener of listeners)
          listener.notify(checkPartitionExists(listener.partition, topicOrError))
      })
  }

  #fetchTopic(name: string): Promise<TopicMetadata> {
    const scope = this.#core.scope()
    return withRetries(this.#core.runtime, scope, {
      attempt: async () => {
        const { topics } = await this.#core.metadata(
          { topics: [name], fresh: true, allowAutoTopicCreation: this.#allowAutoTopicCreation },
          scope,
        )
        const topic = topics.get(name)
        if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
        if (topic.error !== null) throw topic.error
        if (topic.partitions.length === 0) throw new KafkaError('LEADER_NOT_AVAILABLE')
        return topic
      },
      attemptLimit: (error) =>
        this.#allowAutoTopicCreation && isKafkaError(error, MISSING_TOPIC_ERRORS)
          ? MAX_MISSING_TOPIC_ATTEMPTS
          : maxAttemptsForError(error),
    })
  }
}

function checkPartitionExists(partition: number | null, topic: TopicMetadata | Error): TopicMetadata | Error {
  if (topic instanceof Error || partition === null) return topic
  if (partition >= 0 && partition < topic.partitions.length) return topic
  return new KafkaError('UNKNOWN_TOPIC_OR_PARTITION', `${topic.name} has no partition ${partition}`)
}
