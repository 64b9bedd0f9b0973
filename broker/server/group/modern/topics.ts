/** Looks up the subscribed topics of consumer and share groups in the metadata image. */

import type { Uuid } from '../../../protocol/index.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import type { TopicImage } from '../../metadata/topics.ts'
import { type Assignment, toTopicPartitions } from './assignment.ts'

/** The hash of an empty set of topics. */
export const NO_TOPICS_HASH = 0

/** Returns the ids of the topics in `names`. Skips topics that do not exist. */
export function topicIdsOf(names: Iterable<string>, image: ClusterImage): Set<Uuid> {
  const topicIds = new Set<Uuid>()
  for (const name of names) {
    const topic = image.topics.get(name)
    if (topic !== undefined) topicIds.add(topic.topicId)
  }
  return topicIds
}

/** Partitions of one topic, with its id and name. */
export interface NamedTopicPartitions {
  readonly topicId: Uuid
  readonly topicName: string
  readonly partitions: number[]
}

/** Converts an assignment to a list with topic names; omits deleted topics. */
export function withTopicNames(assignment: Assignment, image: ClusterImage): NamedTopicPartitions[] {
  return toTopicPartitions(assignment).flatMap(({ topicId, partitions }) => {
    const topicName = image.topics.getById(topicId)?.name
    return topicName === undefined ? [] : [{ topicId, topicName, partitions }]
  })
}

/**
 * Returns a hash of the topic properties that affect an assignment: names, ids, partition counts and racks.
 * Ignores topics that do not exist. The hash is stored, so all brokers must calculate the same value.
 * @returns a non-negative safe integer.
 *
 * Kafka calculates the hash with a different function. The epoch of a group therefore increases once when the
 * group moves between Kafka and this broker.
 */
export function hashOfTopics(names: Iterable<string>, image: ClusterImage): number {
  const hash = new Hash()
  let count = 0
  for (const name of [...names].sort()) {
    const topic = image.topics.get(name)
    if (topic === undefined) continue
    count += 1
    addTopic(hash, topic, image)
  }
  return count === 0 ? NO_TOPICS_HASH : hash.value
}

function addTopic(hash: Hash, topic: TopicImage, image: ClusterImage): void {
  hash.addText(topic.name)
  hash.addText(topic.topicId)
  hash.addNumber(topic.partitions.length)
  for (const { replicas } of topic.partitions) {
    const racks = new Set<string>()
    for (const brokerId of replicas) {
      const rack = image.brokers.get(brokerId)?.rack ?? null
      if (rack !== null) racks.add(rack)
    }
    hash.addNumber(racks.size)
    for (const rack of [...racks].sort()) hash.addText(rack)
  }
}

/** Combines two 32-bit multiplicative hashes. */
class Hash {
  #highHash = 0x2545f491
  #lowHash = 0x4f6cdd1d

  addNumber(value: number): void {
    this.#highHash = Math.imul(this.#highHash ^ value, 0x01000193)
    this.#lowHash = Math.imul(this.#lowHash ^ value ^ (this.#highHash >>> 15), 0x5bd1e995)
  }

  addText(text: string): void {
    this.addNumber(text.length)
    for (let index = 0; index < text.length; index += 1) this.addNumber(text.charCodeAt(index))
  }

  /** The 53-bit hash value. It is never equal to `NO_TOPICS_HASH`. */
  get value(): number {
    const high = (this.#highHash >>> 0) & 0x1fffff
    return Math.max(1, high * 2 ** 32 + (this.#lowHash >>> 0))
  }
}
