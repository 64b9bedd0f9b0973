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
    const items = this.#items
    const first = items[0]
    const last = items.pop()
    if (last === undefined || items.length === 0) return first
    let index = 0
    for (;;) {
      const left = items[2 * index + 1]
      const right = items[2 * index + 2]
      if (left === undefined) break
      const isRight = right !== undefined && this.#isBefore(right, left)
      const child = isRight ? right : left
      if (!this.#isBefore(child, last)) break
      items[index] = child
      index = 2 * index + (isRight ? 2 : 1)
    }
    items[index] = last
    return first
  }

  /** Removes the items that `isKept` rejects. */
  retain(isKept: (item: T) => boolean): void {
    const items = this.#items.filter(isKept)
    this.#items = []
    for (const item of items) this.push(item)
  }
}
