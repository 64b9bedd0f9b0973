/** Produce in v3: a stream of records, answered by a stream of delivery reports in the same order. */
import { z } from 'zod'
import { MIB } from '../../../base/index.ts'
import {
  InvalidSchemaError,
  nameOfType,
  openSchemaCodec,
  parseAvroSchema,
  type SchemaType,
} from '../../../data/serde/index.ts'
import { HttpError } from '../../../system/index.ts'
import {
  type ApiCall,
  type CallContext,
  checkContentType,
  JSON_TYPE,
  Name,
  Partition,
  rawCall,
} from '../api-call.ts'
import { DELIVERY_TIMEOUT_MS } from '../callers.ts'
import { decodeBase64 } from '../decode-base64.ts'
import { encodeStringField } from '../encode-string-field.ts'
import { JsonBody } from '../json-body.ts'
import { ProxyError, recordErrorBody } from '../proxy-error.ts'
import { findTopicToWrite } from '../read-cluster.ts'
import type { FoundSchema } from '../schema-store.ts'
import { applyWriteRules } from '../schema-store.ts'
import { CLUSTER, findCluster } from './resource.ts'
import { splitJson } from './split-json.ts'

const MAX_RECORD_BYTES = 8 * MIB
/** The request is not read while this many records, or this much of its text, wait for their reports. */
const MAX_PENDING_RECORDS = 2_000
const MAX_PENDING_BYTES = 8 * MIB
const SCHEMA_TYPES = { AVRO: 'AVRO', JSONSCHEMA: 'JSON', PROTOBUF: 'PROTOBUF' } as const

const Data = z.strictObject({
  type: z.enum(['BINARY', 'JSON', 'STRING', 'AVRO', 'JSONSCHEMA', 'PROTOBUF']).nullish(),
  data: z.unknown().optional(),
  subject: Name.nullish(),
  subject_name_strategy: z.enum(['TOPIC_NAME', 'RECORD_NAME', 'TOPIC_RECORD_NAME']).nullish(),
  schema_id: z.int().min(1).nullish(),
  schema_version: z.int().min(1).nullish(),
  schema: z.string().nullish(),
})
const ProduceRequest = z.strictObject({
  partition_id: Partition.nullish(),
  headers: z.array(z.strictObject({ name: z.string(), value: z.string().nullish() })).nullish(),
  key: Data.nullish(),
  value: Data.nullish(),
  timestamp: z.iso.datetime({ offset: true }).nullish(),
})
type Body = JsonBody<z.infer<typeof ProduceRequest>>
type Part = 'key' | 'value'

/** The call. */
export const PRODUCE_CALL: ApiCall = rawCall(
  `POST ${CLUSTER}/topics/{topic}/records`,
  {
    summary: 'Produce one record, or a stream of them. Each report has its own error_code; 200 is a success',
    body: ProduceRequest,
    query: { ignore_rule: z.string() },
  },
  async (context) => {
    checkContentType(context.request)
    const { clusterId } = await findCluster(context)
    await findTopicToWrite(context, 0)
    const texts = splitJson(context.request.chunks(), MAX_RECORD_BYTES)
    // A body that is no record at all fails with its own status.
    const first = await texts.next()
    if (first.done) throw new HttpError(422, 'The body has no record.')
    return {
      headers: { 'content-type': JSON_TYPE },
      body: produceAll(context, clusterId, { firstText: first.value, texts }),
    }
  },
)

async function* produceAll(
  context: CallContext,
  clusterId: string,
  { firstText, texts }: { readonly firstText: string; readonly texts: AsyncGenerator<string> },
): AsyncGenerator<string> {
  const release = context.caller.hold()
  const pending: { readonly report: Promise<object>; readonly sizeBytes: number }[] = []
  let pendingBytes = 0
  const toReport = (error: unknown) => recordErrorBody(error, context.dialect)
  const add = (report: Promise<object>, sizeBytes: number) => {
    // It is awaited in its turn, unless the caller has left by then.
    report.catch(() => {})
    pending.push({ report, sizeBytes })
    pendingBytes += sizeBytes
  }
  /** Hands the next record to the producer. Returns false at the end of the body. */
  const take = async (text?: string): Promise<boolean> => {
    let next = text
    try {
      next ??= (await texts.next()).value
      if (next !== undefined) add((await send(context, clusterId, next)).report.catch(toReport), next.length)
    } catch (error) {
      add(Promise.reject(error).catch(toReport), 0)
    }
    return next !== undefined
  }
  try {
    let reading: Promise<boolean> | null = null
    for (let hasMore = await take(firstText); hasMore || pending.length > 0;) {
      if (hasMore && pending.length < MAX_PENDING_RECORDS && pendingBytes < MAX_PENDING_BYTES)
        reading ??= take()
      const event: boolean | object = await Promise.race(
        [pending[0]?.report, reading].filter((promise) => promise !== undefined && promise !== null),
      )
      if (typeof event === 'boolean') [hasMore, reading] = [event, null]
      else {
        pendingBytes -= pending.shift()?.sizeBytes ?? 0
        yield `${JSON.stringify(event)}\r\n`
      }
    }
  } finally {
    release()
  }
}

/** Resolves when the producer has the record, so that records keep their order while a schema is looked up. */
async function send(
  context: CallContext,
  clusterId: string,
  text: string,
): Promise<{ readonly report: Promise<object> }> {
  const body = new JsonBody(text, ProduceRequest)
  const { partition_id: partition = null, headers, timestamp } = body.value
  const topic = await findTopicToWrite(context, partition ?? 0)
  const [key, value] = [await encode(context, body, 'key'), await encode(context, body, 'value')]
  const timestampMs = timestamp ? Date.parse(timestamp) : Math.floor(context.clock.nowMs())
  if (timestampMs < 0) throw new HttpError(422, 'timestamp must not be before 1970.')
  const record = {
    topic: topic.name,
    partition,
    timestampMs,
    key: key?.bytes ?? null,
    value: value?.bytes ?? null,
    headers: (headers ?? []).map((header) => ({
      key: header.name,
      value:
        typeof header.value === 'string'
          ? decodeBase64(header.value, () => `The header ${header.name}`)
          : null,
    })),
  }
  const report = context.caller.producer.send(record, { timeoutMs: DELIVERY_TIMEOUT_MS }).then((sent) => ({
    error_code: 200,
    cluster_id: clusterId,
    topic_name: sent.topic,
    partition_id: sent.partition,
    offset: sent.offset,
    timestamp: new Date(Number(sent.timestampMs)).toISOString(),
    key: key && { ...key.facts, size: key.bytes.length },
    value: value && { ...value.facts, size: value.bytes.length },
  }))
  return { report }
}

async function encode(
  context: CallContext,
  body: Body,
  part: Part,
): Promise<{ bytes: Buffer; facts: object } | undefined> {
  const item = body.value[part]
  if (!item || item.data === undefined || item.data === null) return undefined
  checkSchemaChoice(item, part)
  const { type, data } = item
  const place = `${part}.data`
  if (type === 'BINARY') return { bytes: decodeBase64(data, () => place), facts: { type } }
  if (type === 'JSON') return { bytes: Buffer.from(body.textAt(part, 'data')), facts: { type } }
  if (type === 'STRING') return { bytes: encodeStringField(data, place), facts: { type } }
  const { schema, subject } = await findSchema(context, { ...item, type }, part)
  return {
    bytes: context.caller.schemas.encode(
      applyWriteRules(schema, context.request.query),
      body.textAt(part, 'data'),
      place,
    ),
    facts: {
      type: schema.type === 'JSON' ? 'JSONSCHEMA' : schema.type,
      subject,
      schema_id: schema.id,
      schema_version: schema.version,
    },
  }
}

/** Refuses a choice of a schema that would not be used. */
function checkSchemaChoice(item: z.infer<typeof Data>, part: Part): void {
  const choices = (['schema', 'schema_id', 'schema_version'] as const).filter(
    (name) => (item[name] ?? null) !== null,
  )
  if (choices.length > 1)
    throw new ProxyError('badSchema', `${part} can have only one of ${choices.join(', ')}.`)
  if (choices.length === 1 && item.type && !(item.type in SCHEMA_TYPES))
    throw new ProxyError(
      'badSchema',
      `The type ${item.type} has no schema. Remove ${part}.${choices[0]}, or use AVRO, JSONSCHEMA or PROTOBUF.`,
    )
}

/** Without an id, a version or a text, the latest schema of the subject applies. */
async function findSchema(
  { caller, request }: CallContext,
  item: z.infer<typeof Data> & { readonly type: keyof typeof SCHEMA_TYPES | null | undefined },
  part: Part,
): Promise<{ schema: FoundSchema; subject: string | undefined }> {
  const topic = request.param('topic')
  const strategy = item.subject_name_strategy ?? 'TOPIC_NAME'
  const namedSubject =
    item.subject?.toWellFormed() ??
    (strategy === 'TOPIC_NAME' ? await caller.schemas.subjectOf(topic, part) : undefined)
  if (item.schema_id)
    return {
      schema: await caller.schemas.byId(item.schema_id, namedSubject ?? `${topic}-${part}`),
      subject: namedSubject,
    }
  if (typeof item.schema !== 'string') {
    if (namedSubject === undefined)
      throw new ProxyError('badSchema', `${strategy} needs ${part}.schema or ${part}.schema_id.`)
    return {
      schema: await caller.schemas.byVersion(namedSubject, item.schema_version ?? 'latest'),
      subject: namedSubject,
    }
  }
  if (!item.type) throw new ProxyError('badSchema', `${part}.schema needs ${part}.type.`)
  const type = SCHEMA_TYPES[item.type]
  const subject =
    namedSubject ?? `${strategy === 'TOPIC_RECORD_NAME' ? `${topic}-` : ''}${recordNameOf(type, item.schema)}`
  return { schema: await caller.schemas.register(subject, type, item.schema), subject }
}

function recordNameOf(type: SchemaType, text: string): string {
  try {
    const schema = { type, text, references: [] }
    const name: unknown =
      type === 'AVRO'
        ? nameOfType(parseAvroSchema(schema))
        : type === 'JSON'
          ? JSON.parse(text)?.title
          : openSchemaCodec(schema).messageNames[0]
    if (typeof name === 'string') return name.toWellFormed()
  } catch (error) {
    if (!(error instanceof InvalidSchemaError || error instanceof SyntaxError)) throw error
  }
  throw new ProxyError('badSchema', 'The schema is not valid, or has no name or title to name its subject.')
}
