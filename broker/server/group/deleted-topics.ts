/**
 * Detects deleted topics that have committed offsets. This includes topics that were re-created with the same name. The
 * metadata image does not contain deleted topics, so this class remembers the topic ids that it has seen. A topic that
 * was never in the image counts as deleted only after a grace period, because the image may not be up to date.
 */

import type { Uuid } from '../../protocol/index.ts'
import type { TopicsImage } from '../metadata/topics.ts'
import { ABSENT_TOPIC_GRACE_MS } from './limits.ts'

type SeenTopic = { readonly topicId: Uuid } | { readonly absentSinceMs: number }

/** Detects deleted topics by their ids. */
export class DeletedTopics {
  readonly #topics: TopicsImage
  readonly #seenTopics = new Map<string, SeenTopic>()

  constructor(topics: TopicsImage) {
    this.#topics = topics
  }

  /** True if `topic` was deleted or re-created since the previous call. Returns true only once per deletion. */
  detectDeletion(topic: string, nowMs: number): boolean {
    const topicId = this.#topics.get(topic)?.topicId
    const seenTopic = this.#seenTopics.get(topic)
    if (topicId !== undefined) {
      this.#seenTopics.set(topic, { topicId })
      return seenTopic !== undefined && 'topicId' in seenTopic && seenTopic.topicId !== topicId
    }
    if (seenTopic === undefined) {
      this.#seenTopics.set(topic, { absentSinceMs: nowMs })
      return false
    }
    if ('absentSinceMs' in seenTopic && nowMs - seenTopic.absentSinceMs < ABSENT_TOPIC_GRACE_MS) return false
    this.#seenTopics.delete(topic)
    return true
  }

  /** Stops tracking all topics except `topics`. The caller passes the topics that still have committed offsets. */
  retainOnly(topics: ReadonlySet<string>): void {
    for (const topic of this.#seenTopics.keys()) if (!topics.has(topic)) this.#seenTopics.delete(topic)
  }
}
