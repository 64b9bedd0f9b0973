/** Failures that leave every broker up and every partition with a leader. */

import { type Clock, describeError } from '#broker/base'
import { describeKafkaLack } from '#broker/client'
import { asSentence, formatNames, plural } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { advice, type Caveat, incomplete, toFailureCaveat } from '#contract/caveat'
import type { AttentionItem } from '#contract/kafka/health'
import { REASSIGNMENT_ID } from '#logic/health/attention'
import { type ClusterView, readController } from '../../engines/cluster/index.ts'

/** The first request finds a healthy controller. Both together last longer than an election. */
const CONTROLLER_TIMEOUTS_MS = [1_500, 2_500] as const

/** The request waits for the controller. */
const REASSIGNMENTS_TIMEOUT_MS = 2_000

type Problem = Omit<AttentionItem, 'since'>

export interface Findings {
  readonly items: readonly Problem[]
  readonly caveats?: readonly Caveat[]
}

/**
 * A timeout alone proves nothing. The controller is missing only if two connections get no answer from it, while the brokers
 * answer other requests before and after the second wait. A cluster that lacks the request, as managed ones do, has no such
 * problem. Rejects if the login may not ask.
 */
export async function findMissingController(
  client: ClusterView,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Problem[]> {
  let isProven = false
  for (const timeoutMs of CONTROLLER_TIMEOUTS_MS) {
    const silentCount = client.silentBrokers.length
    const { refusal, isUnanswered } = await readController(client, { clock, signal, timeoutMs })
    if (refusal) throw refusal
    if (!isUnanswered) return []
    const startedAtMs = clock.monotonicMs()
    // The check of the brokers reports a cluster that does not answer at all.
    if ((await client.metadata({ signal, topics: [], fresh: true }).catch(() => null)) === null) return []
    // A local cluster has no link that could fail, and its metadata request can wait behind the unanswered one.
    const { link } = client
    const isLinkFine =
      !link || clock.monotonicMs() - startedAtMs < timeoutMs / 2 + 2 * (link.roundTripMs ?? 0)
    await client.waitForBrokerChecks(signal)
    isProven = isLinkFine && client.silentBrokers.length === silentCount
  }
  if (!isProven) throw new KafkaError('REQUEST_TIMED_OUT', 'A broker or the network failed during the check')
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

/** Leaves out the partitions without a leader, which are reported themselves. */
export async function findUnwritablePartitions(client: ClusterView, signal: AbortSignal): Promise<Findings> {
  // The check of the brokers reports this failure.
  const metadata = await client.metadata({ signal }).catch(() => null)
  const shrunkPartitions = [...(metadata?.topics ?? [])].flatMap(([topic, { partitions }]) =>
    partitions
      .filter(
        ({ leaderId, replicas, inSyncReplicas }) => leaderId >= 0 && inSyncReplicas.length < replicas.length,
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
  const failedNames = failures.map(({ name }) => name)
  const caveats = failures
    .slice(0, 1)
    .map(({ error }) =>
      toFailureCaveat(
        error,
        `In-sync replicas were not checked for ${formatNames(failedNames)}: ${asSentence(describeError(error))}`,
      ),
    )
  const names = shrunkPartitions
    .filter(({ topic, inSyncCount }) => inSyncCount < (minimums.get(topic) ?? 1))
    .map(({ topic, partition }) => `${topic}-${partition}`)
  if (names.length === 0) return { items: [], caveats }
  const title = `${plural(names.length, 'partition is', 'partitions are')} below min.insync.replicas`
  const reason = `Writes with acks=all fail: ${formatNames(names, { maxCount: 2 })}`
  return {
    items: [{ id: 'min-isr', tone: 'bad', title, reason, destination: { page: 'partitions' } }],
    caveats,
  }
}

/** Returns a problem only if each replica that is out of sync on a running broker is one that a reassignment adds. */
export async function findReassignments(client: ClusterView, signal: AbortSignal): Promise<Findings> {
  // The check of the brokers reports this failure.
  const metadata = await client.metadata({ signal }).catch(() => null)
  const liveIds = new Set(metadata?.brokers.map(({ brokerId }) => brokerId))
  const replicas = [...(metadata?.topics ?? [])].flatMap(([topic, { partitions }]) =>
    partitions.flatMap(({ partition, replicas, inSyncReplicas }) =>
      replicas
        .filter((id) => liveIds.has(id) && !inSyncReplicas.includes(id))
        .map((id) => ({ name: `${topic}-${partition}`, id })),
    ),
  )
  if (replicas.length === 0) return { items: [] }
  // Without the answer, the replicas are still reported as out of sync.
  const moves = await client.admin
    .listReassignments({ signal: AbortSignal.any([signal, AbortSignal.timeout(REASSIGNMENTS_TIMEOUT_MS)]) })
    .catch(() => [])
  const addedIds = new Map(moves.map((move) => [`${move.topic}-${move.partition}`, move.addingReplicas]))
  if (!replicas.every(({ name, id }) => addedIds.get(name)?.includes(id))) return { items: [] }
  const names = [...new Set(replicas.map(({ name }) => name))]
  const title = `${plural(names.length, 'partition is', 'partitions are')} being reassigned`
  const reason = `The new replicas are not in sync yet: ${formatNames(
    replicas.map(({ name, id }) => `${name} on broker ${id}`),
    { maxCount: 2 },
  )}`
  return {
    items: [{ id: REASSIGNMENT_ID, tone: 'notice', title, reason, destination: { page: 'partitions' } }],
  }
}

/** Names what the checks of brokers, partitions and groups miss, because Kafka hides it from the login. */
export async function findUnchecked(client: ClusterView, signal: AbortSignal): Promise<Findings> {
  if (client.link === null) return { items: [] }
  const [hidden, operations] = await Promise.all([
    client.findHidden(['topics', 'groups'], signal),
    client.rights.readClusterOperations(signal),
  ])
  const caveats = hidden.map(
    (caveat): Caveat => ({
      ...caveat,
      message: `Other ${caveat.subject} were not checked: ${caveat.message}`,
    }),
  )
  if (operations?.includes('DESCRIBE') === false)
    caveats.push(
      incomplete(
        'hidden',
        'Disks were not checked: The user of this connection needs the Describe permission on the cluster.',
        { subject: 'sizes' },
      ),
    )
  else if (!(await client.hasAbility('diskSizes', { signal })))
    caveats.push(advice(`Disks were not checked: ${describeKafkaLack('diskSizes')}.`, 'unsupported'))
  return { items: [], caveats }
}
