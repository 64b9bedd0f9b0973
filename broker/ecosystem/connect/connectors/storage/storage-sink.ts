/**
 * The sinks for S3 and for a folder. A file is named after its first offset, and the committed offset is always the
 * start of a file. So after a crash, the same files are written again instead of new ones.
 */
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { MIB } from '../../../../base/units.ts'
import { DataError } from '../../../../serde/model/data-error.ts'
import { type Schema, Struct } from '../../../../serde/model/schema.ts'
import { writeJsonSchema, writeReadableJson } from '../../../../serde/model/write-json.ts'
import type {
  PluginContext,
  RecordOrigin,
  SinkContext,
  SinkPlugin,
  SinkRecord,
  SinkTask,
} from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { openBucket, openFolder, type PutObject } from './object-stores.ts'
import { createParquet, toParquetLine } from './parquet-file.ts'
import { createPartitioner, PARTITIONER_SETTINGS } from './partitioners.ts'

/** Records wait in memory. Above these sizes, files are written before they have `flush.size` records. */
const MAX_PARTITION_BYTES = 64 * MIB
const MAX_TASK_BYTES = 256 * MIB

const FORMATS = 'io.confluent.connect.s3.format'

const FILE_SETTINGS: readonly SettingDefinition[] = [
  {
    name: 'format.class',
    default: `${FORMATS}.json.JsonFormat`,
    choices: ['json.Json', 'parquet.Parquet', 'bytearray.ByteArray'].map(
      (name) => `${FORMATS}.${name}Format`,
    ),
    importance: 'HIGH',
    doc: 'The format of the files. Parquet needs values with a schema.',
  },
  {
    name: 'flush.size',
    type: 'INT',
    required: true,
    min: 1,
    doc: 'The records of a partition after which its files are written.',
  },
  {
    name: 'rotate.schedule.interval.ms',
    type: 'LONG',
    default: '-1',
    importance: 'HIGH',
    doc: 'The longest time that a record waits for its file.',
  },
  {
    name: 'rotate.interval.ms',
    type: 'LONG',
    default: '-1',
    doc: 'The longest span between the times of the records in a file.',
  },
  { name: 'topics.dir', default: 'topics', doc: 'The folder that contains one folder for each topic.' },
  ...PARTITIONER_SETTINGS,
  {
    name: 'behavior.on.null.values',
    default: 'fail',
    choices: ['fail', 'ignore'],
    doc: 'What a tombstone does.',
  },
  {
    name: 's3.compression.type',
    default: 'none',
    choices: ['none', 'gzip'],
    doc: 'The compression of JSON and byte files.',
  },
  {
    name: 'parquet.codec',
    default: 'snappy',
    choices: ['none', 'snappy', 'gzip', 'zstd'],
    doc: 'The compression of Parquet files.',
  },
  {
    name: 'format.bytearray.extension',
    default: '.bin',
    doc: 'The extension of byte files, which have a line feed after each value.',
  },
  ...withoutEffect(
    'storage.class locale s3.part.size s3.part.retries s3.retry.backoff.ms retry.backoff.ms s3.http.send.expect.continue s3.path.style.access.enabled schema.generator.class s3.compression.level',
  ),
  ...refused(`schema.compatibility=NONE directory.delim=/ file.delim=+ filename.offset.zero.pad.width=10 format.bytearray.separator
    store.kafka.keys=false store.kafka.headers=false`),
]

const BUCKET_SETTINGS: readonly SettingDefinition[] = [
  { name: 's3.bucket.name', required: true, doc: 'The bucket.' },
  { name: 's3.region', default: 'us-west-2', importance: 'HIGH', doc: 'The region of the bucket.' },
  { name: 'store.url', importance: 'MEDIUM', doc: 'The URL of a server other than AWS.' },
  {
    name: 'aws.access.key.id',
    required: true,
    doc: 'The id of the access key. Loupe does not look for credentials elsewhere.',
  },
  { name: 'aws.secret.access.key', type: 'PASSWORD', required: true, doc: 'The secret of that key.' },
  ...refused(
    's3.credentials.provider.class s3.ssea.name s3.sse.kms.key.id s3.sse.customer.key s3.acl.canned s3.object.tagging=false s3.proxy.url s3.wan.mode=false',
  ),
]

/** The waiting records of one partition. */
interface Window {
  readonly origin: RecordOrigin
  readonly schema: Schema | null
  readonly openedAtMs: number
  readonly firstTimeMs: number
  /** By folder. */
  readonly files: Map<string, { readonly origin: RecordOrigin; readonly parts: Buffer[] }>
  recordCount: number
  sizeBytes: number
}

function definePlugin(
  name: string,
  config: readonly SettingDefinition[],
  openStore: (settings: Settings, context: PluginContext) => PutObject,
): SinkPlugin {
  return {
    type: 'sink',
    name,
    config: [...config, ...FILE_SETTINGS],
    validate: (settings, context) => {
      openStore(settings, context)
      createPartitioner(settings, context)
    },
    open: (settings, context) => openTask(settings, context, openStore(settings, context)),
  }
}

/** The plugins. */
export const STORAGE_SINKS: readonly SinkPlugin[] = [
  definePlugin('io.confluent.connect.s3.S3SinkConnector', BUCKET_SETTINGS, openBucket),
  definePlugin(
    'loupe.connect.FolderSinkConnector',
    [{ name: 'folder', required: true, doc: 'A folder within an allowed folder.' }],
    openFolder,
  ),
]

function openTask(settings: Settings, context: SinkContext, putObject: PutObject): SinkTask {
  const format = settings.text('format.class').split('.').at(-2)
  const { folderOf, timeOf } = createPartitioner(settings, context)
  const [flushSize, maxSpanMs, maxWaitMs] = [
    'flush.size',
    'rotate.interval.ms',
    'rotate.schedule.interval.ms',
  ].map((name) => (settings.number(name) > 0 ? settings.number(name) : undefined))
  const isGzip = format !== 'parquet' && settings.text('s3.compression.type') === 'gzip'
  const codec = settings.text('parquet.codec')
  const extension =
    format === 'parquet'
      ? `${codec === 'none' ? '' : `.${codec.replace('gzip', 'gz')}`}.parquet`
      : format === 'json'
        ? '.json'
        : settings.text('format.bytearray.extension')
  const windows = new Map<string, Window>()
  let totalBytes = 0
  const write = async (id: string, { schema, files, sizeBytes }: Window) => {
    for (const [folder, { origin, parts }] of files) {
      const lines = Buffer.concat(parts)
      const bytes =
        format === 'parquet' && schema?.type === 'struct'
          ? await createParquet(schema, lines, codec)
          : isGzip
            ? await promisify(zlib.gzip)(lines)
            : lines
      const name = `${origin.topic}+${origin.partition}+${String(origin.offset).padStart(10, '0')}${extension}${isGzip ? '.gz' : ''}`
      await putObject([settings.text('topics.dir'), folder, name].filter(Boolean).join('/'), bytes)
    }
    windows.delete(id)
    totalBytes -= sizeBytes
  }
  const add = async (record: SinkRecord) => {
    const { origin, value } = record
    const bytes = encode(record, format)
    const folder = `${record.topic}/${folderOf(record)}`
    const timeMs = maxSpanMs === undefined ? 0 : timeOf(record)
    const id = `${origin.partition} ${origin.topic}`
    const previous = windows.get(id)
    const isLate =
      previous !== undefined && maxSpanMs !== undefined && timeMs - previous.firstTimeMs >= maxSpanMs
    if (previous !== undefined && (isLate || !isSameSchema(previous.schema, value.schema)))
      await write(id, previous)
    const window = windows.get(id) ?? {
      origin,
      schema: value.schema,
      openedAtMs: context.clock.monotonicMs(),
      firstTimeMs: timeMs,
      files: new Map(),
      recordCount: 0,
      sizeBytes: 0,
    }
    windows.set(id, window)
    const file = window.files.get(folder) ?? { origin, parts: [] }
    window.files.set(folder, file)
    file.parts.push(bytes)
    window.recordCount += 1
    window.sizeBytes += bytes.length
    totalBytes += bytes.length
    if (
      window.recordCount === flushSize ||
      window.sizeBytes >= MAX_PARTITION_BYTES ||
      totalBytes >= MAX_TASK_BYTES
    )
      await write(id, window)
  }
  return {
    put: async (records) => {
      for (const record of records) {
        if (record.value.value === null && settings.text('behavior.on.null.values') === 'ignore') continue
        await add(record).catch((error: unknown) =>
          error instanceof DataError ? context.reject(record, error) : Promise.reject(error),
        )
      }
    },
    flush: async (isFinal) => {
      for (const [id, window] of windows)
        if (
          isFinal ||
          context.clock.monotonicMs() - window.openedAtMs >= (maxWaitMs ?? Number.POSITIVE_INFINITY)
        )
          await write(id, window)
      return [...windows.values()].map(({ origin }) => origin)
    },
  }
}

function isSameSchema(a: Schema | null, b: Schema | null): boolean {
  return a === b || (a !== null && b !== null && writeJsonSchema(a) === writeJsonSchema(b))
}

function encode({ value: { schema, value } }: SinkRecord, format: string | undefined): Buffer {
  if (value === null)
    throw new DataError('The record is a tombstone. To leave it out, set behavior.on.null.values=ignore.')
  if (format === 'json') return Buffer.from(`${writeReadableJson(schema, value)}\n`)
  if (format === 'parquet') {
    if (value instanceof Struct) return Buffer.from(toParquetLine(value))
    throw new DataError(
      'Parquet needs values with the schema of a struct. Use Avro, or JSON with schemas.enable=true.',
    )
  }
  if (Buffer.isBuffer(value)) return Buffer.concat([value, Buffer.from('\n')])
  throw new DataError('ByteArrayFormat needs value.converter=ByteArrayConverter.')
}
