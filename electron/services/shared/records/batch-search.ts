/** Searches a whole batch for an ASCII text, so that only the records around its occurrences need a test. */
import type { RecordView } from '#broker'
import { type ByteSearch, compileLiteralSearch } from './byte-search.ts'

export class BatchSearch {
  readonly #search: ByteSearch
  #bytes: Buffer | null = null
  /** No occurrence in `#bytes` starts from `#gapStart` to before `#gapEnd`. */
  #gapStart = 0
  #gapEnd = -1

  constructor(text: string, isCaseSensitive: boolean) {
    this.#search = compileLiteralSearch(text, isCaseSensitive)
  }

  /** Returns false if the bytes of the record do not contain the text. */
  mayBeIn({ bytes, keyStart, keyEnd, end }: RecordView): boolean {
    return this.#findNext(bytes, keyStart < 0 ? keyEnd : keyStart) < end
  }

  /** Returns false if the batch does not contain the text. */
  mayBeInBatch(bytes: Buffer): boolean {
    return this.#findNext(bytes, 0) < bytes.length
  }

  #findNext(bytes: Buffer, start: number): number {
    if (bytes !== this.#bytes) {
      this.#bytes = bytes
      this.#gapEnd = -1
    }
    if (start < this.#gapStart || start > this.#gapEnd) {
      const index = this.#search(bytes.subarray(start))
      this.#gapStart = start
      this.#gapEnd = index < 0 ? bytes.length : start + index
    }
    return this.#gapEnd
  }
}
