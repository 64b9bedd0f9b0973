/** Decodes records and converts them to lines of JSON for DuckDB. */
import { isUtf8 } from 'node:buffer'
import type { RecordView } from '#broker'
import type { SchemaKey } from '#broker/serde/schema-frame'
import type { PayloadFormat, PayloadFormats } from '#contract/messages'
import { decodeProtobuf } from '../decode-protobuf.ts'
import { MASK, type Masker } from '../masker.ts'
import { decodeAs } from '../payload-format.ts'
import type { SchemaDecoders } from '../schema-decoders.ts'
import { decodeWithSchema, findSchemaPayload, type SchemaPayload } from '../schema-payload.ts'
import { declareProtoFiles, declareSchema } from './declare-schema.ts'
import { JsonScanner } from './json-scanner.ts'
import type { TopicContent } from './topic-content.ts'

const BUFFER_BYTES = 1024 * 1024
const NO_SCHEMA_ID = {
  reason: 'The value is binary and has no schema id. Select its format on the Messages tab of the topic.',
}
const NO_REGISTRY = { reason: 'The value is binary, and the connection has no schema registry.' }

export interface LineOptions {
  /** Collects the inferred types of the values. */
  readonly content: TopicContent
  readonly schemas: SchemaDecoders | null
  readonly formats: PayloadFormats
  /** Masks records before DuckDB receives them, so no expression can reveal a hidden value. */
  readonly masker: Masker | null
  /** The record keys to include, or null for all keys. */
  readonly keys: readonly string[] | null
  readonly needsValues: boolean
  /** The bytes are valid only during the call. */
  readonly write: (bytes: Buffer, lineCount: number) => void
}

export class RecordLines {
  readonly #options: LineOptions
  readonly #scanner: JsonScanner
  readonly #declaredSchemas = new Set<string>()
  #buffer = Buffer.allocUnsafe(BUFFER_BYTES)
  #length = 0
  #lineCount = 0

  constructor(options: LineOptions) {
    this.#options = options
    this.#scanner = new JsonScanner(options.content.shape)
    const format = options.formats.value
    if (options.needsValues && typeof format === 'object') declareProtoFiles(options.content.shape, format)
  }

  /** Adds a record. If it returns a promise, a schema is loading: add the record again afterwards. */
  add(record: RecordView, partition: number): Promise<unknown> | null {
    const { keys, needsValues, masker, formats } = this.#options
    const keyPayload = formats.key === 'auto' ? findSchemaPayload(record, 'key') : null
    const payload = needsValues && formats.value === 'auto' ? findSchemaPayload(record, 'value') : null
    const loading = this.#load(keyPayload?.key) ?? this.#load(payload?.key)
    if (loading !== null) return loading
    const key = this.#keyOf(record, keyPayload)
    if (keys !== null && (key === null || !keys.includes(key))) return null
    let head = `{"p":${partition},"o":${record.offset},"t":${record.timestampMs},"k":${JSON.stringify(key)}`
    if (record.headerCount > 0)
      head += `,"h":${JSON.stringify(Object.fromEntries(record.headers().map((header) => [header.key, masker?.hidesField(header.key) ? MASK : textOf(header.value, masker)])))}`
    let value = needsValues ? this.#valueOf(record, payload) : null
    if (masker !== null && Buffer.isBuffer(value)) value = Buffer.from(masker.mask(value.toString()))
    const { content } = this.#options
    if (value === null) this.#append(head, null)
    else if ('reason' in value) {
      content.undecodedCount += 1
      content.firstFailure ??= `Partition ${partition}, offset ${record.offset}: ${value.reason}`
      this.#append(head, null)
    } else {
      const object = this.#scanner.scan(value)
      if (object === null) content.textCount += 1
      this.#append(
        object === null ? `${head},"x":${JSON.stringify(value.toString())}` : `${head},"v":`,
        object,
      )
    }
    return null
  }

  flush(): void {
    this.#options.write(this.#buffer.subarray(0, this.#length), this.#lineCount)
    this.#lineCount = 0
    this.#length = 0
  }

  #load(key: SchemaKey | undefined): Promise<unknown> | null {
    const { schemas } = this.#options
    return key === undefined || schemas === null || schemas.find(key) !== undefined ? null : schemas.load(key)
  }

  #keyOf(record: RecordView, payload: SchemaPayload | null): string | null {
    const { masker, formats } = this.#options
    const bytes = record.key()
    const decoded =
      bytes !== null && formats.key !== 'auto'
        ? decodeWithFormat(bytes, formats.key, masker)
        : payload && decodeWithSchema(payload, this.#options.schemas?.find(payload.key) ?? NO_REGISTRY)
    if (decoded === null || 'reason' in decoded) return textOf(bytes, masker)
    const text =
      payload !== null && decoded.text.startsWith('"') ? String(JSON.parse(decoded.text)) : decoded.text
    return masker?.mask(text) ?? text
  }

  #valueOf(record: RecordView, payload: SchemaPayload | null): Buffer | { readonly reason: string } | null {
    if (payload === null) {
      const bytes = record.value()
      const { formats, masker } = this.#options
      if (bytes === null) return null
      if (formats.value === 'auto') return isUtf8(bytes) ? bytes : NO_SCHEMA_ID
      const selected = decodeWithFormat(bytes, formats.value, masker)
      return 'text' in selected ? Buffer.from(selected.text) : selected
    }
    const decoder = this.#options.schemas?.find(payload.key) ?? NO_REGISTRY
    if ('reason' in decoder) return decoder
    const decoded = decodeWithSchema(payload, decoder)
    if ('reason' in decoded) return decoded
    const message = decoder.codec.messageOf?.(payload.bytes) ?? null
    const name = `${payload.key} ${message}`
    if (!this.#declaredSchemas.has(name)) declareSchema(this.#options.content.shape, decoder.schema, message)
    this.#declaredSchemas.add(name)
    return Buffer.from(decoded.text)
  }

  #append(head: string, value: Buffer | null): void {
    const maxBytes = 3 * head.length + (value?.length ?? 0) + 2
    if (this.#length + maxBytes > this.#buffer.length) this.flush()
    if (maxBytes > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(maxBytes)
    this.#length += this.#buffer.write(head, this.#length)
    if (value !== null) {
      this.#buffer.set(value, this.#length)
      this.#length += value.length
    }
    this.#length = this.#buffer.writeUInt16BE(0x7d0a, this.#length) // `}` and a line break
    this.#lineCount += 1
  }
}

function decodeWithFormat(
  bytes: Buffer,
  format: Exclude<PayloadFormat, 'auto'>,
  masker: Masker | null,
): { readonly text: string } | { readonly reason: string } {
  if (typeof format === 'object') return decodeProtobuf(bytes, format)
  const text = format === 'hex' ? hexOf(bytes, masker) : decodeAs(bytes, format)
  return text === null ? { reason: `The value does not have the selected format ${format}.` } : { text }
}

function textOf(bytes: Buffer | null, masker: Masker | null): string | null {
  if (bytes === null) return null
  if (bytes[0] !== 0 && isUtf8(bytes)) return masker?.mask(bytes.toString()) ?? bytes.toString()
  return hexOf(bytes, masker)
}

/** Binary data becomes `0x…`, which SQL can cast to an integer. Masking hides it completely. */
function hexOf(bytes: Buffer, masker: Masker | null): string {
  return masker === null ? `0x${bytes.toString('hex')}` : MASK
}
