import zlib from 'node:zlib'
import { MIB } from '../../base/units.ts'
import { isOutputLimitError, malformedDataError, outputTooLargeError } from './malformed.ts'
import { wasmZstdCompress, wasmZstdDecompress } from './zstd-wasm.ts'

/** zlib supports zstd from Node 22.15 on. */
const HAS_NATIVE_ZSTD = Object.hasOwn(zlib, 'zstdCompressSync')

/** Compresses with zstd. Levels are -131072 to 22. The default is 3, as in Kafka. */
export function zstdCompress(bytes: Buffer, level = DEFAULT_LEVEL): Buffer {
  if (!HAS_NATIVE_ZSTD) return wasmZstdCompress(bytes, level)
  return zlib.zstdCompressSync(bytes, { params: { [zlib.constants.ZSTD_c_compressionLevel]: level } })
}

/**
 * Decompresses zstd.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function zstdDecompress(bytes: Buffer, maxOutputBytes: number, isTemporary = false): Buffer {
  if (!HAS_NATIVE_ZSTD) return wasmZstdDecompress(bytes, maxOutputBytes)
  const frames: Buffer[] = []
  let outputBytes = 0
  // zlib stops after the first frame, and Kafka reads them all.
  for (let start = 0; frames.length === 0 || start < bytes.length; ) {
    if (frames.length === MAX_FRAMES)
      throw malformedDataError('zstd', `it has more than ${MAX_FRAMES} frames`)
    const { buffer, engine } = decompressFrame(
      bytes.subarray(start),
      maxOutputBytes,
      isTemporary && start === 0,
    )
    outputBytes += buffer.length
    if (outputBytes > Math.max(1, maxOutputBytes)) throw outputTooLargeError('zstd', maxOutputBytes)
    frames.push(buffer)
    start += engine.bytesWritten
  }
  return frames.length === 1 ? (frames[0] ?? bytes) : Buffer.concat(frames)
}

/** One large chunk saves a copy, but keeps more memory than the result needs. */
function decompressFrame(bytes: Buffer, maxOutputBytes: number, usesLargeChunk: boolean) {
  const chunkSize = Math.max(
    zlib.constants.Z_DEFAULT_CHUNK,
    usesLargeChunk ? Math.min(bytes.length * USUAL_MAX_RATIO, MAX_CHUNK_BYTES) : 0,
  )
  try {
    const result: unknown = zlib.zstdDecompressSync(bytes, {
      maxOutputLength: Math.max(1, maxOutputBytes),
      chunkSize,
      info: true,
    })
    // The cast is safe, because `info` changes the result.
    return result as { readonly buffer: Buffer; readonly engine: zlib.Zlib }
  } catch (error) {
    if (isOutputLimitError(error)) throw outputTooLargeError('zstd', maxOutputBytes)
    throw malformedDataError('zstd', 'zlib rejected the data', error)
  }
}

/** Clients write one frame. Each costs a new decoder. */
const MAX_FRAMES = 1_000
const USUAL_MAX_RATIO = 8
const MAX_CHUNK_BYTES = 2 * MIB
const DEFAULT_LEVEL = 3
