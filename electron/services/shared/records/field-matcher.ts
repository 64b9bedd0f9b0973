/** Tests one field of a record's value. If the codec supports partial decoding, only this field is decoded. */
import type { RecordView } from '#broker'
import { PayloadError } from '#broker/serde/payload-error'
import type { SchemaCodec } from '#broker/serde/schema-codec'
import { compileFieldPredicate } from '#contract/logic/field-path'
import type { RecordFilter } from '#contract/record-filter'
import { DecodedRecord } from './decoded-record.ts'

/** Returns the JSON text of the field in a payload. */
type FieldReader = ReturnType<NonNullable<SchemaCodec['compileField']>>

/** Returns a function that is true if a value of the field satisfies `filter`, and null without the field. */
export function compileFieldMatcher(
  path: readonly string[],
  filter: RecordFilter,
  onUnreadableTime?: () => void,
): (record: RecordView) => boolean | null {
  const predicate = compileFieldPredicate(path, filter, onUnreadableTime)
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
    try {
      const json = valuePart === null || readField === undefined ? null : readField(valuePart.payload.bytes)
      if (json !== null) return predicate.inField(json)
    } catch (error) {
      if (!(error instanceof PayloadError)) throw error
    }
    // The codec follows only exact paths. The whole text also serves paths through arrays, names in another case, and
    // the raw bytes of a payload that cannot be decoded.
    const text = record.value()?.toString('utf8')
    return text === undefined ? null : predicate.inDocument(text)
  }
}
