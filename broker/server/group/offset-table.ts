/**
 * Stores one shard's committed offsets by group, topic and partition. Also indexes the groups by topic. Only the code
 * that replays records of `__consumer_offsets` may call `put`, `remove` and `removeGroup`.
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

/**
 * The offsets of one group. As in Kafka, this table entry is kept after the group's last offset is deleted. Only
 * `removeGroup` deletes it.
 */
interface GroupOffsets {
  readonly byTopic: Map<string, Map<number, StoredOffset>>
  count: number
}

const NO_TOPICS: ReadonlyMap<string, TopicOffsets> = new Map()
const NO_GROUPS: ReadonlySet<string> = new Set()

/** The committed offsets of one shard. */
export class OffsetTable {
  readonly #offsetsByGroup = new Map<string, GroupOffsets>()
  readonly #groupsByTopic = new Map<string, Set<string>>()

  /** True if the group has an entry in this table, even if all its offsets were deleted. */
  has(group: string): boolean {
    return this.#offsetsByGroup.has(group)
  }

  groups(): IterableIterator<string> {
    return this.#offsetsByGroup.keys()
  }

  topics(): IterableIterator<string> {
    return this.#groupsByTopic.keys()
  }

  groupsWithOffsetsFor(topic: string): ReadonlySet<string> {
    return this.#groupsByTopic.get(topic) ?? NO_GROUPS
  }

  /** All committed offsets of a group, by topic. */
  offsetsOf(group: string): ReadonlyMap<string, TopicOffsets> {
    return this.#offsetsByGroup.get(group)?.byTopic ?? NO_TOPICS
  }

  offsetCountOf(group: string): number {
    return this.#offsetsByGroup.get(group)?.count ?? 0
  }

  get(key: OffsetKey): StoredOffset | undefined {
    return this.#offsetsByGroup.get(key.group)?.byTopic.get(key.topic)?.get(key.partition)
  }

  put(key: OffsetKey, value: StoredOffset): void {
    let group = this.#offsetsByGroup.get(key.group)
    if (group === undefined) {
      group = { byTopic: new Map(), count: 0 }
      this.#offsetsByGroup.set(key.group, group)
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

  remove(key: OffsetKey): void {
    const group = this.#offsetsByGroup.get(key.group)
    const topic = group?.byTopic.get(key.topic)
    if (group === undefined || topic === undefined || !topic.delete(key.partition)) return
    group.count -= 1
    if (topic.size > 0) return
    group.byTopic.delete(key.topic)
    const groups = this.#groupsByTopic.get(key.topic)
    groups?.delete(key.group)
    if (groups?.size === 0) this.#groupsByTopic.delete(key.topic)
  }

  /**
   * Deletes the entry of a group, unless the group still has committed offsets. Call this when the group's tombstone is
   * replayed.
   */
  removeGroup(group: string): void {
    if (this.offsetCountOf(group) === 0) this.#offsetsByGroup.delete(group)
  }
}
