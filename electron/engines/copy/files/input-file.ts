/** The bytes of a file to import. A gzip file is checked to its end first, and unpacked while it is read. */

import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import path from 'node:path'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { describeError, MIB } from '#broker/base'
import { AppError } from '#contract/errors'
import { cannotResume } from '../cannot-resume.ts'

/** The encoding, the format and the types of CSV columns are detected from this many bytes. */
const HEAD_BYTES = MIB
const PIECE_BYTES = 256 * 1024
/** An archive may unpack to this size, or to this multiple of its own size. */
const ALWAYS_UNPACKED_BYTES = 256 * MIB
const MAX_UNPACK_RATIO = 200

export interface InputFile {
  readonly path: string
  readonly name: string
  readonly isGzip: boolean
  /** The size, the beginning and the pieces of the unpacked content. */
  readonly sizeBytes: number
  readonly head: Buffer
  pieces(): AsyncIterable<Buffer>
  /** Changes when the file changes. */
  readonly fingerprint: string
  /** @throws AppError with code `invalid-input` if a program has written to the file since it was opened. */
  checkUnchanged(): Promise<void>
}

/** The plans and the run of an import open the same file, and checking a large one takes seconds. */
let lastChecked = { id: '', sizeBytes: 0 }

/** @throws AppError with code `invalid-input`; errors of the file system. */
export async function openInputFile(filePath: string, signal: AbortSignal): Promise<InputFile> {
  if (!path.isAbsolute(filePath))
    throw new AppError('invalid-input', `“${filePath}” is not an absolute path.`)
  const stats = await stat(filePath)
  if (!stats.isFile() && !stats.isDirectory())
    throw new AppError(
      'invalid-input',
      `${filePath} is a pipe or a device. Save its content as a file, or use loupe import.`,
    )
  const read = () => createReadStream(filePath, { highWaterMark: PIECE_BYTES })
  const file = {
    path: filePath,
    name: path.basename(filePath),
    fingerprint: `${stats.size} ${stats.mtimeMs}`,
    async checkUnchanged() {
      // An open file keeps its content if it is moved, deleted or replaced by another file.
      const current = await stat(filePath).catch(() => null)
      if (current?.ino === stats.ino && (current.size !== stats.size || current.mtimeMs !== stats.mtimeMs))
        throw cannotResume('invalid-input', `${filePath} has changed since the copy started.`)
    },
  }
  const head = await readHead(read())
  if (head[0] !== 0x1f || head[1] !== 0x8b)
    return { ...file, isGzip: false, sizeBytes: stats.size, head, pieces: read }
  async function* pieces(): AsyncGenerator<Buffer> {
    try {
      yield* pipeline(read(), createGunzip({ chunkSize: PIECE_BYTES }), () => {}) // the stream reports the error
    } catch (cause) {
      throw toDamageError(file, 'gzip file', cause)
    }
  }
  const id = `${filePath} ${file.fingerprint} ${stats.ctimeMs}`
  let sizeBytes = lastChecked.id === id ? lastChecked.sizeBytes : 0
  for await (const piece of lastChecked.id === id ? [] : pieces()) {
    signal.throwIfAborted()
    sizeBytes += piece.length
    checkUnpackedSize({ ...file, sizeBytes: stats.size }, sizeBytes, 'Unpack it first.')
  }
  lastChecked = { id, sizeBytes }
  return { ...file, isGzip: true, sizeBytes, head: await readHead(pieces()), pieces }
}

/** @throws AppError with code `invalid-input`. */
export function checkUnpackedSize(
  archive: Pick<InputFile, 'name' | 'sizeBytes'>,
  sizeBytes: number,
  advice: string,
): void {
  if (sizeBytes > Math.max(ALWAYS_UNPACKED_BYTES, MAX_UNPACK_RATIO * archive.sizeBytes))
    throw new AppError(
      'invalid-input',
      `${archive.name} unpacks to more than the limit of ${MAX_UNPACK_RATIO} times its size. ${advice}`,
    )
}

/** Returns an AppError unchanged. */
export function toDamageError({ name }: Pick<InputFile, 'name'>, kind: string, cause: unknown): AppError {
  if (cause instanceof AppError) return cause
  const [reason] = describeError(cause).split(/\n|\.(?: |$)/)
  return new AppError(
    'invalid-input',
    `${name} is a truncated or damaged ${kind}: ${reason}. Save or download it again.`,
    { cause },
  )
}

async function readHead(pieces: AsyncIterable<Buffer>): Promise<Buffer> {
  let head = Buffer.alloc(0)
  for await (const piece of pieces) {
    head = Buffer.concat([head, piece])
    if (head.length >= HEAD_BYTES) break
  }
  return head.subarray(0, HEAD_BYTES)
}
