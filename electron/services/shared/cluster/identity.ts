/** Tells an object of a cluster from a later one with the same name. */
import type { KafkaClient, TopicMetadata } from '#broker'
import type { Identity } from '#contract/values'

export const CLUSTER_KEY = 'cluster'

export const toTopicKey = (topic: string) => `topic ${topic}`

/** Returns a function that gives the identity of the cluster and of some of these topics. Old clusters have no ids. */
export async function readIdentities(client: KafkaClient, names: readonly string[], signal: AbortSignal) {
  const { clusterId, topics } = await client.metadata({ topics: [...new Set(names)], fresh: true, signal })
  return (selectedNames: readonly string[] = names): Identity =>
    Object.fromEntries(
      [
        [CLUSTER_KEY, clusterId] as const,
        ...selectedNames.map((name) => [toTopicKey(name), topics.get(name)?.topicId] as const),
      ].flatMap(([key, id]) => (typeof id === 'string' ? [[key, id]] : [])),
    )
}

/** Says which object has another id than expected, or returns null. A missing object is left to the change itself. */
export function findReplacement(expected: Identity | undefined, current: Identity): string | null {
  const [key, id] = Object.entries(expected ?? {}).find(([name, was]) => (current[name] ?? was) !== was) ?? []
  return key === undefined
    ? null
    : `The ${key} is not the one that Loupe saw before: its id was ${id}, and is now ${current[key]}.`
}

/**
 * Returns a topic, or null if it does not exist or has another id than `identity` says.
 * @throws KafkaError if the cluster does not tell.
 */
export async function readSameTopic(
  client: KafkaClient,
  name: string,
  { identity, signal }: { readonly identity?: Identity | undefined; readonly signal: AbortSignal },
): Promise<TopicMetadata | null> {
  const topic = (await client.metadata({ topics: [name], fresh: true, signal })).topics.get(name)
  if (topic === undefined || topic.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return null
  if (topic.error !== null) throw topic.error
  return (identity?.[toTopicKey(name)] ?? topic.topicId) === topic.topicId ? topic : null
}
