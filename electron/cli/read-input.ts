/** Reads the files that a command names, and its standard input. */
import fs from 'node:fs'
import { addAbortSignal } from 'node:stream'
import { describeError } from '#broker/base/logger'
import { MIB } from '#broker/base/units'
import { AppError } from '#contract/errors'
import { decodeTextFile } from '#contract/logic/text-file'
import { MAX_VALUE_BYTES } from '#contract/values'
import type { Terminal } from './terminal.ts'

/** Configs and schemas are much smaller. The limit catches a wrong file, such as a device. */
const MAX_FILE_BYTES = 16 * MIB

const LINE_FEED = 10

/** Reads a text file, or stdin for `-`. @throws AppError with code `invalid-input`. */
export async function readUserFile(file: string, terminal: Terminal): Promise<string> {
  const chunks: Buffer[] = []
  let sizeBytes = 0
  try {
    const stream = file === '-' ? process.stdin : fs.createReadStream(file)
    for await (const chunk of addAbortSignal(terminal.signal, stream)) {
      sizeBytes += chunk.length
      if (sizeBytes > MAX_FILE_BYTES) throw new AppError('invalid-input', 'It is larger than 16 MiB.')
      chunks.push(chunk)
    }
  } catch (error) {
    const reason = describeError(error).replace(/^E[A-Z]+: (.*?),.*/, '$1.')
    throw new AppError('invalid-input', `${file} cannot be read: ${reason}`, { cause: error })
  }
  const { text, note } = decodeTextFile(file, Buffer.concat(chunks))
  if (note !== null) terminal.note(note)
  return text
}

/**
 * Yields the lines of `input` as they arrive, without their line breaks and without a byte order mark. Ends early if
 * `signal` is aborted. @throws AppError with code `invalid-input` for UTF-16, and for a line that no record can hold.
 */
export async function* readLines(input: NodeJS.ReadStream, signal: AbortSignal): AsyncGenerator<Buffer[]> {
  let parts: Buffer[] = []
  let isFirstLine = true
  const finishLine = (lastPart: Buffer) => {
    let line = parts.length === 0 ? lastPart : Buffer.concat([...parts, lastPart])
    parts = []
    if (isFirstLine) line = withoutByteOrderMark(line)
    isFirstLine = false
    return line.at(-1) === 13 ? line.subarray(0, -1) : line
  }
  try {
    for await (const chunk of addAbortSignal(signal, input)) {
      const lines: Buffer[] = []
      let start = 0
      for (let end = chunk.indexOf(LINE_FEED); end >= 0; end = chunk.indexOf(LINE_FEED, start)) {
        lines.push(finishLine(chunk.subarray(start, end)))
        start = end + 1
      }
      if (start < chunk.length) parts.push(chunk.subarray(start))
      yield lines
      if (parts.reduce((sum, { length }) => sum + length, 0) > MAX_VALUE_BYTES)
        throw new AppError('invalid-input', 'The next line is longer than 32 MiB.')
    }
  } catch (error) {
    if (signal.aborted) return
    throw error
  }
  if (parts.length > 0) yield [finishLine(Buffer.alloc(0))]
}

function withoutByteOrderMark(line: Buffer): Buffer {
  if (/^(fffe|feff)/.test(line.toString('hex', 0, 2)))
    throw new AppError('invalid-input', 'The input is UTF-16. Save it as UTF-8, or use loupe import.')
  return line.toString('hex', 0, 3) === 'efbbbf' ? line.subarray(3) : line
}
