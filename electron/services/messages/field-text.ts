/**
 * Extracts one field from a record value, so that a filter can test it. If the codec supports partial decoding, only
 * this field is decoded.
 */
import type { RecordView } from '#broker'
import { PayloadError } from '#broker/serde/payload-error'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { findJsonRoot, findJsonValue, readJsonScalar } from '#contract/json-outline'
import { DecodedRecord } from './decoded-record.ts'

/**
 * Returns the value of the field as text: strings without quotes, and other values as JSON. Returns null if the record
 * does not have the field.
 */
export type FieldTextReader = (record: RecordView) => string | null

/** Returns the JSON text of the field in a payload. */
type FieldReader = ReturnType<NonNullable<SchemaCodec['compileField']>>

export function createFieldTextReader(path: readonly string[]): FieldTextReader {
  const readers = new WeakMap<SchemaCodec, FieldReader>()
  const getOrCreateReader = (codec: SchemaCodec): FieldReader | undefined => {
    const reader = readers.get(codec) ?? codec.compileField?.(path)
    if (reader !== undefined) readers.set(codec, reader)
    return reader
  }
  return (record) => {
    const valuePart = record instanceof DecodedRecord ? record.getPayloadWithDecoder('value') : null
    const readField =
      valuePart === null || 'reason' in valuePart.decoder
        ? undefined
        : getOrCreateReader(valuePart.decoder.codec)
    if (valuePart === null || readField === undefined) return readFieldFromJson(record, path)
    try {
      const json = readField(valuePart.payload.bytes)
      return json === null ? null : readJsonScalar(json, findJsonRoot(json))
    } catch (error) {
      if (!(error instanceof PayloadError)) throw error
      return readFieldFromJson(record, path) // fall back to the raw bytes, as the UI does for an undecodable payload
    }
  }
}

function readFieldFromJson(record: RecordView, path: readonly string[]): string | null {
  const text = record.value()?.toString('utf8')
  const span = text === undefined ? null : findJsonValue(text, path)
  return text === undefined || span === null ? null : readJsonScalar(text, span)
}
