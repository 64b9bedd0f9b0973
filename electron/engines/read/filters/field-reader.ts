/** Gives a condition the text of a key or value, with only the fields that it needs wherever the format allows that. */

import { type PathOptions, PayloadError } from '#broker/data'
import {
  type ConnectEnvelopeCodec,
  type FieldSelection,
  JsonSelector,
  type SchemaCodec,
} from '#broker/data/serde'
import type { RecordView } from '#broker/protocol'
import type { PayloadPart, RecordDecoder } from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'
import { MaskedView } from './masked-view.ts'

interface FieldReaderOptions {
  readonly part: PayloadPart
  /** Null for all fields. */
  readonly selection: FieldSelection | null
  /** If true, a field that is not set has the default that its schema declares. */
  readonly hasDefaults: boolean
}

interface CodecReader {
  readonly decode: ((bytes: Buffer) => string) | undefined
  readonly otherNames: PathOptions['otherNames']
}

export class FieldReader {
  /** Those of the record that was read last. */
  otherNames: PathOptions['otherNames']
  readonly #options: FieldReaderOptions
  readonly #jsonSelector: JsonSelector | null
  readonly #codecReaders = new WeakMap<SchemaCodec, CodecReader>()
  readonly #envelopeReaders = new WeakMap<ConnectEnvelopeCodec, (bytes: Buffer) => string | null>()
  #wholeReader: FieldReader | null = null

  constructor(options: FieldReaderOptions) {
    this.#options = options
    this.#jsonSelector = options.selection && new JsonSelector(options.selection)
  }

  /** Returns null if the record has no such part. A payload that is not JSON, or does not decode, is returned as text. */
  read(record: RecordView): string | null {
    this.otherNames = undefined
    if (record instanceof MaskedView) return this.#readMasked(record)
    const text = record instanceof DecodedRecord ? this.readEncoded(record.decoder) : null
    if (text !== null) return text
    const bytes = this.#options.part === 'key' ? record.key() : record.value()
    return bytes && (this.readJson(bytes) ?? bytes.toString())
  }

  /** Returns null if the bytes are not JSON, or if all fields are needed. */
  readJson(bytes: Buffer): string | null {
    return this.#jsonSelector?.select(bytes, 0, bytes.length) ?? null
  }

  /** A rule of masking can depend on any part of the text, so nothing is left out before it. */
  #readMasked(record: MaskedView): string | null {
    this.#wholeReader ??= new FieldReader({ ...this.#options, selection: null })
    const { original } = record
    const text = original instanceof DecodedRecord ? this.#wholeReader.readEncoded(original.decoder) : null
    this.otherNames = original instanceof DecodedRecord ? this.#wholeReader.otherNames : undefined
    // The view hides a text with control characters as binary, but Avro shows a field of bytes in that way.
    const decoded = original instanceof DecodedRecord ? original.getDecodedPayload(this.#options.part) : null
    const wholeText =
      text ?? (decoded !== null && 'text' in decoded && decoded.key !== undefined ? decoded.text : null)
    return wholeText === null
      ? (record[this.#options.part]()?.toString() ?? null)
      : record.maskText(this.#options.part, wholeText)
  }

  /** Reads the current record of the decoder. Returns null if the usual text of the payload must do. */
  readEncoded(decoder: RecordDecoder): string | null {
    const { part, selection } = this.#options
    const encoded = decoder.codecOf(part)
    const reader = encoded && this.#readerOf(encoded.codec)
    this.otherNames = reader?.otherNames
    try {
      if (encoded !== null) return reader?.decode?.(encoded.bytes) ?? null
    } catch (error) {
      if (error instanceof PayloadError) return null // the full decode fails too, and the scan reports that
      throw error
    }
    const envelope = decoder.envelopeOf(part)
    if (envelope === null || selection === null) return null
    const select =
      this.#envelopeReaders.get(decoder.envelopes) ?? decoder.envelopes.compileSelection(selection)
    this.#envelopeReaders.set(decoder.envelopes, select)
    return select(envelope)
  }

  #readerOf(codec: SchemaCodec): CodecReader {
    const { selection, hasDefaults } = this.#options
    let reader = this.#codecReaders.get(codec)
    if (reader === undefined) {
      const select = selection === null ? undefined : codec.compileSelection?.(selection, hasDefaults)
      reader = {
        decode: select ?? (hasDefaults ? codec.decodeWithDefaults : codec.decodeWithAddedFields),
        otherNames: codec.fieldNames?.(),
      }
      this.#codecReaders.set(codec, reader)
    }
    return reader
  }
}
