/** What the cluster knows about a sink that does not exist yet. Each function asks nothing for a config without topics. */
import type { KafkaClient } from '../../../client/index.ts'
import type { TopicKinds } from '../checks/complete-config.ts'
import { type Config, splitList } from '../settings.ts'
import { sinkGroupId } from '../tasks/sink-task.ts'

/** Connectors can also be managed while no broker answers. */
const CALL_OPTIONS = { timeoutMs: 10_000 }
const TOPIC_NAME = /^[\w.-]{1,249}$/

/** True if the sink's group has offsets for its topics. A group that the config names is the user's choice. @throws KafkaError. */
export async function hasGroupOffsets(client: KafkaClient, config: Config): Promise<boolean> {
  const topics = splitList(config['topics'])
  if ((topics.length === 0 && !config['topics.regex']) || config['consumer.override.group.id']) return false
  const [group] = await client.admin.listGroupOffsets([sinkGroupId(config)], CALL_OPTIONS)
  if (group?.error && group.error.errorName !== 'GROUP_ID_NOT_FOUND') throw group.error
  return (group?.partitions ?? []).some(
    ({ topic, offset }) => offset >= 0 && (topics.length === 0 || topics.includes(topic)),
  )
}

/** Returns the kinds of the config's `topics`. */
export async function readTopicKinds(client: KafkaClient, config: Config): Promise<TopicKinds> {
  const names = [...new Set(splitList(config['topics']))].filter((name) => TOPIC_NAME.test(name))
  const resources = names.map((name) => ({ type: 'topic' as const, name }))
  const results = names.length === 0 ? [] : await client.admin.describeConfigs(resources, CALL_OPTIONS)
  const listTopics = (isCompacted: boolean) =>
    results.flatMap(({ name, configs }) =>
      configs.find((each) => each.name === 'cleanup.policy')?.value?.includes('compact') === isCompacted
        ? name
        : [],
    )
  return { compactedTopics: listTopics(true), uncompactedTopics: listTopics(false) }
}
