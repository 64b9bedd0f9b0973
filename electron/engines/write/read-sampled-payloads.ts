/** Finds the formats and schemas of sampled keys or values, with the decoder that the table uses. */
import { PayloadError } from '#broker/data'
import { readText, type SchemaType } from '#broker/data/serde'
import type { SchemaIdOrGuid } from '#broker/protocol'
import type { FormatName } from '#contract/payload-formats'
import {
  type DecodedPayload,
  forOneRead,
  type PayloadPart,
  RecordDecoder,
  type SchemaDecoders,
  SchemaPreloader,
} from '../decode/index.ts'
import type { TopicSample } from './topic-sample.ts'

/** Number of newest payloads that show the format of a topic. */
const MAX_DECODED_PAYLOADS = 20

export interface UsedSchema {
  readonly key: SchemaIdOrGuid
  readonly isInHeader: boolean
  /** Null if the schema could not be loaded. */
  readonly type: SchemaType | null
  readonly message: string | null
}

export interface SampledPayload extends Pick<DecodedPayload, 'format' | 'avroSchema'> {
  readonly schema?: UsedSchema
}

/** Yields the newest first. Bytes that nothing decodes, such as a poison pill, do not tell the format and are left out. */
export async function* readSampledPayloads(
  { topic, records }: TopicSample,
  part: PayloadPart,
  { format, schemas: allSchemas }: { readonly format: FormatName; readonly schemas: SchemaDecoders | null },
): AsyncGenerator<SampledPayload> {
  const formats = { key: 'text', value: 'text', [part]: format, topic } as const
  const sampled = records.filter((each) => each[part] !== null).slice(0, MAX_DECODED_PAYLOADS)
  const schemas = allSchemas && forOneRead(allSchemas)
  const decoder = new RecordDecoder(formats, schemas)
  if (schemas !== null)
    new SchemaPreloader({ formats, schemas }).preload({
      peek: (visit) => sampled.every(({ view }) => visit(view)),
    })
  for (const record of sampled) {
    for (let id = decoder.prepare(record.view); id !== null; id = decoder.prepare(record.view))
      await schemas?.load(id)
    const decoded = decoder.decode(part)
    const match = decoded?.key === undefined ? null : decoder.schemaOf(part)
    const bytes = record[part]
    if (decoded !== null && match !== null) yield { ...pickFormat(decoded), schema: describeSchema(match) }
    else if (decoded !== null && 'text' in decoded) yield pickFormat(decoded)
    else if (bytes?.length && typeof readText(bytes) === 'string') yield {}
  }
}

function pickFormat({ format, avroSchema }: DecodedPayload): SampledPayload {
  return { ...(format && { format }), ...(avroSchema && { avroSchema }) }
}

function describeSchema({
  payload,
  decoder,
}: NonNullable<ReturnType<RecordDecoder['schemaOf']>>): UsedSchema {
  const { key, isInHeader } = payload
  if ('reason' in decoder) return { key, isInHeader, type: null, message: null }
  const schema = { key, isInHeader, type: decoder.schema.type }
  try {
    return { ...schema, message: decoder.codec.messageNameOf?.(payload.bytes) ?? null }
  } catch (error) {
    if (!(error instanceof PayloadError)) throw error
    return { ...schema, message: null }
  }
}
