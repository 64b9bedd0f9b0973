/**
 * The sinks for S3 and for a folder. A file is named after its first offset, and the committed offset is always the
 * start of a file. So after a crash, the same files are written again instead of new ones. A file with other records
 * is never replaced.
 */

import { createHash } from 'node:crypto'
import { MIB } from '../../../../base/index.ts'
import { DataError, type Schema, writeJsonSchema } from '../../../../data/serde/index.ts'
import type {
  PluginContext,
  RecordOrigin,
  SinkContext,
  SinkPlugin,
  SinkRecord,
  SinkTask,
} from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { warnOnce } from '../warn-once.ts'
import { ArchivedOffsets } from './archived-offsets.ts'
import { findFileFormat } from './file-formats.ts'
import { openFolder, type PutObject } from './folder-store.ts'
import { createPartitioner, PARTITIONER_SETTINGS } from './partitioners.ts'
import { BUCKET_SETTINGS, openBucket } from './s3-bucket.ts'

/** Records wait in memory. Above these sizes, files are written before they have `flush.size` records. */
const MAX_PARTITION_BYTES = 64 * MIB
const MAX_TASK_BYTES = 256 * MIB
const MAX_NAME_BYTES = 255
const HASH_DIGITS = 16

const FORMATS = 'io.confluent.connect.s3.format'

const FILE_SETTINGS: readonly SettingDefinition[] = [
  {
    name: 'format.class',
    default: `${FORMATS}.json.JsonFormat`,
    choices: ['json.Json', 'avro.Avro', 'parquet.Parquet', 'bytearray.ByteArray'].map(
      (name) => `${FORMATS}.${name}Format`,
    ),
    importance: 'HIGH',
    doc: 'The format of the files. Avro and Parquet need values with a schema.',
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
    name: 'avro.codec',
    default: 'null',
    choices: ['null', 'deflate'],
    doc: 'The compression of Avro files.',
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
    'storage.class s3.part.size s3.part.retries s3.retry.backoff.ms retry.backoff.ms s3.http.send.expect.continue s3.path.style.access.enabled schema.generator.class s3.compression.level',
  ),
  ...refused(`schema.compatibility=NONE directory.delim=/ file.delim=+ filename.offset.zero.pad.width=10 format.bytearray.separator
    store.kafka.keys=false store.kafka.headers=false`),
]

/** The waiting records of one partition. */
interface Window {
  readonly origin: RecordOrigin
  readonly schema: Schema | null
  readonly openedAtMs: number
  readonly firstTimeMs: number
  /** By folder. */
  readonly files: Map<string, { readonly origin: RecordOrigin; readonly parts: Buffer[] }>
  lastOffset: number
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
    checkRecord: (record, settings, context) => {
      if (isIgnored(record, settings)) return
      findFileFormat(settings).encode(requireValue(record))
      createPartitioner(settings, context).folderOf(record)
    },
    open: (settings, context) =>
      openTask(settings, { ...context, warn: warnOnce(context) }, openStore(settings, context)),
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
  const format = findFileFormat(settings)
  const { folderOf, timeOf } = createPartitioner(settings, context)
  const [flushSize, maxSpanMs, maxWaitMs] = [
    'flush.size',
    'rotate.interval.ms',
    'rotate.schedule.interval.ms',
  ].map((name) => (settings.number(name) > 0 ? settings.number(name) : undefined))
  const windows = new Map<string, Window>()
  let totalBytes = 0
  const archived = new ArchivedOffsets(settings, context)
  const write = async (id: string, window: Window) => {
    const { schema, files, sizeBytes } = window
    for (const [folder, { origin, parts }] of files) {
      const bytes = await format.join(schema, parts)
      const name = `${origin.topic}+${origin.partition}+${String(origin.offset).padStart(10, '0')}`
      const stem = [settings.text('topics.dir'), folder, name].filter(Boolean).join('/')
      const outcome = await putObject(stem + format.extension, bytes)
      archived.check(window, outcome)
      if (outcome !== 'refused') continue
      context.warn(
        `The archive of ${origin.topic} already has files with other records at the same offsets, as after the topic was created again. They stay, and the new files have a hash after their offset. After a rewind or a crash, a record can be in both.`,
      )
      // If this file exists too, it has the same bytes.
      const hash = createHash('sha256').update(bytes).digest('hex').slice(0, HASH_DIGITS)
      await putObject(`${stem}+${hash}${format.extension}`, bytes)
    }
    archived.add(window)
    windows.delete(id)
    totalBytes -= sizeBytes
  }
  const add = async (record: SinkRecord) => {
    const { origin, value } = record
    const bytes = format.encode(requireValue(record))
    const folder = `${record.topic}/${folderOf(record)}`
    if (folder.split('/').some((part) => Buffer.byteLength(part) > MAX_NAME_BYTES))
      throw new DataError(`The name of the record's folder would have more than ${MAX_NAME_BYTES} bytes.`)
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
      lastOffset: origin.offset,
      recordCount: 0,
      sizeBytes: 0,
    }
    windows.set(id, window)
    const file = window.files.get(folder) ?? { origin, parts: [] }
    window.files.set(folder, file)
    file.parts.push(bytes)
    window.lastOffset = origin.offset
    window.recordCount += 1
    window.sizeBytes += bytes.length
    totalBytes += bytes.length
    if (window.recordCount === flushSize || window.sizeBytes >= MAX_PARTITION_BYTES) await write(id, window)
    if (totalBytes >= MAX_TASK_BYTES)
      await write(
        ...[...windows].reduce((largest, entry) =>
          entry[1].sizeBytes > largest[1].sizeBytes ? entry : largest,
        ),
      )
  }
  return {
    put: async (records) => {
      for (const record of records) {
        if (isIgnored(record, settings)) continue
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
      archived.save()
      return [...windows.values()].map(({ origin }) => origin)
    },
    discard: () => {
      windows.clear()
      totalBytes = 0
    },
  }
}

function isSameSchema(a: Schema | null, b: Schema | null): boolean {
  return a === b || (a !== null && b !== null && writeJsonSchema(a) === writeJsonSchema(b))
}

function requireValue({ value }: SinkRecord): SinkRecord['value'] {
  if (value.value !== null) return value
  throw new DataError('The record is a tombstone. To leave it out, set behavior.on.null.values=ignore.')
}

function isIgnored({ value }: SinkRecord, settings: Settings): boolean {
  return value.value === null && settings.text('behavior.on.null.values') === 'ignore'
}
