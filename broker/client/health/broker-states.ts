/**
 * What the clients of one connection know about its brokers: which ones do not answer, and whether the cluster has refused the
 * login. `BrokerMonitor` finds these facts. The owner can pass each change to the copies in other threads.
 */
import { BoundedCache, type Clock } from '../../base/index.ts'

/** More addresses than the largest clusters have. */
const MAX_ADDRESSES = 2_048
/** Only a client that is in use probes a broker. A finding that no probe has confirmed for this long is dropped. */
const MAX_FINDING_AGE_MS = 30_000
const MIN_RETRY_PAUSE_MS = 600_000

/** A broker that has failed while another broker answered. */
export interface BrokerTrouble {
  /** -1 for a bootstrap server, until the metadata names it. */
  readonly brokerId: number
  /** `host:port`, as the broker advertises it. */
  readonly address: string
  /**
   * Requests to a `silent` broker fail immediately. A `slow` broker gets only the requests that no other broker can answer.
   * A `refusing` broker has rejected a login that another broker accepts, and is not probed, because that could lock the account.
   * A `full` broker closes new connections, as at `max.connections.per.ip`, and gets requests only on those that are open.
   */
  readonly kind: 'silent' | 'slow' | 'refusing' | 'full'
  /** When the first unanswered request was sent, in milliseconds since 1970. The failure can be older. */
  readonly sinceMs: number
  /** When the last probe ended, in milliseconds since 1970. */
  readonly checkedAtMs: number
  /** The last error as a phrase, such as `connection refused`. */
  readonly reason: string
}

/** What a request thread of a broker can wait for. */
export type Dependency = 'zookeeper' | 'disk'

/** A request that a broker has not answered, although it answers others. The times are in milliseconds since 1970. */
export interface HeldThread {
  readonly apiName: string
  readonly sinceMs: number
  /** Before this time, no request with the same dependency is sent. */
  readonly untilMs: number
  /** How many such requests have got no response, without a response between them. */
  readonly strikeCount: number
}

type HeldThreadChange = {
  readonly address: string
  readonly dependency: Dependency
  readonly heldThread: HeldThread | null
}

/** One change, which can be cloned to another thread. Null ends the trouble or the refusal. */
export type StateChange =
  | { readonly address: string; readonly trouble: BrokerTrouble | null }
  | { readonly loginRefusal: string | null }
  | HeldThreadChange
  | { readonly address: string; readonly confirmedAtMs: number }

/** `isNew` is true if the broker had no finding before. */
type Listener = (change: StateChange, isNew: boolean) => void

/** How a broker has answered the clients of this thread. */
interface Contact {
  /** Monotonic time. */
  answeredAtMs: number
  /** How long its latest connection took to open, with TLS and the login. */
  connectMs: number
  /** When another broker last agreed with its metadata, in milliseconds since 1970. All threads share this. */
  confirmedAtMs: number
}

/** The state of each broker of one connection. */
export class BrokerStates {
  readonly #clock: Clock
  readonly #publish: (change: StateChange) => void
  readonly #troubles = new BoundedCache<string, BrokerTrouble>(MAX_ADDRESSES)
  readonly #contacts = new BoundedCache<string, Contact>(MAX_ADDRESSES)
  readonly #heldThreads = new BoundedCache<string, HeldThreadChange>(MAX_ADDRESSES)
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

  heldThreadOf(address: string, dependency: Dependency): HeldThread | undefined {
    return this.#heldThreads.get(`${dependency} ${address}`)?.heldThread ?? undefined
  }

  /** Returns the addresses of the brokers that get no request with this dependency now. */
  listOccupied(dependency: Dependency): string[] {
    const nowMs = this.#clock.nowMs()
    return [...this.#heldThreads.values()].flatMap((change) =>
      change.dependency === dependency && (change.heldThread?.untilMs ?? 0) > nowMs ? change.address : [],
    )
  }

  /** Returns the record of an address, which the caller updates. */
  contactOf(address: string): Contact {
    return this.#contacts.getOrCreate(address, () => ({
      answeredAtMs: Number.NEGATIVE_INFINITY,
      connectMs: 0,
      confirmedAtMs: Number.NEGATIVE_INFINITY,
    }))
  }

  /** Applies a change, and publishes it. */
  report(change: StateChange): void {
    this.apply(change)
    this.#publish(change)
  }

  /** Applies a change that another thread has found. */
  apply(change: StateChange): void {
    const isNew = 'trouble' in change && this.troubleOf(change.address) === undefined
    if ('loginRefusal' in change) this.#loginRefusal = change.loginRefusal
    else if ('confirmedAtMs' in change) this.contactOf(change.address).confirmedAtMs = change.confirmedAtMs
    else if ('heldThread' in change) this.#heldThreads.set(`${change.dependency} ${change.address}`, change)
    else if (change.trouble === null) this.#troubles.delete(change.address)
    else this.#troubles.set(change.address, change.trouble)
    for (const listener of this.#listeners) listener(change, isNew)
  }

  /** Returns the changes that give an empty copy this state. */
  listChanges(): StateChange[] {
    return [
      ...this.troubles.map((trouble) => ({ address: trouble.address, trouble })),
      ...this.#heldThreads.values(),
      ...[...this.#contacts].map(([address, { confirmedAtMs }]) => ({ address, confirmedAtMs })),
      ...(this.#loginRefusal === null ? [] : [{ loginRefusal: this.#loginRefusal }]),
    ]
  }

  /** Forgets all findings, because the user asks to try again. */
  clear(): void {
    for (const address of this.#troubles.keys()) this.report({ address, trouble: null })
    // A retry can hold another thread, so the first pause applies to it too.
    for (const { heldThread, ...place } of this.#heldThreads.values())
      if (heldThread !== null && this.#clock.nowMs() - heldThread.sinceMs > MIN_RETRY_PAUSE_MS)
        this.report({ ...place, heldThread: { ...heldThread, untilMs: 0 } })
    if (this.#loginRefusal !== null) this.report({ loginRefusal: null })
  }

  /** Calls `listener` after each change, until the returned function is called. */
  onChange(listener: Listener): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }
}
