/** The draft: the record that the user is editing in the Produce panel. */

import { findEnvelope, openEnvelope } from '#broker/data'
import type { Payload, RecordDetail } from '#contract/kafka/messages'
import type { Compression, EncodingSchema, RunKeys } from '#contract/kafka/producing'
import type { FormatName } from '#contract/payload-formats'
import type { DirectSchema } from '#contract/types/direct-schema'
import type { Partitioner, Placement } from '#contract/types/write-plan'
import { hasTemplateExpression } from '#logic/producing/template'
import { readInteger } from '#logic/records/hex-text'
import { canIndentXml, chooseXmlFormat, indentXml, looksLikeXml } from '#logic/records/xml-text'
import { bytesToHex, decodeUtf8 } from '../../../lib/bytes.ts'
import { formatJson, parseJson } from '../../../lib/json-lossless.ts'
import { BYTE_ORDER_MARK, looksLikeJson, MAX_COPIED_CHARACTERS, withoutMark } from './json-problem.ts'
import { restoreLayout } from './restore-layout.ts'

/** How a key, value or header is entered. `empty` and `null` are separate modes, because Kafka distinguishes them. */
export type PayloadMode = 'text' | 'hex' | 'file' | 'empty' | 'null'

/** Bytes from a file or a copied record. They are sent unchanged. */
export interface FileContent {
  readonly name: string
  readonly sizeBytes: number
  readonly base64: string
}

/** The schema that serializes a key or value: either a version from the schema registry, or a direct one. */
export type DraftSchema =
  | (Exclude<EncodingSchema, DirectSchema> & { readonly subject: string; readonly version: number })
  | DirectSchema

export function toEncodingSchema(schema: DraftSchema): EncodingSchema {
  if (!('id' in schema)) return schema
  const { id, message, ignoreRules, types, subject } = schema
  const context = /^:(\.[^:]+):/.exec(subject)?.[1]
  return {
    id,
    message,
    ...(context && { context }),
    ...(ignoreRules && { ignoreRules }),
    ...(types && { types }),
  }
}

/** The draft of a key, value or header. It keeps the content of every mode, so switching modes loses nothing. */
export interface PayloadDraft {
  readonly mode: PayloadMode
  readonly text: string
  readonly hex: string
  readonly file: FileContent | null
  /**
   * The schema that serializes `text`. `null` means no schema. `undefined` selects the default, which is normally the
   * latest version of the topic's subject.
   */
  readonly schema?: DraftSchema | null | undefined
  /** The format that encodes `text`. `undefined` selects the format in which the topic shows its records. */
  readonly format?: FormatName | undefined
  /** The envelope of Connect whose payload `text` replaces. */
  readonly envelope?: string | undefined
  /** Whether the user edits the JSON in a form that is generated from the schema, instead of in the text editor. */
  readonly isForm?: boolean | undefined
  /** Set if `text` was copied from a record. */
  readonly source?: PayloadSource | undefined
}

/** What a copied key, value or header was. */
interface PayloadSource {
  /** The text in its own layout, which the editor may show indented. */
  readonly text: string
  /** Set if the bytes are not the text itself. They are valid while `identifyEncoding` gives `encoding`. */
  readonly bytes?: { readonly base64: string; readonly encoding: string } | undefined
  /** What the bytes have, and the text lacks. */
  readonly loss?: string | undefined
}

export interface HeaderDraft {
  readonly id: number
  readonly key: string
  readonly value: PayloadDraft
}

export interface ProduceDraft {
  readonly key: PayloadDraft
  readonly value: PayloadDraft
  readonly headers: readonly HeaderDraft[]
  /** The target partition, or null to let the partitioner choose. */
  readonly partition: number | null
  /** Undefined follows the topic's records. */
  readonly partitioner?: Partitioner | undefined
  /** Where the copied record is, until the plan has shown whether its key goes there by itself. */
  readonly sourcePartition?: number | undefined
  /** Where the copied record is, for example `3 @ 9989`. */
  readonly origin?: string | undefined
  /** As the user has typed it. Without it, a record gets the time of its send, and so do those of a run. */
  readonly timestamp?: string | undefined
  readonly compression: Compression
  /** If false, placeholders such as `{{uuid}}` are sent literally instead of being expanded. */
  readonly fillsTemplates: boolean
  /** Number of records sent from this draft. The `{{seq}}` placeholder is based on it. */
  readonly sentCount: number
  /** Whether the Produce panel is in bulk mode ("Many"). */
  readonly isMany: boolean
  readonly many: BulkSettings
}

/** The settings for bulk mode, which produces many records from one template. */
export interface BulkSettings extends RunKeys {
  readonly ratePerSecond: number
  readonly total: number
  readonly seed: number
}

export const EMPTY_PAYLOAD: PayloadDraft = { mode: 'text', text: '', hex: '', file: null }

export const EMPTY_DRAFT: ProduceDraft = {
  key: EMPTY_PAYLOAD,
  value: EMPTY_PAYLOAD,
  headers: [],
  partition: null,
  compression: 'none',
  fillsTemplates: true,
  sentCount: 0,
  isMany: false,
  many: { ratePerSecond: 100, total: 1_000, distribution: 'zipf', count: 100, prefix: 'key-', seed: 1 },
}

/**
 * Maximum size of a copied key, value or header that the editor opens. Editing a larger payload would block the UI.
 */
export const MAX_EDITABLE_BYTES = 512 * 1024

/** How the text of a key or value is encoded. Without a schema and a format, it is sent as UTF-8. */
export interface DraftEncoding {
  readonly schema: DraftSchema | null
  readonly format: FormatName | undefined
  /** See `PartEncoding`. */
  readonly habit?: string | undefined
  /** Set while it is not known whether the topic has a schema. `schema` is then null. */
  readonly unknownSchema?: 'loading' | 'failed' | undefined
}

/** Returns the fields of a `PayloadInput` that select its encoding. */
export function toEncodingInput({ schema, format }: Partial<Pick<PayloadDraft, 'schema' | 'format'>>): {
  readonly schema?: EncodingSchema
  readonly format?: FormatName
} {
  return {
    ...(schema ? { schema: toEncodingSchema(schema) } : {}),
    ...(format === undefined || format === 'text' ? {} : { format }),
  }
}

/** Returns the draft with the given key and value encodings filled in. */
export function withEncodings(
  draft: ProduceDraft,
  encodings: { readonly key: DraftEncoding; readonly value: DraftEncoding },
): ProduceDraft {
  return { ...draft, key: { ...draft.key, ...encodings.key }, value: { ...draft.value, ...encodings.value } }
}

/** Whether a draft has any content. */
export function hasContent({ key, value, headers }: ProduceDraft): boolean {
  return [key, value, ...headers.map((header) => header.value)].some(
    ({ text, hex, file }) => text !== '' || hex !== '' || file !== null,
  )
}

/** Whether the user has changed the text of a copied key, value or header. */
export function isEdited(draft: PayloadDraft): boolean {
  return (
    draft.source !== undefined && (draft.mode !== 'text' || restoreLayout(draft).text !== draft.source.text)
  )
}

/** Whether the draft has no text of the user's own, so that nothing is lost with it. */
export function isUnchangedCopy({ origin, key, value, headers }: ProduceDraft): boolean {
  const isCopy = (draft: PayloadDraft) =>
    draft.source === undefined
      ? draft.text === '' && draft.hex === '' && draft.file === null
      : !isEdited(draft)
  return origin !== undefined && [key, value, ...headers.map((header) => header.value)].every(isCopy)
}

/** Whether two drafts have the same key, value and headers. */
export function hasSameContent(left: ProduceDraft, right: ProduceDraft): boolean {
  return (
    isSamePayload(left.key, right.key) &&
    isSamePayload(left.value, right.value) &&
    left.headers.length === right.headers.length &&
    left.headers.every((header, index) => {
      const rightHeader = right.headers[index]
      return (
        rightHeader !== undefined &&
        header.key === rightHeader.key &&
        isSamePayload(header.value, rightHeader.value)
      )
    })
  )
}

function isSamePayload(left: PayloadDraft, right: PayloadDraft): boolean {
  return (
    left.mode === right.mode &&
    left.text === right.text &&
    left.hex === right.hex &&
    left.format === right.format &&
    schemaKeyOf(left) === schemaKeyOf(right) &&
    left.file?.base64 === right.file?.base64
  )
}

function schemaKeyOf({ schema }: PayloadDraft): number | string | null {
  if (schema === null || schema === undefined) return null
  return 'id' in schema ? schema.id : JSON.stringify(schema)
}

/** Returns a text that is equal for drafts whose text is encoded in the same way. */
export function identifyEncoding(draft: PayloadDraft): string {
  const { schema, format = 'text', envelope } = draft
  const name = schema && ('id' in schema ? [schema.id, schema.message] : schema)
  return JSON.stringify([name ?? null, format, envelope !== undefined])
}

/** Creates a draft from a record. Sending the draft unchanged produces the same bytes as the record. */
export function draftFromRecord(record: RecordDetail): ProduceDraft {
  const name = `${record.topic}-${record.partition} @ ${record.offset}`
  const key = withSource(
    openKey(openInteger(toPayloadDraft(record.key, `${name} key`)), record.key),
    record.key,
  )
  const value = indent(
    withSource(openValue(openInteger(toPayloadDraft(record.value, name, true)), record.value), record.value),
  )
  const headers = record.headers.map((header, id) => ({
    id,
    key: header.key,
    value: withSource(toPayloadDraft(header.value, `${name} ${header.key}`), header.value),
  }))
  const texts = [key, value, ...headers.map((header) => header.value)].map(({ text }) => text)
  return {
    ...EMPTY_DRAFT,
    key,
    value,
    headers,
    sourcePartition: key.mode === 'null' ? undefined : record.partition,
    origin: `${record.partition} @ ${record.offset}`,
    compression: record.compression,
    fillsTemplates: !texts.some(hasTemplateExpression),
  }
}

/** Takes the value of a record, and its key and headers unless the draft has its own. */
export function fillFromRecord(draft: ProduceDraft, record: RecordDetail): ProduceDraft {
  const copy = draftFromRecord(record)
  const hasKey = draft.key.mode !== 'text' || draft.key.text !== ''
  return {
    ...draft,
    value: copy.value,
    headers: draft.headers.length > 0 ? draft.headers : copy.headers,
    ...(!hasKey && {
      key: copy.key,
      sourcePartition: draft.partition === null ? copy.sourcePartition : undefined,
    }),
    origin: copy.origin,
    fillsTemplates: copy.fillsTemplates,
  }
}

/** If the topic's partitioner is unknown, only the copied record says where its key belongs. */
export function keepSourcePartition(
  { sourcePartition, ...draft }: ProduceDraft,
  { reason }: Placement,
): ProduceDraft {
  const isUnknown = reason === 'no-fit' || reason === 'few-keys'
  return isUnknown && sourcePartition !== undefined ? { ...draft, partition: sourcePartition } : draft
}

function toPayloadDraft(payload: Payload, name: string, opensMark = false): PayloadDraft {
  const { kind, text, base64, sizeBytes } = payload
  if (kind === 'null' || kind === 'empty') return { ...EMPTY_PAYLOAD, mode: kind }
  if (sizeBytes > MAX_EDITABLE_BYTES) {
    return { ...EMPTY_PAYLOAD, mode: 'file', file: { name, sizeBytes, base64: base64 ?? '' } }
  }
  const schema = draftSchemaOf(payload)
  const format = payload.format === 'connect' ? undefined : payload.format
  if (schema !== null && text !== null) return { ...EMPTY_PAYLOAD, text, schema, format: format ?? 'text' }
  if (payload.isReversible === true && text !== null) return { ...EMPTY_PAYLOAD, text, schema: null, format }
  const bytes = readBytes(payload)
  // Encoding the shown text may not reproduce the bytes. A Connect envelope is shown with converted values.
  const originalText = decodeUtf8(bytes)
  // XML is edited as it is stored. A masked record has only the JSON of its fields, which the format refuses.
  if (format === 'xml' && originalText !== null && (looksLikeXml(originalText) || originalText === text))
    return {
      ...EMPTY_PAYLOAD,
      text: originalText,
      schema: null,
      format: chooseXmlFormat(originalText),
    }
  const hasMark = opensMark && originalText === BYTE_ORDER_MARK + text
  if (originalText !== null && (originalText === text || hasMark || payload.format === 'connect'))
    return { ...EMPTY_PAYLOAD, text: originalText, schema: null, format: 'text' }
  return { ...EMPTY_PAYLOAD, mode: 'hex', hex: bytesToHex(bytes) }
}

/** Opens an Integer or a Long as the number that the table shows. */
function openInteger(draft: PayloadDraft): PayloadDraft {
  const hex = draft.hex.replaceAll(/\s/g, '')
  const text = readInteger(hex)
  return text === null
    ? draft
    : { ...EMPTY_PAYLOAD, text, schema: null, format: hex.length === 8 ? 'int32' : 'int64' }
}

/** A key must keep its bytes, so only an envelope that is as compact as JsonConverter's is opened. */
function openKey(draft: PayloadDraft, { text }: Payload): PayloadDraft {
  const isOpened =
    draft.schema === null && draft.text.includes('},"payload":{') && findEnvelope(draft.text) !== null
  return isOpened ? { ...draft, text: openEnvelope(text ?? ''), envelope: draft.text } : draft
}

function openValue(draft: PayloadDraft, { text }: Payload): PayloadDraft {
  const isEnvelope =
    draft.schema === null && draft.format === 'text' && findEnvelope(draft.text)?.payload.type === 'object'
  return isEnvelope ? { ...draft, text: openEnvelope(text ?? ''), envelope: draft.text } : draft
}

function withSource(draft: PayloadDraft, payload: Payload): PayloadDraft {
  if (draft.mode !== 'text') return draft
  // Masking replaces the bytes with those of the masked text, which is then encoded like a typed one.
  const isText = decodeUtf8(readBytes(payload)) === draft.text
  const source = {
    text: draft.text,
    bytes: isText ? undefined : { base64: payload.base64 ?? '', encoding: identifyEncoding(draft) },
    loss: payload.caveats?.map(({ message }) => message).join(' ') || undefined,
  }
  return { ...draft, source }
}

/** Only the editor has this layout. `restoreLayout` gives the text its own again. */
export function indentForEditor(storedText: string): string {
  const text = withoutMark(storedText)
  const json = looksLikeJson(text) ? parseJson(text) : null
  const indentedText = json?.isOk ? formatJson(json.root) : canIndentXml(text) ? indentXml(text) : text
  return indentedText.length <= MAX_COPIED_CHARACTERS ? indentedText : text
}

function indent(draft: PayloadDraft): PayloadDraft {
  return { ...draft, text: indentForEditor(draft.text) }
}

function readBytes({ base64 }: Payload): Uint8Array {
  return Uint8Array.fromBase64(base64 ?? '')
}

/** Returns null if the payload has no schema, or if its schema cannot be selected in the Produce panel. */
function draftSchemaOf({ schema, directSchema }: Payload): DraftSchema | null {
  if (directSchema !== undefined) return directSchema
  if (schema === undefined || schema.isInHeader || typeof schema.key !== 'number') return null
  const { key, subject, version, message } = schema
  return subject === null || version === null ? null : { id: key, subject, version, message }
}

/**
 * Returns a copy of the draft with the given mode. A switch between text and hex converts the content, unless the new
 * mode already has content.
 */
export function withMode(draft: PayloadDraft, mode: PayloadMode): PayloadDraft {
  if (mode === 'hex' && draft.hex === '' && draft.text !== '') {
    return { ...draft, mode, hex: bytesToHex(new TextEncoder().encode(restoreLayout(draft).text)) }
  }
  if (mode === 'text' && draft.text === '' && draft.mode === 'hex') {
    const hexPairs = draft.hex.match(/[0-9a-f]{2}/gi) ?? []
    const text = decodeUtf8(Uint8Array.fromHex(hexPairs.join('')))
    return { ...draft, mode, text: text ?? '' }
  }
  return { ...draft, mode }
}
