import { MASK } from '#broker/base/mask'
import type { Masker } from '#broker/serde/masker'
import { RecordView } from '#broker/wire/record'

/** A record as the filters of an assistant see it. Its key, value and headers contain no byte of a hidden value. */
export class MaskedView extends RecordView {
  /** True if masking has hidden something in this record. */
  isChanged = false
  readonly original: RecordView
  readonly masker: Masker
  readonly #headers: ReturnType<RecordView['headers']>

  constructor(record: RecordView, masker: Masker) {
    super()
    this.original = record
    this.masker = masker
    const mask = (bytes: Buffer | null, isHidden = false) => {
      const maskedBytes = isHidden ? Buffer.from(MASK) : bytes && masker.maskBytes(bytes)
      this.isChanged ||= maskedBytes !== null && bytes?.equals(maskedBytes) !== true
      return maskedBytes
    }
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
    this.#headers = record.headers().map((header) => ({
      key: header.key,
      value: mask(header.value, masker.hidesHeader(header.key)),
    }))
  }

  override headers(): ReturnType<RecordView['headers']> {
    return this.#headers
  }
}
