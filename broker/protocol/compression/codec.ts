import { MIB } from '../../base/index.ts'
import { KafkaError } from '../kafka-error.ts'
import { gzipCompress, gzipDecompress } from './gzip.ts'
import { lz4Compress, lz4Decompress } from './lz4.ts'
import { snappyCompress, snappyDecompress } from './snappy.ts'
import { zstdCompress, zstdDecompress } from './zstd.ts'

/**
 * Compresses and decompresses record batches. The caller limits the decompressed size. If the compressed data declares
 * its output size, the decoder checks that size before it allocates memory.
 */

/** Compression types by id. The id is stored in bits 0-2 of the batch attributes. */
export const COMPRESSION_NAMES = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const

/** The name of a compression type. */
export type CompressionName = (typeof COMPRESSION_NAMES)[number]

/** Default limit for the decompressed size of a batch. */
export const MAX_DECOMPRESSED_BATCH_BYTES = 128 * MIB

/** Returns the name of a compression id, or null when it is unknown. */
export function compressionNameById(id: number): CompressionName | null {
  return COMPRESSION_NAMES[id] ?? null
}

/** Returns the id of a compression type. */
export function compressionIdByName(name: CompressionName): number {
  return COMPRESSION_NAMES.indexOf(name)
}

/**
 * Compresses `bytes`. For gzip, `level` is 1 to 9, or -1 for the default. For zstd, it is -131072 to 22. If `level` is
 * undefined, the codec uses its default level. Snappy and lz4 have no levels.
 */
export function compress(codec: CompressionName, bytes: Buffer, level?: number): Buffer {
  switch (codec) {
    case 'none':
      return bytes
    case 'gzip':
      return gzipCompress(bytes, level)
    case 'snappy':
      return snappyCompress(bytes)
    case 'lz4':
      return lz4Compress(bytes)
    case 'zstd':
      return zstdCompress(bytes, level)
  }
}

/**
 * Decompresses `bytes` to at most `maxOutputBytes`. With `isTemporary`, the next such call may overwrite the result.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function decompress(
  codec: CompressionName,
  bytes: Buffer,
  maxOutputBytes: number,
  { isTemporary = false } = {},
): Buffer {
  switch (codec) {
    case 'none':
      if (bytes.length > maxOutputBytes) {
        throw new KafkaError('CORRUPT_MESSAGE', `The records exceed the limit of ${maxOutputBytes} bytes`)
      }
      return bytes
    case 'gzip':
      return gzipDecompress(bytes, maxOutputBytes)
    case 'snappy':
      return snappyDecompress(bytes, maxOutputBytes)
    case 'lz4':
      return lz4Decompress(bytes, maxOutputBytes, isTemporary)
    case 'zstd':
      return zstdDecompress(bytes, maxOutputBytes, isTemporary)
  }
}
