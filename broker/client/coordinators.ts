/**
 * Caches the coordinators of groups and transactional ids. An entry is removed when the cached broker is unreachable or
 * reports that it is not the coordinator.
 */
import { BoundedCache, type Clock, type Random } from '../base/index.ts'
import type {
  FindCoordinatorRequestInput,
  FindCoordinatorResponse,
} from '../protocol/generated/find-coordinator.ts'
import { KafkaError } from '../protocol/index.ts'
import type { CallScope } from './call-scope.ts'
import type { BrokerAddress } from './client-types.ts'
import { COORDINATOR_ERRORS, errorFromCode, isKafkaError, UnreachableError } from './failures.ts'
import { MAX_ATTEMPTS, maxAttemptsForError, withRetries } from './retry.ts'

/** Maximum number of cached coordinators; the oldest entries are removed first. */
const MAX_CACHED_COORDINATORS = 10_000
/** Maximum number of keys (group ids or transactional ids) in one request. */
const MAX_KEYS_PER_REQUEST = 500
/** First FindCoordinator version that accepts several keys (KIP-699). */
const FIRST_VERSION_FOR_SEVERAL_KEYS = 4
/** First FindCoordinator version that supports transactional ids. */
const FIRST_VERSION_WITH_KEY_TYPE = 1
/** Key types of FindCoordinator. */
export const COORDINATOR_KEY = { GROUP: 0, TRANSACTION: 1 } as const

/** The client functions that coordinator lookups use. */
export interface CoordinatorsOptions {
  readonly runtime: { readonly clock: Clock; readonly random: Random }
  readonly keyType: (typeof COORDINATOR_KEY)[keyof typeof COORDINATOR_KEY]
  /** Sends one FindCoordinator request to any broker. */
  readonly send: (
    createRequest: (version: number) => FindCoordinatorRequestInput,
    scope: CallScope,
  ) => Promise<FindCoordinatorResponse>
  readonly addBroker: (broker: BrokerAddress) => void
}

/** Finds and caches the coordinators for one key type: group ids or transactional ids. */
export class Coordinators {
  readonly #options: CoordinatorsOptions
  readonly #coordinatorIdByKey = new BoundedCache<string, number>(MAX_CACHED_COORDINATORS)

  constructor(options: CoordinatorsOptions) {
    this.#options = options
  }

  /**
   * Returns the coordinator's broker id, or an error, for each group id or transactional id. Rejects if no broker
   * responds.
   */
  async find(keys: readonly string[], scope: CallScope): Promise<Map<string, number | KafkaError>> {
    const outcomeByKey = new Map<string, number | KafkaError>()
    const uncachedKeys: string[] = []
    for (const key of new Set(keys)) {
      const brokerId = this.#coordinatorIdByKey.get(key)
      if (brokerId === undefined) uncachedKeys.push(key)
      else outcomeByKey.set(key, brokerId)
    }
    for (let start = 0; start < uncachedKeys.length; start += MAX_KEYS_PER_REQUEST) {
      await this.#requestCoordinators(
        uncachedKeys.slice(start, start + MAX_KEYS_PER_REQUEST),
        outcomeByKey,
        scope,
      )
    }
    return outcomeByKey
  }

  /** Caches a coordinator that another response has revealed. */
  remember(key: string, brokerId: number): void {
    this.#coordinatorIdByKey.set(key, brokerId)
  }

  /** Removes the cached coordinator of a group or transactional id. */
  invalidate(key: string): void {
    this.#coordinatorIdByKey.delete(key)
  }

  /**
   * Calls `attempt` with the broker id of the coordinator. If the coordinator has moved, finds the new coordinator and
   * retries, until the call times out. If the coordinator cannot be reached, the call fails after a few attempts.
   */
  withCoordinator<T>(key: string, scope: CallScope, attempt: (brokerId: number) => Promise<T>): Promise<T> {
    return withRetries(this.#options.runtime, scope, this.#createOperation(key, scope, attempt))
  }

  /** Like `withCoordinator`, but waits for a dead coordinator, which the other brokers name until its session expires. */
  withFailover<T>(key: string, scope: CallScope, attempt: (brokerId: number) => Promise<T>): Promise<T> {
    return withRetries(this.#options.runtime, scope, {
      ...this.#createOperation(key, scope, attempt),
      attemptLimit: (error) =>
        error instanceof UnreachableError ? MAX_ATTEMPTS : maxAttemptsForError(error),
    })
  }

  #createOperation<T>(key: string, scope: CallScope, attempt: (brokerId: number) => Promise<T>) {
    return {
      attempt: async () => {
        const brokerId = (await this.find([key], scope)).get(key)
        if (typeof brokerId === 'number') return attempt(brokerId)
        throw brokerId ?? new KafkaError('COORDINATOR_NOT_AVAILABLE')
      },
      onFailure: (error: KafkaError) => {
        if (isKafkaError(error, COORDINATOR_ERRORS)) this.invalidate(key)
      },
    }
  }

  async #requestCoordinators(
    keys: readonly string[],
    outcomeByKey: Map<string, number | KafkaError>,
    scope: CallScope,
  ): Promise<void> {
    // Older brokers need one request per key. The version that is negotiated for the first request determines whether
    // more requests are needed.
    let isBatched = true
    const firstResponse = await this.#send((version) => {
      isBatched = version >= FIRST_VERSION_FOR_SEVERAL_KEYS
      return isBatched ? keys : keys.slice(0, 1)
    }, scope)
    this.#cacheResponse(firstResponse, keys[0] ?? '', outcomeByKey)
    if (isBatched) return
    for (const key of keys.slice(1)) {
      this.#cacheResponse(await this.#send(() => [key], scope), key, outcomeByKey)
    }
  }

  #send(
    keysForVersion: (version: number) => readonly string[],
    scope: CallScope,
  ): Promise<FindCoordinatorResponse> {
    const { keyType } = this.#options
    return this.#options.send((version) => {
      const requestKeys = keysForVersion(version)
      return version >= FIRST_VERSION_FOR_SEVERAL_KEYS
        ? { keyType, coordinatorKeys: requestKeys }
        : { ...(version >= FIRST_VERSION_WITH_KEY_TYPE ? { keyType } : {}), key: requestKeys[0] ?? '' }
    }, scope)
  }

  #cacheResponse(
    response: FindCoordinatorResponse,
    requestedKey: string,
    outcomeByKey: Map<string, number | KafkaError>,
  ): void {
    const coordinators =
      response.coordinators.length > 0 ? response.coordinators : [{ ...response, key: requestedKey }]
    for (const coordinator of coordinators) {
      const error = errorFromCode(coordinator.errorCode, coordinator.errorMessage, 'Describe')
      if (error !== null) {
        outcomeByKey.set(coordinator.key, error)
        continue
      }
      this.#options.addBroker({
        brokerId: coordinator.nodeId,
        host: coordinator.host,
        port: coordinator.port,
        rack: null,
      })
      this.remember(coordinator.key, coordinator.nodeId)
      outcomeByKey.set(coordinator.key, coordinator.nodeId)
    }
  }
}
