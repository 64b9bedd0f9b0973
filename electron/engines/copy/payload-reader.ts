/** Decodes the keys and values of a source as the message browser does, and encodes changed text in the same way. */

import type { PathOptions } from '#broker/data'
import { isVendorKey, readText } from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import { AppError } from '#contract/errors'
import { AUTOMATIC_FORMATS, type PayloadFormat, type PayloadFormats } from '#contract/payload-formats'
import {
  type DecodedPayload,
  isUtf8,
  openOwnCodec,
  type PayloadPart,
  type PayloadWithDecoder,
  type SchemaPayload,
  SchemaPreloader,
  type UnreadRecords,
} from '../decode/index.ts'
import { DecodedRecord } from '../read/index.ts'
import { tryEncodeText } from '../write/index.ts'
import { encodeLike, type SourceSchemas } from './schemas/source-schemas.ts'
import { BadRecordError, LoadNeeded, PARTS } from './source-record.ts'

/** All methods except `open` refer to the record that was opened last. */
export class PayloadReader {
  readonly schemas: SourceSchemas | null
  readonly formats: PayloadFormats
  readonly #ignoreRules: readonly string[]
  readonly #decoded: DecodedRecord
  readonly #preloader: SchemaPreloader | null
  #lacksSchema = false

  #record: RecordView | null = null

  constructor(
    schemas: SourceSchemas | null,
    {
      formats = AUTOMATIC_FORMATS,
      topic,
    }: { readonly formats?: PayloadFormats | undefined; readonly topic: string },
    ignoreRules: readonly string[] = [],
  ) {
    this.#ignoreRules = ignoreRules
    this.schemas = schemas
    this.formats = formats
    this.#decoded = new DecodedRecord({ ...formats, topic }, schemas)
    this.#preloader = schemas && new SchemaPreloader({ formats: { ...formats, topic }, schemas })
  }

  /** If the last record lacked its schema, requests those of the next records too. */
  preload(records: UnreadRecords): void {
    if (this.#lacksSchema) this.#preloader?.preload(records)
    this.#lacksSchema = false
  }

  /** @throws LoadNeeded; AppError if the registry does not answer, because no record may be skipped for that. */
  open(record: RecordView): void {
    if (record === this.#record) return
    this.#record = null
    const missingId = this.#decoded.resolveSchemasOrGetMissingId(record)
    this.#lacksSchema = missingId !== null
    if (missingId !== null) throw new LoadNeeded(async () => this.schemas?.load(missingId))
    for (const part of PARTS) {
      const decoder = this.#decoded.schemaOf(part)?.decoder
      if (decoder !== undefined && 'reason' in decoder && decoder.cause === 'outage')
        throw new AppError('not-connected', decoder.reason, {
          isRetriable: true,
          detail: { isRegistryOutage: decoder.temporaryError !== undefined },
        })
    }
    this.#record = record
  }

  /** Returns the view that filters test. */
  decodedView(record: RecordView): RecordView {
    this.open(record)
    return this.#decoded.decodedView(record)
  }

  /** Returns null for a payload that needs no decoding. */
  decode(part: PayloadPart): DecodedPayload | null {
    return this.#decoded.getDecodedPayload(part)
  }

  /** Returns the schema that may decode the payload, or null. */
  schemaOf(part: PayloadPart): PayloadWithDecoder | null {
    return this.#decoded.schemaOf(part)
  }

  /** Returns how the path of a rule is followed in a payload. */
  pathOptionsOf(part: PayloadPart): PathOptions {
    return { isCaseSensitive: false, findsCopies: true, ...this.decode(part)?.declaredNames }
  }

  /** Returns the schema or decoder of a payload that needs no registry, or null. */
  ownFormatOf(part: PayloadPart): Exclude<PayloadFormat, string> | null {
    const format = this.decode(part)?.avroSchema ?? this.formats[part]
    return typeof format === 'object' ? format : null
  }

  /** Returns the payload's text, or the reason why it has none. */
  text(part: PayloadPart, bytes: Buffer): string | { readonly reason: string } {
    const decoded = this.decode(part)
    if (decoded !== null) return 'text' in decoded ? decoded.text : decoded
    return isUtf8(this.formats[part])
      ? readText(bytes)
      : { reason: 'The selected format shows the raw bytes.' }
  }

  /** Returns null if the payload has no schema. @throws BadRecordError if its schema is missing; LoadNeeded. */
  schemaPayload(part: PayloadPart): SchemaPayload | null {
    const schema = this.#decoded.schemaOf(part)
    if (schema === null) return null
    const { payload, decoder, isCertain } = schema
    if (isVendorKey(payload.key)) return payload // a copy keeps such an id, so it needs no schema
    if (!('reason' in decoder)) return isCertain || this.decode(part)?.key !== undefined ? payload : null
    if (decoder.cause === 'missing' && !this.schemas?.expectsSchema(payload.key, part)) return null
    throw new BadRecordError(decoder.reason)
  }

  /** Encodes a changed text like the payload that it replaces. @throws BadRecordError. */
  encode(part: PayloadPart, text: string, { keepsUnknownFields = false } = {}): Buffer {
    const decoded = this.decode(part)
    const schema = this.#decoded.schemaOf(part)
    if (decoded === null || decoded.format === 'connect') return Buffer.from(text)
    if (schema !== null && decoded.key !== undefined) {
      if (decoded.format === undefined)
        return encodeLike(schema, text, {
          ignoreRules: this.#ignoreRules,
          keepsUnknownFields,
        })
      throw new BadRecordError('A rule cannot change a windowed key that has a schema.')
    }
    const format = this.ownFormatOf(part)
    const codec = format === null ? undefined : openOwnCodec(format)
    const result = tryEncodeText(text, {
      format: decoded.format,
      schema: codec && { codec, id: null },
      original: this.#record?.[part]() ?? undefined,
      isGenerated: !keepsUnknownFields,
    })
    if (Buffer.isBuffer(result)) return result
    throw new BadRecordError(`The changed ${part} does not match its format. ${result.message}`)
  }
}
