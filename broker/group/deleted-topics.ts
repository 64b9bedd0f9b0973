/**
 * Detects deleted topics that have committed offsets. This includes topics that were re-created with the same name. The
 * metadata image does not contain deleted topics, so this class stores the topic ids. A topic that was never in the
 * image counts as deleted only after some time, because the image may not be up to date.
 */
import type { TopicsImage } from '../metadata/topics.ts'
import type { Uuid } from '../wire/reader.ts'
import { ABSENT_TOPIC_GRACE_MS } from './limits.ts'

type SeenTopic = { readonly topicId: Uuid } | { readonly absentSinceMs: number }

/** Detects deleted topics by their ids. */
export class DeletedTopics {
  readonly #topics: TopicsImage
  readonly #seen = new Map<string, SeenTopic>()

  constructor(topics: TopicsImage) {
    this.#topics = topics
  }

  /** True if the topic of the committed offsets was deleted. Returns true only once per deletion. */
  isDeleted(topic: string, nowMs: number): boolean {
    const topicId = this.#topics.get(topic)?.topicId
    const knownTopic = this.#seen.get(topic)
    if (topicId !== undefined) {
      this.#seen.set(topic, { topicId })
      return knownTopic !== undefined && 'topicId' in knownTopic && knownTopic.topicId !== topicId
    }
    if (knownTopic === undefined) {
      this.#seen.set(topic, { absentSinceMs: nowMs })
      return false
    }
    if ('absentSinceMs' in knownTopic && nowMs - knownTopic.absentSinceMs < ABSENT_TOPIC_GRACE_MS)
      return false
    this.#seen.delete(topic)
    return true
  }

  /** Keeps tracking only `topics`, the topics that still have committed offsets. */
  retain(topics: ReadonlySet<string>): void {
    for (const topic of this.#seen.keys()) if (!topics.has(topic)) this.#seen.delete(topic)
  }
}
