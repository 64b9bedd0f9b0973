import { topicPrefix } from './remote-segment.ts'
import type { RemoteStore } from './remote-store.ts'

const MARK_PREFIX = 'topics/'

/** The part of the metadata image that tells whether a topic exists. */
export interface TopicCatalog {
  readonly lastOffset: number
  readonly topics: { getById(topicId: string): object | undefined }
}

/**
 * Deletes the objects of deleted topics, even after a restart. Before its first copy, a broker marks the topic in the
 * store with a metadata offset at which it existed. A broker with older metadata thus leaves an unknown topic alone.
 */
export class StoredTopics {
  readonly #store: RemoteStore
  readonly #image: TopicCatalog
  /** The marks of this broker by topic id. Another broker can delete one while this broker still copies. */
  readonly #ownMarks = new Map<string, string>()

  constructor(store: RemoteStore, image: TopicCatalog) {
    this.#store = store
    this.#image = image
  }

  async mark(topicId: string): Promise<void> {
    if (this.#ownMarks.has(topicId)) return
    const prefix = topicPrefix(topicId)
    const offset = this.#image.lastOffset
    const isMarked = (await this.#store.list(MARK_PREFIX + prefix)).some((name) => /^\d+$/.test(name))
    if (!isMarked) await this.#store.put(MARK_PREFIX + prefix + offset)
    this.#ownMarks.set(topicId, prefix + offset)
  }

  /** Forgets which marks are stored, after the store may have changed. */
  reset(): void {
    this.#ownMarks.clear()
  }

  async removeDeletedTopics(): Promise<void> {
    for (const mark of new Set([...(await this.#store.list(MARK_PREFIX)), ...this.#ownMarks.values()])) {
      const [, hexId, offset] = /^([\da-f]{32})\/(\d+)/.exec(mark) ?? []
      if (hexId === undefined || Number(offset) > this.#image.lastOffset) continue
      const topicId = Buffer.from(hexId, 'hex').toString('base64url')
      if (this.#image.topics.getById(topicId) !== undefined) continue
      const prefix = topicPrefix(topicId)
      for (const name of await this.#store.list(prefix)) await this.#store.delete(prefix + name)
      await this.#store.delete(MARK_PREFIX + mark)
      this.#ownMarks.delete(topicId)
    }
  }
}
