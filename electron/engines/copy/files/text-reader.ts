/** Reads a text file of any size in pieces, in the chosen or the detected encoding. */

import type { Encoding } from '#broker/data'
import { AppError } from '#contract/errors'
import { detectEncoding } from '#logic/files/detect-encoding'
import { unwrapText } from '#logic/files/text-file'
import { decodeWithEscapes } from './escaped-bytes.ts'
import type { InputFile } from './input-file.ts'

const KCAT_LINE =
  /^(\xef\xbb\xbf)?\{"topic":"[^"]*","partition":\d+,"offset":\d+,"(tstype|broker|headers|key)":.*"payload":/m

/** Maximum length of a row. A longer row ends the import, because the reader cannot tell where the next one begins. */
const MAX_ROW_CHARACTERS = 64 * 1024 * 1024

/** Stands for invalid bytes. No valid text contains half a surrogate pair, so `isWellFormed` finds it. */
const INVALID_MARK = '\udfff'

export class TextReader {
  /** The beginning of the text. */
  readonly head: string
  readBytes = 0
  /** True for the output of `kcat -J`, whose strings contain any bytes. */
  readonly hasRawBytes: boolean
  readonly encoding: Encoding
  readonly #file: InputFile
  /** True if `head` is the whole file, without the Markdown fence around it. */
  readonly #isUnwrapped: boolean

  /** @throws The errors of `detectEncoding`. */
  constructor(file: InputFile, chosenEncoding?: Encoding, { mayUnwrap = false } = {}) {
    this.hasRawBytes = KCAT_LINE.test(file.head.toString('latin1'))
    const knownEncoding = chosenEncoding ?? (this.hasRawBytes ? 'utf-8' : undefined)
    const { encoding, text } = detectEncoding(file.name, file.head, { isWhole: false, knownEncoding })
    this.encoding = encoding
    const head = text ?? new TextDecoder(encoding).decode(file.head, { stream: true })
    this.#isUnwrapped =
      mayUnwrap && text !== null && file.head.length === file.sizeBytes && /^\s*```/.test(head)
    this.head = this.#isUnwrapped ? unwrapText(head) : head
    this.#file = file
  }

  /** Yields the text without its byte order mark. A piece can end anywhere. */
  async *pieces(): AsyncGenerator<string> {
    if (this.#isUnwrapped) {
      this.readBytes = this.#file.sizeBytes
      yield this.head
      return
    }
    const decoder = new TextDecoder(this.encoding)
    let rest: Buffer = Buffer.alloc(0)
    this.readBytes = 0
    for await (const piece of this.#file.pieces()) {
      const isFirst = this.readBytes === 0
      this.readBytes += piece.length
      if (this.encoding !== 'utf-8') {
        const text = decoder.decode(piece, { stream: true })
        // Only Unicode can contain the replacement character itself.
        yield this.encoding.startsWith('utf') ? text : text.replaceAll('\ufffd', INVALID_MARK)
        continue
      }
      const bytes = Buffer.concat([rest, piece])
      // Keeps the last character for the next piece, because it can be incomplete.
      const end = Math.max(
        bytes.length - 4,
        bytes.findLastIndex((byte) => (byte & 0xc0) !== 0x80),
        0,
      )
      rest = bytes.subarray(end)
      const text = decodeWithEscapes(bytes.subarray(0, end))
      yield isFirst ? text.replace(/^\ufeff/, '') : text
    }
    yield this.encoding === 'utf-8'
      ? decodeWithEscapes(rest)
      : decoder.decode().replace('\ufffd', INVALID_MARK)
  }

  /** Yields pieces that end with a line end, and then the text after the last line end, which can be empty. */
  async *wholeLines(): AsyncGenerator<{ readonly text: string; readonly isLast: boolean }> {
    let rest = ''
    for await (const piece of this.pieces()) {
      // A carriage return at the end can be the first half of a line end.
      const end = Math.max(piece.lastIndexOf('\n'), piece.slice(0, -1).lastIndexOf('\r')) + 1
      if (end > 0) yield { text: rest + piece.slice(0, end), isLast: false }
      rest = end > 0 ? piece.slice(end) : rest + piece
      checkRowLength(rest.length, 'A line')
    }
    yield { text: rest, isLast: true }
  }
}

/** @throws AppError with code `invalid-input`. */
export function checkRowLength(length: number, subject: string): void {
  if (length > MAX_ROW_CHARACTERS)
    throw new AppError('invalid-input', `${subject} is longer than 64 MiB. Check the format of the file.`)
}
