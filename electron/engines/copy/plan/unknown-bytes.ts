/** Finds out whether the decoded text of a key or value shows all of its bytes. */

import { readContainerHeader } from '#broker/data/serde'
import { NO_FIELD_LABELS } from '#contract/kafka/exact-copy'
import type { PayloadPart } from '../../decode/index.ts'
import { tryEncodeText } from '../../write/index.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { encodeLike } from '../schemas/source-schemas.ts'
import { BadRecordError } from '../source-record.ts'

const GZIP_FLAGS_POSITION = 3

/** The key or the value of the record that `payloads` has opened last. */
export interface OpenPart {
  readonly part: PayloadPart
  readonly payloads: PayloadReader
}

/** The path under which such bytes are listed. */
export function unknownBytesPath(part: PayloadPart): string {
  return `${part} ${NO_FIELD_LABELS.unknownBytes}`
}

/**
 * True unless the text encodes to the same bytes again, in any order. Decoders drop what they do not know, such as the
 * fields of a newer `.proto` file, or the first of two values of one field.
 */
export function hasUnknownBytes(bytes: Buffer, open: OpenPart): boolean {
  const decoded = open.payloads.decode(open.part)
  if (decoded === null || !('text' in decoded) || decoded.format === 'connect') return false
  // Each compressor writes other bytes. The flags of gzip announce a file name, a comment or an extra field.
  if (decoded.format === 'gzip') return bytes[0] === 0x1f && bytes[GZIP_FLAGS_POSITION] !== 0
  if (decoded.format === 'avro-container') return readContainerHeader(bytes).otherEntries.length > 0
  const schema = open.payloads.schemaOf(open.part)
  if (schema?.payload.bytes.equals(Buffer.from(decoded.text)) === true) return false
  const encoded = tryEncodePart(decoded.text, open)
  if (encoded === null) return true
  return !encoded.equals(bytes) && !Buffer.from(encoded).sort().equals(Buffer.from(bytes).sort())
}

/** Returns null if the schema or the format refuses the text. The rules of a data contract do not run. */
export function tryEncodePart(text: string, { part, payloads }: OpenPart): Buffer | null {
  const [decoded, schema] = [payloads.decode(part), payloads.schemaOf(part)]
  try {
    if (decoded?.key === undefined || schema === null || 'reason' in schema.decoder)
      return payloads.encode(part, text)
    const { payload, decoder } = schema
    if (decoded.format === undefined)
      return encodeLike(
        { payload, decoder: { ...decoder, schema: { ...decoder.schema, ruleSet: undefined } } },
        text,
      )
    if (decoded.format === 'connect' || typeof payload.key !== 'number' || payload.isInHeader) return null
    const windowedKey = tryEncodeText(text, {
      format: decoded.format,
      schema: { codec: decoder.codec, id: payload.key },
    })
    return Buffer.isBuffer(windowedKey) ? windowedKey : null
  } catch (error) {
    if (error instanceof BadRecordError) return null
    throw error
  }
}
