/** DatagenConnector: made-up records for a first pipeline. A record depends only on its task and number, and the time. */
import fs from 'node:fs'
import { delay, describeError, SeededRandom } from '../../../../base/index.ts'
import {
  type Data,
  findField,
  formatJavaText,
  STRING_SCHEMA,
  Struct,
  type Value,
} from '../../../../data/serde/index.ts'
import { ConfigError } from '../../errors.ts'
import type { OffsetFields, PluginContext, SourcePlugin } from '../../plugin.ts'
import { type Settings } from '../../settings.ts'
import { CLOUD_FORMATS } from './cloud-formats.ts'
import { findQuickstart, QUICKSTART_NAMES } from './data-sets.ts'
import { FORMER_DATA_SETS } from './former-data-sets.ts'
import { compileDataSet, type DataSet } from './schema-data-set.ts'

/** The records in a batch if `max.interval` is 0. */
const FULL_BATCH_RECORDS = 500
const POSITION = 'current.iteration'
const FORMER_FIELDS_WARNING =
  "This connector writes Loupe's former fields, not those of the tutorials, because its offsets or its key field are from an older Loupe. Set quickstart.fields to former to keep them, or to original with a new topic."

interface Generator extends DataSet {
  readonly toKey: (values: readonly Value[]) => Data
  readonly isFormer: boolean
}

/** The plugin. */
export const datagenSource: SourcePlugin = {
  type: 'source',
  name: 'io.confluent.kafka.connect.datagen.DatagenConnector',
  supportsExactlyOnce: true,
  config: [
    { name: 'kafka.topic', required: true, doc: 'The topic to write. It is created if it is missing.' },
    {
      name: 'quickstart',
      importance: 'HIGH',
      choices: QUICKSTART_NAMES,
      doc: "The kind of records, with the fields of Confluent's connector.",
    },
    {
      name: 'quickstart.fields',
      choices: ['original', 'former'],
      doc: 'Default: `original`, unless the connector has written the former fields of an older Loupe.',
    },
    {
      name: 'max.interval',
      type: 'LONG',
      default: '500',
      min: 0,
      importance: 'HIGH',
      doc: 'The longest time between two records, in milliseconds.',
    },
    {
      name: 'iterations',
      type: 'INT',
      default: '-1',
      importance: 'MEDIUM',
      doc: 'The number of records of each task. Below 1, there is no limit.',
    },
    {
      name: 'schema.keyfield',
      doc: 'The field that is the key. Default: that of the quickstart, or else the first.',
    },
    {
      name: 'output.data.format',
      choices: Object.keys(CLOUD_FORMATS),
      doc: "Confluent Cloud's way to choose the converter of values. It counts only without value.converter.",
    },
    { name: 'random.seed', type: 'INT', default: '0', doc: 'Another seed gives other records.' },
    { name: 'schema.string', doc: 'An Avro schema with arg.properties, instead of quickstart.' },
    { name: 'schema.filename', doc: 'A file with such a schema, in an allowed folder.' },
  ],
  validate: (settings, context) => void createGenerator(settings, context, null),
  taskConfigs: (_, maxTasks) => Array.from({ length: maxTasks }, () => ({})),
  async *read(settings, context) {
    const partition = { 'task.id': context.taskId }
    const stored = context.storedOffset(partition)
    // A task that is added later writes the fields of the first.
    const { schema, create, toKey, isFormer } = createGenerator(
      settings,
      context,
      stored ?? context.storedOffset({ 'task.id': 0 }),
    )
    if (isFormer && settings.text('quickstart.fields') === '') context.warn(FORMER_FIELDS_WARNING)
    const maxDelayMs = context.isPreview ? 0 : settings.number('max.interval')
    const total = settings.number('iterations') > 0 ? settings.number('iterations') : Number.POSITIVE_INFINITY
    let count = Number(stored?.[POSITION] ?? 0)
    const randomOf = (number: number) =>
      createRandom(number * 1_009 + context.taskId + settings.number('random.seed') * 7_919)
    while (count < total && !context.signal.aborted) {
      const length = Math.min(total - count, maxDelayMs === 0 ? FULL_BATCH_RECORDS : 1)
      const records = Array.from({ length }, (_, index) => {
        const values = create({
          number: count + index + 1,
          nowMs: Math.round(context.clock.nowMs()),
          below: randomOf(count + index),
        })
        const value = { schema, value: new Struct(schema, values) }
        return {
          topic: settings.text('kafka.topic'),
          partition: null,
          timestampMs: null,
          key: toKey(values),
          value,
          headers: [],
        }
      })
      count += length
      yield { records, partition, offset: { [POSITION]: count, ...(!isFormer && { 'fields.version': 2 }) } }
      await delay(context.clock, randomOf(-count)(maxDelayMs + 1), context.signal)
    }
  },
}

/** @throws ConfigError. */
function createGenerator(settings: Settings, context: PluginContext, offset: OffsetFields | null): Generator {
  const [name, other] = ['quickstart', 'schema.string', 'schema.filename'].filter(
    (each) => settings.text(each) !== '',
  )
  if (name === undefined || other !== undefined)
    throw new ConfigError('quickstart', 'Set one of quickstart, schema.string and schema.filename.')
  const keyName = settings.text('schema.keyfield')
  const original = findQuickstart(settings.text('quickstart'))
  if (original === undefined)
    return { ...withTextKey(readSchema(name, settings, context), keyName), isFormer: false }
  const former = chooseFormer(original, settings, offset)
  if (former !== undefined) return { ...withTextKey(former, keyName), isFormer: true }
  const { index, schema } = getKeyField(original, keyName || original.key)
  // The key keeps its type, because tutorials write it with IntegerConverter.
  return { ...original, toKey: (values) => ({ schema, value: values[index] ?? null }), isFormer: false }
}

/**
 * Returns the former data set if the connector depends on it. The registry would refuse the original fields as the next version
 * of its subject, and readers of its topic would get nulls. An offset of that time has only the position.
 */
function chooseFormer(
  original: DataSet,
  settings: Settings,
  offset: OffsetFields | null,
): DataSet | undefined {
  const former = FORMER_DATA_SETS[settings.text('quickstart')]
  const choice = settings.text('quickstart.fields')
  if (choice === 'former' && former === undefined)
    throw new ConfigError('quickstart.fields', 'This quickstart has no former fields.')
  if (choice === 'original' || former === undefined) return undefined
  if (choice === 'former') return former
  if (offset !== null) return Object.keys(offset).join() === POSITION ? former : undefined
  const keyName = settings.text('schema.keyfield')
  return findKey(original, keyName) < 0 && findKey(former, keyName) >= 0 ? former : undefined
}

function readSchema(name: string, settings: Settings, context: PluginContext): DataSet {
  try {
    const text = settings.text(name)
    return compileDataSet(
      name === 'schema.string' ? text : fs.readFileSync(context.allowPath(name, text), 'utf8'),
    )
  } catch (cause) {
    throw new ConfigError(name, `The schema cannot be used. ${describeError(cause)}`, { cause })
  }
}

function withTextKey(dataSet: DataSet, keyName: string): Omit<Generator, 'isFormer'> {
  const { index, schema } = getKeyField(dataSet, keyName)
  return {
    ...dataSet,
    toKey: (values) => ({ schema: STRING_SCHEMA, value: formatJavaText(schema, values[index] ?? null) }),
  }
}

/** Without a name, the key is the first field. @throws ConfigError. */
function getKeyField(dataSet: DataSet, name: string) {
  const { fields } = dataSet.schema
  const index = name === '' ? 0 : findKey(dataSet, name)
  if (index >= 0) return { index, schema: fields[index]?.schema ?? null }
  throw new ConfigError(
    'schema.keyfield',
    `The key must be one of: ${fields.map((field) => field.name).join(', ')}.`,
  )
}

/** `userid` also finds the field `user_id`. */
function findKey({ schema }: DataSet, name: string): number {
  const index = findField(schema, name)
  return index >= 0 ? index : schema.fields.findIndex((field) => field.name.replaceAll('_', '') === name)
}

function createRandom(seed: number): (limit: number) => number {
  const random = new SeededRandom(seed)
  return (limit) => random.below(limit)
}
