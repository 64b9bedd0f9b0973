import { RecordView, type SchemaIdOrGuid } from '#broker/protocol'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import {
  type DecodedPayload,
  formatHex,
  isUtf8,
  type PayloadPart,
  type PayloadWithDecoder,
  RecordDecoder,
  type Schemas,
  type TopicFormats,
} from '../decode/index.ts'

const PARTS = ['value', 'key'] as const

/**
 * A record with its key and value decoded as the UI shows them. Filters match against the decoded text. A scan reuses
 * one instance for all records.
 */
export class DecodedRecord extends RecordView {
  readonly #formats: PayloadFormats
  readonly decoder: RecordDecoder
  /** The record whose schemas were resolved since the last call of `decodedView`. */
  #preparedRecord: RecordView | null = null

  constructor(formats: TopicFormats = AUTOMATIC_FORMATS, schemas: Schemas | null = null) {
    super()
    this.#formats = formats
    this.decoder = new RecordDecoder(formats, schemas)
  }

  /**
   * Finds the schemas of `record` and prepares to decode its key and value. If the record needs a schema that is not
   * loaded yet, returns the id of that schema. Otherwise returns null.
   */
  resolveSchemasOrGetMissingId(record: RecordView): SchemaIdOrGuid | null {
    this.#preparedRecord = record
    return this.decoder.prepare(record)
  }

  /** Returns a decoded view of `record`, or `record` itself if it needs no decoding. */
  decodedView(record: RecordView): RecordView {
    if (this.#preparedRecord !== record) this.decoder.prepare(record)
    this.#preparedRecord = null
    if (this.decoder.isPlain) return record
    this.copyFrom(record)
    return this
  }

  /** Returns the schema that may decode a payload, also if the payload is a windowed key. */
  schemaOf(part: PayloadPart): PayloadWithDecoder | null {
    return this.decoder.schemaOf(part)
  }

  /** Returns the decoded payload of the current record, or null if its bytes are shown as they are. */
  readonly getDecodedPayload = (part: PayloadPart): DecodedPayload | null => this.decoder.decode(part)

  /** Returns why the key or value of the current record cannot be decoded, or null. */
  findFailure(isMatch: boolean): string | null {
    const { decoder } = this
    if (decoder.isPlain) return null
    for (const part of PARTS) {
      if (decoder.envelopeOf(part) !== null) continue // an envelope that does not decode is shown as text
      // Filters rule out most records without decoding them, and decoding them here would undo that gain.
      const isSpared = !(isMatch || decoder.isDecoded(part) || decoder.mayBeWindowed(part))
      const schema = isSpared ? decoder.schemaOf(part) : null
      const mayFail = schema === null || 'reason' in schema.decoder || schema.decoder.codec.hasFailedAny?.()
      const payload = mayFail ? decoder.decode(part) : null
      if (payload !== null && 'reason' in payload) return payload.reason
      if (payload?.innerParts?.problem !== undefined) return payload.innerParts.problem
    }
    return null
  }

  /** Returns the key or value as the topic has it. */
  storedBytes(part: PayloadPart): Buffer | null {
    return part === 'key' ? super.key() : super.value()
  }

  override key(): Buffer | null {
    return this.#getDecodedBytes('key', super.key())
  }

  override value(): Buffer | null {
    return this.#getDecodedBytes('value', super.value())
  }

  #getDecodedBytes(part: PayloadPart, bytes: Buffer | null): Buffer | null {
    const decodedPayload = this.getDecodedPayload(part)
    if (decodedPayload !== null && 'text' in decodedPayload) return Buffer.from(decodedPayload.text)
    return bytes === null || isUtf8(this.#formats[part]) ? bytes : Buffer.from(formatHex(bytes))
  }
}
