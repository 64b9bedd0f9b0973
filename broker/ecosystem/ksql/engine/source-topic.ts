/** Checks the topic of a new stream or table against the WITH clause. */

import { parseStatement } from '../language/parse-statement.ts'
import type { DataSource } from '../plan/data-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { EngineEnvironment, NewTopic } from './engine-environment.ts'
import { SINK_PROPERTIES, SOURCE_PROPERTIES, WithClause } from './with-clause.ts'

/** The partitions of a source's topic, and how to create the topic if it does not exist. */
export interface SourceTopic {
  readonly partitionCount: number
  readonly newTopic: NewTopic | null
}

/** `defaults` apply to the sink of a query. Without them, a missing topic needs PARTITIONS. @throws KsqlError */
export async function resolveTopic(
  { topic, kind, window }: Pick<DataSource, 'topic' | 'kind' | 'window'>,
  clause: WithClause,
  {
    environment,
    defaults,
  }: {
    readonly environment: EngineEnvironment
    readonly defaults?: {
      readonly partitionCount: number
      readonly replicationFactor: number | null
    }
  },
): Promise<SourceTopic> {
  if (!/^[\w.-]{1,249}$/.test(topic))
    throw new KsqlError(
      `'${topic}' is no topic name: it may contain only letters, digits, '.', '_' and '-'.`,
      clause.spanOf('KAFKA_TOPIC'),
    )
  const partitionCount = clause.wholeNumber('PARTITIONS', 1)
  const replicationFactor = clause.wholeNumber('REPLICAS', -1)
  const ownRetentionMs = clause.wholeNumber('RETENTION_MS', -1)
  if (ownRetentionMs !== undefined && kind === 'TABLE' && window === null)
    throw clause.error(
      'RETENTION_MS',
      'applies only to streams and windowed tables, because a table keeps each row until it is deleted.',
    )
  const facts = await environment.describeTopic(topic)
  if (facts !== null) {
    // A source only reads its topic, so PARTITIONS matters only if it has to create it.
    if (defaults === undefined) return { partitionCount: facts.partitionCount, newTopic: null }
    if (partitionCount !== undefined && partitionCount !== facts.partitionCount)
      throw clause.error(
        'PARTITIONS',
        `is ${partitionCount}, but the topic ${topic} exists with ${facts.partitionCount}.`,
      )
    return { partitionCount: facts.partitionCount, newTopic: null }
  }
  const count = partitionCount ?? defaults?.partitionCount
  if (count === undefined)
    throw new KsqlError(
      `The topic ${topic} does not exist. Check its letter case, or add PARTITIONS to create it.`,
      clause.spanOf('KAFKA_TOPIC'),
    )
  const cleanupPolicy =
    clause.text('CLEANUP_POLICY') ??
    (kind === 'STREAM' ? 'delete' : window === null ? 'compact' : 'compact,delete')
  const configs = {
    'cleanup.policy': cleanupPolicy,
    ...(ownRetentionMs !== undefined && { 'retention.ms': String(ownRetentionMs) }),
  }
  const replicas = replicationFactor ?? defaults?.replicationFactor ?? 0
  return {
    partitionCount: count,
    newTopic: {
      name: topic,
      partitionCount: count,
      replicationFactor: replicas > 0 ? replicas : null,
      configs,
    },
  }
}

/** Returns what the catalog remembers about the topic that a statement creates. A replacement keeps what its predecessor had. */
export function topicSettingsOf(
  newTopic: NewTopic | null,
  existing: DataSource | undefined,
): DataSource['topicSettings'] {
  return newTopic === null
    ? existing?.topicSettings
    : { replicationFactor: newTopic.replicationFactor, configs: newTopic.configs }
}

/** Returns the topic of a source as its statement declares it, or null if the topic exists. */
export async function findMissingTopic(
  source: DataSource,
  environment: EngineEnvironment,
): Promise<NewTopic | null> {
  if ((await environment.describeTopic(source.topic)) !== null) return null
  const { statement } = parseStatement(source.sql)
  const properties =
    statement.kind === 'createSource' || statement.kind === 'createAsSelect' ? statement.properties : []
  const { partitionCount } = source
  const clause = new WithClause(properties, [...SOURCE_PROPERTIES, ...SINK_PROPERTIES])
  const { newTopic } = await resolveTopic(source, clause, {
    environment,
    defaults: { partitionCount, replicationFactor: null },
  })
  return newTopic && { ...newTopic, ...source.topicSettings, partitionCount }
}
