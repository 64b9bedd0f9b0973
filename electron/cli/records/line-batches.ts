/** Cuts the input of `loupe produce` into batches of whole lines. The lines stay bytes. */

import { isUtf8 } from 'node:buffer'
import { addAbortSignal, type Readable } from 'node:stream'
import { KIB } from '#broker/base/units'
import { AppError } from '#contract/errors'
import { MAX_BATCH_RECORDS } from '#contract/producing'
import { MAX_VALUE_BYTES } from '#contract/values'
import { findLines, LINE_FEED } from '../../services/shared/payloads/line-bytes.ts'

const TEXT_PIECE_BYTES = 64 * KIB

export interface LineBatch {
  /** Each line ends with a line feed. The next batch can overwrite these bytes. */
  readonly bytes: Buffer
  /** The line of each record, counted from 1. Empty lines are no records. */
  readonly lineNumbers: readonly number[]
}

interface BatchRules {
  readonly signal: AbortSignal
  /** A text that each line must contain. */
  readonly separator: string | undefined
  /** A longer line ends its batch: the broker may refuse it, and then no later line should be on its way. */
  readonly maxLineBytes: number
  /** A batch ends with the line that reaches this size. */
  readonly window: { readonly maxBytes: number }
}

/**
 * Yields the lines as they arrive, without a byte order mark. Ends early if `signal` is aborted.
 * @throws AppError with code `invalid-input` for an invalid line, after the lines before it.
 */
export async function* readLineBatches(
  input: Readable,
  { signal, separator, maxLineBytes, window }: BatchRules,
): AsyncGenerator<LineBatch> {
  let lineNumber = 0
  for await (const block of readWholeLines(input, signal)) {
    const bytes = lineNumber === 0 ? withoutByteOrderMark(block) : block
    const needsCheck = separator !== undefined || !isUtf8(bytes)
    let from = 0
    let lineNumbers: number[] = []
    for (const { start, end, next } of findLines(bytes)) {
      lineNumber += 1
      if (end === start) continue
      const fault = needsCheck ? findFault(bytes.subarray(start, end), separator) : null
      if (fault !== null) {
        if (lineNumbers.length > 0) yield { bytes: bytes.subarray(from, start), lineNumbers }
        throw new AppError('invalid-input', `Line ${lineNumber} ${fault}`)
      }
      lineNumbers.push(lineNumber)
      const isFull = lineNumbers.length === MAX_BATCH_RECORDS || next - from >= window.maxBytes
      if (!isFull && end - start <= maxLineBytes) continue
      yield { bytes: bytes.subarray(from, next), lineNumbers }
      if (signal.aborted) return
      from = next
      lineNumbers = []
    }
    if (lineNumbers.length > 0) yield { bytes: bytes.subarray(from), lineNumbers }
  }
}

/**
 * Returns one character for each byte. Node keeps a text of about 1 MB or more outside the heap, where it starts no minor
 * garbage collection. The buffers of each batch would then pile up until a full one, which took a third of the CPU time.
 */
export function toHeapText(bytes: Buffer): string {
  let text = ''
  for (let start = 0; start < bytes.length; start += TEXT_PIECE_BYTES)
    text += bytes.toString('latin1', start, start + TEXT_PIECE_BYTES)
  return text
}

function findFault(line: Buffer, separator: string | undefined): string | null {
  if (!isUtf8(line)) return 'is not UTF-8. Convert the input, or use loupe import.'
  if (separator === undefined || line.includes(separator)) return null
  return `has no key separator (${separator.replaceAll('\t', '\\t')}).`
}

/** Yields blocks that end with a line feed. The last line gets one if it has none. */
async function* readWholeLines(input: Readable, signal: AbortSignal): AsyncGenerator<Buffer> {
  let parts: Buffer[] = []
  let lineBytes = 0
  let block = Buffer.alloc(0)
  try {
    for await (const chunk of addAbortSignal(signal, input)) {
      const end = chunk.lastIndexOf(LINE_FEED) + 1
      lineBytes += end === 0 ? chunk.length : chunk.indexOf(LINE_FEED)
      if (lineBytes > MAX_VALUE_BYTES)
        throw new AppError('invalid-input', 'The next line is longer than 32 MiB.')
      if (end > 0) {
        const sizeBytes = parts.reduce((sum, { length }) => sum + length, end)
        if (block.length < sizeBytes) block = Buffer.allocUnsafe(2 * sizeBytes)
        let position = 0
        for (const part of [...parts, chunk.subarray(0, end)]) position += part.copy(block, position)
        yield block.subarray(0, position)
        parts = []
        lineBytes = chunk.length - end
      }
      parts.push(chunk.subarray(end))
    }
  } catch (error) {
    if (signal.aborted) return
    throw error
  }
  if (lineBytes > 0 && !signal.aborted) yield Buffer.concat([...parts, Buffer.of(LINE_FEED)])
}

function withoutByteOrderMark(bytes: Buffer): Buffer {
  if (/^(fffe|feff)/.test(bytes.toString('hex', 0, 2)))
    throw new AppError('invalid-input', 'The input is UTF-16. Save it as UTF-8, or use loupe import.')
  return bytes.toString('hex', 0, 3) === 'efbbbf' ? bytes.subarray(3) : bytes
}
