import { describeError, waitUntilSolved } from '#broker/base'
import { type KafkaClient, type TopicMetadata, type TopicPartition, throwFirstError } from '#broker/client'
import type { ClusterServices, WaitOptions } from '#broker/launch'
import { KafkaError } from '#broker/protocol'
import type { BrokerTask, LocalCluster, TaskResult } from '#broker/server'
import { systemClock } from '#broker/system'
import { AppError } from '#contract/errors'
import type { ClusterContext } from '../cli/read-cluster.ts'
import type { StartCopy } from '../standalone/start-copy.ts'

export const DEFAULT_TIMEOUT_MS = 30_000
/** How long a check can run beyond the timeout.  */
const CHECK_GRACE_MS = 5_000
const MIN_PAUSE_MS = 5
const MAX_PAUSE_MS = 100

/** A cluster as the test control reaches it. */
export interface TestCluster {
  readonly cluster: LocalCluster
  readonly services: ClusterServices
  /** Creates the connectors and queries of the configuration files again. */
  readonly applyFiles: () => Promise<unknown>
  /** The exact copy that the cluster has started from. */
  readonly copy?: StartCopy | undefined
  readonly kafka: KafkaClient
  /** The app's services, which decode and encode. They start at the first call. */
  readonly reachApp: (signal?: AbortSignal) => Promise<ClusterContext>
}

/** Repeats `check` until it returns null instead of a sentence about what it sees. @throws AppError with code `timeout`. */
export async function waitFor(
  goal: string,
  { timeoutMs = DEFAULT_TIMEOUT_MS, signal, hint = '' }: WaitOptions & { readonly hint?: string },
  check: (signal: AbortSignal) => Promise<string | null>,
): Promise<void> {
  const limit = AbortSignal.timeout(timeoutMs + CHECK_GRACE_MS)
  const checkSignal = signal === undefined ? limit : AbortSignal.any([signal, limit])
  const look = () =>
    check(checkSignal).catch((error: unknown) => {
      signal?.throwIfAborted()
      if (limit.aborted) return 'The cluster does not answer.'
      if (error instanceof KafkaError || (error instanceof AppError && error.code !== 'invalid-input'))
        return describeError(error)
      throw error
    })
  const pauses = { intervalMs: MIN_PAUSE_MS, maxIntervalMs: MAX_PAUSE_MS }
  const sight = await waitUntilSolved(look, { clock: systemClock, timeoutMs, signal, ...pauses })
  if (sight !== null)
    throw new AppError('timeout', `Waited ${timeoutMs} ms for ${goal}. ${sight}${hint && ` ${hint}`}`)
}

/** Runs a task on the brokers that run. */
export async function runOnBrokers({ brokers }: LocalCluster, task: BrokerTask): Promise<TaskResult> {
  const results = await Promise.all(
    brokers.filter(({ state }) => state === 'running').map((broker) => broker.runTask(task)),
  )
  return {
    problems: results.flatMap(({ problems }) => problems),
    readers: results.flatMap(({ readers }) => readers),
    members: results.flatMap(({ members = [] }) => members),
    lookups: results.flatMap(({ lookups = [] }) => lookups),
    sharePartitions: results.flatMap(({ sharePartitions = [] }) => sharePartitions),
  }
}

export async function readOffsets(
  { admin }: KafkaClient,
  partitions: readonly TopicPartition[],
  {
    end,
    ...options
  }: { readonly end: 'first' | 'last' } & NonNullable<Parameters<KafkaClient['admin']['listOffsets']>[1]>,
) {
  const timestampMs = end === 'first' ? -2 : -1
  return throwFirstError(
    await admin.listOffsets(
      partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs })),
      options,
    ),
  )
}

export function listPartitions(topics: readonly TopicMetadata[]): TopicPartition[] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({ topic: name, partition })),
  )
}
