/** What the cluster knows about a sink that does not exist yet. Each function asks nothing for a config without topics. */
import { type Clock, fieldsOf } from '../../../base/index.ts'
import type { KafkaClient, RegistryClient } from '../../../client/index.ts'
import { readSchemaFrame } from '../../../protocol/index.ts'
import type { TopicKinds } from '../checks/complete-config.ts'
import { isChangeRecord, type SchemaOutline } from '../connectors/debezium/change-records.ts'
import { type Config, splitList } from '../settings.ts'
import { readNewestRecords } from '../tasks/newest-records.ts'
import { sinkGroupId } from '../tasks/sink-task.ts'

/** Connectors can also be managed while no broker answers. */
const CALL_OPTIONS = { timeoutMs: 10_000 }
const TOPIC_NAME = /^[\w.-]{1,249}$/
const SINK_BY_KEY = /(Jdbc|search)Sink/i
const MAX_SAMPLED_TOPICS = 20
/** The last offset of a partition can be the marker of a transaction. */
const SAMPLE_RECORDS = 3
/** The outline of a payload without a schema. */
const NO_SCHEMA: SchemaOutline = { name: '', fieldNames: [] }

/** Where the records of a sink's topics and their schemas are. */
export interface TopicSources {
  readonly client: KafkaClient
  /** Not the registry that the config names, because a user may not have reviewed the config. */
  readonly registry: Pick<RegistryClient, 'schema'> | null
  readonly clock: Clock
}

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
export async function readTopicKinds(sources: TopicSources, config: Config): Promise<TopicKinds> {
  const { client } = sources
  const names = [...new Set(splitList(config['topics']))].filter((name) => TOPIC_NAME.test(name))
  const resources = names.map((name) => ({ type: 'topic' as const, name }))
  const results = names.length === 0 ? [] : await client.admin.describeConfigs(resources, CALL_OPTIONS)
  const listTopics = (isCompacted: boolean) =>
    results.flatMap(({ name, configs }) =>
      configs.find((each) => each.name === 'cleanup.policy')?.value?.includes('compact') === isCompacted
        ? name
        : [],
    )
  const uncompactedTopics = listTopics(false)
  const sampledTopics = SINK_BY_KEY.test(config['connector.class'] ?? '') ? uncompactedTopics : []
  const capturedTopics = await Promise.all(
    sampledTopics.slice(0, MAX_SAMPLED_TOPICS).map((topic) =>
      containsChanges(sources, topic).then(
        (isCaptured) => (isCaptured ? [topic] : []),
        () => [], // a JDBC sink that appends fails at its first change record
      ),
    ),
  )
  return { compactedTopics: listTopics(true), uncompactedTopics, capturedTopics: capturedTopics.flat() }
}

async function containsChanges({ client, registry, clock }: TopicSources, topic: string): Promise<boolean> {
  const { topics } = await client.metadata({ ...CALL_OPTIONS, topics: [topic] })
  const sampledTopics = [...topics.values()].filter(({ name }) => name === topic)
  const readOutline = async (bytes: Buffer | null, part: string): Promise<SchemaOutline | null> => {
    if (bytes === null) return null
    const frame = readSchemaFrame(bytes)
    if (frame === null) return outlineJson(bytes.toString(), (json) => json['schema'])
    const { type, text = '' } = (await registry?.schema(frame.key, `${topic}-${part}`)) ?? {}
    return type === 'PROTOBUF' ? outlineProtobuf(text) : outlineJson(text, (json) => json)
  }
  for (const { key, value } of await readNewestRecords(client, sampledTopics, {
    clock,
    limit: SAMPLE_RECORDS,
  }))
    if (isChangeRecord(await readOutline(key, 'key'), await readOutline(value, 'value'))) return true
  return false
}

/** Reads a schema of JsonConverter, Avro or JSON Schema. JSON without a schema has its own fields. */
function outlineJson(text: string, selectSchema: (json: Record<string, unknown>) => unknown): SchemaOutline {
  let json: Record<string, unknown>
  try {
    json = fieldsOf(JSON.parse(text))
  } catch {
    return NO_SCHEMA // it is a text or a number
  }
  const { name, title, fields, properties } = fieldsOf(selectSchema(json))
  const fieldNames = Array.isArray(fields)
    ? fields.map(fieldsOf).map((field) => String(field['field'] ?? field['name']))
    : Object.keys(fieldsOf(properties ?? json))
  return { name: [name, title].find((each) => typeof each === 'string') ?? '', fieldNames }
}

/** ProtobufConverter writes a file with one message at its top level. */
function outlineProtobuf(text: string): SchemaOutline {
  const [, name = ''] = /\bmessage (\w+)/.exec(text) ?? []
  const fieldNames = name === 'Envelope' ? text.split(/\W/) : []
  return { name, fieldNames }
}
