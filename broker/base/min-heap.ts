/** A priority queue. */
export class MinHeap<T> {
  #items: T[] = []
  readonly #isBefore: (left: T, right: T) => boolean

  constructor(isBefore: (left: T, right: T) => boolean) {
    this.#isBefore = isBefore
  }

  get size(): number {
    return this.#items.length
  }

  peek(): T | undefined {
    return this.#items[0]
  }

  push(item: T): void {
    const items = this.#items
    let index = items.length
    while (index > 0) {
      const parent = items[(index - 1) >> 1]
      if (parent === undefined || !this.#isBefore(item, parent)) break
      items[index] = parent
      index = (index - 1) >> 1
    }
    items[index] = item
  }

  pop(): T | undefined {
    const first = this.#items[0]
    const last = this.#items.pop()
    if (last !== undefined && this.#items.length > 0) this.#replaceFirst(last)
    return first
  }

  /** Like `push` and then `pop`, but faster. Among equals, it returns its argument. */
  exchange(item: T): T {
    const first = this.#items[0]
    if (first === undefined || !this.#isBefore(first, item)) return item
    this.#replaceFirst(item)
    return first
  }

  #replaceFirst(item: T): void {
    const items = this.#items
    let index = 0
    for (;;) {
      const left = items[2 * index + 1]
      const right = items[2 * index + 2]
      if (left === undefined) break
      const isRight = right !== undefined && this.#isBefore(right, left)
      const child = isRight ? right : left
      if (!this.#isBefore(child, item)) break
      items[index] = child
      index = 2 * index + (isRight ? 2 : 1)
    }
    items[index] = item
  }

  /** Removes the items that `isKept` rejects. */
  retain(isKept: (item: T) => boolean): void {
    const items = this.#items.filter(isKept)
    this.#items = []
    for (const item of items) this.push(item)
  }
}
