/** Failures that leave every broker up and every partition with a leader. */
import { type KafkaClient, KafkaError } from '#broker'
import type { AttentionItem } from '#contract/health'
import { plural } from '#contract/logic/format-number'
import { joinNames } from '#contract/logic/health/attention'

/** Longer than an election. */
const CONTROLLER_TIMEOUT_MS = 5_000

type Problem = Omit<AttentionItem, 'since'>

/** A cluster that refuses the question, as managed ones do, has no such problem. */
export async function findMissingController(client: KafkaClient, signal: AbortSignal): Promise<Problem[]> {
  const options = { timeoutMs: CONTROLLER_TIMEOUT_MS, signal }
  try {
    await client.admin.findController(options)
    return []
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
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
export async function findUnwritablePartitions(client: KafkaClient, signal: AbortSignal): Promise<Problem[]> {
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
  if (topics.length === 0) return []
  const results = await client.admin.describeConfigs(
    topics.map((name) => ({ type: 'topic', name })),
    { signal },
  )
  const minimums = new Map(
    results.map(({ configs, error }, index) => {
      if (error !== null) throw error
      return [topics[index], Number(configs.find(({ name }) => name === 'min.insync.replicas')?.value)]
    }),
  )
  const names = shrunkPartitions
    .filter(({ topic, inSyncCount }) => inSyncCount < (minimums.get(topic) ?? 1))
    .map(({ topic, partition }) => `${topic}-${partition}`)
  if (names.length === 0) return []
  return [
    {
      id: 'min-isr',
      tone: 'bad',
      title: `${plural(names.length, 'partition is', 'partitions are')} below min.insync.replicas`,
      reason: `Writes with acks=all fail: ${joinNames(names)}`,
      destination: { page: 'partitions' },
    },
  ]
}
