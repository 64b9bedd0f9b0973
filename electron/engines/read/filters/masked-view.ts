import { LONG_BYTES } from '#broker/base'
import { MASK } from '#broker/data'
import type { MaskContext, Masker } from '#broker/data/masking'
import { RecordView } from '#broker/protocol'
import { readInteger } from '#logic/records/hex-text'
import type { PayloadPart } from '../../decode/index.ts'
import { DecodedRecord } from '../decoded-record.ts'

/** True for a key that Automatic shows as a Long or an Integer, and that no pattern hides. It does not count as binary data. */
export function showsNumberKey(key: Buffer | null, masker: Masker): boolean {
  const digits = key !== null && key.length <= LONG_BYTES ? readInteger(key.toString('hex')) : null
  return digits !== null && masker.mask(digits) === digits
}

/** Returns what the masker must know of a key or value. `record` is the view that filters test. */
export function findDecoded(record: RecordView, part: PayloadPart): MaskContext | null {
  return record instanceof DecodedRecord ? record.getDecodedPayload(part) : null
}

/** A record as the filters of an assistant see it. Its key, value and headers contain no byte of a hidden value. */
export class MaskedView extends RecordView {
  /** Where masking has hidden something in this record. */
  readonly changes: { readonly key: boolean; readonly value: boolean; readonly headers: readonly string[] }
  readonly original: RecordView
  readonly #masker: Masker
  readonly #headers: ReturnType<RecordView['headers']>
  readonly #lastTexts: Partial<Record<PayloadPart, { readonly text: string; readonly masked: string }>> = {}

  constructor(record: RecordView, masker: Masker) {
    super()
    this.original = record
    this.#masker = masker
    const mask = (bytes: Buffer | null, decoded: MaskContext | null = null) =>
      bytes && masker.maskBytes(bytes, decoded)
    const differs = (masked: Buffer | null, bytes: Buffer | null | undefined) =>
      masked !== null && bytes?.equals(masked) !== true
    const isNumber = findDecoded(record, 'key') === null && showsNumberKey(record.key(), masker)
    const key = isNumber ? record.key() : mask(record.key(), findDecoded(record, 'key'))
    const value = mask(record.value(), findDecoded(record, 'value'))
    this.copyFrom(record)
    this.bytes = Buffer.concat([key, value].filter((part) => part !== null))
    this.keyStart = key === null ? -1 : 0
    this.keyEnd = key?.length ?? -1
    this.valueStart = value === null ? -1 : (key?.length ?? 0)
    this.valueEnd = value === null ? -1 : this.bytes.length
    this.headersStart = this.bytes.length
    this.end = this.bytes.length
    const headers = record.headers()
    this.#headers = headers.map((header) => ({
      key: header.key,
      value: masker.hidesHeader(header.key)
        ? Buffer.from(masker.hideText(String(header.value)))
        : mask(header.value),
    }))
    this.changes = {
      key: differs(key, record.key()),
      value: differs(value, record.value()),
      headers: this.#headers.flatMap((header, index) =>
        differs(header.value, headers[index]?.value) ? header.key : [],
      ),
    }
  }

  override headers(): ReturnType<RecordView['headers']> {
    return this.#headers
  }

  /** Masks a text of a part, such as the one with its schema's defaults. Most of a search's time is masking, so no text is masked twice. */
  maskText(part: PayloadPart, text: string): string {
    const last = this.#lastTexts[part]
    if (last?.text === text) return last.masked
    const shown = this[part]()?.toString() ?? MASK
    const isShown = shown !== MASK && this.original[part]()?.toString() === text
    const masked = isShown ? shown : this.#masker.mask(text, findDecoded(this.original, part))
    this.#lastTexts[part] = { text, masked }
    return masked
  }
}
