/** Decodes records and converts them to lines of JSON for DuckDB. */
import { isUtf8 } from 'node:buffer'
import type { RecordView } from '#broker'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import type { PayloadFormat, PayloadFormats } from '#contract/messages'
import { decodeProtobuf } from '../decode-protobuf.ts'
import { MASK, type Masker } from '../masker.ts'
import { decodeAs } from '../payload-format.ts'
import type { SchemaDecoders } from '../schema-decoders.ts'
import { decodeWithSchema, findSchemaPayload, type SchemaPayload } from '../schema-payload.ts'
import { JsonScanner } from './json-scanner.ts'
import { addProtoFileFields, addSchemaFields } from './schema-fields.ts'
import type { TopicContent } from './topic-content.ts'

const BUFFER_BYTES = 1024 * 1024
const NO_SCHEMA_ID_FAILURE = {
  reason:
    'The value is binary and has no schema id. Select the value format on the Messages tab of the topic.',
}
const NO_REGISTRY_FAILURE = { reason: 'The value is binary, and the connection has no schema registry.' }

export interface RecordLineWriterOptions {
  /** Collects the inferred types of the values. */
  readonly content: TopicContent
  readonly schemas: SchemaDecoders | null
  readonly formats: PayloadFormats
  /** Masks records before DuckDB receives them, so that no SQL expression can reveal a hidden value. */
  readonly masker: Masker | null
  /** The record keys to include, or null for all keys. */
  readonly keys: readonly string[] | null
  readonly needsValues: boolean
  /** Receives a block of complete lines. `bytes` is reused, so it is valid only during the call. */
  readonly write: (bytes: Buffer, lineCount: number) => void
}

export class RecordLineWriter {
  readonly #options: RecordLineWriterOptions
  readonly #scanner: JsonScanner
  readonly #addedSchemaKeys = new Set<string>()
  #buffer = Buffer.allocUnsafe(BUFFER_BYTES)
  #bufferedBytes = 0
  #lineCount = 0

  constructor(options: RecordLineWriterOptions) {
    this.#options = options
    this.#scanner = new JsonScanner(options.content.shape)
    const format = options.formats.value
    if (options.needsValues && typeof format === 'object') addProtoFileFields(options.content.shape, format)
  }

  /**
   * Adds a record. Returns a promise if a schema must be loaded first. The caller must then add the record again after
   * the promise resolves.
   */
  add(record: RecordView, partition: number): Promise<unknown> | null {
    const { keys, needsValues, masker, formats } = this.#options
    const keyPayload = formats.key === 'auto' ? findSchemaPayload(record, 'key') : null
    const valuePayload = needsValues && formats.value === 'auto' ? findSchemaPayload(record, 'value') : null
    const pendingSchemaLoad =
      this.#loadSchemaIfMissing(keyPayload?.key) ?? this.#loadSchemaIfMissing(valuePayload?.key)
    if (pendingSchemaLoad !== null) return pendingSchemaLoad
    const key = this.#decodeKey(record, keyPayload)
    if (keys !== null && (key === null || !keys.includes(key))) return null
    let linePrefix = `{"p":${partition},"o":${record.offset},"t":${record.timestampMs},"k":${JSON.stringify(key)}`
    if (record.headerCount > 0)
      linePrefix += `,"h":${JSON.stringify(Object.fromEntries(record.headers().map((header) => [header.key, masker?.hidesField(header.key) ? MASK : toTextOrHex(header.value, masker)])))}`
    let value = needsValues ? this.#decodeValue(record, valuePayload) : null
    if (masker !== null && Buffer.isBuffer(value)) value = Buffer.from(masker.mask(value.toString()))
    const { content } = this.#options
    if (value === null) this.#append(linePrefix, null)
    else if ('reason' in value) {
      content.undecodedCount += 1
      content.firstFailure ??= `Partition ${partition}, offset ${record.offset}: ${value.reason}`
      this.#append(linePrefix, null)
    } else {
      const jsonObjectBytes = this.#scanner.scan(value)
      if (jsonObjectBytes === null) content.textCount += 1
      this.#append(
        jsonObjectBytes === null
          ? `${linePrefix},"x":${JSON.stringify(value.toString())}`
          : `${linePrefix},"v":`,
        jsonObjectBytes,
      )
    }
    return null
  }

  flush(): void {
    this.#options.write(this.#buffer.subarray(0, this.#bufferedBytes), this.#lineCount)
    this.#lineCount = 0
    this.#bufferedBytes = 0
  }

  #loadSchemaIfMissing(key: SchemaIdOrGuid | undefined): Promise<unknown> | null {
    const { schemas } = this.#options
    return key === undefined || schemas === null || schemas.find(key) !== undefined ? null : schemas.load(key)
  }

  #decodeKey(record: RecordView, payload: SchemaPayload | null): string | null {
    const { masker, formats } = this.#options
    const bytes = record.key()
    const decodeResult =
      bytes !== null && formats.key !== 'auto'
        ? decodeWithFormat(bytes, formats.key, masker)
        : payload &&
          decodeWithSchema(payload, this.#options.schemas?.find(payload.key) ?? NO_REGISTRY_FAILURE)
    if (decodeResult === null || 'reason' in decodeResult) return toTextOrHex(bytes, masker)
    const text =
      payload !== null && decodeResult.text.startsWith('"')
        ? String(JSON.parse(decodeResult.text))
        : decodeResult.text
    return masker?.mask(text) ?? text
  }

  #decodeValue(
    record: RecordView,
    payload: SchemaPayload | null,
  ): Buffer | { readonly reason: string } | null {
    if (payload === null) {
      const bytes = record.value()
      const { formats, masker } = this.#options
      if (bytes === null) return null
      if (formats.value === 'auto') return isUtf8(bytes) ? bytes : NO_SCHEMA_ID_FAILURE
      const formatResult = decodeWithFormat(bytes, formats.value, masker)
      return 'text' in formatResult ? Buffer.from(formatResult.text) : formatResult
    }
    const decoder = this.#options.schemas?.find(payload.key) ?? NO_REGISTRY_FAILURE
    if ('reason' in decoder) return decoder
    const decodeResult = decodeWithSchema(payload, decoder)
    if ('reason' in decodeResult) return decodeResult
    const messageName = decoder.codec.messageNameOf?.(payload.bytes) ?? null
    const schemaAndMessageKey = `${payload.key} ${messageName}`
    if (!this.#addedSchemaKeys.has(schemaAndMessageKey))
      addSchemaFields(this.#options.content.shape, decoder.schema, messageName)
    this.#addedSchemaKeys.add(schemaAndMessageKey)
    return Buffer.from(decodeResult.text)
  }

  #append(linePrefix: string, value: Buffer | null): void {
    const maxBytes = 3 * linePrefix.length + (value?.length ?? 0) + 2
    if (this.#bufferedBytes + maxBytes > this.#buffer.length) this.flush()
    if (maxBytes > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(maxBytes)
    this.#bufferedBytes += this.#buffer.write(linePrefix, this.#bufferedBytes)
    if (value !== null) {
      this.#buffer.set(value, this.#bufferedBytes)
      this.#bufferedBytes += value.length
    }
    this.#bufferedBytes = this.#buffer.writeUInt16BE(0x7d0a, this.#bufferedBytes) // `}` and a line break
    this.#lineCount += 1
  }
}

function decodeWithFormat(
  bytes: Buffer,
  format: Exclude<PayloadFormat, 'auto'>,
  masker: Masker | null,
): { readonly text: string } | { readonly reason: string } {
  if (typeof format === 'object') return decodeProtobuf(bytes, format)
  const text = format === 'hex' ? toHex(bytes, masker) : decodeAs(bytes, format)
  return text === null ? { reason: `The value is not valid in the selected format (${format}).` } : { text }
}

function toTextOrHex(bytes: Buffer | null, masker: Masker | null): string | null {
  if (bytes === null) return null
  if (bytes[0] !== 0 && isUtf8(bytes)) return masker?.mask(bytes.toString()) ?? bytes.toString()
  return toHex(bytes, masker)
}

/**
 * Formats binary data as hex digits with the prefix `0x`, which SQL can cast to an integer. If masking is enabled, the
 * data is hidden completely.
 */
function toHex(bytes: Buffer, masker: Masker | null): string {
  return masker === null ? `0x${bytes.toString('hex')}` : MASK
}
