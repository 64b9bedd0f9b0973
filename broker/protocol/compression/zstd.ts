import zlib from 'node:zlib'
import { MIB } from '../../base/index.ts'
import { isOutputLimitError, malformedDataError, outputTooLargeError } from './malformed.ts'

/** Compresses with zstd. Levels are -131072 to 22. The default is 3, as in Kafka. */
export function zstdCompress(bytes: Buffer, level = DEFAULT_LEVEL): Buffer {
  return zlib.zstdCompressSync(bytes, { params: { [zlib.constants.ZSTD_c_compressionLevel]: level } })
}

/**
 * Decompresses zstd.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function zstdDecompress(bytes: Buffer, maxOutputBytes: number, isTemporary = false): Buffer {
  const frames: Buffer[] = []
  let outputBytes = 0
  // Some releases of Node stop after the first frame, and Kafka reads them all.
  for (let start = 0; frames.length === 0 || start < bytes.length;) {
    if (frames.length === MAX_FRAMES)
      throw malformedDataError('zstd', `it has more than ${MAX_FRAMES} frames`)
    const { buffer, inputBytes } = decompressFrame(
      bytes.subarray(start),
      maxOutputBytes,
      isTemporary && start === 0,
    )
    outputBytes += buffer.length
    if (outputBytes > Math.max(1, maxOutputBytes)) throw outputTooLargeError('zstd', maxOutputBytes)
    frames.push(buffer)
    start += inputBytes
  }
  return frames.length === 1 ? (frames[0] ?? bytes) : Buffer.concat(frames)
}

function decompressFrame(bytes: Buffer, maxOutputBytes: number, isTemporary: boolean) {
  const options = { maxOutputLength: Math.max(1, maxOutputBytes) }
  try {
    const engine = isTemporary ? zlib.createZstdDecompress(options) : null
    if (engine !== null && hasInternals(engine)) {
      reusedOutput ??= Buffer.allocUnsafeSlow(REUSED_OUTPUT_BYTES)
      Object.assign(engine, { _outBuffer: reusedOutput, _chunkSize: reusedOutput.length })
      return { buffer: engine._processChunk(bytes, engine._finishFlushFlag), inputBytes: engine.bytesWritten }
    }
    const result: unknown = zlib.zstdDecompressSync(bytes, { ...options, info: true })
    // The cast is safe, because `info` changes the result.
    const info = result as { readonly buffer: Buffer; readonly engine: zlib.Zlib }
    return { buffer: info.buffer, inputBytes: info.engine.bytesWritten }
  } catch (error) {
    if (isOutputLimitError(error)) throw outputTooLargeError('zstd', maxOutputBytes)
    throw malformedDataError('zstd', 'zlib rejected the data', error)
  }
}

/**
 * What `zstdDecompressSync` uses inside Node. zlib has no public way to decode into a given buffer, and a new buffer for
 * each batch costs a broker half as much as the decoding. A Node without these names takes the public way.
 */
interface ZlibInternals {
  readonly _finishFlushFlag: number
  _processChunk(input: Buffer, flushFlag: number): Buffer
}

function hasInternals(engine: object): engine is ZlibInternals {
  return ['_chunkSize', '_finishFlushFlag', '_outBuffer', '_processChunk'].every((name) => name in engine)
}

/** Valid until the next temporary result. zlib continues a larger output in new buffers. */
let reusedOutput: Buffer | null = null

/** Clients write one frame. Each costs a new decoder. */
const MAX_FRAMES = 1_000
const REUSED_OUTPUT_BYTES = 2 * MIB
const DEFAULT_LEVEL = 3
