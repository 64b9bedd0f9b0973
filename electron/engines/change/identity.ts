/** Tells an object of a cluster from a later one with the same name. */
import type { KafkaClient, TopicMetadata } from '#broker/client'
import type { Identity } from '#contract/values'

export const CLUSTER_KEY = 'cluster'

/** These services have no id, so the origins of their URLs stand for it, with spaces between them. */
export const REGISTRY_KEY = 'schema registry'
export const CONNECT_KEY = 'Connect cluster'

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
  const isAddress = (name: string) => name === REGISTRY_KEY || name === CONNECT_KEY
  // A list of equal servers can gain or lose one.
  const isSame = (name: string, was: string, now = was) =>
    isAddress(name) ? was.split(' ').some((origin) => now.split(' ').includes(origin)) : was === now
  const [key, id] =
    Object.entries(expected ?? {}).find(([name, was]) => !isSame(name, was, current[name])) ?? []
  return key === undefined
    ? null
    : `The ${key} is not the one that Loupe saw before: its ${isAddress(key) ? 'address' : 'id'} was ${id}, and is now ${current[key]}.`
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
