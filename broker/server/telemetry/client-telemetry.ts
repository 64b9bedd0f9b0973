/**
 * Client metrics subscriptions (KIP-714). Decides which metrics each client instance must push and how often.
 * Validates the pushed metrics and keeps the latest values of each client.
 */

import { BoundedCache, type Clock, MIB } from '../../base/index.ts'
import {
  compressionIdByName,
  compressionNameById,
  crc32c,
  decompress,
  KafkaError,
  type Uuid,
  ZERO_UUID,
} from '../../protocol/index.ts'
import {
  type ClientAttribute,
  DEFAULT_PUSH_INTERVAL_MS,
  parseMatchConditions,
} from '../config/client-metrics-configs.ts'
import { listItems } from '../config/definition.ts'
import type { ConfigValues } from '../config/resolve.ts'
import { readOtlpValues } from './otlp-values.ts'

/**
 * Size of the LRU cache of client instances.
 */
const MAX_INSTANCES = 16_384

/**
 * A client attribute that is longer than this limit never matches a subscription pattern. This bounds the time spent in
 * regular expressions.
 */
const MAX_ATTRIBUTE_CHARS = 256

/** Maximum number of clients whose values are kept. The client with the oldest push is removed first. */
const MAX_REPORTING_CLIENTS = 500

/** Maximum size of a push after decompression, in bytes. */
const MAX_DECOMPRESSED_BYTES = 16 * MIB

/** Compression types that clients can use, in order of preference. */
const ACCEPTED_COMPRESSIONS = (['zstd', 'lz4', 'gzip', 'snappy'] as const).map(compressionIdByName)

const ALL_METRICS = '*'

/** The attributes of a client's connection. */
export interface TelemetryClient {
  readonly clientId: string
  readonly softwareName: string
  readonly softwareVersion: string
  readonly sourceAddress: string
  readonly sourcePort: number
}

/** The metrics that a client instance must push. */
export interface TelemetrySubscription {
  readonly clientInstanceId: Uuid
  readonly subscriptionId: number
  readonly acceptedCompressionTypes: readonly number[]
  readonly pushIntervalMs: number
  readonly telemetryMaxBytes: number
  readonly deltaTemporality: boolean
  readonly requestedMetrics: readonly string[]
}

/** A PushTelemetry request. */
export interface TelemetryPush {
  readonly clientInstanceId: Uuid
  readonly subscriptionId: number
  readonly terminating: boolean
  readonly compressionType: number
  readonly metrics: Buffer
}

interface ClientReport {
  readonly clientId: string
  readonly values: ReadonlyMap<string, number>
  readonly expiresAtMs: number
}

interface ClientInstance {
  subscriptionId: number
  pushIntervalMs: number
  lastSubscribeAtMs: number
  lastPushAtMs: number
  isTerminating: boolean
  /**
   * True after a push with an outdated subscription id or an unknown compression type. The client can then request its
   * subscription again before the end of the push interval.
   */
  canResubscribeEarly: boolean
}

/** The dependencies of `ClientTelemetry`, including the configured subscriptions and the size limit. */
export interface ClientTelemetryOptions {
  readonly clock: Pick<Clock, 'monotonicMs'>
  readonly newId: () => Uuid
  /** Configs of all client metrics subscriptions. */
  readonly subscriptions: () => readonly ConfigValues[]
  /** telemetry.max.bytes */
  readonly maxBytes: () => number
}

/** Assigns telemetry subscriptions to clients, and receives the metrics that they push. */
export class ClientTelemetry {
  readonly #options: ClientTelemetryOptions
  readonly #instances = new BoundedCache<Uuid, ClientInstance>(MAX_INSTANCES)
  readonly #reports = new BoundedCache<Uuid, ClientReport>(MAX_REPORTING_CLIENTS)

  constructor(options: ClientTelemetryOptions) {
    this.#options = options
  }

  /**
   * Handles GetTelemetrySubscriptions. If `clientInstanceId` is the zero UUID, assigns a new id. @throws KafkaError
   * THROTTLING_QUOTA_EXCEEDED if the client repeats the request before the end of the push interval.
   */
  subscribe(clientInstanceId: Uuid, client: TelemetryClient): TelemetrySubscription {
    const id = clientInstanceId === ZERO_UUID ? this.#options.newId() : clientInstanceId
    const nowMs = this.#options.clock.monotonicMs()
    const instance = this.#instances.get(id)
    const subscription = this.#combinedSubscription(id, client)
    if (
      instance !== undefined &&
      !instance.canResubscribeEarly &&
      !this.#hasIntervalElapsed(instance, nowMs)
    ) {
      throw new KafkaError(
        'THROTTLING_QUOTA_EXCEEDED',
        'The client must wait until the end of the push interval',
      )
    }
    this.#instances.set(id, {
      subscriptionId: subscription.subscriptionId,
      pushIntervalMs: subscription.pushIntervalMs,
      lastSubscribeAtMs:
        instance === undefined || this.#hasIntervalElapsed(instance, nowMs)
          ? nowMs
          : instance.lastSubscribeAtMs,
      lastPushAtMs: instance?.lastPushAtMs ?? Number.NEGATIVE_INFINITY,
      isTerminating: instance?.isTerminating ?? false,
      canResubscribeEarly: false,
    })
    return {
      ...subscription,
      clientInstanceId: id,
      acceptedCompressionTypes: ACCEPTED_COMPRESSIONS,
      telemetryMaxBytes: this.#options.maxBytes(),
      deltaTemporality: true,
    }
  }

  /**
   * Validates a PushTelemetry request and stores its metric values.
   * @throws KafkaError INVALID_REQUEST if the id is missing or the client has already sent its terminating push,
   * UNKNOWN_SUBSCRIPTION_ID if the subscription has changed, THROTTLING_QUOTA_EXCEEDED, TELEMETRY_TOO_LARGE,
   * UNSUPPORTED_COMPRESSION_TYPE, INVALID_RECORD.
   */
  push(request: TelemetryPush, client: TelemetryClient): void {
    const id = request.clientInstanceId
    if (id === ZERO_UUID) throw new KafkaError('INVALID_REQUEST', 'The push has no client instance id')
    const nowMs = this.#options.clock.monotonicMs()
    const subscription = this.#combinedSubscription(id, client)
    const instance: ClientInstance = this.#instances.get(id) ?? {
      ...subscription,
      lastSubscribeAtMs: Number.NEGATIVE_INFINITY,
      lastPushAtMs: Number.NEGATIVE_INFINITY,
      isTerminating: false,
      canResubscribeEarly: false,
    }
    this.#instances.set(id, instance)
    const wasTerminating = instance.isTerminating
    instance.isTerminating = request.terminating
    instance.canResubscribeEarly = false
    if (wasTerminating) throw new KafkaError('INVALID_REQUEST', 'The client has already sent its last push')
    // A terminating client may send its final push without waiting for the interval.
    const isDue =
      instance.lastSubscribeAtMs > instance.lastPushAtMs ||
      nowMs - instance.lastPushAtMs >= instance.pushIntervalMs
    if (!request.terminating && !isDue) {
      throw new KafkaError(
        'THROTTLING_QUOTA_EXCEEDED',
        'The client must wait until the end of the push interval',
      )
    }
    if (isDue) instance.lastPushAtMs = nowMs
    if (request.subscriptionId !== subscription.subscriptionId) {
      instance.canResubscribeEarly = true
      throw new KafkaError('UNKNOWN_SUBSCRIPTION_ID', `Subscription ${request.subscriptionId} is out of date`)
    }
    const compression = compressionNameById(request.compressionType)
    if (compression === null) {
      instance.canResubscribeEarly = true
      throw new KafkaError(
        'UNSUPPORTED_COMPRESSION_TYPE',
        `Unknown compression type ${request.compressionType}`,
      )
    }
    if (request.metrics.length > this.#options.maxBytes()) {
      throw new KafkaError('TELEMETRY_TOO_LARGE', `The push is too large: ${request.metrics.length} bytes`)
    }
    try {
      const isEmpty = request.metrics.length === 0
      const values = readOtlpValues(
        isEmpty ? request.metrics : decompress(compression, request.metrics, MAX_DECOMPRESSED_BYTES),
      )
      this.#reports.delete(id)
      const clientId = client.clientId.slice(0, MAX_ATTRIBUTE_CHARS)
      if (!request.terminating)
        this.#reports.set(id, { clientId, values, expiresAtMs: nowMs + 3 * instance.pushIntervalMs })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      throw new KafkaError('INVALID_RECORD', 'The metrics cannot be decompressed', { cause: error })
    }
  }

  /**
   * Returns the most recently pushed metric values of each client. Clients that have not pushed for three push
   * intervals are omitted.
   */
  latestValues() {
    const nowMs = this.#options.clock.monotonicMs()
    return [...this.#reports]
      .filter(([, { expiresAtMs }]) => nowMs < expiresAtMs)
      .map(
        ([id, { clientId, values }]) =>
          [{ 'client-id': clientId, 'client-instance-id': id }, values] as const,
      )
  }

  #hasIntervalElapsed(instance: ClientInstance, nowMs: number): boolean {
    return nowMs - Math.max(instance.lastSubscribeAtMs, instance.lastPushAtMs) >= instance.pushIntervalMs
  }

  /**
   * Merges all subscriptions that match the client. The result has the union of their metrics and their shortest
   * interval.
   */
  #combinedSubscription(id: Uuid, client: TelemetryClient) {
    const metrics = new Set<string>()
    let pushIntervalMs = DEFAULT_PUSH_INTERVAL_MS
    let hasMatch = false
    for (const configs of this.#options.subscriptions()) {
      if (!matchesClient(configs.get('match') ?? '', { id, client })) continue
      const intervalMs = Number(configs.get('interval.ms') ?? DEFAULT_PUSH_INTERVAL_MS)
      pushIntervalMs = hasMatch ? Math.min(pushIntervalMs, intervalMs) : intervalMs
      hasMatch = true
      for (const name of listItems(configs.get('metrics') ?? '')) metrics.add(name)
    }
    const requestedMetrics = metrics.has(ALL_METRICS) ? [ALL_METRICS] : [...metrics].sort()
    const subscriptionId = crc32c(Buffer.from(`${id}/${pushIntervalMs}/${requestedMetrics.join(',')}`)) | 0
    return { requestedMetrics, pushIntervalMs, subscriptionId }
  }
}

function matchesClient(
  matchConfig: string,
  clientInfo: { readonly id: Uuid; readonly client: TelemetryClient },
): boolean {
  const { id, client } = clientInfo
  const valueByAttribute: Readonly<Record<ClientAttribute, string>> = {
    client_instance_id: id,
    client_id: client.clientId,
    client_software_name: client.softwareName,
    client_software_version: client.softwareVersion,
    client_source_address: client.sourceAddress,
    client_source_port: String(client.sourcePort),
  }
  return (parseMatchConditions(matchConfig) ?? []).every(({ attribute, pattern }) => {
    const value = valueByAttribute[attribute]
    return value.length <= MAX_ATTRIBUTE_CHARS && pattern.testExact(value)
  })
}
