/**
 * Keeps a client from using up the request threads of a sick broker.
 *
 * A broker reads ZooKeeper and its disks on a request thread, without a time limit, and has eight such threads by default. Closing
 * the connection does not free the thread. So if such a request gets no response, its connection stays open, and no client of the
 * connection sends that broker another request of the kind until the response has come.
 */
import { type Clock, DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/index.ts'
import type { ClientConnection } from '../connection/client-connection.ts'
import type { BrokerConnection, ConnectionPool } from '../connection-pool.ts'
import { OccupiedError, UnreachableError } from '../failures.ts'
import type { BrokerStates, Dependency } from './broker-states.ts'

/**
 * A broker closes an idle connection after ten minutes, and the response is lost with it. Only another request shows then whether
 * the broker has recovered, and it may hold another thread. These are the pauses before the second, third and later requests.
 */
const PAUSES_MS = [10 * MINUTE_MS, HOUR_MS, 12 * HOUR_MS, 7 * DAY_MS]
/** A connection that closes sooner has been closed by a restart or by the network. */
const MIN_IDLE_CLOSE_MS = 4 * MINUTE_MS
const DEPENDENCIES = { zookeeper: 'ZooKeeper', disk: 'a disk' }

interface Parts {
  readonly states: BrokerStates
  readonly clock: Clock
  readonly pool: ConnectionPool
}

/** Returns how long a broker gets no further request after this many have got no response. */
export function pauseAfterMs(strikeCount: number): number {
  return PAUSES_MS[Math.min(strikeCount, PAUSES_MS.length) - 1] ?? 0
}

/** The requests of one client that can hold a thread. */
export class HeldThreads {
  readonly #parts: Parts
  /** For each connection, the functions that report its unanswered requests, the oldest first. */
  readonly #reports = new WeakMap<ClientConnection, Set<() => void>>()

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** Returns the error for a request that must not be sent to this broker, or null. */
  findRefusal(address: string, dependency: Dependency): OccupiedError | null {
    const { states, clock } = this.#parts
    const held = states.heldThreadOf(address, dependency)
    if (held === undefined || held.untilMs <= clock.nowMs()) return null
    return new OccupiedError(
      `The broker at ${address} has not answered ${held.apiName}, probably because it waits for ${DEPENDENCIES[dependency]}. ` +
        'Loupe sends it no such request for now, because each one would block one of its few request threads',
    )
  }

  /** Call it when a request is sent. Pass the result to `send` as `onEnd`. */
  watch(
    open: BrokerConnection,
    request: { readonly apiName: string; readonly dependency: Dependency; readonly timeoutMs: number },
  ): (isAnswered: boolean) => void {
    const { states, clock, pool } = this.#parts
    const { address, connection } = open
    const { apiName, dependency } = request
    const sinceMs = clock.nowMs()
    const reports = this.#reports.get(connection) ?? new Set()
    let strikeCount = 0
    const release = (count: number) =>
      states.report({
        address,
        dependency,
        heldThread: count === 0 ? null : { apiName, sinceMs, untilMs: 0, strikeCount: count },
      })
    const report = () => {
      // A broker reads the next request of a connection only after it has answered the one before.
      if (strikeCount > 0 || reports.values().next().value !== report) return
      strikeCount = (states.heldThreadOf(address, dependency)?.strikeCount ?? 0) + 1
      const untilMs = clock.nowMs() + pauseAfterMs(strikeCount)
      states.report({ address, dependency, heldThread: { apiName, sinceMs, untilMs, strikeCount } })
      pool.keepAside(open, new UnreachableError(`The broker at ${address} has not answered ${apiName}`))
      // If the broker cannot be reached at all, the silence says nothing about its threads.
      pool.probe(open.endpoint).catch(() => connection.close())
    }
    const onTimeout = () => {
      if (connection.isReceiving) cancelTimer = clock.after(request.timeoutMs, onTimeout)
      else report()
    }
    let cancelTimer = clock.after(request.timeoutMs, onTimeout)
    this.#reports.set(connection, reports.add(report))
    return (isAnswered) => {
      cancelTimer()
      reports.delete(report)
      if (isAnswered && states.heldThreadOf(address, dependency) !== undefined) release(0)
      if (strikeCount === 0) return
      if (isAnswered) connection.closeWhenIdle()
      // The first time, the next request may try at once. The count makes the pause after it longer.
      else if (strikeCount === 1 && clock.nowMs() - sinceMs < MIN_IDLE_CLOSE_MS) release(1)
    }
  }

  /** Call it instead of closing a connection on which a request has timed out. Returns false if no request on it can hold a thread. */
  keep(connection: ClientConnection): boolean {
    const [report] = this.#reports.get(connection) ?? []
    report?.()
    return report !== undefined
  }
}
