import { Listeners } from '#broker/model'
import type { ConnectionState } from '#contract/app/connections'
import type { SilentBroker } from '#contract/kafka/brokers'
import type { ConnectionId } from '#contract/values'
import { watchEvents } from '../../runtime/watch.ts'
import { createIdleState } from './open-client.ts'

interface StateSources {
  /** The time between two reads of the whole cluster, or 0 if it has no limit. */
  readonly roundMsOf: (id: ConnectionId) => number
  readonly listSilentBrokers: (id: ConnectionId) => readonly SilentBroker[]
  /** The UI does not learn of a connection that a command has attached. */
  readonly isTemporary: (id: ConnectionId) => boolean
}

/** The state of each connection, such as connected or failed. Watchers receive only real changes. */
export class ConnectionStates {
  readonly #sources: StateSources
  readonly #states = new Map<ConnectionId, ConnectionState>()
  readonly #listeners = new Listeners<[state: ConnectionState]>()

  constructor(sources: StateSources) {
    this.#sources = sources
  }

  get(id: ConnectionId): ConnectionState {
    return this.#states.get(id) ?? createIdleState(id)
  }

  set(facts: ConnectionState): void {
    const state = { ...facts }
    const roundMs = this.#sources.roundMsOf(state.id)
    if (roundMs > 0) state.roundMs = roundMs
    else delete state.roundMs
    const silentBrokers = state.state === 'connected' ? this.#sources.listSilentBrokers(state.id) : []
    if (silentBrokers.length > 0) state.silentBrokers = [...silentBrokers]
    else delete state.silentBrokers
    if (JSON.stringify(this.#states.get(state.id)) === JSON.stringify(state)) return
    this.#states.set(state.id, state)
    if (this.#sources.isTemporary(state.id)) return
    this.#listeners.emit(state)
  }

  delete(id: ConnectionId): void {
    this.#states.delete(id)
  }

  /** Yields the present states of `connections`, and then every change of any connection. */
  async *watch(
    connections: readonly { readonly id: ConnectionId }[],
    signal: AbortSignal,
  ): AsyncGenerator<ConnectionState> {
    for (const { id } of connections) yield this.get(id)
    yield* watchEvents<ConnectionState>(this.#listeners.add, signal)
  }
}
