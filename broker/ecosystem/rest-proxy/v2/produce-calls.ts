/** Produce in v2. All records of a request are encoded before any is sent, so a bad one leaves nothing behind. */
import { z } from 'zod'
import { type BatchRecord, BatchSendError, type SentBatch } from '../../../client/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { HttpError } from '../../../system/index.ts'
import {
  type ApiCall,
  type CallContext,
  checkContentType,
  JSON_TYPE,
  jsonCall,
  Partition,
} from '../api-call.ts'
import { DELIVERY_TIMEOUT_MS } from '../callers.ts'
import { decodeBase64 } from '../decode-base64.ts'
import { encodeStringField } from '../encode-string-field.ts'
import type { JsonBody } from '../json-body.ts'
import { ProxyError, recordErrorBody } from '../proxy-error.ts'
import { findTopicToWrite } from '../read-cluster.ts'
import type { FoundSchema } from '../schema-store.ts'
import { applyWriteRules } from '../schema-store.ts'
import { FORMATS, type Format, typeOfFormat } from './formats.ts'

const SCHEMA_TYPES = { avro: 'AVRO', jsonschema: 'JSON', protobuf: 'PROTOBUF' } as const

const ProduceRequest = z.object({
  records: z
    .array(
      z.strictObject({
        key: z.unknown().optional(),
        value: z.unknown().optional(),
        partition: Partition.nullish(),
        timestamp: z.int().min(0).nullish(),
        headers: z.array(z.strictObject({ key: z.string(), value: z.string().nullish() })).nullish(),
      }),
    )
    .min(1),
  key_schema: z.string().nullish(),
  key_schema_id: z.int().min(1).nullish(),
  value_schema: z.string().nullish(),
  value_schema_id: z.int().min(1).nullish(),
})
type Body = JsonBody<z.infer<typeof ProduceRequest>>
type Part = 'key' | 'value'

const DESCRIPTION = {
  body: ProduceRequest,
  bodyTypes: [...FORMATS.map(typeOfFormat), JSON_TYPE],
  query: { async: z.boolean(), ignore_rule: z.string() },
}

/** The calls. */
export const PRODUCE_CALLS: readonly ApiCall[] = [
  jsonCall(
    'POST /topics/{topic}',
    { ...DESCRIPTION, summary: 'Produce records to a topic' },
    (context, body) => produce(context, body, null),
  ),
  jsonCall(
    'POST /topics/{topic}/partitions/{partition}',
    { ...DESCRIPTION, summary: 'Produce records to a partition' },
    (context, body) => {
      const text = context.request.param('partition')
      if (!/^\d{1,9}$/.test(text))
        throw new ProxyError('noPartition', `"${text}" is not the number of a partition.`)
      return produce(context, body, Number(text))
    },
  ),
]

async function produce(
  context: CallContext,
  body: Body,
  partition: number | null,
): Promise<object | undefined> {
  const { request, caller, dialect } = context
  const format = findFormat(checkContentType(request), body)
  const highestPartition =
    partition ?? body.value.records.reduce((highest, record) => Math.max(highest, record.partition ?? 0), 0)
  const topic = await findTopicToWrite(context, highestPartition)
  const schemas = {
    key: await findSchema(context, body, { format, part: 'key' }),
    value: await findSchema(context, body, { format, part: 'value' }),
  }
  for (const part of ['key', 'value'] as const) {
    const schema = schemas[part]
    schemas[part] = schema && applyWriteRules(schema, request.query)
  }
  const encode = (data: unknown, index: number, part: Part) => {
    if (data === null || data === undefined) return null
    const place = () => `records.${index}.${part}`
    if (format === 'binary') return decodeBase64(data, place)
    if (format === 'text') return encodeStringField(data, place())
    const text = body.textAt('records', index, part)
    const schema = schemas[part]
    return schema === null ? Buffer.from(text) : caller.schemas.encode(schema, text, place())
  }
  const records = body.value.records.map(
    (record, index): BatchRecord => ({
      partition: partition ?? record.partition ?? null,
      key: encode(record.key, index, 'key'),
      value: encode(record.value, index, 'value'),
      ...(typeof record.timestamp === 'number' && { timestampMs: record.timestamp }),
      ...(record.headers && {
        headers: record.headers.map(({ key, value }) => ({
          key,
          value:
            typeof value === 'string'
              ? decodeBase64(value, () => `The header ${key} of records.${index}`)
              : null,
        })),
      }),
    }),
  )
  const sending = caller.producer.sendBatch(topic.name, records, { timeoutMs: DELIVERY_TIMEOUT_MS })
  // The Bridge answers this parameter before the brokers do. Loupe waits, so that no acknowledged record is lost.
  if (request.query.get('async') === 'true') {
    await sending
    return
  }
  const { sent, errorByIndex } = await sending.then(
    (batch) => ({ sent: batch, errorByIndex: new Map<number, Error>() }),
    (error: unknown) => {
      if (!(error instanceof BatchSendError)) throw error
      // A caller that checks only the status must not miss that nothing was written.
      if (error.errorByIndex.size === records.length) throw error.cause
      return error
    },
  )
  const offsets = listOffsets(context, sent, errorByIndex)
  return dialect === 'strimzi'
    ? { offsets }
    : { offsets, key_schema_id: schemas.key?.id ?? null, value_schema_id: schemas.value?.id ?? null }
}

function listOffsets(
  { dialect }: CallContext,
  sent: SentBatch,
  errorByIndex: ReadonlyMap<number, Error>,
): object[] {
  return sent.offsets.map((offset, index) => {
    const error = errorByIndex.get(index)
    const partition = sent.partitions[index]
    if (dialect === 'strimzi')
      return error === undefined ? { partition, offset } : recordErrorBody(error, dialect)
    if (error === undefined) return { partition, offset, error_code: null, error: null }
    const isRetriable = error instanceof KafkaError && error.isRetriable
    return { partition: null, offset: null, error_code: isRetriable ? 2 : 1, error: error.message }
  })
}

/** Confluent's proxy refuses `application/json`. Loupe takes it as the format `json`, which its callers mean. */
function findFormat(contentType: string, { value }: Body): Format {
  const format =
    FORMATS.find((name) => typeOfFormat(name) === contentType) ??
    (contentType === JSON_TYPE ? 'json' : 'binary')
  const hasSchema = Boolean(
    value.key_schema ?? value.key_schema_id ?? value.value_schema ?? value.value_schema_id,
  )
  if (hasSchema && !(format in SCHEMA_TYPES))
    throw new HttpError(415, `A request with a schema needs a content type such as ${typeOfFormat('avro')}.`)
  return format
}

async function findSchema(
  { caller, request }: CallContext,
  { value: body }: Body,
  { format, part }: { readonly format: Format; readonly part: Part },
): Promise<FoundSchema | null> {
  if (format === 'binary' || format === 'json' || format === 'text') return null
  const [id, text] = [body[`${part}_schema_id`], body[`${part}_schema`]]
  if (typeof id === 'number') return caller.schemas.byId(id, `${request.param('topic')}-${part}`)
  if (typeof text === 'string')
    return caller.schemas.register(
      await caller.schemas.subjectOf(request.param('topic'), part),
      SCHEMA_TYPES[format],
      text,
    )
  if (body.records.every((record) => (record[part] ?? null) === null)) return null
  throw new ProxyError(
    part === 'key' ? 'noKeySchema' : 'noValueSchema',
    `The records have a ${part}, so the request needs ${part}_schema or ${part}_schema_id.`,
  )
}
