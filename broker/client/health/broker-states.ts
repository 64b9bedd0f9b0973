/**
 * What the clients of one connection know about its brokers: which ones do not answer, and whether the cluster has refused the
 * login. `BrokerMonitor` finds these facts. The owner can pass each change to the copies in other threads.
 */
import { BoundedCache } from '../../base/bounded-cache.ts'
import type { Clock } from '../../base/clock.ts'

/** More addresses than the largest clusters have. */
const MAX_ADDRESSES = 2_048
/** Only a client that is in use probes a broker. A finding that no probe has confirmed for this long is dropped. */
const MAX_FINDING_AGE_MS = 30_000

/** A broker that has failed while another broker answered. */
export interface BrokerTrouble {
  /** -1 for a bootstrap server, until the metadata names it. */
  readonly brokerId: number
  /** `host:port`, as the broker advertises it. */
  readonly address: string
  /**
   * Requests to a `silent` broker fail immediately. A `slow` broker gets only the requests that no other broker can answer.
   * A `refusing` broker has rejected a login that another broker accepts, and is not probed, because that could lock the account.
   */
  readonly kind: 'silent' | 'slow' | 'refusing'
  /** When the first unanswered request was sent, in milliseconds since 1970. The failure can be older. */
  readonly sinceMs: number
  /** When the last probe ended, in milliseconds since 1970. */
  readonly checkedAtMs: number
  /** The last error as a phrase, such as `connection refused`. */
  readonly reason: string
}

/** One change, which can be cloned to another thread. Null ends the trouble or the refusal. */
export type StateChange =
  | { readonly address: string; readonly trouble: BrokerTrouble | null }
  | { readonly loginRefusal: string | null }

/** `isNew` is true if the broker had no finding before. */
type Listener = (change: StateChange, isNew: boolean) => void

/** How a broker has answered the clients of this thread. */
interface Contact {
  /** Monotonic time. */
  answeredAtMs: number
  /** How long its latest connection took to open, with TLS and the login. */
  connectMs: number
}

/** The state of each broker of one connection. */
export class BrokerStates {
  readonly #clock: Clock
  readonly #publish: (change: StateChange) => void
  readonly #troubles = new BoundedCache<string, BrokerTrouble>(MAX_ADDRESSES)
  readonly #contacts = new BoundedCache<string, Contact>(MAX_ADDRESSES)
  readonly #listeners = new Set<Listener>()
  #loginRefusal: string | null = null

  /** `publish` receives the changes that this thread has found. */
  constructor(clock: Clock, publish: (change: StateChange) => void = () => {}) {
    this.#clock = clock
    this.#publish = publish
  }

  /** The message of the refusal. While it is set, no client tries to log in. */
  get loginRefusal(): string | null {
    return this.#loginRefusal
  }

  /** Sorted by broker id. */
  get troubles(): BrokerTrouble[] {
    return [...this.#troubles.keys()]
      .flatMap((address) => this.troubleOf(address) ?? [])
      .sort((a, b) => a.brokerId - b.brokerId)
  }

  /** The longest time that a broker without a finding has needed for its latest connection. */
  get slowestConnectMs(): number {
    let slowestMs = 0
    for (const [address, { connectMs }] of this.#contacts)
      if (connectMs > slowestMs && !this.#troubles.has(address)) slowestMs = connectMs
    return slowestMs
  }

  troubleOf(address: string): BrokerTrouble | undefined {
    const trouble = this.#troubles.get(address)
    if (trouble === undefined || trouble.kind === 'refusing') return trouble
    return this.#clock.nowMs() - trouble.checkedAtMs < MAX_FINDING_AGE_MS ? trouble : undefined
  }

  /** Returns the record of an address, which the caller updates. */
  contactOf(address: string): Contact {
    return this.#contacts.getOrCreate(address, () => ({
      answeredAtMs: Number.NEGATIVE_INFINITY,
      connectMs: 0,
    }))
  }

  /** Applies a change, and publishes it. */
  report(change: StateChange): void {
    this.apply(change)
    this.#publish(change)
  }

  /** Applies a change that another thread has found. */
  apply(change: StateChange): void {
    const isNew = 'address' in change && this.troubleOf(change.address) === undefined
    if ('loginRefusal' in change) this.#loginRefusal = change.loginRefusal
    else if (change.trouble === null) this.#troubles.delete(change.address)
    else this.#troubles.set(change.address, change.trouble)
    for (const listener of this.#listeners) listener(change, isNew)
  }

  /** Returns the changes that give an empty copy this state. */
  listChanges(): StateChange[] {
    return [
      ...this.troubles.map((trouble) => ({ address: trouble.address, trouble })),
      ...(this.#loginRefusal === null ? [] : [{ loginRefusal: this.#loginRefusal }]),
    ]
  }

  /** Forgets all findings, because the user asks to try again. */
  clear(): void {
    for (const address of this.#troubles.keys()) this.report({ address, trouble: null })
    if (this.#loginRefusal !== null) this.report({ loginRefusal: null })
  }

  /** Calls `listener` after each change, until the returned function is called. */
  onChange(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }
}
