import { assert } from './assert.ts'

/**
 * A FIFO queue with a fixed capacity. When it is full, the caller decides what to do: close the connection,
 * pause the socket, or return an error. The queue never drops an item.
 */
export class BoundedQueue<T> {
  readonly capacity: number
  #items: (T | undefined)[] = []
  #headIndex = 0

  /** @param capacity maximum number of items, at least 1. */
  constructor(capacity: number) {
    assert(Number.isInteger(capacity), 'queue capacity is an integer')
    assert(capacity >= 1, 'queue capacity is at least one')
    this.capacity = capacity
  }

  get size(): number {
    return this.#items.length - this.#headIndex
  }

  get isFull(): boolean {
    return this.size >= this.capacity
  }

  /** Appends `item`. If the queue is full, returns false and leaves the queue unchanged. */
  push(item: T): boolean {
    if (this.isFull) return false
    this.#items.push(item)
    return true
  }

  /** Returns the oldest item without removing it. */
  peek(): T | undefined {
    return this.#items[this.#headIndex]
  }

  /** Removes and returns the oldest item, or undefined if the queue is empty. */
  shift(): T | undefined {
    if (this.size === 0) return undefined
    const item = this.#items[this.#headIndex]
    this.#items[this.#headIndex] = undefined
    this.#headIndex += 1
    if (this.#headIndex >= COMPACT_AFTER_REMOVED_ITEMS && this.#headIndex * 2 >= this.#items.length) {
      this.#items = this.#items.slice(this.#headIndex)
      this.#headIndex = 0
    }
    return item
  }

  /** Returns all items, oldest first. */
  toArray(): T[] {
    return this.#items.slice(this.#headIndex) as T[] // every slot at or after `#headIndex` contains an item
  }

  /** Removes and returns all items, oldest first. */
  drain(): T[] {
    const items = this.toArray()
    this.#items = []
    this.#headIndex = 0
    return items
  }
}

/**
 * Number of removed items after which the array is compacted. Compacting only occasionally lets `shift` run in
 * amortized constant time.
 */
const COMPACT_AFTER_REMOVED_ITEMS = 64
