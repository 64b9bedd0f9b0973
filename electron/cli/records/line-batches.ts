/** Cuts the input of `loupe produce` into batches of whole lines. The lines stay bytes. */

import { isUtf8 } from 'node:buffer'
import { AppError } from '#contract/errors'
import { MAX_BATCH_RECORDS } from '#contract/kafka/producing'
import { MAX_VALUE_BYTES } from '#contract/values'
import { findLines, LINE_FEED } from '#logic/records/line-bytes'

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
  input: AsyncIterable<Buffer>,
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

function findFault(line: Buffer, separator: string | undefined): string | null {
  if (!isUtf8(line)) return 'is not UTF-8. Convert the input, or use loupe import.'
  if (separator === undefined || line.includes(separator)) return null
  return `has no key separator (${separator.replaceAll('\t', '\\t')}).`
}

/** Yields blocks that end with a line feed. The last line gets one if it has none. */
async function* readWholeLines(input: AsyncIterable<Buffer>, signal: AbortSignal): AsyncGenerator<Buffer> {
  let block = Buffer.alloc(0)
  // The block starts with this many bytes of a line that has not ended.
  let lineBytes = 0
  let hasLineFeed = false
  try {
    for await (const chunk of input) {
      if (signal.aborted) return
      const end = chunk.lastIndexOf(LINE_FEED) + 1
      if (lineBytes + (end === 0 ? chunk.length : chunk.indexOf(LINE_FEED)) > MAX_VALUE_BYTES)
        throw new AppError('invalid-input', 'The next line is longer than 32 MiB.')
      const sizeBytes = lineBytes + chunk.length
      if (block.length < sizeBytes) block = Buffer.concat([block.subarray(0, lineBytes)], 2 * sizeBytes)
      if (end > 0) {
        yield block.subarray(0, lineBytes + chunk.copy(block, lineBytes, 0, end))
        lineBytes = 0
        hasLineFeed = true
      }
      lineBytes += chunk.copy(block, lineBytes, end)
    }
  } catch (error) {
    if (signal.aborted) return
    throw error
  }
  if (lineBytes === 0 || signal.aborted) return
  if (!hasLineFeed && block.subarray(0, lineBytes - 1).includes('\r'))
    throw new AppError(
      'invalid-input',
      'The lines end with CR. Use loupe import, or pass a file to send one record.',
    )
  yield Buffer.concat([block.subarray(0, lineBytes), Buffer.of(LINE_FEED)])
}

function withoutByteOrderMark(bytes: Buffer): Buffer {
  if (/^(fffe|feff)/.test(bytes.toString('hex', 0, 2)))
    throw new AppError('invalid-input', 'The input is UTF-16. Save it as UTF-8, or use loupe import.')
  return bytes.toString('hex', 0, 3) === 'efbbbf' ? bytes.subarray(3) : bytes
}
