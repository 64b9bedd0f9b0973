/** Passes a few real records through the converters and each transform, and writes nothing. */

import { isUtf8 } from 'node:buffer'
import type { KafkaClient, TopicMetadata } from '../../../client/index.ts'
import { Masker, type MaskerRules } from '../../../data/masking/index.ts'
import { type Data, writeJsonSchema, writeReadableJson } from '../../../data/serde/index.ts'
import { asEnvelope } from '../connectors/debezium/extract-new-record-state.ts'
import { describeCause } from '../errors.ts'
import type { ConnectRecord, PluginContext, SourcePlugin } from '../plugin.ts'
import { toConnectRecord, toEncodedRecord } from './encoded-records.ts'
import { maskRecord } from './mask-record.ts'
import { readNewestRecords } from './newest-records.ts'
import type { Pipeline, RawRecord } from './pipeline.ts'
import { quotePluginText } from './task-context.ts'
import type { SampleRecord } from './task-messages.ts'

/** How long a preview waits for records. */
const READ_TIMEOUT_MS = 5_000
/** A preview of change events shows rows of each table that it reaches within so many. */
const MAX_SNAPSHOT_RECORDS = 5_000
const MAX_TEXT_CHARACTERS = 20_000

/** A record after one step. Keys and values are text, so that no number is rounded. */
export interface PreviewStep {
  readonly label: string
  readonly outcome: 'passed' | 'dropped' | 'failed'
  readonly error?: string
  readonly topic?: string
  readonly key?: string | null
  readonly value?: string | null
  readonly valueSchema?: string | null
  readonly headers?: readonly (readonly [string, string | null])[]
}

interface PreviewOptions {
  readonly client: KafkaClient
  readonly pipeline: Pipeline
  readonly plugin: PluginContext
  readonly limit: number
  readonly warn: (text: string) => void
  readonly masking: MaskerRules | null
  readonly samples: readonly SampleRecord[] | null
}

/** Returns the steps of each record: the first records of a source, or the newest ones of the topics of a sink. */
export async function previewRecords(options: PreviewOptions): Promise<PreviewStep[][]> {
  const { pipeline, samples } = options
  const results: PreviewStep[][] = []
  const masker = options.masking && new Masker(options.masking)
  const mask = (record: ConnectRecord) => (masker === null ? record : maskRecord(record, masker))
  const maskBytes = (bytes: Buffer | null) => bytes && (masker?.maskBytes(bytes) ?? bytes)
  if (pipeline.connector.type === 'source') {
    for (const record of (await readFirstRecords(pipeline.connector, options)).map(mask))
      results.push(
        await traceRecord(options, {
          first: describeRecord('the source', record),
          load: async () => record,
        }),
      )
    return results
  }
  const fromBase64 = (text: string | null) => (text === null ? null : Buffer.from(text, 'base64'))
  const rawRecords =
    samples?.map((sample) => ({
      ...sample,
      key: fromBase64(sample.key),
      value: fromBase64(sample.value),
      headers: [],
      timestampMs: options.plugin.clock.nowMs(),
    })) ?? (await readSamples(options))
  for (const record of rawRecords)
    results.push(
      await traceRecord(options, {
        first: describeBytes(`offset ${record.offset} of partition ${record.partition}`, {
          ...record,
          key: maskBytes(record.key),
          value: maskBytes(record.value),
        }),
        load: async () => mask(await pipeline.decode(record)),
      }),
    )
  return results
}

async function traceRecord(
  { pipeline, plugin }: PreviewOptions,
  { first, load }: { first: PreviewStep; load: () => Promise<ConnectRecord> },
) {
  const isSource = pipeline.connector.type === 'source'
  const steps = [first]
  let label = 'the converters'
  try {
    let record = await load()
    const { origin } = record
    if (!isSource) steps.push(describeRecord(label, record))
    for (const step of pipeline.transforms) {
      label = step.label
      const result = pipeline.transform(record, [step])
      if (result === null) return [...steps, { label, outcome: 'dropped' } as const]
      record = result
      steps.push(describeRecord(label, record))
    }
    label = 'the converters'
    if (pipeline.connector.type === 'source') {
      const keepsBytes = pipeline.connector.openTarget !== undefined
      const encoded = keepsBytes ? toEncodedRecord(record) : await pipeline.encode(record)
      steps.push(describeBytes(label, { ...encoded, topic: record.topic }))
    } else if (pipeline.connector.checkRecord !== undefined && origin !== undefined) {
      label = 'the sink'
      pipeline.connector.checkRecord({ ...record, origin }, pipeline.settings, plugin)
      steps.push(describeRecord(label, record))
    }
  } catch (error) {
    steps.push({ label, outcome: 'failed', error: describeCause(error) })
  }
  return steps
}

function describeRecord(label: string, { topic, key, value, headers }: ConnectRecord): PreviewStep {
  const toText = (data: Data) =>
    data.value === null ? null : shorten(writeReadableJson(data.schema, data.value))
  const valueSchema = value.schema && shorten(writeJsonSchema(value.schema))
  return {
    label,
    outcome: 'passed',
    topic,
    key: toText(key),
    value: toText(value),
    valueSchema,
    headers: headers.map((header) => [header.key, toText(header)]),
  }
}

function describeBytes(
  label: string,
  record: Pick<RawRecord, 'topic' | 'key' | 'value'> & Partial<Pick<RawRecord, 'headers'>>,
): PreviewStep {
  const toText = (bytes: Buffer | null) =>
    bytes && shorten(isUtf8(bytes) && bytes[0] !== 0 ? bytes.toString() : `0x${bytes.toString('hex')}`)
  const headers = (record.headers ?? []).map(({ key, value }) => [key, toText(value)] as const)
  return {
    label,
    outcome: 'passed',
    topic: record.topic,
    key: toText(record.key),
    value: toText(record.value),
    headers,
  }
}

function shorten(text: string): string {
  return text.length > MAX_TEXT_CHARACTERS ? `${text.slice(0, MAX_TEXT_CHARACTERS)}…` : text
}

async function readFirstRecords(connector: SourcePlugin, { pipeline, plugin, limit, warn }: PreviewOptions) {
  const records: ConnectRecord[] = []
  const stop = new AbortController()
  const cancelTimer = plugin.clock.after(READ_TIMEOUT_MS, () => stop.abort())
  const context = {
    ...plugin,
    signal: stop.signal,
    taskId: 0,
    storedOffset: () => null,
    warn: (text: string) => warn(quotePluginText(connector, text)),
    reject: (error: unknown) => {
      if (pipeline.settings.text('errors.tolerance') !== 'all') throw error
    },
    onCommitted: () => {},
    beforeCommit: () => {},
    log: () => {},
  }
  try {
    for await (const { records: batchRecords, encoded } of connector.read(pipeline.settings, context)) {
      records.push(
        ...(encoded?.records.slice(0, limit).map((record) => toConnectRecord(encoded.topic, record)) ??
          batchRecords),
      )
      // A snapshot brings one table after the other, and a mask may be meant for a later one.
      const isSnapshot = records[0] !== undefined && asEnvelope(records[0].value) !== null
      if (records.length > (isSnapshot ? MAX_SNAPSHOT_RECORDS : 0)) break
    }
  } catch (error) {
    if (!stop.signal.aborted) throw error
  } finally {
    cancelTimer()
  }
  const tables = [...Map.groupBy(records, ({ topic }) => topic).values()]
  const shown = new Set(
    Array.from({ length: limit }, (_, index) => tables.flatMap((rows) => rows[index] ?? []))
      .flat()
      .slice(0, limit),
  )
  return records.filter((record) => shown.has(record))
}

async function readSamples({ client, pipeline: { settings }, plugin: { clock }, limit }: PreviewOptions) {
  const pattern = settings.text('topics.regex') === '' ? null : settings.pattern('topics.regex')
  const isWanted = ({ name, isInternal }: TopicMetadata) =>
    pattern === null ? settings.list('topics').includes(name) : !isInternal && pattern.test(name)
  const { topics } = await client.metadata({ fresh: true })
  return readNewestRecords(client, [...topics.values()].filter(isWanted), { clock, limit })
}
