/**
 * A checkpoint is the committed state of one store partition, and the changelog offset that it includes. The file is a
 * sequence of chunks, each with its length and CRC-32: a JSON header, records, and an empty chunk at the end. A record is
 * a key length, a value length, a timestamp, the key and the value. The changelog is the truth, so a checkpoint that
 * cannot be read is ignored.
 */
import { crc32 } from 'node:zlib'
import { assert, delay, MIB } from '../../../base/index.ts'
import { DiskError, type DiskFile } from '../../../base/runtime/index.ts'
import type { StateStore } from '../state/state-store.ts'
import type { RunContext } from './runner-types.ts'

const VERSION = 1
const CHUNK_BYTES = MIB / 4
const CHUNK_HEADER_BYTES = 8
const RECORD_HEADER_BYTES = 16

interface CheckpointContext extends Pick<RunContext, 'logger' | 'signal' | 'checkStateSize'> {
  readonly options: Pick<RunContext['options'], 'runtime'>
}

/** What a checkpoint says about itself. */
export interface CheckpointHeader {
  readonly topicId: string | null
  readonly offset: number
  readonly writtenAtMs: number
}

/** Writes the file by rename. The store must have no uncommitted changes. @throws DiskError. */
export async function writeCheckpoint(
  run: CheckpointContext,
  path: string,
  { store, header }: { readonly store: StateStore; readonly header: CheckpointHeader },
): Promise<void> {
  const { disk, clock } = run.options.runtime
  assert(store.changes.length === 0, 'a checkpoint has only committed state')
  const temporaryPath = `${path}.tmp`
  const file = disk.open(temporaryPath, { create: true })
  let position = 0
  const writeChunk = (body: Buffer) => {
    const chunkHeader = Buffer.alloc(CHUNK_HEADER_BYTES)
    chunkHeader.writeUInt32BE(body.length)
    chunkHeader.writeUInt32BE(crc32(body), 4)
    file.write(body.length === 0 ? [chunkHeader] : [chunkHeader, body], position)
    position += CHUNK_HEADER_BYTES + body.length
  }
  try {
    file.truncate(0)
    writeChunk(
      Buffer.from(JSON.stringify({ version: VERSION, ...header, maxTimestampMs: store.maxTimestampMs })),
    )
    for (const chunk of encodeChunks(store)) {
      writeChunk(chunk)
      await delay(clock, 0)
    }
    writeChunk(Buffer.alloc(0))
  } catch (error) {
    file.close()
    disk.removeFile(temporaryPath)
    throw error
  }
  file.close()
  disk.rename(temporaryPath, path)
}

/** Fills an empty store and returns the header. Returns null if `isUsable` rejects it or the file is damaged; discard the store then. */
export async function readCheckpoint(
  run: CheckpointContext,
  path: string,
  {
    store,
    isUsable,
  }: { readonly store: StateStore; readonly isUsable: (header: CheckpointHeader) => boolean },
): Promise<CheckpointHeader | null> {
  const { disk, clock } = run.options.runtime
  let file: DiskFile | null = null
  try {
    file = disk.open(path, { create: false })
    let header: CheckpointHeader | null = null
    for (const chunk of readChunks(file)) {
      if (chunk.length === 0) return header
      if (header !== null) decodeChunk(chunk, store)
      header ??= readHeader(chunk, store)
      if (header === null || !isUsable(header)) return null
      run.checkStateSize()
      await delay(clock, 0, run.signal)
    }
    run.logger.warn('ignoring a damaged checkpoint', { path })
    return null
  } catch (error) {
    if (!(error instanceof DiskError || error instanceof SyntaxError)) throw error
    if (file !== null) run.logger.warn('could not read a checkpoint', { path, reason: error.message })
    return null
  } finally {
    file?.close()
  }
}

function* encodeChunks(store: StateStore): Generator<Buffer> {
  let chunk = Buffer.allocUnsafe(CHUNK_BYTES)
  let position = 0
  for (const entry of store.entries()) {
    const key = store.changelogKey(entry)
    const value = entry.bytes ?? ''
    const sizeBytes = RECORD_HEADER_BYTES + key.length + value.length
    if (position + sizeBytes > chunk.length) {
      if (position > 0) yield chunk.subarray(0, position)
      if (sizeBytes > chunk.length) chunk = Buffer.allocUnsafe(sizeBytes)
      position = 0
    }
    position = chunk.writeUInt32BE(key.length, position)
    position = chunk.writeUInt32BE(value.length, position)
    position = chunk.writeDoubleBE(entry.timestampMs, position)
    position += key.copy(chunk, position)
    position += chunk.write(value, position, 'latin1')
  }
  if (position > 0) yield chunk.subarray(0, position)
}

function decodeChunk(chunk: Buffer, store: StateStore): void {
  for (let position = 0; position < chunk.length;) {
    const keyStart = position + RECORD_HEADER_BYTES
    const valueStart = keyStart + chunk.readUInt32BE(position)
    const end = valueStart + chunk.readUInt32BE(position + 4)
    store.restore({
      key: chunk.subarray(keyStart, valueStart),
      value: chunk.subarray(valueStart, end),
      timestampMs: chunk.readDoubleBE(position + 8),
    })
    position = end
  }
  store.commit()
}

/** Ends at the first damaged chunk. */
function* readChunks(file: DiskFile): Generator<Buffer> {
  const sizeBytes = file.sizeBytes()
  const header = Buffer.alloc(CHUNK_HEADER_BYTES)
  for (let position = 0; file.read(header, position) === CHUNK_HEADER_BYTES;) {
    position += CHUNK_HEADER_BYTES
    if (header.readUInt32BE() > sizeBytes - position) return
    const body = Buffer.allocUnsafe(header.readUInt32BE())
    position += file.read(body, position)
    if (crc32(body) !== header.readUInt32BE(4)) return
    yield body
  }
}

/** The store's time is missing in older files. Their rows then give it. */
function readHeader(chunk: Buffer, store: StateStore): CheckpointHeader | null {
  const { version, topicId, offset, writtenAtMs, maxTimestampMs }: Record<string, unknown> = {
    ...JSON.parse(chunk.toString()),
  }
  if (typeof maxTimestampMs === 'number') store.maxTimestampMs = maxTimestampMs
  store.commit()
  const isValid = version === VERSION && typeof offset === 'number' && typeof writtenAtMs === 'number'
  return isValid ? { topicId: typeof topicId === 'string' ? topicId : null, offset, writtenAtMs } : null
}
