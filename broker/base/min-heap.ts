/** Priority queues, whose `peek` and `pop` return the smallest item. */
import TinyQueue from 'tinyqueue'

/** A queue of `createMinHeap`. */
export type MinHeap<T> = TinyQueue<T>

/** The heap takes over the array `items`. */
export function createMinHeap<T>(isBefore: (left: T, right: T) => boolean, items: T[] = []): MinHeap<T> {
  return new TinyQueue(items, (left, right) => (isBefore(left, right) ? -1 : 1))
}
