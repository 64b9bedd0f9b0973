/** Lets work that takes long wait for a remote cluster whose link has dropped, or whose broker restarts. */

import { backoffMs, delay, MINUTE_MS } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import { type ClusterMetadata, type KafkaClient, SilentBrokerError } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'

/** Long enough for a broker to restart, or for a VPN to reconnect. */
export const MAX_CLUSTER_OUTAGE_MS = 2 * MINUTE_MS
/** A cluster or broker that was silent for longer before the work failed is not restarting: its address is wrong or blocked, or the VPN is off. */
const MAX_PRIOR_SILENCE_MS = MINUTE_MS
/** Such a cluster gets only a second chance. */
const SECOND_CHANCE_MS = 500
const BACKOFF = { firstMs: 250, maxMs: 3_000 }

const OUTAGE_ERRORS =
  /^(NETWORK_EXCEPTION|REQUEST_TIMED_OUT|(BROKER|LEADER|COORDINATOR)_NOT_AVAILABLE|NOT_LEADER_OR_FOLLOWER|NOT_COORDINATOR|COORDINATOR_LOAD_IN_PROGRESS|(FENCED|UNKNOWN)_LEADER_EPOCH)$/

type PacedClient = Partial<Pick<KafkaClient, 'linkPace'>>

/** The methods that find the offsets to read. */
export interface OffsetSource extends Pick<KafkaClient, 'metadata'>, PacedClient {
  readonly admin: Pick<KafkaClient['admin'], 'listOffsets' | 'listGroupOffsets'>
}

/** Returns true if this failure is an outage that has not yet lasted too long. Never for a local cluster. */
export function shouldWaitFor(
  client: PacedClient,
  { error, failingForMs }: { readonly error: unknown; readonly failingForMs: number },
): boolean {
  return (
    mayPassSoon(error, failingForMs) &&
    failingForMs < MAX_CLUSTER_OUTAGE_MS &&
    isExpectedBack(client, failingForMs)
  )
}

interface OutageOptions {
  readonly signal: AbortSignal
  readonly maxMs?: number
  readonly runtime?: Pick<Runtime, 'clock' | 'random'>
}

/** The waiting of one phase of some work. All its reads share one time limit, which starts with the first failure. */
export class Outage {
  readonly #listClients: () => readonly PacedClient[]
  readonly #options: Required<OutageOptions>
  #startMs: number | null = null

  /** `listClients` is called after each failure, and returns the clients that may have caused it. */
  constructor(listClients: () => readonly PacedClient[], options: OutageOptions) {
    this.#listClients = listClients
    this.#options = { maxMs: MAX_CLUSTER_OUTAGE_MS, runtime: systemRuntime, ...options }
  }

  get hasBegun(): boolean {
    return this.#startMs !== null
  }

  /** Repeats `read` while it, or one of the errors in its result, shows an outage. Then passes its outcome on. */
  async outlast<Result>(
    read: () => Promise<Result>,
    listErrors: (result: Result) => readonly unknown[] = () => [],
  ): Promise<Result> {
    for (let retryIndex = 0; ; retryIndex += 1) {
      try {
        const result = await read()
        if (!(listErrors(result).some((error) => this.#mayPass(error)) && this.#hasTimeLeft())) return result
      } catch (error) {
        // A broker that has just come back can still lack its partitions.
        const isAftermath = this.hasBegun && error instanceof AppError && error.isRetriable
        if (!((this.#mayPass(error) || isAftermath) && this.#hasTimeLeft())) throw error
      }
      const { runtime, signal } = this.#options
      await delay(runtime.clock, backoffMs(BACKOFF, retryIndex, runtime.random), signal)
    }
  }

  /** Work with a longer limit, such as a copy, runs unattended and also waits for a broker that has been silent for long. */
  #mayPass(error: unknown): boolean {
    const { runtime, maxMs } = this.#options
    if (maxMs > MAX_CLUSTER_OUTAGE_MS) return isOutageError(error)
    return mayPassSoon(error, this.#startMs === null ? 0 : runtime.clock.monotonicMs() - this.#startMs)
  }

  #hasTimeLeft(): boolean {
    const { runtime, maxMs } = this.#options
    const nowMs = runtime.clock.monotonicMs()
    this.#startMs ??= nowMs
    const failingForMs = nowMs - this.#startMs
    const clients = failingForMs < maxMs ? this.#listClients() : []
    return clients.length > 0 && clients.every((client) => isExpectedBack(client, failingForMs))
  }
}

/**
 * Returns a source that waits for one outage. A partition that has no leader from the start is reported at once,
 * because it can stay so for hours.
 */
export function outlastOutage(client: OffsetSource, options: OutageOptions): OffsetSource {
  const outage = new Outage(() => [client], options)
  const listErrors = (results: readonly { readonly error: unknown }[]) => results.map(({ error }) => error)
  const listLeaderErrors = ({ topics }: ClusterMetadata) =>
    [...topics.values()].some(({ partitions }) => partitions.some(({ leaderId }) => leaderId < 0))
      ? [new KafkaError('LEADER_NOT_AVAILABLE')]
      : []
  return {
    metadata: (query) =>
      outage.outlast(
        () => client.metadata(outage.hasBegun ? { ...query, fresh: true } : query),
        (metadata) => (outage.hasBegun && query?.topics !== undefined ? listLeaderErrors(metadata) : []),
      ),
    admin: {
      listOffsets: (...args) => outage.outlast(() => client.admin.listOffsets(...args), listErrors),
      listGroupOffsets: (...args) => outage.outlast(() => client.admin.listGroupOffsets(...args), listErrors),
    },
  }
}

function isOutageError(error: unknown): boolean {
  if (error instanceof AppError) return OUTAGE_ERRORS.test(String(error.detail['kafkaError']))
  return error instanceof KafkaError && OUTAGE_ERRORS.test(error.errorName)
}

function mayPassSoon(error: unknown, failingForMs: number): boolean {
  if (error instanceof SilentBrokerError) return error.silenceMs - failingForMs < MAX_PRIOR_SILENCE_MS
  return isOutageError(error)
}

function isExpectedBack({ linkPace }: PacedClient, failingForMs: number): boolean {
  if (!linkPace) return false
  return failingForMs < SECOND_CHANCE_MS || linkPace.silenceMs - failingForMs < MAX_PRIOR_SILENCE_MS
}
