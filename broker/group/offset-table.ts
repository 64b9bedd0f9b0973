/**
 * The committed offsets of one shard by group, topic and partition, with an index of the groups by topic. Only replay
 * changes them.
 */
import type { StoredOffset } from './records.ts'

/** Identifies a committed offset. */
export interface OffsetKey {
  readonly group: string
  readonly topic: string
  readonly partition: number
}

/** Committed offsets of one group in one topic, by partition. */
export type TopicOffsets = ReadonlyMap<number, StoredOffset>

/** The offsets of one group. As in Kafka, the entry stays when its last offset is deleted, until `removeGroup`. */
interface GroupOffsets {
  readonly byTopic: Map<string, Map<number, StoredOffset>>
  count: number
}

const NO_TOPICS: ReadonlyMap<string, TopicOffsets> = new Map()
const NO_GROUPS: ReadonlySet<string> = new Set()

/** The committed offsets of one shard. */
export class OffsetTable {
  readonly #byGroup = new Map<string, GroupOffsets>()
  readonly #groupsByTopic = new Map<string, Set<string>>()

  /** True if the group has ever had committed offsets, even if none are left. */
  has(group: string): boolean {
    return this.#byGroup.has(group)
  }

  groups(): IterableIterator<string> {
    return this.#byGroup.keys()
  }

  topics(): IterableIterator<string> {
    return this.#groupsByTopic.keys()
  }

  groupsOf(topic: string): ReadonlySet<string> {
    return this.#groupsByTopic.get(topic) ?? NO_GROUPS
  }

  /** All committed offsets of a group, by topic. */
  of(group: string): ReadonlyMap<string, TopicOffsets> {
    return this.#byGroup.get(group)?.byTopic ?? NO_TOPICS
  }

  countOf(group: string): number {
    return this.#byGroup.get(group)?.count ?? 0
  }

  get(key: OffsetKey): StoredOffset | undefined {
    return this.#byGroup.get(key.group)?.byTopic.get(key.topic)?.get(key.partition)
  }

  /** Called only by replay. */
  put(key: OffsetKey, value: StoredOffset): void {
    let group = this.#byGroup.get(key.group)
    if (group === undefined) {
      group = { byTopic: new Map(), count: 0 }
      this.#byGroup.set(key.group, group)
    }
    let topic = group.byTopic.get(key.topic)
    if (topic === undefined) {
      topic = new Map()
      group.byTopic.set(key.topic, topic)
      const groups = this.#groupsByTopic.get(key.topic) ?? new Set<string>()
      this.#groupsByTopic.set(key.topic, groups.add(key.group))
    }
    if (!topic.has(key.partition)) group.count += 1
    topic.set(key.partition, value)
  }

  /** Called only by replay. */
  remove(key: OffsetKey): void {
    const group = this.#byGroup.get(key.group)
    const topic = group?.byTopic.get(key.topic)
    if (group === undefined || topic === undefined || !topic.delete(key.partition)) return
    group.count -= 1
    if (topic.size > 0) return
    group.byTopic.delete(key.topic)
    const groups = this.#groupsByTopic.get(key.topic)
    groups?.delete(key.group)
    if (groups?.size === 0) this.#groupsByTopic.delete(key.topic)
  }

  /** Called by replay when a group was deleted. A group with committed offsets remains. */
  removeGroup(group: string): void {
    if (this.countOf(group) === 0) this.#byGroup.delete(group)
  }
}
