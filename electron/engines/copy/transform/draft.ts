/** A record while the rules change it. A part that no rule changes keeps its bytes. */

import { MASK } from '#broker/data'
import { type InnerParts, isJson, type SchemaCodec } from '#broker/data/serde'
import type { Int64, RecordHeader } from '#broker/protocol'
import type { PayloadPart } from '../../decode/index.ts'
import { findFileCodec } from '../exact/schema-names.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { BadRecordError, SourceRecord } from '../source-record.ts'
import { readIntegerBytes } from './integer-bytes.ts'

/** How a value was hidden, and where it was. The copies of a removed value are masked. */
export interface HiddenValue {
  readonly action: 'mask' | 'hash'
  readonly part: PayloadPart | 'header'
  /** True if equal values in the same part stay. */
  readonly sparesOwnPart?: boolean
  readonly isFromSettings?: boolean
}

export class Draft {
  readonly record: SourceRecord
  headers: readonly RecordHeader[]
  timestampMs: Int64
  /** The named types of changed values that Loupe could not check. */
  readonly unknownTypes = new Set<string>()
  /** The sentences of `rule-warnings.ts`. */
  readonly warnings = new Set<string>()
  /** The strings and numbers that the rules have hidden, by their text. */
  readonly hidden = new Map<string, HiddenValue>()
  /** In an export: what the screen's masking leaves of the places in the parts that it changes. */
  readonly screenTexts = new Map<string, string>()
  /** In an export: the value as the screen shows it. */
  screenValue: string | null = null
  readonly #payloads: PayloadReader
  readonly #hasIntegerKeys: boolean
  readonly #originalHeaders: readonly RecordHeader[]
  /** A string is text that is not encoded yet. */
  readonly #changes: Partial<Record<PayloadPart, string | Buffer | null>> = {}
  #validJson: string | null = null

  /** @throws The same errors as `PayloadReader.open`. */
  constructor(record: SourceRecord, payloads: PayloadReader, hasIntegerKeys = false) {
    this.#hasIntegerKeys = hasIntegerKeys
    payloads.open(record)
    this.record = record
    this.#originalHeaders = record.headers()
    this.headers = this.#originalHeaders
    this.timestampMs = record.timestampMs
    this.#payloads = payloads
  }

  /** Returns the text of a part, or its bytes if it is binary. */
  read(part: PayloadPart): string | Buffer | null {
    const change = this.#changes[part]
    return change === undefined ? this.readOriginal(part) : change
  }

  /** Like `read`, before any rule. */
  readOriginal(part: PayloadPart): string | Buffer | null {
    const bytes = this.record[part]()
    if (bytes === null) return null
    // The decoded text of a Kafka Connect envelope has converted dates and decimals, which its schema does not accept.
    if (this.#payloads.decode(part)?.format === 'connect') return bytes.toString()
    const text = this.#payloads.text(part, bytes)
    return typeof text === 'string' ? text : bytes
  }

  /** Returns the digits of a part that is an Integer or a Long without a selected format. Otherwise returns null. */
  readInteger(part: PayloadPart): string | null {
    const bytes = this.#changes[part] === undefined ? this.record[part]() : null
    if (bytes === null || this.#payloads.formats[part] !== 'auto') return null
    const digits = readIntegerBytes(bytes, part === 'key' && this.#hasIntegerKeys)
    return digits === null || 'text' in (this.#payloads.decode(part) ?? {}) ? null : digits
  }

  /** Remembers a hidden text. An empty text, a zero and a mask reveal nothing. */
  addHidden(text: string, value: HiddenValue): void {
    if (text !== '' && text !== '0' && text !== MASK && !this.hidden.has(text)) this.hidden.set(text, value)
  }

  /** False if the screen's masking hides this text at this place anyway. */
  isShown(place: string, text: string): boolean {
    return this.screenTexts.get(place)?.includes(text) !== false
  }

  get isUnchanged(): boolean {
    const { record, headers, timestampMs } = this
    return (
      Object.keys(this.#changes).length === 0 &&
      timestampMs === record.timestampMs &&
      headers.length === this.#originalHeaders.length &&
      headers.every((header, index) => header === this.#originalHeaders[index])
    )
  }

  /** @throws BadRecordError for a binary part, so that a record never passes a rule unmasked. */
  readJson(part: PayloadPart): string | null {
    const content = this.read(part)
    if (content === null || content.length === 0) return null
    if (typeof content === 'string' && (content === this.#validJson || isJson(content))) return content
    const text = typeof content === 'string' ? content : this.#payloads.text(part, content)
    throw new BadRecordError(
      `A rule changes a field, but the ${part} is not JSON.${typeof text === 'string' ? '' : ` ${text.reason}`}`,
    )
  }

  pathOptionsOf(part: PayloadPart): ReturnType<PayloadReader['pathOptionsOf']> {
    return this.#payloads.pathOptionsOf(part)
  }

  innerPartsOf(part: PayloadPart): InnerParts | undefined {
    return this.#payloads.decode(part)?.innerParts
  }

  /** True if the text of the part comes from a schema or a format such as MessagePack, and must stay JSON. */
  isEncodedJson(part: PayloadPart): boolean {
    const decoded = this.#payloads.decode(part)
    return decoded !== null && 'kind' in decoded && decoded.kind === 'json'
  }

  /** Returns null if the part has no schema, or only that of an envelope. */
  codecOf(part: PayloadPart): SchemaCodec | null {
    const decoder = this.#payloads.schemaOf(part)?.decoder
    return decoder !== undefined && 'codec' in decoder
      ? decoder.codec
      : findFileCodec({ part, payloads: this.#payloads })
  }

  /** False if the schema or format of the part refuses this text. */
  accepts(part: PayloadPart, text: string): boolean {
    if (this.#payloads.decode(part)?.format === 'connect') return true
    try {
      this.#payloads.encode(part, text)
      return true
    } catch (error) {
      if (error instanceof BadRecordError) return false
      throw error
    }
  }

  write(part: PayloadPart, content: string | Buffer | null): void {
    if (content !== this.read(part)) this.#changes[part] = content
  }

  /** Like `write`, for a text that is known to be JSON. The next rule need not check it again. */
  writeJson(part: PayloadPart, text: string): void {
    this.#validJson = text
    this.write(part, text)
  }

  /** @throws BadRecordError if a changed text does not match its schema or format. */
  toRecord({ keepsUnknownFields = false } = {}): SourceRecord {
    const { record, headers, timestampMs } = this
    const toBytes = (part: PayloadPart) => {
      const change = this.#changes[part]
      if (change === undefined) return record[part]()
      return typeof change === 'string' ? this.#payloads.encode(part, change, { keepsUnknownFields }) : change
    }
    const details =
      timestampMs === record.timestampMs ? record.details : { ...record.details, hasNoTimestamp: false }
    const content = { key: toBytes('key'), value: toBytes('value'), headers, timestampMs }
    return SourceRecord.create(content, { partition: record.partition, offset: record.offset, details })
  }
}
