import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { MIB } from '../../base/index.ts'
import type { CompressionName } from './codec.ts'

/** zlib returns to the caller's thread after each chunk. Kafka's default limit keeps most batches below this size. */
const MAX_CHUNK_BYTES = MIB

/**
 * Decompresses in Node's thread pool, so that other cores do the work. Resolves with null if it cannot: for malformed or
 * unusual input, more than `maxOutputBytes`, or a codec without such a decoder. `decompress` then gives the result or the reason.
 * lz4 stays in the caller's thread, because handing over each of its blocks of 64 KiB costs more than decoding it.
 */
export async function decompressInPool(
  codec: CompressionName,
  bytes: Buffer,
  maxOutputBytes: number,
): Promise<Buffer | null> {
  const options = { maxOutputLength: maxOutputBytes, chunkSize: Math.min(maxOutputBytes, MAX_CHUNK_BYTES) }
  try {
    if (codec === 'gzip') return await promisify(zlib.gunzip)(bytes, options)
    if (codec !== 'zstd') return null
    const result: unknown = await promisify(zlib.zstdDecompress)(bytes, { ...options, info: true })
    // The cast is safe, because `info` changes the result.
    const { buffer, engine } = result as { readonly buffer: Buffer; readonly engine: zlib.Zlib }
    return engine.bytesWritten === bytes.length ? buffer : null // some releases of Node stop after the first frame
  } catch {
    return null
  }
}
