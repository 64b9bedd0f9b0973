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
import { DecodedRecord, type PayloadWithDecoder } from './decoded-record.ts'
import { decodePayload, decodeValuePrefix } from './payload.ts'

export interface PayloadReader {
  /** Returns the complete payload. */
  readonly readWhole: (part: PayloadPart) => Promise<Payload>
  /** Like `readWhole`, but returns only the beginning of a large payload. */
  readonly readPrefix: (part: PayloadPart) => Promise<Payload>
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
    let missingSchema = decodedRecord.resolveSchemasOrGetMissingId(record);
    missingSchema !== null;
    missingSchema = decodedRecord.resolveSchemasOrGetMissingId(record)
  )
    await schemas?.load(missingSchema)
  const getPayloadBytes = (part: PayloadPart) => (part === 'key' ? record.key() : record.value())
  const readWhole = async (part: PayloadPart): Promise<Payload> => {
    const bytes = getPayloadBytes(part)
    const decodedPayload = decodedRecord.getDecodedPayload(part)
    const decodable = decodedRecord.getPayloadWithDecoder(part)
    if (bytes === null || decodedPayload === null || decodable === null) {
      const format = formats[part]
      const payload = await decodePayload(bytes, decoderFor(format), { topic, part })
      return typeof format === 'object' ? { ...payload, protoSchema: format } : payload
    }
    return {
      sizeBytes: bytes.length,
      base64: bytes.toString('base64'),
      schema: await describeSchema(decodable, { part, topic, schemas }),
      ...('text' in decodedPayload
        ? { kind: 'json', text: decodedPayload.text, undecodedReason: null }
        : { kind: 'binary', text: null, undecodedReason: decodedPayload.reason }),
    }
  }
  const readPrefix = async (part: PayloadPart): Promise<Payload> => {
    const bytes = getPayloadBytes(part)
    if (bytes === null || bytes.length <= MAX_UNTRUNCATED_VALUE_BYTES) return readWhole(part)
    if (decodedRecord.getDecodedPayload(part) === null && typeof formats[part] === 'string')
      return decodeValuePrefix(bytes, formats[part])
    const payload = await readWhole(part)
    return {
      ...payload,
      text: payload.text?.slice(0, VALUE_CHUNK_BYTES) ?? null,
      base64: bytes.toString('base64', 0, VALUE_CHUNK_BYTES),
      isPartial: true,
    }
  }
  return { readWhole, readPrefix }
}

async function describeSchema(
  { payload, decoder }: PayloadWithDecoder,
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
  const versions = await schemas?.registry.listSubjectVersions(key).catch(() => [])
  const subjectVersion = versions?.findLast(({ subject }) => subject === `${topic}-${part}`) ?? versions?.[0]
  return {
    ...unknownSchema,
    type: decoder.schema.type,
    subject: subjectVersion?.subject ?? null,
    version: subjectVersion?.version ?? null,
    message: findMessageType({ payload, decoder }),
  }
}

function findMessageType({ payload, decoder }: PayloadWithDecoder): string | null {
  if ('reason' in decoder) return null
  try {
    return decoder.codec.messageNameOf?.(payload.bytes) ?? null
  } catch {
    return null // `undecodedReason` already reports this error
  }
}
