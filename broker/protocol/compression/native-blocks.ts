import { createRequire } from 'node:module'
import { KIB } from '../../base/index.ts'

/**
 * Native decoders for single lz4 and snappy blocks, from optional packages. With records of 1 KiB, they are 2.8 times
 * (lz4) and 1.4 times (snappy) as fast as the decoders in `lz4.ts` and `snappy.ts`. Those TypeScript decoders are the
 * fallback if a package is missing. The TypeScript decoders also report why a block is malformed, because the native
 * decoders give no reason.
 */

/**
 * Minimum input size for the native decoders. For shorter input, the call into native code takes longer than the
 * decoding.
 */
export const MIN_NATIVE_INPUT_BYTES = 1_024

/** Decompresses `bytes` to at most `maxOutputBytes`. Throws for a malformed block. */
type BlockDecoder = (bytes: Uint8Array, maxOutputBytes: number) => Buffer

/** The native decoder for lz4 blocks; null when the package is not available. */
export function getNativeLz4Decoder(): BlockDecoder | null {
  lz4Cache ??= { decoder: loadLz4() }
  return lz4Cache.decoder
}

/**
 * Returns the native decoder for snappy blocks, or null if the package is not available. A snappy block begins with its
 * uncompressed size.
 */
export function getNativeSnappyDecoder(): BlockDecoder | null {
  snappyCache ??= { decoder: loadSnappy() }
  return snappyCache.decoder
}

let lz4Cache: { readonly decoder: BlockDecoder | null } | null = null
let snappyCache: { readonly decoder: BlockDecoder | null } | null = null

/**
 * Frees the output of a native decoder, which must not be used afterwards. The garbage collector would free it much later,
 * so that each block would get new pages, whose faults cost more than the decoding.
 */
export function releaseBlock({ buffer, length }: Buffer): void {
  if (length !== buffer.byteLength || !(buffer instanceof ArrayBuffer)) return
  try {
    buffer.transfer(0)
  } catch {
    // This runtime does not let go of the buffer, so its garbage collector frees it.
  }
}

function loadLz4(): BlockDecoder | null {
  const uncompress = loadUncompressSync('lz4-napi')
  if (uncompress === null) return null
  let input = Buffer.alloc(64 * KIB)
  const decoder: BlockDecoder = (bytes, maxOutputBytes) => {
    // `lz4-napi` expects the block to be prefixed with the output size.
    const length = SIZE_PREFIX_BYTES + bytes.length
    if (input.length < length) input = Buffer.allocUnsafeSlow(2 * length)
    input.writeUInt32LE(maxOutputBytes)
    input.set(bytes, SIZE_PREFIX_BYTES)
    return uncompress(input.subarray(0, length))
  }
  return isWorking(decoder, LZ4_SAMPLE) ? decoder : null
}

function loadSnappy(): BlockDecoder | null {
  const uncompress = loadUncompressSync('snappy')
  if (uncompress === null) return null
  const decoder: BlockDecoder = (bytes) => uncompress(bytes, { copyOutputData: true })
  return isWorking(decoder, SNAPPY_SAMPLE) ? decoder : null
}

/** Size of the length prefix that `lz4-napi` expects. */
const SIZE_PREFIX_BYTES = 4

/**
 * A sample for checking that a decoder works. Both formats encode it as the literal "ab" and a match that repeats it.
 */
const SAMPLE_TEXT = 'ababababababababab'
const LZ4_SAMPLE = Buffer.from('266162020060616261626162', 'hex')
const SNAPPY_SAMPLE = Buffer.from('120461623e0200', 'hex')

function isWorking(decoder: BlockDecoder, sample: Buffer): boolean {
  try {
    return decoder(sample, SAMPLE_TEXT.length).toString() === SAMPLE_TEXT
  } catch {
    return false // another version of the package may expect another format
  }
}

type Uncompress = (bytes: Uint8Array, options?: { readonly copyOutputData: boolean }) => Buffer

/** Loads an optional package and returns its `uncompressSync` function, or null if the package cannot be loaded. */
function loadUncompressSync(name: string): Uncompress | null {
  try {
    const loadedModule: unknown = createRequire(import.meta.url)(name)
    return hasUncompress(loadedModule) ? loadedModule.uncompressSync : null
  } catch {
    return null // the optional package is missing or built for another platform
  }
}

function hasUncompress(loadedModule: unknown): loadedModule is { readonly uncompressSync: Uncompress } {
  return (
    typeof loadedModule === 'object' &&
    loadedModule !== null &&
    'uncompressSync' in loadedModule &&
    typeof loadedModule.uncompressSync === 'function'
  )
}
