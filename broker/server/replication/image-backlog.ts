/**
 * A queue of topics whose metadata changes have not been applied to the local replicas yet. Topics are queued in the
 * order in which they changed. If a topic changes again while its partitions are processed, processing starts again
 * with the first partition.
 */

import type { Uuid } from '../../protocol/index.ts'
import type { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import type { PartitionImage, TopicImage } from '../metadata/topics.ts'

/**
 * The next item to process: one partition of a changed topic, or a deleted topic. `next` keeps returning the same
 * deleted topic until `markRemoved` is called.
 */
export type BacklogItem =
  | { readonly kind: 'changed'; readonly topic: TopicImage; readonly partition: PartitionImage }
  | { readonly kind: 'removed'; readonly topic: TopicImage }

/** The metadata changes that the replica manager has not applied yet. */
export class ImageBacklog {
  readonly #image: ClusterImage
  readonly #removedTopics = new Map<Uuid, TopicImage>()
  /** The index of the next partition to process, by topic id. */
  readonly #nextPartitionByTopic = new Map<Uuid, number>()

  constructor(image: ClusterImage) {
    this.#image = image
  }

  get isEmpty(): boolean {
    return this.#removedTopics.size === 0 && this.#nextPartitionByTopic.size === 0
  }

  add(changes: ImageChanges): void {
    for (const [topicId, topic] of changes.removedTopics) this.#removedTopics.set(topicId, topic)
    for (const topicId of changes.topics) {
      this.#nextPartitionByTopic.delete(topicId)
      this.#nextPartitionByTopic.set(topicId, 0)
    }
  }

  /**
   * Returns the next item, or null if the queue is empty. Deleted topics come first, because a new topic can reuse the
   * name of a deleted topic.
   */
  next(): BacklogItem | null {
    for (const topic of this.#removedTopics.values()) return { kind: 'removed', topic }
    for (const [topicId, index] of this.#nextPartitionByTopic) {
      const topic = this.#image.topics.getById(topicId)
      const partition = topic?.partitions[index]
      if (topic !== undefined && partition !== undefined) {
        this.#nextPartitionByTopic.set(topicId, index + 1)
        return { kind: 'changed', topic, partition }
      }
      this.#nextPartitionByTopic.delete(topicId)
    }
    return null
  }

  /** Removes a deleted topic from the queue. Call this after all its local replicas have been removed. */
  markRemoved(topic: TopicImage): void {
    this.#removedTopics.delete(topic.topicId)
  }
}
