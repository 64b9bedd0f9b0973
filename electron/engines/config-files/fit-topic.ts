/** Makes a topic of a large cluster possible on a local one. */
import { topicConfigs } from '#broker/server'
import type { TopicState } from './cluster-state.ts'

/** Each note is a sentence without the name of the topic, so that equal notes can be merged. */
export function fitTopic(
  topic: TopicState,
  { brokerCount, dropsUnknown }: { readonly brokerCount: number; readonly dropsUnknown: boolean },
): { topic: TopicState; notes: string[] } {
  const notes: string[] = []
  const limit = (name: string, count: number) => {
    if (count > brokerCount) notes.push(`${name} is lowered to ${brokerCount}, the number of brokers.`)
    return Math.min(count, brokerCount)
  }
  const replicationFactor =
    topic.replicationFactor && limit('The replication factor', topic.replicationFactor)
  const configs: Record<string, string> = {}
  for (const [name, value] of Object.entries(topic.configs)) {
    if (name.startsWith('confluent.') || (dropsUnknown && !topicConfigs.has(name)))
      notes.push(`The topic config ${name} is left out.`)
    else
      configs[name] =
        name === 'min.insync.replicas' && /^\d+$/.test(value) ? String(limit(name, Number(value))) : value
  }
  if (replicationFactor && Number(configs['min.insync.replicas']) > replicationFactor) {
    notes.push(`min.insync.replicas is lowered to ${replicationFactor}, the replication factor.`)
    configs['min.insync.replicas'] = String(replicationFactor)
  }
  return { topic: { partitionCount: topic.partitionCount, replicationFactor, configs }, notes }
}
