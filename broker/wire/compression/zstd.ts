import zlib from 'node:zlib'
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
export function zstdDecompress(bytes: Buffer, maxOutputBytes: number): Buffer {
  if (!HAS_NATIVE_ZSTD) return wasmZstdDecompress(bytes, maxOutputBytes)
  try {
    return zlib.zstdDecompressSync(bytes, { maxOutputLength: Math.max(1, maxOutputBytes) })
  } catch (error) {
    if (isOutputLimitError(error)) throw outputTooLargeError('zstd', maxOutputBytes)
    throw malformedDataError('zstd', 'zlib rejected the data', error)
  }
}

const DEFAULT_LEVEL = 3
