/**
 * Enforces the client quotas of one broker. A quota applies to a user, a client id or both; the most specific quota
 * wins. If a client exceeds a quota, the broker responds immediately and then stops reading from that client for the
 * throttle time (KIP-219). Source: ClientQuotaManager.
 */
import { type Clock, SECOND_MS } from '../../base/index.ts'
import type { ClientQuotaRecordEntity } from '../../protocol/generated/client-quota-record.ts'
import { RateWindow, type WindowSize } from './rate-window.ts'

/** The names of the quotas that apply to users and client ids. */
export type ClientQuotaName =
  'producer_byte_rate' | 'consumer_byte_rate' | 'request_percentage' | 'controller_mutation_rate'

/** The quotas of one entity in the metadata image. */
export interface QuotaEntry {
  readonly entity: readonly ClientQuotaRecordEntity[]
  readonly values: ReadonlyMap<string, number>
}

/** The client that a quota applies to. */
export interface QuotaClient {
  readonly user: string
  readonly clientId: string
}

/** The measured rate of the clients that share a quota. */
interface Meter {
  readonly window: RateWindow
  lastUsedMs: number
  throttleMs: number
}

/** A resolved quota. Clients that resolve to the same `key` share the quota. */
interface ResolvedQuota {
  readonly perSecond: number
  readonly key: string
}

/** Meters that were not used for this time are removed. */
const METER_MAX_IDLE_MS = 3_600 * SECOND_MS

/**
 * Maximum number of meters. Without a limit, a client that uses a new client id for each connection could exhaust the
 * broker's memory.
 */
const MAX_METERS = 10_000

/** Stores the quota limits and measures the rates of clients. */
export class ClientQuotas {
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #windowSize: () => WindowSize
  readonly #limits = new Map<string, ReadonlyMap<string, number>>()
  readonly #meters = new Map<string, Meter>()
  readonly #internalUser: string | undefined

  /**
   * @param windowSize quota.window.num and quota.window.size.seconds
   * @param internalUser the inter-broker principal, which is exempt from quotas
   */
  constructor(clock: Pick<Clock, 'monotonicMs'>, windowSize: () => WindowSize, internalUser?: string) {
    this.#internalUser = internalUser
    this.#clock = clock
    this.#windowSize = windowSize
  }

  /** True if at least one quota is configured. Without quotas, the broker does not measure requests. */
  get isActive(): boolean {
    return this.#limits.size > 0
  }

  /** Replaces all quotas, but does not reset the measured rates. */
  update(entries: Iterable<QuotaEntry>): void {
    this.#limits.clear()
    for (const { entity, values } of entries) {
      const entityNameOfType = (type: string) => {
        const component = entity.find(({ entityType }) => entityType === type)
        return component === undefined ? null : (component.entityName ?? DEFAULT_ENTITY)
      }
      const ip = entityNameOfType('ip')
      this.#limits.set(
        ip === null ? limitKey(entityNameOfType('user'), entityNameOfType('client-id')) : ipKey(ip),
        values,
      )
    }
  }

  /** Adds `value` to the client's usage of the quota `name`. Returns the throttle time in milliseconds, or 0. */
  recordUsage(name: ClientQuotaName, client: QuotaClient, value: number): number {
    const quota = this.#resolveQuota(name, client)
    return quota === null ? 0 : this.#recordAndGetThrottleMs(`${name} ${quota.key}`, quota.perSecond, value)
  }

  /** Returns the maximum number of bytes that the client can fetch without being throttled. */
  maxFetchBytes(client: QuotaClient): number {
    const quota = this.#resolveQuota('consumer_byte_rate', client)
    if (quota === null) return Number.POSITIVE_INFINITY
    const { sampleCount, sampleMs } = this.#windowSize()
    return (quota.perSecond * (sampleCount - 1) * sampleMs) / SECOND_MS
  }

  /** Counts a new connection. Returns false if connections from this address exceed the quota. */
  tryAdmitConnection(address: string): boolean {
    const perSecond =
      this.#limits.get(ipKey(address))?.get('connection_creation_rate') ??
      this.#limits.get(ipKey(DEFAULT_ENTITY))?.get('connection_creation_rate')
    if (perSecond === undefined || this.#recordAndGetThrottleMs(`connection ${address}`, perSecond, 1) === 0)
      return true
    // Do not count a rejected connection. Otherwise, a client that keeps retrying would stay above the quota
    // forever.
    this.#recordAndGetThrottleMs(`connection ${address}`, perSecond, -1)
    return false
  }

  /**
   * Records a new connection for max.connection.creation.rate (KIP-612). Returns the throttle time in milliseconds, or
   * 0. Kafka delays accepting the connection. Loupe delays the first request of the connection instead, because Node.js
   * accepts connections automatically.
   */
  recordConnectionAndGetDelayMs(limitPerSecond: number): number {
    const { sampleCount, sampleMs } = this.#windowSize()
    return Math.min(sampleCount * sampleMs, this.#recordAndGetThrottleMs('connections', limitPerSecond, 1))
  }

  #recordAndGetThrottleMs(meterKey: string, limitPerSecond: number, value: number): number {
    const windowSize = this.#windowSize()
    const meter = this.#getOrCreateMeter(meterKey)
    meter.window.record(value, windowSize)
    const { sum, windowMs } = meter.window.total(windowSize)
    const allowedSum = (limitPerSecond * windowMs) / SECOND_MS
    // If the client pauses for this long, its average rate drops to the limit.
    meter.throttleMs = sum <= allowedSum ? 0 : Math.round(((sum - allowedSum) / limitPerSecond) * SECOND_MS)
    return meter.throttleMs
  }

  /**
   * The rate and the last throttle time of each measured client. `user` is empty if the quota is not per user, and
   * `clientId` is empty if the quota is not per client id.
   */
  usage(name: ClientQuotaName) {
    return [...this.#meters]
      .filter(([key]) => key.startsWith(`${name} `))
      .map(([key, { window, throttleMs }]) => {
        const [user = '', clientId = ''] = key.slice(name.length + 1).split('\0')
        const { sum, windowMs } = window.total(this.#windowSize())
        return {
          user,
          clientId,
          perSecond: (sum * SECOND_MS) / windowMs,
          throttleMs: sum === 0 ? 0 : throttleMs,
        }
      })
  }

  #getOrCreateMeter(key: string): Meter {
    const nowMs = this.#clock.monotonicMs()
    const existingMeter = this.#meters.get(key)
    const meter = existingMeter ?? { window: new RateWindow(this.#clock), lastUsedMs: nowMs, throttleMs: 0 }
    meter.lastUsedMs = nowMs
    this.#meters.delete(key)
    this.#meters.set(key, meter) // re-inserting marks the meter as most recently used
    const [oldestEntry] = this.#meters
    if (
      oldestEntry !== undefined &&
      (this.#meters.size > MAX_METERS || nowMs - oldestEntry[1].lastUsedMs > METER_MAX_IDLE_MS)
    )
      this.#meters.delete(oldestEntry[0])
    return meter
  }

  /**
   * Resolves the quota of a client. Uses the precedence of Kafka's DefaultQuotaCallback: the first matching quota wins.
   */
  #resolveQuota(name: ClientQuotaName, { user, clientId }: QuotaClient): ResolvedQuota | null {
    if (user === this.#internalUser) return null
    const userAndClientKey = `${user}\0${clientId}`
    const candidates = [
      [user, clientId, userAndClientKey],
      [user, DEFAULT_ENTITY, userAndClientKey],
      [user, null, user],
      [DEFAULT_ENTITY, clientId, userAndClientKey],
      [DEFAULT_ENTITY, DEFAULT_ENTITY, userAndClientKey],
      [DEFAULT_ENTITY, null, user],
      [null, clientId, `\0${clientId}`],
      [null, DEFAULT_ENTITY, `\0${clientId}`],
    ] as const
    for (const [entityUser, entityClientId, sharingKey] of candidates) {
      const perSecond = this.#limits.get(limitKey(entityUser, entityClientId))?.get(name)
      if (perSecond !== undefined) return { perSecond, key: sharingKey }
    }
    return null
  }
}

/** Represents the default entity. Real user names and client ids are assumed not to contain the NUL character. */
const DEFAULT_ENTITY = '\0'

function limitKey(user: string | null, clientId: string | null): string {
  return JSON.stringify([user, clientId])
}

function ipKey(address: string): string {
  return `ip ${address}`
}
