import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { RecordView } from '#broker/wire/record'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/messages'
import { displayedTextBytes, isUtf8 } from '../payload-format.ts'
import type { SchemaDecoder, SchemaDecoders } from '../schema-decoders.ts'
import {
  type DecodedPayload,
  decodeWithSchema,
  findSchemaPayload,
  mayContainSchemaPayloads,
  type PayloadPart,
  type SchemaPayload,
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
  #payloadsWithDecoders: Readonly<Record<PayloadPart, PayloadWithDecoder | null>> = NO_SCHEMA_PAYLOADS
  #decodedPayloads: Partial<Record<PayloadPart, DecodedPayload>> = {}

  constructor(formats: PayloadFormats = AUTOMATIC_FORMATS, schemas: Schemas | null = null) {
    super()
    this.#formats = formats
    this.#schemas = schemas
    this.#usesUtf8Formats = isUtf8(formats.key) && isUtf8(formats.value)
  }

  /**
   * Finds the schemas of `record` and prepares to decode its key and value. If the record needs a schema that is not
   * loaded yet, returns the id of that schema. Otherwise returns null.
   */
  resolveSchemasOrGetMissingId(record: RecordView): SchemaIdOrGuid | null {
    this.#payloadsWithDecoders = NO_SCHEMA_PAYLOADS
    const schemas = this.#schemas
    if (schemas === null) return null
    const keyPayload = this.#formats.key === 'auto' ? findSchemaPayload(record, 'key') : null
    const valuePayload = this.#formats.value === 'auto' ? findSchemaPayload(record, 'value') : null
    if (keyPayload === null && valuePayload === null) return null
    const keyDecoder = keyPayload === null ? null : schemas.find(keyPayload.key)
    const valueDecoder = valuePayload === null ? null : schemas.find(valuePayload.key)
    if (keyPayload !== null && keyDecoder === undefined) return keyPayload.key
    if (valuePayload !== null && valueDecoder === undefined) return valuePayload.key
    this.#decodedPayloads = {}
    this.#payloadsWithDecoders = {
      key: keyPayload && keyDecoder ? { payload: keyPayload, decoder: keyDecoder } : null,
      value: valuePayload && valueDecoder ? { payload: valuePayload, decoder: valueDecoder } : null,
    }
    return null
  }

  /** Returns a decoded view of `record`, or `record` itself if it needs no decoding. */
  decodedView(record: RecordView): RecordView {
    if (this.#usesUtf8Formats && this.#payloadsWithDecoders === NO_SCHEMA_PAYLOADS) return record
    this.copyFrom(record)
    return this
  }

  getPayloadWithDecoder(part: PayloadPart): PayloadWithDecoder | null {
    return this.#payloadsWithDecoders[part]
  }

  /** Returns the decoded payload of the current record, or null if it has no schema. */
  readonly getDecodedPayload = (part: PayloadPart): DecodedPayload | null => {
    const decodable = this.#payloadsWithDecoders[part]
    if (decodable === null) return null
    const decodedPayload =
      this.#decodedPayloads[part] ?? decodeWithSchema(decodable.payload, decodable.decoder)
    this.#decodedPayloads[part] = decodedPayload
    return decodedPayload
  }

  /**
   * Returns true if a record in the decompressed batch might need decoding. If no record needs decoding, filters can
   * search the raw bytes.
   */
  mayNeedDecoding(bytes: Buffer): boolean {
    return !this.#usesUtf8Formats || (this.#schemas !== null && mayContainSchemaPayloads(bytes))
  }

  override key(): Buffer | null {
    return this.#getDecodedBytes('key', super.key())
  }

  override value(): Buffer | null {
    return this.#getDecodedBytes('value', super.value())
  }

  #getDecodedBytes(part: PayloadPart, bytes: Buffer | null): Buffer | null {
    const decodedPayload = this.getDecodedPayload(part)
    if (decodedPayload === null) return displayedTextBytes(bytes, this.#formats[part])
    return 'text' in decodedPayload ? Buffer.from(decodedPayload.text) : bytes
  }
}

/** A payload with a schema, and the decoder of this schema. */
export interface PayloadWithDecoder {
  readonly payload: SchemaPayload
  readonly decoder: SchemaDecoder
}

const NO_SCHEMA_PAYLOADS: Readonly<Record<PayloadPart, null>> = { key: null, value: null }
