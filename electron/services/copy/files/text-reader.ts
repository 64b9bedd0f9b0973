/** Reads a text file of any size in pieces, in the encodings that `decodeTextFile` accepts. */
import { isUtf8 } from 'node:buffer'
import { AppError } from '#contract/errors'
import { detectEncoding } from '#contract/logic/text/text-file'
import { decodeWithEscapes } from './escaped-bytes.ts'
import type { InputFile } from './input-file.ts'

const KCAT_LINE =
  /^(\xef\xbb\xbf)?\{"topic":"[^"]*","partition":\d+,"offset":\d+,"(tstype|broker|headers|key)":.*"payload":/m

/** Maximum length of a row. A longer row ends the import, because the reader cannot tell where the next one begins. */
const MAX_ROW_CHARACTERS = 64 * 1024 * 1024

/** Stands for an incomplete character. No valid text contains half a surrogate pair, so `isWellFormed` finds it. */
const INVALID_MARK = '\udfff'

export class TextReader {
  /** The beginning of the text. */
  readonly head: string
  readonly note: string | null
  readBytes = 0
  /** True for the output of `kcat -J`, whose strings contain any bytes. */
  readonly hasRawBytes: boolean
  readonly #file: InputFile
  readonly #encoding: string

  /** @throws AppError with code `invalid-input` if the file is not text. */
  constructor(file: InputFile) {
    const headBytes = file.head
    this.hasRawBytes = KCAT_LINE.test(headBytes.toString('latin1'))
    // A few damaged lines in UTF-8 are skipped like other broken lines, instead of rejecting the file.
    const lines = headBytes
      .toString('latin1')
      .split('\n')
      .map((line) => Buffer.from(line, 'latin1'))
    const validLines = lines.filter((line) => isUtf8(line))
    const isDamagedUtf8 =
      !headBytes.includes(0) && validLines.some((line) => line.some((byte) => byte >= 0x80))
    const { text, note, encoding } =
      isDamagedUtf8 || this.hasRawBytes
        ? { text: headBytes.toString().replace(/^\ufeff/, ''), note: null, encoding: 'utf-8' }
        : detectEncoding(file.name, headBytes)
    this.head = text
    this.note = note
    this.#file = file
    this.#encoding = encoding
  }

  /** Yields the text without its byte order mark. A piece can end anywhere. */
  async *pieces(): AsyncGenerator<string> {
    const decoder = new TextDecoder(this.#encoding)
    let rest: Buffer = Buffer.alloc(0)
    this.readBytes = 0
    for await (const piece of this.#file.pieces()) {
      const isFirst = this.readBytes === 0
      this.readBytes += piece.length
      if (this.#encoding !== 'utf-8') {
        yield decoder.decode(piece, { stream: true })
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
    yield this.#encoding === 'utf-8'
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
