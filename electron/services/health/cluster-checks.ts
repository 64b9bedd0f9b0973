/** Failures that leave every broker up and every partition with a leader. */

import { KafkaError } from '#broker'
import { describeError } from '#broker/base/logger'
import type { AttentionItem } from '#contract/health'
import { joinNames } from '#contract/logic/health/attention'
import { plural } from '#contract/logic/text/format-number'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import { isRefusal } from '../shared/rights/refusals.ts'
import { asSentence } from '../shared/runtime/sentence.ts'

/** Longer than an election. */
const CONTROLLER_TIMEOUT_MS = 5_000

type Problem = Omit<AttentionItem, 'since'>

export interface Findings {
  readonly items: readonly Problem[]
  readonly gaps?: readonly string[]
}

/** A cluster that lacks the question, as managed ones do, has no such problem. Rejects if the login may not ask. */
export async function findMissingController(client: ClusterView, signal: AbortSignal): Promise<Problem[]> {
  const options = { timeoutMs: CONTROLLER_TIMEOUT_MS, signal }
  try {
    await client.admin.findController(options)
    return []
  } catch (error) {
    if (!(error instanceof KafkaError) || isRefusal(error)) throw error
    if (!error.isRetriable) return []
  }
  // The check of the brokers reports a cluster that does not answer at all.
  if ((await client.metadata({ ...options, topics: [], fresh: true }).catch(() => null)) === null) return []
  return [
    {
      id: 'controllers',
      tone: 'bad',
      title: 'No controller answers',
      reason: 'Topics cannot be created or changed, and no leaders are elected',
      destination: { page: 'brokers' },
    },
  ]
}

/** Leaves out the partitions of a broker that is down, which is reported itself. */
export async function findUnwritablePartitions(client: ClusterView, signal: AbortSignal): Promise<Findings> {
  // The check of the brokers reports this failure.
  const metadata = await client.metadata({ signal }).catch(() => null)
  const liveIds = new Set(metadata?.brokers.map(({ brokerId }) => brokerId))
  const shrunkPartitions = [...(metadata?.topics ?? [])].flatMap(([topic, { partitions }]) =>
    partitions
      .filter(
        ({ replicas, inSyncReplicas }) =>
          inSyncReplicas.length < replicas.length && replicas.every((id) => liveIds.has(id)),
      )
      .map(({ partition, inSyncReplicas }) => ({ topic, partition, inSyncCount: inSyncReplicas.length })),
  )
  const topics = [...new Set(shrunkPartitions.map(({ topic }) => topic))]
  if (topics.length === 0) return { items: [] }
  const results = await client.admin.describeConfigs(
    topics.map((name) => ({ type: 'topic', name, keys: ['min.insync.replicas'], omitsDetails: true })),
    { signal },
  )
  const minimums = new Map(
    results.map(({ name, configs }) => [
      name,
      Number(configs.find((each) => each.name === 'min.insync.replicas')?.value),
    ]),
  )
  const failures = results.filter(({ error }) => error !== null)
  const gaps = failures
    .slice(0, 1)
    .map(
      ({ error }) =>
        `In-sync replicas were not checked for ${joinNames(failures.map(({ name }) => name))}: ${asSentence(describeError(error))}`,
    )
  const names = shrunkPartitions
    .filter(({ topic, inSyncCount }) => inSyncCount < (minimums.get(topic) ?? 1))
    .map(({ topic, partition }) => `${topic}-${partition}`)
  if (names.length === 0) return { items: [], gaps }
  const title = `${plural(names.length, 'partition is', 'partitions are')} below min.insync.replicas`
  const reason = `Writes with acks=all fail: ${joinNames(names)}`
  return { items: [{ id: 'min-isr', tone: 'bad', title, reason, destination: { page: 'partitions' } }], gaps }
}

/** Names what the checks of brokers, partitions and groups miss, because Kafka hides it from the login. */
export async function findUnchecked(client: ClusterView, signal: AbortSignal): Promise<Findings> {
  if (client.link === null) return { items: [] }
  const [hidden, operations] = await Promise.all([
    client.findGaps(['topics', 'groups'], signal),
    client.rights.readClusterOperations(signal),
  ])
  const gaps = hidden.map(({ subject, reason }) => `Other ${subject} were not checked: ${reason}`)
  if (operations?.includes('DESCRIBE') === false)
    gaps.push(
      'Disks were not checked: The user of this connection needs the operation Describe on the cluster.',
    )
  return { items: [], gaps }
}
