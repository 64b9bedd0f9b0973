import { array, int8, int16, int32, int64, string, struct, uint16 } from './schema-dsl.ts'

/** Fields that requests about Streams groups (KIP-1071) have in common. */

/** The tasks of one subtopology. */
export const taskIdsFields = {
  subtopologyId: string('0+', 'The subtopology id.'),
  partitions: array(int32(), '0+', 'Partitions of the source topics.'),
}

const taskOffsetFields = {
  subtopologyId: string('0+', 'The subtopology id.'),
  partition: int32('0+', 'The partition index.'),
  offset: int64('0+', 'Sum of the changelog offsets.'),
}

/** A config or a tag. */
export const keyValueFields = { key: string('0+', 'The key.'), value: string('0+', 'The value.') }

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

/** A topology as a member sends it, and as the coordinator stores it. */
export const topologyFields = {
  epoch: int32('0+', 'The topology epoch.'),
  subtopologies: array(
    struct({
      subtopologyId: string('0+', 'The subtopology id.'),
      sourceTopics: array(string(), '0+', 'Names of the source topics.'),
      sourceTopicRegex: array(string(), '0+', 'Regular expressions for source topics.'),
      stateChangelogTopics: topicInfos('Changelog topics of the state stores.'),
      repartitionSinkTopics: array(
        string(),
        '0+',
        'Names of the repartition topics that the subtopology writes to.',
      ),
      repartitionSourceTopics: topicInfos('Repartition topics that the subtopology reads.'),
      copartitionGroups: array(
        struct({
          sourceTopics: array(int16(), '0+', 'Indexes in the list of source topics.'),
          sourceTopicRegex: array(int16(), '0+', 'Indexes in the list of regular expressions.'),
          repartitionSourceTopics: array(int16(), '0+', 'Indexes in the list of repartition source topics.'),
        }),
        '0+',
        'Groups of topics that must have the same number of partitions.',
      ),
    }),
    '0+',
    'The subtopologies.',
  ),
}

const nodeFields = {
  name: string('0+', 'The name of the step.'),
  nodeType: int8('0+', '1 for a source, 2 for a processor, 3 for a sink.'),
  sourceTopics: array(string(), '0+', 'The topics that a source reads.'),
  sinkTopic: string(
    '0+',
    'The topic that a sink writes, or null if it is chosen for each record.',
    NULL_BY_DEFAULT,
  ),
  stores: array(string(), '0+', 'The state stores of a processor.'),
  successors: array(string(), '0+', 'Names of the next steps.'),
}

/** Every processing step of a topology (KIP-1331). */
export const descriptionFields = {
  subtopologies: array(
    struct({
      subtopologyId: string('0+', 'The subtopology id.'),
      nodes: array(struct(nodeFields), '0+', 'The steps.', { name: 'Node' }),
    }),
    '0+',
    'The subtopologies.',
    { name: 'DescribedSubtopology' },
  ),
  globalStores: array(
    struct({
      source: struct(nodeFields, '0+', 'The step that reads the topic.', { name: 'Node' }),
      processor: struct(nodeFields, '0+', 'The step that fills the store.', { name: 'Node' }),
    }),
    '0+',
    'The global stores.',
  ),
}
