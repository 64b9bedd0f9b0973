import { array, int16, int32, int64, string, struct, uint16 } from './schema-dsl.ts'

/** Fields that requests about Streams groups (KIP-1071) have in common. */

const taskIdsFields = {
  subtopologyId: string('0+', 'The subtopology id.'),
  partitions: array(int32(), '0+', 'Partitions of the source topics.'),
}

const taskOffsetFields = {
  subtopologyId: string('0+', 'The subtopology id.'),
  partition: int32('0+', 'The partition index.'),
  offset: int64('0+', 'Sum of the changelog offsets.'),
}

const keyValueFields = { key: string('0+', 'The key.'), value: string('0+', 'The value.') }

const topicInfoFields = {
  name: string('0+', 'The topic name.'),
  partitions: int32('0+', 'Number of partitions, or 0 if the coordinator chooses the number.'),
  replicationFactor: int16('0+', "Replication factor, or 0 for the broker's default."),
  topicConfigs: array(struct(keyValueFields), '0+', 'Configs of the topic.', { name: 'KeyValue' }),
}

/** The address at which a client serves interactive queries. */
export const endpointFields = { host: string('0+', 'The host.'), port: uint16('0+', 'The port.') }

/** Options of fields that are null when unchanged or unknown. */
export const NULL_BY_DEFAULT = { nullable: '0+', default: null } as const

type Nullability = typeof NULL_BY_DEFAULT | Record<string, never>

/** Declares a list of task ids, for example the active tasks or the standby tasks. */
export function taskIds(doc: string, options: Nullability = {}) {
  return array(struct(taskIdsFields), '0+', doc, { name: 'TaskIds', ...options })
}

/** Declares a list with the changelog offsets of tasks. */
export function taskOffsets(doc: string, options: Nullability = {}) {
  return array(struct(taskOffsetFields), '0+', doc, { name: 'TaskOffset', ...options })
}

/** Declares a list of client tags. */
export function clientTags(doc: string, options: Nullability = {}) {
  return array(struct(keyValueFields), '0+', doc, { name: 'KeyValue', ...options })
}

/** Declares a list of internal Streams topics (changelog or repartition topics). */
export function topicInfos(doc: string) {
  return array(struct(topicInfoFields), '0+', doc, { name: 'TopicInfo' })
}
