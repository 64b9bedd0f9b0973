/** Reads the complete key and value of one record for the record inspector panel. */

import { parseSubject } from '#broker/client'
import { PayloadError } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import { isVendorKey, type SchemaCodec } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import { incomplete } from '#contract/caveat'
import {
  MAX_UNTRUNCATED_VALUE_BYTES,
  type Payload,
  type PayloadSchema,
  VALUE_CHUNK_BYTES,
} from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { looksLikeXml } from '#logic/records/xml-text'
import {
  decodeAs,
  encodeAs,
  findSchemaPayload,
  findVendorPayload,
  openSchemaFiles,
  type PayloadPart,
  type PayloadWithDecoder,
  RecordDecoder,
  type SchemaDecoders,
} from '../../engines/decode/index.ts'
import { decodeValuePrefix, maskPayload, showsNumberKey, toPayload } from '../../engines/read/index.ts'

/** A few compressed bytes can have a very long text. */
const MAX_WHOLE_TEXT_CHARACTERS = 8 * MAX_UNTRUNCATED_VALUE_BYTES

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
    readonly masker: Masker | null
  },
): Promise<PayloadReader> {
  const { topic, formats, schemas, masker } = options
  const decoder = new RecordDecoder({ ...formats, topic }, schemas)
  for (let missingId = decoder.prepare(record); missingId !== null; missingId = decoder.prepare(record))
    await schemas?.load(missingId)
  const getPayloadBytes = (part: PayloadPart) => (part === 'key' ? record.key() : record.value())
  const readWhole = async (part: PayloadPart): Promise<Payload> => {
    const format = formats[part]
    const decoded = decoder.decode(part)
    const decodable = decoder.schemaOf(part)
    const bytes = getPayloadBytes(part)
    const payload = toPayload(bytes, format, decoded)
    if (decodable !== null && decoded?.key !== undefined) {
      const schema = await describeSchema(decodable, { part, topic, schemas })
      return {
        ...payload,
        schema,
        ...('codec' in decodable.decoder &&
          'text' in decoded &&
          noteUnknownFields(decodable.decoder.codec, decodable.payload.bytes)),
        ...(isVendorKey(schema.key) && { directSchema: { vendorKey: schema.key, message: schema.message } }),
      }
    }
    if (decoded?.avroSchema !== undefined) return { ...payload, directSchema: decoded.avroSchema }
    if (typeof format === 'object') {
      const isProtobuf = 'files' in format && bytes !== null && payload.undecodedReason === null
      return {
        ...payload,
        directSchema: format,
        ...(isProtobuf && noteUnknownFields(openSchemaFiles(format), bytes)),
      }
    }
    if (payload.format !== undefined) return { ...payload, isReversible: isReversible(payload) }
    if (format === 'auto' && payload.kind === 'text' && looksLikeXml(payload.text ?? ''))
      return { ...payload, fittingFormat: 'xml' }
    const vendorKey =
      format === 'auto' && payload.kind === 'binary' ? findVendorPayload(record, part)?.key : undefined
    if (isVendorKey(vendorKey)) {
      const url = vendorKey.startsWith('glue')
        ? 'https://glue.REGION.amazonaws.com'
        : 'https://HOST/apis/registry/v2'
      return {
        ...payload,
        undecodedReason: `The record may have the schema id ${vendorKey}. To decode it, give the connection a registry URL such as ${url}.`,
      }
    }
    const id =
      format === 'auto' && payload.kind === 'binary' ? findSchemaPayload(record, part)?.key : undefined
    // Other bytes fit Protobuf by chance too often for a detection.
    const isUnknown = id === undefined && format === 'auto' && payload.kind === 'binary' && bytes !== null
    if (isUnknown && 'text' in decodeAs(bytes, 'protobuf-raw'))
      return { ...payload, fittingFormat: 'protobuf-raw' }
    if (id === undefined) return payload
    const explanation =
      schemas?.serves(id) !== true
        ? 'the connection has no schema registry.'
        : 'no schema of this topic has that id. To use it anyway, select the format “Schema registry”.'
    return { ...payload, undecodedReason: `The bytes start like the schema id ${id}, but ${explanation}` }
  }
  const readPrefix = async (part: PayloadPart): Promise<Payload> => {
    const bytes = getPayloadBytes(part)
    const decoded = decoder.decode(part)
    const isLongText =
      decoded !== null && 'text' in decoded && decoded.text.length > MAX_WHOLE_TEXT_CHARACTERS
    if (bytes === null || (bytes.length <= MAX_UNTRUNCATED_VALUE_BYTES && !isLongText)) return readWhole(part)
    if (decoded === null) return decodeValuePrefix(bytes, formats[part])
    const payload = await readWhole(part)
    return {
      ...payload,
      text: payload.text?.slice(0, VALUE_CHUNK_BYTES) ?? null,
      base64: bytes.toString('base64', 0, VALUE_CHUNK_BYTES),
      isPartial: true,
    }
  }
  const withMask = (read: typeof readWhole) => async (part: PayloadPart) => {
    const payload = await read(part)
    const decoded = decoder.decode(part)
    const mayBeNumber = part === 'key' && decoded === null && formats.key === 'auto'
    if (masker === null || (mayBeNumber && showsNumberKey(record.key(), masker))) return payload
    return maskPayload(payload, masker, decoded)
  }
  return { readWhole: withMask(readWhole), readPrefix: withMask(readPrefix) }
}

function noteUnknownFields(codec: SchemaCodec, bytes: Buffer): Pick<Payload, 'caveats'> {
  const message = 'The bytes contain fields that the schema does not define. These fields are not shown.'
  return codec.hasUnknownFields?.(bytes) ? { caveats: [incomplete('undecoded', message)] } : {}
}

function isReversible({ format, text, base64, sizeBytes }: Payload): boolean {
  if (format === undefined || format === 'connect' || text === null) return false
  // Each compressor writes other bytes for the same text, and every reader takes them all.
  if (format === 'gzip') return text.length <= MAX_UNTRUNCATED_VALUE_BYTES
  try {
    return sizeBytes <= MAX_UNTRUNCATED_VALUE_BYTES && encodeAs(text, format).toString('base64') === base64
  } catch (error) {
    if (error instanceof PayloadError) return false
    throw error
  }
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
  const versions = isVendorKey(key)
    ? []
    : await schemas?.registry.listSubjectVersions(key, decoder).catch(() => [])
  const subjectVersion =
    versions?.findLast(({ subject }) => parseSubject(subject).name === `${topic}-${part}`) ?? versions?.[0]
  return {
    ...unknownSchema,
    type: decoder.schema.type,
    subject: subjectVersion?.subject ?? null,
    version: subjectVersion?.version ?? null,
    message: findMessageType({ payload, decoder }),
  }
}

function findMessageType({ payload, decoder }: Omit<PayloadWithDecoder, 'isCertain'>): string | null {
  if ('reason' in decoder) return null
  try {
    return decoder.codec.messageNameOf?.(payload.bytes) ?? null
  } catch {
    return null // `undecodedReason` already reports this error
  }
}
