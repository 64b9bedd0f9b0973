/** The settings that the worker reads from the config of every connector. */
import type { ConnectorPlugin } from './plugin.ts'
import { refused, type SettingDefinition, withoutEffect } from './settings.ts'

const inGroup = (group: string, definitions: readonly SettingDefinition[]) =>
  definitions.map((definition) => ({ ...definition, group }))

const JSON_CONVERTER = 'org.apache.kafka.connect.json.JsonConverter'

/** Chooses between a built-in connector and its original. */
export const RUNTIME_SETTING: SettingDefinition = {
  name: 'loupe.runtime',
  default: 'auto',
  choices: ['auto', 'java'],
  doc: 'With java, the original runs on the Java worker, although Loupe has this connector built in.',
}

const COMMON: readonly SettingDefinition[] = [
  ...inGroup('Common', [
    { name: 'name', required: true, doc: 'Its offsets are stored under this name.' },
    {
      name: 'connector.class',
      required: true,
      doc: 'The class of the connector, in full or as its last part.',
    },
    {
      name: 'tasks.max',
      type: 'INT',
      default: '1',
      min: 1,
      importance: 'HIGH',
      doc: 'The maximum number of tasks.',
    },
    {
      name: 'key.converter',
      type: 'CLASS',
      default: JSON_CONVERTER,
      doc: 'The format of the keys in Kafka.',
    },
    {
      name: 'value.converter',
      type: 'CLASS',
      default: JSON_CONVERTER,
      doc: 'The format of the values in Kafka.',
    },
    {
      name: 'header.converter',
      type: 'CLASS',
      default: 'org.apache.kafka.connect.storage.SimpleHeaderConverter',
      doc: 'The format of the headers in Kafka.',
    },
    RUNTIME_SETTING,
    ...withoutEffect(`tasks.max.enforce config.action.reload connector.plugin.version key.converter.plugin.version
      value.converter.plugin.version header.converter.plugin.version`),
  ]),
  {
    name: 'transforms',
    type: 'LIST',
    group: 'Transforms',
    doc: 'The aliases of the transforms, in their order.',
  },
  { name: 'predicates', type: 'LIST', group: 'Predicates', doc: 'The aliases of the predicates.' },
  ...inGroup('Error Handling', [
    {
      name: 'errors.retry.timeout',
      type: 'LONG',
      default: '-1',
      min: -1,
      doc: 'For how many milliseconds a task is restarted after a temporary failure; -1 for no limit.',
    },
    {
      name: 'errors.retry.delay.max.ms',
      type: 'LONG',
      default: '60000',
      min: 1,
      doc: 'The longest delay between two restarts.',
    },
    {
      name: 'errors.tolerance',
      default: 'none',
      choices: ['none', 'all'],
      importance: 'MEDIUM',
      doc: 'Whether a bad record fails the task, or is skipped.',
    },
    {
      name: 'errors.log.enable',
      type: 'BOOLEAN',
      default: 'false',
      doc: 'Whether each skipped record is logged.',
    },
    ...withoutEffect('errors.log.include.messages'),
  ]),
]

const SOURCE: readonly SettingDefinition[] = [
  ...inGroup('Topic Creation', [
    {
      name: 'topic.creation.default.partitions',
      type: 'INT',
      default: '-1',
      min: -1,
      doc: 'The partitions of a new topic; -1 for the default of the brokers.',
    },
    {
      name: 'topic.creation.default.replication.factor',
      type: 'INT',
      default: '-1',
      min: -1,
      doc: 'The replicas of a new topic; -1 for the default of the brokers.',
    },
    {
      name: 'topic.creation.groups',
      type: 'LIST',
      doc: 'Aliases of rules, each with include, exclude and its own topic settings.',
    },
  ]),
  ...inGroup('Exactly Once Support', [
    {
      name: 'exactly.once.support',
      default: 'requested',
      choices: ['requested', 'required'],
      doc: 'With required, records and offsets are written in one transaction.',
    },
    {
      name: 'transaction.boundary',
      default: 'poll',
      choices: ['poll', 'interval'],
      doc: 'Whether a transaction ends at once, or after an interval.',
    },
    {
      name: 'transaction.boundary.interval.ms',
      type: 'LONG',
      default: '1000',
      min: 0,
      doc: 'The length of that interval.',
    },
  ]),
  ...inGroup('offsets.topic', refused('offsets.storage.topic')),
]

const SINK: readonly SettingDefinition[] = [
  ...inGroup('Common', [
    { name: 'topics', type: 'LIST', importance: 'HIGH', doc: 'The topics to read.' },
    { name: 'topics.regex', importance: 'HIGH', doc: 'A pattern for the topics to read, instead of a list.' },
  ]),
  ...inGroup('Error Handling', [
    {
      name: 'errors.deadletterqueue.topic.name',
      importance: 'MEDIUM',
      doc: 'The topic for skipped records.',
    },
    {
      name: 'errors.deadletterqueue.topic.replication.factor',
      type: 'INT',
      default: '3',
      min: -1,
      doc: 'Its replicas, at most one per broker.',
    },
    {
      name: 'errors.deadletterqueue.context.headers.enable',
      type: 'BOOLEAN',
      default: 'false',
      doc: 'Whether headers name the origin and the error.',
    },
  ]),
]

/** Returns the worker's settings for a type of connector. */
export function commonSettingsFor({ type }: Pick<ConnectorPlugin, 'type'>): readonly SettingDefinition[] {
  return [...COMMON, ...(type === 'source' ? SOURCE : SINK)]
}
