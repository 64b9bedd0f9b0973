import type { SchemaKey } from '#broker/serde/schema-frame'
import { RecordView } from '#broker/wire/record'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/messages'
import { decodedBytes, isUtf8 } from '../payload-format.ts'
import type { SchemaDecoder, SchemaDecoders } from '../schema-decoders.ts'
import {
  decodeWithSchema,
  findSchemaPayload,
  hasSchemaPayloads,
  type PayloadPart,
  type SchemaPayload,
  type SchemaText,
} from '../schema-payload.ts'

type Schemas = Pick<SchemaDecoders, 'find'>

/**
 * A record with its key and value decoded as the UI shows them. Filters match against this text. A scan uses one
 * instance for all records.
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
   * Makes `record` the current record. If a schema must be loaded first, returns its id; otherwise returns null.
   */
  open(record: RecordView): SchemaKey | null {
    this.#decodableParts = NO_PARTS
    const schemas = this.#schemas
    if (schemas === null) return null
    const key = this.#formats.key === 'auto' ? findSchemaPayload(record, 'key') : null
    const value = this.#formats.value === 'auto' ? findSchemaPayload(record, 'value') : null
    if (key === null && value === null) return null
    const keyDecoder = key === null ? null : schemas.find(key.key)
    const valueDecoder = value === null ? null : schemas.find(value.key)
    if (key !== null && keyDecoder === undefined) return key.key
    if (value !== null && valueDecoder === undefined) return value.key
    this.#decodedTexts = {}
    this.#decodableParts = {
      key: key && keyDecoder ? { payload: key, decoder: keyDecoder } : null,
      value: value && valueDecoder ? { payload: value, decoder: valueDecoder } : null,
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

  /** Returns false if no record in a decompressed batch needs decoding, so that filters can search the raw bytes. */
  mayNeedDecoding(bytes: Buffer): boolean {
    return !this.#usesUtf8Formats || (this.#schemas !== null && hasSchemaPayloads(bytes))
  }

  override key(): Buffer | null {
    return this.#bytesOf('key', super.key())
  }

  override value(): Buffer | null {
    return this.#bytesOf('value', super.value())
  }

  #bytesOf(part: PayloadPart, bytes: Buffer | null): Buffer | null {
    const decoded = this.textOf(part)
    if (decoded === null) return decodedBytes(bytes, this.#formats[part])
    return 'text' in decoded ? Buffer.from(decoded.text) : bytes
  }
}

/** A payload with a schema, and the decoder of this schema. */
export interface DecodablePart {
  readonly payload: SchemaPayload
  readonly decoder: SchemaDecoder
}

const NO_PARTS: Readonly<Record<PayloadPart, null>> = { key: null, value: null }
