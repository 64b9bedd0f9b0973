/**
 * Caches the coordinators of groups and transactional ids. An entry is removed when the broker reports that
 * it is not the coordinator.
 */
import type { Clock } from '../base/clock.ts'
import type { Random } from '../base/random.ts'
import type {
  FindCoordinatorRequestInput,
  FindCoordinatorResponse,
} from '../wire/generated/find-coordinator.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { CallScope } from './call-scope.ts'
import type { BrokerAddress } from './client-types.ts'
import { COORDINATOR_ERRORS, errorOf, isKafkaError } from './failures.ts'
import { withRetries } from './retry.ts'

/** Maximum number of cached coordinators; the oldest entries are removed first. */
const MAX_CACHED_COORDINATORS = 10_000
/** Maximum number of groups in one request. */
const MAX_KEYS_PER_REQUEST = 500
/** First FindCoordinator version that accepts several keys (KIP-699). */
const FIRST_VERSION_FOR_SEVERAL_GROUPS = 4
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
    shape: (version: number) => FindCoordinatorRequestInput,
    scope: CallScope,
  ) => Promise<FindCoordinatorResponse>
  readonly addBroker: (broker: BrokerAddress) => void
}

/** The coordinators of one key type. */
export class Coordinators {
  readonly #options: CoordinatorsOptions
  readonly #brokerByGroup = new Map<string, number>()

  constructor(link: CoordinatorsOptions) {
    this.#options = link
  }

  /** Returns the coordinator of each group, or the error for the group. Rejects if no broker responds. */
  async find(groupIds: readonly string[], scope: CallScope): Promise<Map<string, number | KafkaError>> {
    const outcomeById = new Map<string, number | KafkaError>()
    const uncachedIds: string[] = []
    for (const groupId of new Set(groupIds)) {
      const brokerId = this.#brokerByGroup.get(groupId)
      if (brokerId === undefined) uncachedIds.push(groupId)
      else outcomeById.set(groupId, brokerId)
    }
    for (let start = 0; start < uncachedIds.length; start += MAX_KEYS_PER_REQUEST) {
      await this.#find(uncachedIds.slice(start, start + MAX_KEYS_PER_REQUEST), outcomeById, scope)
    }
    return outcomeById
  }

  /** Removes the cached coordinator of a group. */
  invalidate(groupId: string): void {
    this.#brokerByGroup.delete(groupId)
  }

  /**
   * Runs `attempt` with the coordinator of a group. If the coordinator moves, retries until the call times out.
   */
  run<T>(groupId: string, scope: CallScope, attempt: (brokerId: number) => Promise<T>): Promise<T> {
    return withRetries(this.#options.runtime, scope, {
      attempt: async () => {
        const brokerId = (await this.find([groupId], scope)).get(groupId)
        if (typeof brokerId === 'number') return attempt(brokerId)
        throw brokerId ?? new KafkaError('COORDINATOR_NOT_AVAILABLE')
      },
      onFailure: (error) => {
        if (isKafkaError(error, COORDINATOR_ERRORS)) this.invalidate(groupId)
      },
    })
  }

  async #find(
    groupIds: readonly string[],
    outcomeById: Map<string, number | KafkaError>,
    scope: CallScope,
  ): Promise<void> {
    // Older brokers need one request per group. The negotiated version is not known before the first request.
    let isBatched = true
    const first = await this.#send((version) => {
      isBatched = version >= FIRST_VERSION_FOR_SEVERAL_GROUPS
      return isBatched ? groupIds : groupIds.slice(0, 1)
    }, scope)
    this.#cacheResponse(first, groupIds[0] ?? '', outcomeById)
    if (isBatched) return
    for (const groupId of groupIds.slice(1)) {
      this.#cacheResponse(await this.#send(() => [groupId], scope), groupId, outcomeById)
    }
  }

  #send(
    groupsFor: (version: number) => readonly string[],
    scope: CallScope,
  ): Promise<FindCoordinatorResponse> {
    const { keyType } = this.#options
    return this.#options.send((version) => {
      const groups = groupsFor(version)
      return version >= FIRST_VERSION_FOR_SEVERAL_GROUPS
        ? { keyType, coordinatorKeys: groups }
        : { ...(version >= FIRST_VERSION_WITH_KEY_TYPE ? { keyType } : {}), key: groups[0] ?? '' }
    }, scope)
  }

  #cacheResponse(
    response: FindCoordinatorResponse,
    groupId: string,
    outcomeById: Map<string, number | KafkaError>,
  ): void {
    const rows = response.coordinators.length > 0 ? response.coordinators : [{ ...response, key: groupId }]
    for (const row of rows) {
      const error = errorOf(row.errorCode, row.errorMessage, 'Describe')
      if (error !== null) {
        outcomeById.set(row.key, error)
        continue
      }
      this.#options.addBroker({ brokerId: row.nodeId, host: row.host, port: row.port, rack: null })
      this.#brokerByGroup.delete(row.key)
      this.#brokerByGroup.set(row.key, row.nodeId)
      outcomeById.set(row.key, row.nodeId)
    }
    for (const oldestId of this.#brokerByGroup.keys()) {
      if (this.#brokerByGroup.size <= MAX_CACHED_COORDINATORS) break
      this.#brokerByGroup.delete(oldestId)
    }
  }
}
