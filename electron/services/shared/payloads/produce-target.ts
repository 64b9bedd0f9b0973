/** Finds out how a topic encodes its keys and values, and which records it accepts. */

import { groupBy } from '#broker/base/group-by'
import { isVendorKey } from '#broker/serde/vendor-frame'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { HEADER_ID_REFUSAL } from '#contract/direct-schema'
import { AppError } from '#contract/errors'
import { listFields } from '#contract/logic/records/cells'
import type {
  FormatName,
  PayloadFormat,
  PayloadFormats,
  PayloadSchema,
  RecordDetail,
  RecordPreview,
} from '#contract/messages'
import { type PartEncoding as Encoding, MAX_RECORD_TYPES } from '#contract/producing'
import type { ConnectionId } from '#contract/values'
import { isUtf8 } from './payload-format.ts'

/** Number of newest records that show the format of a topic. Some of them can be tombstones or lack a key. */
const SAMPLE_RECORDS = 20

const SCHEMA_TYPE_NAMES = { AVRO: 'Avro', PROTOBUF: 'Protobuf', JSON: 'JSON' } as const

/** The other formats are written in capitals, such as CBOR and ISO-8859-1. */
const FORMAT_NAMES: Partial<Record<FormatName, string>> = {
  auto: 'UTF-8 text',
  registry: 'UTF-8 text',
  text: 'UTF-8 text',
  hex: 'hex digits',
  int16: 'Short',
  int32: 'Integer',
  int64: 'Long',
  float32: 'Float',
  float64: 'Double',
  'avro-container': 'an Avro container',
  messagepack: 'MessagePack',
  gzip: 'text in gzip',
  'protobuf-raw': 'Protobuf without a schema',
  'time-window': 'a time window',
  'session-window': 'a session window',
  'window-store': 'a window store key',
}

export type PartEncoding = Encoding

export interface ProduceTarget extends Readonly<Record<'key' | 'value', PartEncoding>> {
  readonly topic: string
  /** The configs of the topic by name. Empty if the user may not read them. */
  readonly configs: Readonly<Record<string, string | null>>
}

interface TargetContext extends CallContext {
  readonly services: Pick<AppServices, 'topics' | 'schemas' | 'messages'>
  readonly connectionId: ConnectionId
  readonly topic: string
  /** The formats that the user has selected in the message browser. */
  readonly formats: PayloadFormats
  readonly ignoreRules?: string[] | undefined
}

/** @throws AppError with code `not-found` if the topic does not exist, so that a typo cannot auto-create one. */
export async function findProduceTarget(context: TargetContext): Promise<ProduceTarget> {
  const { services, connectionId, topic } = context
  await services.topics.get({ connectionId, name: topic }, context)
  const configs = await services.topics
    .configs({ connectionId, name: topic }, context)
    .catch(ifCode(['broker-error'], []))
  const sample = await readNewestRecords(context).catch(ifCode(['broker-error'], []))
  return {
    topic,
    configs: Object.fromEntries(configs.map(({ name, value }) => [name, value])),
    key: await findEncoding('key', sample, context),
    value: await findEncoding('value', sample, context),
  }
}

/**
 * Warns if a topic that the query read has a binary format or a schema, but the target gets text because nothing says
 * otherwise, as in an empty topic.
 */
export function describeLostEncoding(
  part: 'key' | 'value',
  { source, target }: Readonly<Record<'source' | 'target', ProduceTarget>>,
): string | null {
  const { format, schema, description } = source[part]
  const isTargetText = target[part].format === 'auto' && target[part].schema === null
  if (!isTargetText || (schema === null && (isUtf8(format) || format === 'hex'))) return null
  const advice =
    schema !== null && 'id' in schema
      ? `register the schema as ${target.topic}-${part}`
      : `select it in Options on the Messages tab of ${target.topic}`
  return `The ${part}s of ${source.topic} are encoded as ${description}, but ${target.topic} gets text. To keep the format, ${advice}.`
}

/** The selected format comes first, then the subject of the topic, and then the format of its newest record. */
async function findEncoding(
  part: 'key' | 'value',
  sample: readonly RecordPreview[],
  context: TargetContext,
): Promise<PartEncoding> {
  const { services, connectionId, topic, formats, ignoreRules } = context
  const selectedFormat = formats[part]
  if (typeof selectedFormat === 'object')
    return { format: 'auto', schema: selectedFormat, description: describeOwnFormat(selectedFormat) }
  // Bytes that nothing decodes, such as a poison pill, do not tell the format.
  const record = sample.find(
    ({ [part]: { kind, schemaKey } }) => kind === 'json' || kind === 'text' || schemaKey !== undefined,
  )
  const detectedFormat = record?.[part].format === 'connect' ? undefined : record?.[part].format
  const format = selectedFormat === 'auto' ? (detectedFormat ?? 'auto') : selectedFormat
  const isAutomatic = format === 'auto' || format === 'registry'
  const withoutSchema = {
    format,
    schema: null,
    description: FORMAT_NAMES[format] ?? format.toUpperCase(),
  }
  if (format === 'avro-container') {
    const container = sample.find((each) => each[part].format === format && each[part].kind === 'json')
    const schema = container && (await readDetail(container, context))[part].directSchema
    if (schema)
      return { format, schema, description: 'an Avro container with the schema of the newest record' }
  }
  if (!isAutomatic && !format.includes('window')) return withoutSchema
  const usedSchema =
    record?.[part].schemaKey === undefined ? undefined : (await readDetail(record, context))[part].schema
  const message = usedSchema?.message ?? null
  if (usedSchema !== undefined && isVendorKey(usedSchema.key)) {
    if (usedSchema.isInHeader) throw new AppError('unsupported', HEADER_ID_REFUSAL)
    return {
      format,
      schema: { vendorKey: usedSchema.key, message },
      description: `the schema ${usedSchema.key}, as in the newest record`,
    }
  }
  const subject = await services.schemas
    .subjectOf({ connectionId, topic, part }, context)
    .catch(ifCode(['unsupported'], `${topic}-${part}`))
  // Any other registry error stops the job, because plain text would break the consumers of a topic with a schema.
  const versions = await services.schemas
    .versions({ connectionId, subject }, context)
    .catch(ifCode(['not-found', 'unsupported'], []))
  const latest = versions.find(({ isDeleted }) => !isDeleted)
  const suffix = `${message === null ? '' : `, message ${message}`}${isAutomatic ? '' : `, in a ${format} key`}`
  // One subject has several types only in Protobuf.
  const mayHaveTypes = usedSchema !== undefined && (latest === undefined || latest.type === 'PROTOBUF')
  const types = mayHaveTypes ? await listTypes(part, sample, { ...context, latestId: latest?.id }) : []
  const choice = types.length > 1 ? { message, ignoreRules, types } : { message, ignoreRules }
  if (latest !== undefined)
    return {
      format,
      schema: { id: latest.id, ...choice },
      subject,
      version: latest.version,
      description: `${SCHEMA_TYPE_NAMES[latest.type]} schema ${subject}, version ${latest.version}${suffix}`,
    }
  if (usedSchema === undefined) return withoutSchema
  if (typeof usedSchema.key !== 'number' || usedSchema.type === null)
    throw new AppError(
      'unsupported',
      `The ${part}s of ${topic} use the schema ${usedSchema.key}, with which Loupe cannot encode. Register it as the subject ${subject}.`,
    )
  return {
    format,
    schema: { id: usedSchema.key, ...choice },
    ...(usedSchema.subject !== null &&
      usedSchema.version !== null && { subject: usedSchema.subject, version: usedSchema.version }),
    description: `${SCHEMA_TYPE_NAMES[usedSchema.type]} schema ${usedSchema.subject ?? usedSchema.key}, as in the newest record${suffix}`,
  }
}

/** Returns the subjects and Protobuf messages of the sample, the newest first. `latestId` replaces the ids of the records. */
async function listTypes(
  part: 'key' | 'value',
  sample: readonly RecordPreview[],
  context: TargetContext & { readonly latestId: number | undefined },
) {
  // A row does not name its message, but different messages mostly have different fields.
  const shapes = groupBy(
    sample.filter((record) => typeof record[part].schemaKey === 'number' && record[part].kind === 'json'),
    (record) => `${record[part].schemaKey} ${[...(listFields(record[part])?.keys() ?? [])].join()}`,
  )
  if (shapes.size < 2) return []
  const records = [...shapes.values()].flatMap((group) => group.slice(0, 1)).slice(0, MAX_RECORD_TYPES)
  const details = await Promise.all(records.map((record) => readDetail(record, context)))
  const nameOf = ({ message, subject, key }: PayloadSchema) => message ?? subject ?? String(key)
  return [
    ...groupBy(
      details.flatMap((detail) => detail[part].schema ?? []),
      nameOf,
    ),
  ].map(([name, [schema]]) => ({
    id: context.latestId ?? Number(schema?.key),
    message: schema?.message ?? null,
    name,
  }))
}

function describeOwnFormat(format: Exclude<PayloadFormat, string>): string {
  if ('source' in format) return `the decoder ${format.name}`
  if ('files' in format) return `Protobuf ${format.message ?? 'message'} of the .proto files`
  const name = format.message ?? format.avroFiles[0]?.name
  return `Avro ${name}, ${format.container === undefined ? 'without a schema id' : 'in a container'}`
}

async function readNewestRecords(context: TargetContext): Promise<readonly RecordPreview[]> {
  const { services, connectionId, topic, formats } = context
  const records: RecordPreview[] = []
  const events = services.messages.scan(
    {
      connectionId,
      topic,
      formats,
      from: { type: 'earliest' },
      to: { type: 'latest' },
      order: 'newest',
      partitions: [],
      limit: SAMPLE_RECORDS,
      readLimit: null,
      filters: [],
      predicate: '',
      isolation: 'readCommitted',
      ignoresTransactions: true,
    },
    context,
  )
  for await (const event of events) if (event.type === 'records') records.push(...event.records)
  return records.toSorted((a, b) => Number(b.timestampMs) - Number(a.timestampMs))
}

function readDetail({ partition, offset }: RecordPreview, context: TargetContext): Promise<RecordDetail> {
  const { services, connectionId, topic, formats } = context
  return services.messages.get({ connectionId, topic, topicId: null, partition, offset, formats }, context)
}

/** Returns an error handler that replaces errors with these codes by `fallback`. */
function ifCode<Value>(codes: readonly AppError['code'][], fallback: Value) {
  return (error: unknown): Value => {
    if (error instanceof AppError && codes.includes(error.code)) return fallback
    throw error
  }
}
