import { getHeapStatistics } from 'node:v8'
import { MIB } from '../../../base/index.ts'
import { StreamsError } from '../streams-error.ts'

/** A limit that the user has chosen may be this much above the shared one. Beyond that, the heap would be full first. */
const MAX_CHOSEN_FACTOR = 1.2

/** The latest sizes of all runners in this thread. They share one heap, and a full heap would end them all. */
const sizeByBudget = new Map<StateBudget, number>()

/** Limits the state of one runner, and of all runners of the thread together to half of the heap. */
export class StateBudget {
  readonly #sharedLimitBytes = getHeapStatistics().heap_size_limit / 2
  readonly #limitBytes: number | undefined

  constructor(limitBytes: number | undefined) {
    this.#limitBytes = limitBytes
  }

  /** @throws StreamsError `state-too-large` above the runner's limit, or if it is the largest when the shared limit is reached. */
  check(stores: readonly { readonly spec: { readonly name: string }; readonly sizeBytes: number }[]): void {
    const sizeBytes = stores.reduce((sum, store) => sum + store.sizeBytes, 0)
    sizeByBudget.set(this, sizeBytes)
    const sizes = [...sizeByBudget.values()]
    const othersBytes = sizes.reduce((sum, size) => sum + size, -sizeBytes)
    const sharedLimitBytes = sizes.some((size) => size > sizeBytes)
      ? this.#sharedLimitBytes
      : this.#sharedLimitBytes - othersBytes
    const limitBytes = Math.min(this.#limitBytes ?? sharedLimitBytes, sharedLimitBytes * MAX_CHOSEN_FACTOR)
    if (sizeBytes <= limitBytes) return
    const largest = stores.reduce((first, second) => (second.sizeBytes > first.sizeBytes ? second : first))
    const format = (bytes: number) => `${(Math.max(0, bytes) / MIB).toFixed(1)} MiB`
    throw new StreamsError(
      'state-too-large',
      `The state needs ${format(sizeBytes)} of memory, but only ${format(limitBytes)} are available for it. The largest store is ${largest.spec.name}. Use fewer keys, or shorter windows and grace periods`,
    )
  }

  release(): void {
    sizeByBudget.delete(this)
  }
}
