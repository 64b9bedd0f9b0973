/** The open consumers. Each belongs to the login that created it, and is closed when nobody uses it. */
import { type Clock, SECOND_MS } from '../../../base/index.ts'
import { HttpError } from '../../../system/index.ts'
import type { CallContext } from '../api-call.ts'
import type { Caller } from '../callers.ts'
import { ProxyError } from '../proxy-error.ts'
import { ConsumerInstance, type InstanceSettings } from './consumer-instance.ts'

const MAX_CONSUMERS = 500
const MAX_EXPIRED_NAMES = 1_000
const CHECK_INTERVAL_MS = SECOND_MS / 2

interface Entry {
  readonly instance: ConsumerInstance
  readonly caller: Caller
  readonly release: () => void
  usedAtMs: number
}

/** It has a timer only while a consumer is open. */
export class ConsumerInstances {
  readonly #clock: Clock
  readonly #timeoutMs: number
  readonly #entries = new Map<string, Entry>()
  readonly #expiredKeys = new Set<string>()
  #cancelChecks: (() => void) | null = null

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock
    this.#timeoutMs = timeoutMs
  }

  /** @throws HttpError 409, 429 */
  create({ caller }: CallContext, name: string, settings: InstanceSettings): void {
    const key = JSON.stringify([settings.consumer.groupId, name])
    if (this.#entries.has(key))
      throw new ProxyError('consumerExists', `The group already has a consumer with the name ${name}.`)
    if (this.#entries.size >= MAX_CONSUMERS)
      throw new HttpError(
        429,
        `The proxy has ${MAX_CONSUMERS} consumers. Delete those that you no longer use.`,
      )
    const instance = new ConsumerInstance(caller, this.#clock, settings)
    this.#entries.set(key, { instance, caller, release: caller.hold(), usedAtMs: this.#clock.monotonicMs() })
    this.#expiredKeys.delete(key)
    this.#cancelChecks ??= this.#clock.every(CHECK_INTERVAL_MS, () => this.#check())
  }

  /** Runs `task` with the consumer that the path names. @throws HttpError 404 */
  async use<Result>(
    context: CallContext,
    task: (instance: ConsumerInstance) => Result | Promise<Result>,
  ): Promise<Result> {
    const [, entry] = this.#find(context)
    try {
      return await entry.instance.inTurn(() => task(entry.instance))
    } finally {
      entry.usedAtMs = this.#clock.monotonicMs()
    }
  }

  async delete(context: CallContext): Promise<void> {
    await this.#close(...this.#find(context), { isAbandoned: false })
  }

  async close(): Promise<void> {
    await Promise.allSettled(
      [...this.#entries].map(([key, entry]) => this.#close(key, entry, { isAbandoned: true })),
    )
  }

  #find({ request, caller }: CallContext): [string, Entry] {
    const [group, name] = [request.param('group'), request.param('instance')]
    const key = JSON.stringify([group, name])
    const entry = this.#entries.get(key)
    if (entry?.caller === caller) return [key, entry]
    throw new ProxyError(
      'noConsumer',
      this.#expiredKeys.has(key)
        ? `The consumer ${name} was closed after ${this.#timeoutMs / SECOND_MS} s without a request. Create it again.`
        : `The group ${group} has no consumer ${name} for this login.`,
    )
  }

  #check(): void {
    for (const [key, entry] of this.#entries) {
      const { instance } = entry
      if (instance.isBusy) continue
      // Nobody waits for these results. The next request of the caller meets a lasting error again.
      if (this.#clock.monotonicMs() - entry.usedAtMs > this.#timeoutMs) {
        if (this.#expiredKeys.size >= MAX_EXPIRED_NAMES) this.#expiredKeys.clear()
        this.#expiredKeys.add(key)
        this.#close(key, entry, { isAbandoned: true }).catch(() => {})
      } else if (instance.consumer.isRebalancing() && instance.consumer.assignment().length > 0) {
        // The rest of the group would otherwise wait for the next request of this caller.
        instance.inTurn(() => instance.join()).catch(() => {})
      }
    }
  }

  async #close(
    key: string,
    { instance, release }: Entry,
    options: { readonly isAbandoned: boolean },
  ): Promise<void> {
    const closing = instance.inTurn(() => instance.close(options))
    this.#entries.delete(key)
    if (this.#entries.size === 0) {
      this.#cancelChecks?.()
      this.#cancelChecks = null
    }
    await closing.finally(release)
  }
}
