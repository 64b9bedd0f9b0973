/** Converts records to the lines of an export. */

import { MASK } from '#broker/data'
import type { MaskContext, Masker } from '#broker/data/masking'
import { isJson, readText } from '#broker/data/serde'
import { int64ToJson, type SchemaIdOrGuid } from '#broker/protocol'
import type { FileTarget } from '#contract/kafka/copy'
import {
  recordAsCsv,
  recordAsFlatJson,
  recordAsJson,
  type TextPayload,
  type TextRecord,
} from '#logic/records/record-text'
import type { PayloadPart } from '../../decode/index.ts'
import { showsNumberKey } from '../../read/index.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { PARTS, type SourceRecord } from '../source-record.ts'
import { findOriginal, listSchemaIds, type Original } from './original.ts'

const HIDDEN: TextPayload = { kind: 'text', text: MASK }

/** With a masker, the lines are masked like the screen, and do not contain the original bytes. */
export function createLineConverter(
  target: Pick<FileTarget, 'format' | 'csvForm'>,
  { payloads, masker }: { readonly payloads: PayloadReader; readonly masker: Masker | null },
): (record: SourceRecord) => string {
  const carriedIds = new Set<SchemaIdOrGuid>()
  const carriedTypes = new Set<string>()
  const describeOriginal = (record: SourceRecord, texts: TextRecord): Original | null => {
    const sourceOf = (part: PayloadPart) => {
      const decoded = payloads.decode(part)
      return {
        bytes: record[part](),
        schemaId: decoded !== null && 'text' in decoded ? decoded.key : undefined,
        format:
          decoded !== null && 'text' in decoded && decoded.format !== 'connect' ? decoded.format : undefined,
      }
    }
    const headers = record.headers().map(({ value }) => value)
    const original = findOriginal(texts, { key: sourceOf('key'), value: sourceOf('value'), headers }, target)
    if (original === null) return null
    const newIds = listSchemaIds(original).filter((id) => !carriedIds.has(id))
    const schemas = newIds.flatMap((id) =>
      payloads.schemas === null ? [] : { id, schema: payloads.schemas.portable(id) },
    )
    for (const id of newIds) carriedIds.add(id)
    if (schemas.length > 0) original.schemas = schemas
    for (const { name, schema } of PARTS.flatMap(
      (part) => payloads.decode(part)?.innerParts?.anyTypes ?? [],
    )) {
      if (schema === null || carriedTypes.has(name)) continue
      carriedTypes.add(name)
      original.anyTypes = [
        ...(original.anyTypes ?? []),
        { name, text: schema.text, references: [...schema.references] },
      ]
    }
    return original
  }
  return (record) => {
    const texts = toTextRecord(record, payloads, masker)
    const original = masker === null ? describeOriginal(record, texts) : describeMaskedOriginal(texts, target)
    const originalText = original === null ? undefined : JSON.stringify(original)
    if (target.format === 'csv')
      return recordAsCsv({ ...texts, original: originalText ?? '' }, target.csvForm)
    return (target.format === 'parquet' ? recordAsFlatJson : recordAsJson)({
      ...texts,
      original: originalText,
    })
  }
}

/** Keeps an import from removing the apostrophe of a text in raw CSV. The bytes are those of the masked text. */
function describeMaskedOriginal(texts: TextRecord, target: Pick<FileTarget, 'format' | 'csvForm'>) {
  if (target.format !== 'csv') return null
  const sourceOf = (part: PayloadPart) => ({ bytes: Buffer.from(texts[part].text), schemaId: undefined })
  return findOriginal(texts, { key: sourceOf('key'), value: sourceOf('value'), headers: [] }, target)
}

/** @throws The same errors as `PayloadReader.open`. */
export function toTextRecord(
  record: SourceRecord,
  payloads: PayloadReader,
  masker: Masker | null,
): TextRecord {
  payloads.open(record)
  const mask = (payload: TextPayload, decoded: MaskContext | null = null): TextPayload => {
    if (masker === null) return payload
    return payload.kind === 'binary' ? HIDDEN : { ...payload, text: masker.mask(payload.text, decoded) }
  }
  const readPart = (part: PayloadPart) => {
    const decoded = payloads.decode(part)
    if (decoded !== null && 'text' in decoded)
      return mask({ kind: decoded.kind, text: decoded.text }, decoded)
    const format = payloads.formats[part]
    const isBinary = !(format === 'auto' || format === 'registry' || format === 'text')
    const payload = toTextPayload(record[part](), isBinary)
    const isNumber = part === 'key' && decoded === null && format === 'auto'
    if (isNumber && masker !== null && showsNumberKey(record.key(), masker)) return payload
    return mask(format === 'text' && payload.kind === 'json' ? { ...payload, kind: 'text' } : payload)
  }
  return {
    partition: record.partition ?? -1,
    offset: record.offset,
    timestampMs: int64ToJson(record.timestampMs),
    key: readPart('key'),
    value: readPart('value'),
    headers: record.headers().map(({ key, value }) => ({
      key: masker?.mask(key) ?? key,
      value: masker?.hidesHeader(key) ? HIDDEN : mask(toTextPayload(value, false)),
    })),
  }
}

function toTextPayload(bytes: Buffer | null, isBinary: boolean): TextPayload {
  if (bytes === null) return { kind: 'null', text: '' }
  if (bytes.length === 0) return { kind: 'empty', text: '' }
  const text = isBinary ? null : readText(bytes)
  if (typeof text !== 'string') return { kind: 'binary', text: bytes.toString('base64') }
  return { kind: isJson(text) ? 'json' : 'text', text }
}
