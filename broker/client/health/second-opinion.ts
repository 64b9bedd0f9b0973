/**
 * A broker that has lost the controller or ZooKeeper goes on answering Metadata, with itself as a leader of what it led. The other
 * brokers no longer list it, so the client compares its list of brokers with theirs.
 */
import type { Clock } from '../../base/index.ts'
import type { Endpoint } from '../connection-pool.ts'
import { addressOf, type BrokerMonitor } from './broker-monitor.ts'

/** A broker's metadata is believed for this long after another broker has listed it. Kafka needs 9 s to fence a broker. */
export const CONFIRMED_MS = 10_000
/** These are asked at once, so that a silent one costs no time. Most calls need their connections next. */
const WITNESS_COUNT = 3
const MIN_PATIENCE_MS = 1_500
const PATIENCE_FACTOR = 3

type Broker = Endpoint & { readonly nodeId: number }

interface Parts {
  readonly monitor: BrokerMonitor
  readonly clock: Clock
  readonly isOpen: (endpoint: Endpoint) => boolean
  /** Asks one broker for its list of brokers. */
  readonly listBrokers: (endpoint: Endpoint) => Promise<readonly Broker[]>
}

/** Checks the metadata that one client receives. */
export class SecondOpinion {
  readonly #parts: Parts
  /** By the address that is being checked. */
  readonly #checks = new Map<string, Promise<Endpoint | null>>()

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** Returns a broker that lacks one of the brokers which `address` has listed. Null if the others agree, or do not answer. */
  async findDissenter(address: string, brokers: readonly Broker[]): Promise<Endpoint | null> {
    const { monitor, clock } = this.#parts
    if (clock.nowMs() - monitor.states.contactOf(address).confirmedAtMs < CONFIRMED_MS) return null
    const check =
      this.#checks.get(address) ?? this.#check(address, brokers).finally(() => this.#checks.delete(address))
    this.#checks.set(address, check)
    return check
  }

  async #check(address: string, brokers: readonly Broker[]): Promise<Endpoint | null> {
    const { monitor, clock, isOpen, listBrokers } = this.#parts
    const others = brokers.filter((broker) => addressOf(broker) !== address)
    // Behind a load balancer or another name, the broker that has answered can be any of them, so two must agree.
    const neededCount = others.length === brokers.length ? 2 : 1
    const usable = monitor.rank(others.filter((broker) => !monitor.states.troubleOf(addressOf(broker))))
    if (usable.length < neededCount) return null
    const witnesses = usable.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a))).slice(0, WITNESS_COUNT)
    const { promise, resolve } = Promise.withResolvers<Endpoint | null>()
    let agreedCount = 0
    const answers = witnesses.map(async (witness) => {
      const ids = new Set((await listBrokers(witness)).map(({ nodeId }) => nodeId))
      if (brokers.some(({ nodeId }) => !ids.has(nodeId))) resolve(witness)
      else if (++agreedCount === neededCount) resolve(null)
    })
    void Promise.allSettled(answers).then(() => resolve(null))
    const patienceMs = Math.max(MIN_PATIENCE_MS, PATIENCE_FACTOR * monitor.states.slowestConnectMs)
    const cancelTimer = clock.after(patienceMs, () => resolve(null))
    const dissenter = await promise.finally(cancelTimer)
    if (dissenter === null) monitor.states.report({ address, confirmedAtMs: clock.nowMs() })
    return dissenter
  }
}
