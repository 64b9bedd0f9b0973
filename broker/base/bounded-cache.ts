import { assert } from './assert.ts'

/** A map that forgets its oldest entry when it is full. A read costs the same as in a plain map. */
export class BoundedCache<Key, Value> extends Map<Key, Value> {
  readonly #maxSize: number
  /**
   * Stands before the oldest key while the cache is full. A new iterator would first pass the gaps of all evicted entries.
   * It is dropped when it rests, because it keeps each outgrown table of the map alive until it moves.
   */
  #oldestKeys: Iterator<Key> | null = null

  constructor(maxSize: number) {
    super()
    assert(maxSize > 0, 'a cache has room for an entry')
    this.#maxSize = maxSize
  }

  /** The entry becomes the newest, also if it replaces another. */
  override set(key: Key, value: Value): this {
    this.delete(key)
    if (this.size === this.#maxSize) {
      this.#oldestKeys ??= this.keys()
      const oldest = this.#oldestKeys.next()
      assert(oldest.done !== true, 'the iterator has passed only evicted entries')
      this.delete(oldest.value)
    } else this.#oldestKeys = null
    return super.set(key, value)
  }

  /** The inherited method would not call `set`, and so would exceed the size. */
  override getOrInsert(key: Key, value: Value): Value {
    return this.getOrCreate(key, () => value)
  }

  /** Like `getOrInsert`. */
  override getOrInsertComputed(key: Key, create: (key: Key) => Value): Value {
    return this.getOrCreate(key, create)
  }

  /** A promise that rejects is forgotten, so that the next call tries again. */
  getOrCreate(key: Key, create: (key: Key) => Value): Value {
    const cachedValue = this.get(key)
    if (cachedValue !== undefined) return cachedValue
    const value = create(key)
    this.set(key, value)
    if (value instanceof Promise) value.catch(() => this.get(key) === value && this.delete(key))
    return value
  }
}
