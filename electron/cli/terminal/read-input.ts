/** Reads the files that a command names, and its standard input. */
import fs from 'node:fs'
import { addAbortSignal, PassThrough, pipeline, type Readable } from 'node:stream'
import { promisify } from 'node:util'
import { describeError, MIB } from '#broker/base'
import { AppError } from '#contract/errors'
import { MAX_VALUE_BYTES } from '#contract/values'
import { decodeTextFile } from '#logic/files/text-file'
import type { Terminal } from './terminal.ts'

/** Configs and schemas are much smaller. The limit catches a wrong file, such as a device. */
const MAX_FILE_BYTES = 16 * MIB

const READ_AHEAD_BYTES = 2 * MIB

/** Reads a text file, or stdin for `-`. @throws AppError with code `invalid-input`. */
export async function readUserFile(file: string, terminal: Terminal): Promise<string> {
  return decodeTextFile(file === '-' ? 'stdin' : file, await readUserBytes(file, terminal, MAX_FILE_BYTES))
}

/** Like `readUserFile`, for any bytes. */
export async function readUserBytes(
  file: string,
  terminal: Terminal,
  maxBytes = MAX_VALUE_BYTES,
): Promise<Buffer> {
  const chunks: Buffer[] = []
  let sizeBytes = 0
  try {
    const stream = file === '-' ? requireStdin() : fs.createReadStream(file)
    for await (const chunk of addAbortSignal(terminal.signal, stream)) {
      sizeBytes += chunk.length
      if (sizeBytes > maxBytes)
        throw new AppError('invalid-input', `It is larger than ${maxBytes / MIB} MiB.`)
      chunks.push(chunk)
    }
  } catch (error) {
    const reason = describeError(error).replace(/^E[A-Z]+: (.*?),.*/, '$1.')
    throw new AppError('invalid-input', `${file} cannot be read: ${reason}`, { cause: error })
  }
  return Buffer.concat(chunks)
}

/** Reads stdin ahead, so that a busy reader gets fewer and larger chunks. The next chunk can overwrite the last. */
export function openStdin(signal: AbortSignal): AsyncIterable<Buffer> {
  const stdin = requireStdin()
  if (stdin instanceof fs.ReadStream) return readRedirectedFile()
  const chunks = new PassThrough({ highWaterMark: READ_AHEAD_BYTES })
  pipeline(stdin, chunks, () => {}) // `chunks` reports errors
  return joinBuffered(addAbortSignal(signal, chunks))
}

/** Yields all that has arrived. A stream of Node 26 returns one chunk at a time, and each would cost a round trip. */
export async function* joinBuffered(stream: Readable): AsyncGenerator<Buffer> {
  for await (const first of stream) {
    const chunks: Buffer[] = [first]
    while (stream.readableLength > 0 && !stream.destroyed) chunks.push(stream.read())
    yield chunks.length === 1 ? first : Buffer.concat(chunks)
  }
}

/** A stream would take fresh memory for each chunk, which costs more CPU time than the read. */
async function* readRedirectedFile(): AsyncGenerator<Buffer> {
  const buffer = Buffer.allocUnsafe(READ_AHEAD_BYTES)
  for (;;) {
    const { bytesRead } = await promisify(fs.read)(0, buffer, 0, buffer.length, null)
    if (bytesRead === 0) return
    yield buffer.subarray(0, bytesRead)
  }
}

/** Node reads a folder as an empty input. @throws AppError with code `invalid-input` if stdin is one. */
export function requireStdin(): Readable {
  // The shells of Windows refuse to redirect a folder.
  if (process.platform !== 'win32' && fs.fstatSync(0).isDirectory())
    throw new AppError('invalid-input', 'Standard input is a directory. Redirect a file instead.')
  return process.stdin
}
