import type { SchemaKey } from '#broker/serde/schema-frame'
import { RecordView } from '#broker/wire/record'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/messages'
import { decodedBytes, isUtf8 } from '../payload-format.ts'
import type { SchemaDecoder, SchemaDecoders } from '../schema-decoders.ts'
import {
  decodeWithSchema,
  findSchemaPayload,
  mayContainSchemaPayloads,
  type PayloadPart,
  type SchemaPayload,
  type SchemaText,
} from '../schema-payload.ts'

type Schemas = Pick<SchemaDecoders, 'find'>

/**
 * A record with its key and value decoded as the UI shows them. Filters match against the decoded text. A scan reuses
 * one instance for all records.
 */
export class DecodedRecord extends RecordView {
  readonly #formats: PayloadFormats
  readonly #schemas: Schemas | null
  /** True if payloads without a schema are shown as plain UTF-8. */
  readonly #usesUtf8Formats: boolean
  #decodableParts: Readonly<Record<PayloadPart, DecodablePart | null>> = NO_PARTS
  #decodedTexts: Partial<Record<PayloadPart, SchemaText>> = {}

  constructor(formats: PayloadFormats = AUTOMATIC_FORMATS, schemas: Schemas | null = null) {
    super()
    this.#formats = formats
    this.#schemas = schemas
    this.#usesUtf8Formats = isUtf8(formats.key) && isUtf8(formats.value)
  }

  /**
   * Makes `record` the current record. If the record needs a schema that is not loaded yet, returns the id of that
   * schema. Otherwise returns null.
   */
  setRecord(record: RecordView): SchemaKey | null {
    this.#decodableParts = NO_PARTS
    const schemas = this.#schemas
    if (schemas === null) return null
    const keyPayload = this.#formats.key === 'auto' ? findSchemaPayload(record, 'key') : null
    const valuePayload = this.#formats.value === 'auto' ? findSchemaPayload(record, 'value') : null
    if (keyPayload === null && valuePayload === null) return null
    const keyDecoder = keyPayload === null ? null : schemas.find(keyPayload.key)
    const valueDecoder = valuePayload === null ? null : schemas.find(valuePayload.key)
    if (keyPayload !== null && keyDecoder === undefined) return keyPayload.key
    if (valuePayload !== null && valueDecoder === undefined) return valuePayload.key
    this.#decodedTexts = {}
    this.#decodableParts = {
      key: keyPayload && keyDecoder ? { payload: keyPayload, decoder: keyDecoder } : null,
      value: valuePayload && valueDecoder ? { payload: valuePayload, decoder: valueDecoder } : null,
    }
    return null
  }

  /** Returns the current record with decoded payloads, or `record` itself if it needs no decoding. */
  decodedView(record: RecordView): RecordView {
    if (this.#usesUtf8Formats && this.#decodableParts === NO_PARTS) return record
    this.copyFrom(record)
    return this
  }

  decodablePart(part: PayloadPart): DecodablePart | null {
    return this.#decodableParts[part]
  }

  /** Returns the decoded payload of the current record, or null if it has no schema. */
  readonly textOf = (part: PayloadPart): SchemaText | null => {
    const decodable = this.#decodableParts[part]
    if (decodable === null) return null
    const text = this.#decodedTexts[part] ?? decodeWithSchema(decodable.payload, decodable.decoder)
    this.#decodedTexts[part] = text
    return text
  }

  /**
   * Returns true if a record in the decompressed batch might need decoding. If it returns false, filters can search the
   * raw bytes.
   */
  mayNeedDecoding(bytes: Buffer): boolean {
    return !this.#usesUtf8Formats || (this.#schemas !== null && mayContainSchemaPayloads(bytes))
  }

  override key(): Buffer | null {
    return this.#bytesOf('key', super.key())
  }

  override value(): Buffer | null {
    return this.#bytesOf('value', super.value())
  }

  #bytesOf(part: PayloadPart, bytes: Buffer | null): Buffer | null {
    const decodedText = this.textOf(part)
    if (decodedText === null) return decodedBytes(bytes, this.#formats[part])
    return 'text' in decodedText ? Buffer.from(decodedText.text) : bytes
  }
}

/** A payload with a schema, and the decoder of this schema. */
export interface DecodablePart {
  readonly payload: SchemaPayload
  readonly decoder: SchemaDecoder
}

const NO_PARTS: Readonly<Record<PayloadPart, null>> = { key: null, value: null }
