import { MASK } from '#broker/base/mask'
import type { Masker } from '#broker/serde/masker'
import { RecordView } from '#broker/wire/record'

/** A record as the filters of an assistant see it. Its key, value and headers contain no byte of a hidden value. */
export class MaskedView extends RecordView {
  /** Where masking has hidden something in this record. */
  readonly changes: { readonly key: boolean; readonly value: boolean; readonly headers: readonly string[] }
  readonly original: RecordView
  readonly masker: Masker
  readonly #headers: ReturnType<RecordView['headers']>

  constructor(record: RecordView, masker: Masker) {
    super()
    this.original = record
    this.masker = masker
    const mask = (bytes: Buffer | null, isHidden = false) =>
      isHidden ? Buffer.from(MASK) : bytes && masker.maskBytes(bytes)
    const differs = (masked: Buffer | null, bytes: Buffer | null | undefined) =>
      masked !== null && bytes?.equals(masked) !== true
    const key = mask(record.key())
    const value = mask(record.value())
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
      value: mask(header.value, masker.hidesHeader(header.key)),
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
}
