/** Extracts the field that a filter tests from a record value. Decodes only this field if the codec supports that. */
import type { RecordView } from '#broker'
import { PayloadError } from '#broker/serde/payload-error'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { jsonAt, jsonRoot, jsonText } from '#contract/json-outline'
import { DecodedRecord } from './decoded-record.ts'

/** Returns a string without quotes, any other value as JSON, and null if the record does not have the field. */
export type FieldTextReader = (record: RecordView) => string | null

/** Returns the JSON text of the field in a payload. */
type FieldReader = ReturnType<NonNullable<SchemaCodec['compileField']>>

export function compileFieldText(path: readonly string[]): FieldTextReader {
  const readers = new WeakMap<SchemaCodec, FieldReader>()
  const readerFor = (codec: SchemaCodec): FieldReader | undefined => {
    const reader = readers.get(codec) ?? codec.compileField?.(path)
    if (reader !== undefined) readers.set(codec, reader)
    return reader
  }
  return (record) => {
    const part = record instanceof DecodedRecord ? record.decodablePart('value') : null
    const read = part === null || 'reason' in part.decoder ? undefined : readerFor(part.decoder.codec)
    if (part === null || read === undefined) return readFieldFromJson(record, path)
    try {
      const json = read(part.payload.bytes)
      return json === null ? null : jsonText(json, jsonRoot(json))
    } catch (error) {
      if (!(error instanceof PayloadError)) throw error
      return readFieldFromJson(record, path) // the UI shows an undecodable payload as raw bytes
    }
  }
}

function readFieldFromJson(record: RecordView, path: readonly string[]): string | null {
  const text = record.value()?.toString('utf8')
  const span = text === undefined ? null : jsonAt(text, path)
  return text === undefined || span === null ? null : jsonText(text, span)
}
