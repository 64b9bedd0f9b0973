/** Joins the lookups that reads make in one turn of the event loop, so that a thousand topics cost the round trips of one. */

import { type Clock, raceAbort } from '#broker/base'
import type { CallOptions, KafkaClient, RecordSource } from '#broker/client'
import { Refusals } from '../rights/refusals.ts'

export type LookupClient = Pick<RecordSource, 'metadata'> & {
  readonly admin: Pick<KafkaClient['admin'], 'listOffsets' | 'describeConfigs'>
}

const POLICY_TIMEOUT_MS = 8_000

export class GatheredLookups {
  readonly #client: LookupClient
  readonly #refusals: Refusals
  #calls: Call[] = []

  constructor(client: LookupClient, clock: Clock) {
    this.#client = client
    this.#refusals = new Refusals(clock)
  }

  /** The result can contain further topics. */
  readonly metadata: LookupClient['metadata'] = async (options) => {
    const { topics, fresh, timeoutMs } = options
    if (topics === undefined || fresh !== true) return this.#client.metadata(options)
    const { result } = await this.#join(`metadata ${timeoutMs}`, topics, options, (names) =>
      this.#client.metadata({ topics: [...new Set(names)], fresh, ...(timeoutMs && { timeoutMs }) }),
    )
    return result
  }

  readonly listOffsets: LookupClient['admin']['listOffsets'] = async (queries, options = {}) => {
    const { signal: _, ...sharedOptions } = options
    // A request can name a partition only once, so its start and its end need two.
    const kind = Math.min(0, Number(queries[0]?.timestampMs ?? 0))
    const key = JSON.stringify(['offsets', kind, sharedOptions])
    const { result, index } = await this.#join(key, queries, options, (all) =>
      this.#client.admin.listOffsets(all, sharedOptions),
    )
    return result.slice(index, index + queries.length)
  }

  /** Returns false also if the login may not read the configs of the topic. @throws KafkaError. */
  async isNeverCompacted(topic: string): Promise<boolean> {
    if (this.#refusals.find(topic) !== undefined) return false
    const { result } = await this.#join('policy', [topic], {}, async (names) => {
      const results = await this.#client.admin.describeConfigs(
        [...new Set(names)].map((name) => ({
          type: 'topic',
          name,
          keys: ['cleanup.policy'],
          omitsDetails: true,
        })),
        { timeoutMs: POLICY_TIMEOUT_MS },
      )
      return new Map(results.map((each) => [each.name, each]))
    })
    const { error, configs = [] } = result.get(topic) ?? {}
    this.#refusals.note(topic, error)
    return configs.find(({ name }) => name === 'cleanup.policy')?.value === 'delete'
  }

  /** Calls with the same key share one `send`. `index` is the place of the caller's first item among all. */
  #join<Item, Result>(
    key: string,
    items: readonly Item[],
    { signal }: CallOptions,
    send: (items: readonly Item[]) => Promise<Result>,
  ): Promise<{ readonly result: Result; readonly index: number }> {
    const answer = Promise.withResolvers<{ result: Result; index: number }>()
    // The cast is safe, because calls with the same key have the same types.
    if (this.#calls.push({ key, items, send, answer } as Call) === 1) setImmediate(() => this.#sendAll())
    return raceAbort(answer.promise, signal)
  }

  /** Keeps the order of the keys, on which `planRanges` relies. */
  #sendAll(): void {
    const groups = Map.groupBy(this.#calls, ({ key }) => key)
    this.#calls = []
    for (const calls of groups.values()) {
      const whenSent = calls[0]?.send(calls.flatMap(({ items }) => items))
      let nextIndex = 0
      for (const { items, answer } of calls) {
        const index = nextIndex
        nextIndex += items.length
        whenSent?.then((result) => answer.resolve({ result, index }), answer.reject)
      }
    }
  }
}

interface Call {
  readonly key: string
  readonly items: readonly unknown[]
  readonly send: (items: readonly unknown[]) => Promise<unknown>
  readonly answer: PromiseWithResolvers<{ result: unknown; index: number }>
}
