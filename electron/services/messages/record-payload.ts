/** Reads the complete key and value of one record for the record inspector panel. */
import type { RecordView } from '#broker/wire/record'
import {
  MAX_UNTRUNCATED_VALUE_BYTES,
  type Payload,
  type PayloadFormats,
  type PayloadSchema,
  VALUE_CHUNK_BYTES,
} from '#contract/messages'
import { decoderFor } from '../payload-format.ts'
import type { SchemaDecoders } from '../schema-decoders.ts'
import type { PayloadPart } from '../schema-payload.ts'
import { type DecodablePart, DecodedRecord } from './decoded-record.ts'
import { decodePayload, decodeValuePrefix } from './payload.ts'

export interface PayloadReader {
  /** Returns the complete payload. */
  readonly readWhole: (part: PayloadPart) => Promise<Payload>
  /** Like `readWhole`, but returns only the beginning of a large payload. */
  readonly readStart: (part: PayloadPart) => Promise<Payload>
}

/**
 * Loads the schemas of a record and returns a reader for its key and value. If loading fails, the payloads report the
 * error in `undecodedReason`.
 */
export async function createPayloadReader(
  record: RecordView,
  options: {
    readonly topic: string
    readonly formats: PayloadFormats
    readonly schemas: SchemaDecoders | null
  },
): Promise<PayloadReader> {
  const { topic, formats, schemas } = options
  const decodedRecord = new DecodedRecord(formats, schemas)
  for (
    let missingSchema = decodedRecord.setRecord(record);
    missingSchema !== null;
    missingSchema = decodedRecord.setRecord(record)
  )
    await schemas?.load(missingSchema)
  const bytesOf = (part: PayloadPart) => (part === 'key' ? record.key() : record.value())
  const readWhole = async (part: PayloadPart): Promise<Payload> => {
    const bytes = bytesOf(part)
    const decodedText = decodedRecord.textOf(part)
    const decodable = decodedRecord.decodablePart(part)
    if (bytes === null || decodedText === null || decodable === null) {
      const format = formats[part]
      const payload = await decodePayload(bytes, decoderFor(format), { topic, part })
      return typeof format === 'object' ? { ...payload, protoSchema: format } : payload
    }
    return {
      sizeBytes: bytes.length,
      base64: bytes.toString('base64'),
      schema: await describeSchema(decodable, { part, topic, schemas }),
      ...('text' in decodedText
        ? { kind: 'json', text: decodedText.text, undecodedReason: null }
        : { kind: 'binary', text: null, undecodedReason: decodedText.reason }),
    }
  }
  const readStart = async (part: PayloadPart): Promise<Payload> => {
    const bytes = bytesOf(part)
    if (bytes === null || bytes.length <= MAX_UNTRUNCATED_VALUE_BYTES) return readWhole(part)
    if (decodedRecord.textOf(part) === null && typeof formats[part] === 'string')
      return decodeValuePrefix(bytes, formats[part])
    const payload = await readWhole(part)
    return {
      ...payload,
      text: payload.text?.slice(0, VALUE_CHUNK_BYTES) ?? null,
      base64: bytes.toString('base64', 0, VALUE_CHUNK_BYTES),
      isPartial: true,
    }
  }
  return { readWhole, readStart }
}

async function describeSchema(
  { payload, decoder }: DecodablePart,
  {
    part,
    topic,
    schemas,
  }: { readonly part: PayloadPart; readonly topic: string; readonly schemas: SchemaDecoders | null },
): Promise<PayloadSchema> {
  const { key, isInHeader } = payload
  const unknownSchema = { key, isInHeader, type: null, subject: null, version: null, message: null }
  if ('reason' in decoder) return unknownSchema
  // Ignore a failed subject lookup, because the payload is useful without a subject.
  const versions = await schemas?.registry.versionsOf(key).catch(() => [])
  const subjectVersion = versions?.findLast(({ subject }) => subject === `${topic}-${part}`) ?? versions?.[0]
  return {
    ...unknownSchema,
    type: decoder.schema.type,
    subject: subjectVersion?.subject ?? null,
    version: subjectVersion?.version ?? null,
    message: messageTypeOf({ payload, decoder }),
  }
}

function messageTypeOf({ payload, decoder }: DecodablePart): string | null {
  if ('reason' in decoder) return null
  try {
    return decoder.codec.messageNameOf?.(payload.bytes) ?? null
  } catch {
    return null // `undecodedReason` already reports this error
  }
}
