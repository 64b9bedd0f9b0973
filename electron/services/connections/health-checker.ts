import { type CancelTimer, type Clock, describeError } from '#broker/base'
import { LoginRefusedError } from '#broker/client'
import type { ConnectionId } from '#contract/values'
import type { LocalConnection } from '../../engines/cluster/index.ts'
import type { ConnectionStates } from './connection-states.ts'
import {
  createConnectedState,
  createIdleState,
  isLoginRejected,
  listBrokerAddresses,
  type OpenClient,
} from './open-client.ts'

/** Time between health checks of a connection in use. */
const HEALTH_CHECK_INTERVAL_MS = 5_000

/** Timeout of one health check. */
const HEALTH_CHECK_TIMEOUT_MS = 4_000

interface HealthParts {
  readonly clock: Clock
  readonly openClients: ReadonlyMap<ConnectionId, OpenClient>
  readonly states: ConnectionStates
  readonly findLocal: (id: ConnectionId) => LocalConnection | undefined
  /** Called at each interval. It calls `check` for the connections that are still in use. */
  readonly onRound: () => void
}

/** Asks whether a cluster answers, and sets the state of its connection. The answer to a closed client is ignored. */
export class HealthChecker {
  readonly stop: CancelTimer
  readonly #parts: HealthParts
  #lastRoundAtMs: number

  constructor(parts: HealthParts) {
    this.#parts = parts
    this.#lastRoundAtMs = parts.clock.nowMs()
    this.stop = parts.clock.every(HEALTH_CHECK_INTERVAL_MS, () => {
      this.#lastRoundAtMs = parts.clock.nowMs()
      parts.onRound()
    })
  }

  /** Starts a health check, unless one is already running. Resolves when the check has finished. */
  check(id: ConnectionId): Promise<void> {
    const openClient = this.#parts.openClients.get(id)
    if (openClient === undefined) return Promise.resolve()
    openClient.pendingHealthCheck ??= this.#checkHealth(id, openClient).finally(() => {
      openClient.pendingHealthCheck = null
    })
    return openClient.pendingHealthCheck
  }

  /** Call it when any thread has found a silent broker, a recovery or a refused login. */
  noteBrokerChange(id: ConnectionId): void {
    const openClient = this.#parts.openClients.get(id)
    const refusal = openClient?.client.link?.brokers.loginRefusal ?? null
    if (openClient === undefined) return
    if (refusal === null) this.#parts.states.set(this.#parts.states.get(id))
    else this.#setFailed(id, openClient, new LoginRefusedError(refusal))
  }

  async #checkHealth(id: ConnectionId, openClient: OpenClient): Promise<void> {
    try {
      const cluster = await openClient.client.admin.describeCluster({ timeoutMs: HEALTH_CHECK_TIMEOUT_MS })
      if (this.#parts.openClients.get(id) !== openClient) return
      // A socket from before the change of a password still works.
      const refusal = openClient.client.link?.brokers.loginRefusal ?? null
      if (refusal !== null) throw new LoginRefusedError(refusal)
      openClient.areCredentialsRejected = false
      openClient.brokers = listBrokerAddresses(cluster)
      const brokers = openClient.client.addUnlistedBrokers(cluster.brokers)
      this.#parts.states.set(createConnectedState(id, { ...cluster, brokers }, this.#parts.findLocal(id)))
    } catch (error) {
      if (this.#parts.openClients.get(id) !== openClient) return
      this.#setFailed(id, openClient, error)
    }
  }

  #setFailed(id: ConnectionId, openClient: OpenClient, error: unknown): void {
    openClient.areCredentialsRejected = isLoginRejected(error)
    const previousState = this.#parts.states.get(id)
    const failingSinceMs =
      previousState.state === 'connected' ? this.#parts.clock.nowMs() : previousState.failingSinceMs
    this.#parts.states.set({
      ...createIdleState(id),
      state: 'failed',
      error: describeError(error),
      failingSinceMs,
      nextCheckMs: openClient.areCredentialsRejected ? null : this.#computeNextCheckTimeMs(),
    })
  }

  #computeNextCheckTimeMs(): number {
    const nowMs = this.#parts.clock.nowMs()
    const elapsedMs = nowMs - this.#lastRoundAtMs
    return nowMs + HEALTH_CHECK_INTERVAL_MS - (elapsedMs % HEALTH_CHECK_INTERVAL_MS)
  }
}
