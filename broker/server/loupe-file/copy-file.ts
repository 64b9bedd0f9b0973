/**
 * Reads and writes `.loupe` files. A file is a header, blocks of records, and the deflated JSON of the manifest. The
 * header contains the size of the file and the SHA-256 of the manifest, which contains the checksum of each block.
 * Blocks leave no byte between them, so no byte can change unnoticed. See docs/reference/loupe-file.md.
 */
import { createHash, randomUUID } from 'node:crypto'
import fs, { type FileHandle } from 'node:fs/promises'
import path from 'node:path'
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { assert, describeError, GIB, MIB } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { rename } from '../../system/index.ts'
import type { CopyBlock } from '../cluster/control-messages.ts'
import { copyFileError, inflateBlock, MAX_BLOCK_BYTES, readStoredBlock } from './copy-block.ts'
import { CopyManifest, MAX_COPY_BYTES, MAX_COPY_PARTITIONS } from './copy-manifest.ts'

/** As in PNG, the line endings show a transfer as text, and the zero byte makes git treat the file as binary. */
const MAGIC = Buffer.from('\x89LOUPE\r\n\n\0', 'latin1')
const VERSION = 1
const FIELDS = { version: 10, fileBytes: 12, storedManifestBytes: 18, manifestBytes: 22, manifestHash: 26 }
const HEADER_BYTES = 58
const MAX_MANIFEST_BYTES = 64 * MIB
const MAX_FILE_BYTES = MAX_COPY_BYTES + 2 * MAX_MANIFEST_BYTES
const CHECK_BUFFER_BYTES = 4 * MIB
/** A file above this size is not for git, so the rest is compressed faster. */
const WELL_COMPRESSED_BYTES = 32 * MIB
const TOO_LARGE = `a copy contains at most ${MAX_COPY_BYTES / GIB} GiB of records`

/** A file whose checksums match. */
export interface CopyFile {
  /** Absolute. */
  readonly path: string
  readonly manifest: CopyManifest
  readonly fileBytes: number
  /** The size of the batches, which a replica needs on its disk. */
  readonly sizeBytes: number
}

/**
 * Checks the whole file, or only its manifest, and writes nothing. @throws KafkaError CORRUPT_MESSAGE, whose message
 * names the cause.
 */
export async function openCopyFile(name: string, { checksBlocks = true } = {}): Promise<CopyFile> {
  const absolutePath = path.resolve(name)
  let file: FileHandle | undefined
  try {
    const stats = await fs.stat(absolutePath)
    if (!stats.isFile()) throw copyFileError('It is not a file.') // opening a pipe would wait for ever
    file = await fs.open(absolutePath)
    const { manifest, blocksEnd } = await readManifest(file, stats.size)
    const { blocks, sizeBytes } = listBlocks(manifest, blocksEnd)
    const buffer = Buffer.allocUnsafe(Math.min(CHECK_BUFFER_BYTES, blocksEnd))
    if (checksBlocks) for (const block of blocks) await readStoredBlock(file, block, buffer)
    return { path: absolutePath, manifest, fileBytes: stats.size, sizeBytes }
  } catch (cause) {
    const isMissing = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT'
    throw copyFileError(
      `${name} cannot be opened. ${isMissing ? 'It does not exist.' : describeError(cause)}`,
      cause,
    )
  } finally {
    await file?.close()
  }
}

/** Writes a file. It gets its name only when it is complete. */
export class CopyFileWriter {
  readonly #file: FileHandle
  readonly #paths: { readonly final: string; readonly temporary: string }
  #fileBytes = HEADER_BYTES
  #sizeBytes = 0

  private constructor(file: FileHandle, paths: { readonly final: string; readonly temporary: string }) {
    this.#file = file
    this.#paths = paths
  }

  /** Rejects with the error of the file system. */
  static async open(final: string): Promise<CopyFileWriter> {
    const temporary = `${final}.${randomUUID().slice(0, 8)}.incomplete`
    return new CopyFileWriter(await fs.open(temporary, 'wx'), { final, temporary })
  }

  /** Adds whole batches of one partition. Calls can overlap. @throws KafkaError MESSAGE_TOO_LARGE at a limit. */
  async addBlock(batches: Buffer): Promise<CopyBlock> {
    assert(batches.length > 0, 'a block contains a batch')
    this.#sizeBytes += batches.length
    if (this.#sizeBytes > MAX_COPY_BYTES || batches.length > MAX_BLOCK_BYTES)
      throw new KafkaError('MESSAGE_TOO_LARGE', `The range is too large: ${TOO_LARGE}`)
    const stored = await deflate(batches, this.#sizeBytes > WELL_COMPRESSED_BYTES ? 1 : 6)
    const position = await this.#append(stored)
    return { position, storedBytes: stored.length, sizeBytes: batches.length, crc: zlib.crc32(stored) }
  }

  /** Completes the file, and replaces any file of its name. @throws KafkaError MESSAGE_TOO_LARGE at a limit. */
  async finish(manifest: CopyManifest): Promise<CopyFile> {
    const json = Buffer.from(JSON.stringify(manifest))
    if (json.length > MAX_MANIFEST_BYTES)
      throw new KafkaError('MESSAGE_TOO_LARGE', `The schemas exceed ${MAX_MANIFEST_BYTES / MIB} MiB`)
    const stored = await deflate(json, 6)
    await this.#append(stored)
    const header = Buffer.alloc(HEADER_BYTES)
    MAGIC.copy(header)
    header.writeUInt16BE(VERSION, FIELDS.version)
    header.writeUIntBE(this.#fileBytes, FIELDS.fileBytes, 6)
    header.writeUInt32BE(stored.length, FIELDS.storedManifestBytes)
    header.writeUInt32BE(json.length, FIELDS.manifestBytes)
    createHash('sha256').update(stored).digest().copy(header, FIELDS.manifestHash)
    await this.#write(header, 0)
    await this.#file.sync()
    await this.#file.close()
    await rename(this.#paths.temporary, this.#paths.final)
    return { path: this.#paths.final, manifest, fileBytes: this.#fileBytes, sizeBytes: this.#sizeBytes }
  }

  /** Deletes an incomplete file. Does nothing after `finish`. */
  async discard(): Promise<void> {
    await this.#file.close()
    await fs.rm(this.#paths.temporary, { force: true })
  }

  async #append(bytes: Buffer): Promise<number> {
    const position = this.#fileBytes
    this.#fileBytes += bytes.length
    await this.#write(bytes, position)
    return position
  }

  /** On a disk that fills, a write is first short and then fails. */
  async #write(bytes: Buffer, position: number): Promise<void> {
    for (let done = 0; done < bytes.length;)
      done += (await this.#file.write(bytes, done, bytes.length - done, position + done)).bytesWritten
  }
}

function deflate(bytes: Buffer, level: number): Promise<Buffer> {
  return promisify(zlib.deflateRaw)(bytes, { level, chunkSize: Math.min(MIB / 4, bytes.length + 64) })
}

async function readManifest(file: FileHandle, fileBytes: number) {
  if (fileBytes > MAX_FILE_BYTES) throw copyFileError(`It is too large: ${TOO_LARGE}.`)
  const header = Buffer.alloc(Math.min(HEADER_BYTES, fileBytes))
  await file.read(header, 0, header.length, 0)
  checkHeader(header, fileBytes)
  const storedBytes = header.readUInt32BE(FIELDS.storedManifestBytes)
  const sizeBytes = header.readUInt32BE(FIELDS.manifestBytes)
  if (Math.max(storedBytes, sizeBytes) > MAX_MANIFEST_BYTES)
    throw copyFileError(`It is too large or altered: its manifest exceeds ${MAX_MANIFEST_BYTES / MIB} MiB.`)
  const blocksEnd = fileBytes - storedBytes
  const stored = Buffer.alloc(storedBytes)
  if (blocksEnd >= HEADER_BYTES) await file.read(stored, 0, storedBytes, blocksEnd)
  if (!createHash('sha256').update(stored).digest().equals(header.subarray(FIELDS.manifestHash)))
    throw copyFileError('It was altered: the checksum of its manifest does not match.')
  const { data, error } = CopyManifest.safeParse(parseJson(await inflateBlock(stored, sizeBytes)))
  if (error === undefined) return { manifest: data, blocksEnd }
  const [issue] = error.issues
  throw copyFileError(
    `Its manifest is not valid at ${issue?.path.join('.') || 'the top'}: ${issue?.message}.`,
  )
}

function parseJson(bytes: Buffer): unknown {
  try {
    return JSON.parse(bytes.toString())
  } catch (cause) {
    throw copyFileError('Its manifest is not JSON.', cause)
  }
}

function checkHeader(header: Buffer, fileBytes: number): void {
  const text = header.toString('latin1')
  if (fileBytes === 0) throw copyFileError('It is empty.')
  if (text.startsWith('version https://git-lfs'))
    throw copyFileError('It is a Git LFS pointer. Run "git lfs pull" to get the file.')
  if (!MAGIC.toString('latin1').startsWith(text.slice(0, MAGIC.length)))
    throw copyFileError(
      /^.{1,8}LOUPE[\r\n]/s.test(text)
        ? 'It was altered by a conversion as text. In git, add "*.loupe binary" to .gitattributes.'
        : 'It is not a .loupe file.',
    )
  if (header.length < HEADER_BYTES) throw copyFileError('It is truncated inside its header.')
  const version = header.readUInt16BE(FIELDS.version)
  if (version !== VERSION)
    throw copyFileError(`It has version ${version}, and this Loupe reads version ${VERSION}. Update Loupe.`)
  const declaredBytes = header.readUIntBE(FIELDS.fileBytes, 6)
  if (declaredBytes > fileBytes)
    throw copyFileError(`It is truncated: it has ${fileBytes} of ${declaredBytes} bytes.`)
  if (declaredBytes < fileBytes)
    throw copyFileError(`It was altered: it has ${fileBytes} bytes instead of ${declaredBytes}.`)
}

/** Returns the blocks in the order of the file, and the size of their batches. */
function listBlocks({ topics }: CopyManifest, blocksEnd: number) {
  const partitions = topics.flatMap((topic) => topic.partitions)
  if (partitions.length > MAX_COPY_PARTITIONS)
    throw copyFileError(`It is too large: a copy contains at most ${MAX_COPY_PARTITIONS} partitions.`)
  if (new Set(topics.map(({ name }) => name)).size < topics.length)
    throw copyFileError('Its manifest lists a topic twice.')
  const blocks = partitions.flatMap((partition) => partition.blocks).sort((a, b) => a.position - b.position)
  const sizeBytes = blocks.reduce((sum, block) => sum + block.sizeBytes, 0)
  if (sizeBytes > MAX_COPY_BYTES) throw copyFileError(`It is too large: ${TOO_LARGE}.`)
  const ends = [HEADER_BYTES, ...blocks.map(({ position, storedBytes }) => position + storedBytes)]
  if (ends.some((end, index) => end !== (blocks[index]?.position ?? blocksEnd)))
    throw copyFileError('Its manifest does not match its blocks.')
  return { blocks, sizeBytes }
}
