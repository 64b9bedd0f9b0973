/** Remembers which of several equal servers to ask first, so that only one call waits for a server that is down. */
import { BoundedCache } from '../../base/index.ts'

const MAX_LISTS = 64

/** Many clients live for one call, so the clients of a thread share the order. */
const ordersByList = new BoundedCache<string, { urls: readonly string[] }>(MAX_LISTS)

/** The URLs of one service. */
export class ServerOrder {
  readonly #order: { urls: readonly string[] }

  constructor(urls: readonly string[]) {
    this.#order = urls.length === 1 ? { urls } : ordersByList.getOrCreate(urls.join(','), () => ({ urls }))
  }

  /** In the order in which to ask them. */
  get urls(): readonly string[] {
    return this.#order.urls
  }

  /** Moves a server to the end. */
  recordFailure(url: string): void {
    this.#order.urls = [...this.urls.filter((other) => other !== url), url]
  }
}
