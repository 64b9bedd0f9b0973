/** Reads the files that a command names, and its standard input. */
import { isAscii, isUtf8 } from 'node:buffer'
import fs from 'node:fs'
import { addAbortSignal, PassThrough, pipeline, type Readable } from 'node:stream'
import { describeError } from '#broker/base/logger'
import { MIB } from '#broker/base/units'
import { AppError } from '#contract/errors'
import { decodeTextFile } from '#contract/logic/text-file'
import { MAX_VALUE_BYTES } from '#contract/values'
import type { Terminal } from './terminal.ts'

/** Configs and schemas are much smaller. The limit catches a wrong file, such as a device. */
const MAX_FILE_BYTES = 16 * MIB

const LINE_FEED = 10

const READ_AHEAD_BYTES = 2 * MIB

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

/** Returns stdin as a stream that reads ahead, so that a busy reader gets fewer and larger chunks. */
export function openStdin(): Readable {
  const options = { highWaterMark: READ_AHEAD_BYTES }
  const stdin: Readable = process.stdin
  if (stdin instanceof fs.ReadStream) return fs.createReadStream('', { ...options, fd: 0, autoClose: false })
  return pipeline(stdin, new PassThrough(options), () => {}) // the returned stream reports errors
}

/**
 * Yields the lines of `input` as they arrive, without their line breaks and without a byte order mark. A line that is
 * not UTF-8 is null. Ends early if `signal` is aborted.
 * @throws AppError with code `invalid-input` for UTF-16, and for a line that no record can hold.
 */
export async function* readLines(input: Readable, signal: AbortSignal): AsyncGenerator<(string | null)[]> {
  let parts: Buffer[] = []
  let isFirstLine = true
  const addPart = (part: Buffer) => {
    if (part.length > 0) parts.push(part)
    if (parts.reduce((sum, { length }) => sum + length, 0) > MAX_VALUE_BYTES)
      throw new AppError('invalid-input', 'The next line is longer than 32 MiB.')
  }
  const finishLine = () => {
    const line = isFirstLine ? withoutByteOrderMark(Buffer.concat(parts)) : Buffer.concat(parts)
    parts = []
    isFirstLine = false
    return decodeLines(line)
  }
  try {
    for await (const chunk of addAbortSignal(signal, input)) {
      const firstEnd = chunk.indexOf(LINE_FEED)
      const lastEnd = chunk.lastIndexOf(LINE_FEED)
      if (firstEnd >= 0) {
        addPart(chunk.subarray(0, firstEnd))
        yield finishLine().concat(
          lastEnd > firstEnd ? decodeLines(chunk.subarray(firstEnd + 1, lastEnd)) : [],
        )
      }
      addPart(chunk.subarray(lastEnd + 1))
    }
  } catch (error) {
    if (signal.aborted) return
    throw error
  }
  if (parts.length > 0 && !signal.aborted) yield finishLine()
}

function decodeLines(bytes: Buffer): (string | null)[] {
  const lines = bytes
    .toString('latin1')
    .split('\n')
    .map((line) => (line.endsWith('\r') ? line.slice(0, -1) : line))
  if (isAscii(bytes)) return lines
  return lines
    .map((line) => Buffer.from(line, 'latin1'))
    .map((line) => (isUtf8(line) ? line.toString() : null))
}

function withoutByteOrderMark(line: Buffer): Buffer {
  if (/^(fffe|feff)/.test(line.toString('hex', 0, 2)))
    throw new AppError('invalid-input', 'The input is UTF-16. Save it as UTF-8, or use loupe import.')
  return line.toString('hex', 0, 3) === 'efbbbf' ? line.subarray(3) : line
}
