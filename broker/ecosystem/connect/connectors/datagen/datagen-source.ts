/** DatagenConnector: made-up records for a first pipeline. A record depends only on its task and number, and the time. */
import fs from 'node:fs'
import { delay } from '../../../../base/clock.ts'
import { describeError } from '../../../../base/logger.ts'
import { SeededRandom } from '../../../../base/random.ts'
import { formatJavaText } from '../../../../serde/model/java-text.ts'
import { findField, STRING_SCHEMA, Struct } from '../../../../serde/model/schema.ts'
import { ConfigError } from '../../errors.ts'
import type { PluginContext, SourcePlugin } from '../../plugin.ts'
import { type Settings } from '../../settings.ts'
import { DATA_SETS, type DataSet } from './data-sets.ts'
import { compileDataSet } from './schema-data-set.ts'

/** The records in a batch if `max.interval` is 0. */
const FULL_BATCH_RECORDS = 500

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
      choices: Object.keys(DATA_SETS),
      doc: "The kind of records. Their fields are Loupe's own.",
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
    { name: 'schema.keyfield', doc: 'The field that is the key. Default: the first.' },
    { name: 'random.seed', type: 'INT', default: '0', doc: 'Another seed gives other records.' },
    { name: 'schema.string', doc: 'An Avro schema with arg.properties, instead of quickstart.' },
    { name: 'schema.filename', doc: 'A file with such a schema, in an allowed folder.' },
  ],
  validate: (settings, context) => void findDataSet(settings, context),
  taskConfigs: (_, maxTasks) => Array.from({ length: maxTasks }, () => ({})),
  async *read(settings, context) {
    const { schema, create, keyIndex } = findDataSet(settings, context)
    const partition = { 'task.id': context.taskId }
    const maxDelayMs = context.isPreview ? 0 : settings.number('max.interval')
    const total = settings.number('iterations') > 0 ? settings.number('iterations') : Number.POSITIVE_INFINITY
    let count = Number(context.storedOffset(partition)?.['current.iteration'] ?? 0)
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
        const key = formatJavaText(schema.fields[keyIndex]?.schema ?? null, values[keyIndex] ?? null)
        const value = { schema, value: new Struct(schema, values) }
        return {
          topic: settings.text('kafka.topic'),
          partition: null,
          timestampMs: null,
          key: { schema: STRING_SCHEMA, value: key },
          value,
          headers: [],
        }
      })
      count += length
      yield { records, partition, offset: { 'current.iteration': count } }
      await delay(context.clock, randomOf(-count)(maxDelayMs + 1), context.signal)
    }
  },
}

function readDataSet(settings: Settings, context: PluginContext): DataSet {
  const [name, other] = ['quickstart', 'schema.string', 'schema.filename'].filter(
    (each) => settings.text(each) !== '',
  )
  if (name === undefined || other !== undefined)
    throw new ConfigError('quickstart', 'Set one of quickstart, schema.string and schema.filename.')
  try {
    const text = settings.text(name)
    return (
      DATA_SETS[settings.text('quickstart')] ??
      compileDataSet(name === 'schema.string' ? text : fs.readFileSync(context.allowPath(name, text), 'utf8'))
    )
  } catch (cause) {
    throw new ConfigError(name, `The schema cannot be used. ${describeError(cause)}`, { cause })
  }
}

function findDataSet(settings: Settings, context: PluginContext): DataSet & { readonly keyIndex: number } {
  const dataSet = readDataSet(settings, context)
  const keyName = settings.text('schema.keyfield')
  const keyIndex = keyName === '' ? 0 : findKey(dataSet, keyName)
  if (keyIndex >= 0) return { ...dataSet, keyIndex }
  throw new ConfigError(
    'schema.keyfield',
    `The key must be one of: ${dataSet.schema.fields.map(({ name }) => name).join(', ')}.`,
  )
}

/** Tutorials write `userid` for the field that Loupe's data sets call `user_id`. */
function findKey({ schema }: DataSet, name: string): number {
  const index = findField(schema, name)
  return index >= 0 ? index : schema.fields.findIndex((field) => field.name.replaceAll('_', '') === name)
}

function createRandom(seed: number): (limit: number) => number {
  const random = new SeededRandom(seed)
  return (limit) => random.below(limit)
}
