import { gunzipSync, gzipSync } from 'node:zlib'
import { isOutputLimitError, malformedDataError, outputTooLargeError } from './malformed.ts'

/** Compresses with gzip. Levels are 1 to 9; -1 or undefined selects the default of zlib (6). */
export function gzipCompress(bytes: Buffer, level?: number): Buffer {
  return gzipSync(bytes, level === undefined ? {} : { level })
}

/** Decompresses gzip. @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`. */
export function gzipDecompress(bytes: Buffer, maxOutputBytes: number): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: Math.max(1, maxOutputBytes) })
  } catch (error) {
    if (isOutputLimitError(error)) throw outputTooLargeError('gzip', maxOutputBytes)
    throw malformedDataError('gzip', 'zlib rejected the data', error)
  }
}
