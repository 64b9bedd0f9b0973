/** Remembers what a cluster has refused. Brokers log every refusal, and repeated ones alarm those who read the logs. */

import { BoundedCache, type Clock } from '#broker/base'
import { KafkaError } from '#broker/protocol'

/** How long Loupe relies on what it has learnt about the rights of a login. */
export const RIGHTS_MAX_AGE_MS = 10 * 60_000
const MAX_REFUSALS = 100_000

type Refusal = KafkaError & { readonly errorName: `${string}_AUTHORIZATION_FAILED` }

export function isRefusal(error: unknown): error is Refusal {
  return error instanceof KafkaError && error.errorName.endsWith('_AUTHORIZATION_FAILED')
}

interface ItemRead<Item, Result> {
  /** Names the right that an item needs. */
  readonly keyOf: (item: Item) => string
  readonly read: (items: readonly Item[]) => Promise<readonly Result[]>
  readonly toRefused: (item: Item, error: KafkaError) => Result
}

export class Refusals {
  readonly #clock: Clock
  readonly #entries = new BoundedCache<string, { error: KafkaError; atMs: number }>(MAX_REFUSALS)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  find(key: string): KafkaError | undefined {
    const entry = this.#entries.get(key)
    return entry && this.#clock.monotonicMs() - entry.atMs < RIGHTS_MAX_AGE_MS ? entry.error : undefined
  }

  /** Ignores errors that are no refusals. */
  note(key: string, error: unknown): void {
    if (isRefusal(error)) this.#entries.set(key, { error, atMs: this.#clock.monotonicMs() })
  }

  forget(key: string): void {
    this.#entries.delete(key)
  }

  clear(): void {
    this.#entries.clear()
  }

  /** Rejects with the remembered refusal, or returns the result of `read`. */
  async ask<Result>(key: string, read: () => Promise<Result>): Promise<Result> {
    const refusal = this.find(key)
    if (refusal !== undefined) throw refusal
    try {
      return await read()
    } catch (error) {
      this.note(key, error)
      throw error
    }
  }

  /** Reads the items that were not refused. `read` must return one result for each item, in order, and so does this. */
  async askEach<Item, Result extends { readonly error: KafkaError | null }>(
    items: readonly Item[],
    { keyOf, read, toRefused }: ItemRead<Item, Result>,
  ): Promise<readonly Result[]> {
    const resultByItem = new Map<Item, Result>()
    const openItems: Item[] = []
    for (const item of new Set(items)) {
      const refusal = this.#entries.size === 0 ? undefined : this.find(keyOf(item))
      if (refusal === undefined) openItems.push(item)
      else resultByItem.set(item, toRefused(item, refusal))
    }
    const results = openItems.length === 0 ? [] : await read(openItems)
    for (const [index, item] of openItems.entries()) {
      const result = results[index]
      if (result === undefined) continue
      if (result.error !== null) this.note(keyOf(item), result.error)
      resultByItem.set(item, result)
    }
    return items.flatMap((item) => resultByItem.get(item) ?? [])
  }
}
