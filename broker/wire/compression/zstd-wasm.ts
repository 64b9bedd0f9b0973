/** The reference zstd library as WebAssembly, for runtimes whose zlib lacks zstd. It is loaded at its first use. */
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { assert } from '../../base/assert.ts'
import { KIB } from '../../base/units.ts'
import { malformedDataError, outputTooLargeError } from './malformed.ts'

/** The part of the Emscripten module that Loupe uses. The zstd functions return a size, or a negative error code. */
interface ZstdModule {
  readonly HEAPU8: Uint8Array
  instantiateWasm?: (imports: object, receive: (instance: object) => object) => object
  init(): void
  _malloc(sizeBytes: number): number
  _free(address: number): void
  _ZSTD_compressBound(sizeBytes: number): number
  _ZSTD_compress(...args: [...Buffers, level: number]): number
  _ZSTD_decompress(...args: Buffers): number
}

type Buffers = [outputAddress: number, outputBytes: number, inputAddress: number, inputBytes: number]

/** Node's type definitions do not declare this global. */
declare const WebAssembly: {
  readonly Module: new (bytes: Uint8Array) => object
  readonly Instance: new (module: object, imports: object) => object
}

/** `ZSTD_error_dstSize_tooSmall`. */
const OUTPUT_TOO_SMALL = -70

/** Streaming compressors such as Java's do not declare the output size, so the decoder retries with larger buffers. */
const MIN_OUTPUT_BYTES = 256 * KIB
const OUTPUT_GROWTH_FACTOR = 8

/** Compresses `bytes` into one frame. */
export function wasmZstdCompress(bytes: Buffer, level: number): Buffer {
  const zstd = getModule()
  const result = callWithBuffers(bytes, zstd._ZSTD_compressBound(bytes.length), (buffers) =>
    zstd._ZSTD_compress(...buffers, level),
  )
  assert(typeof result === 'object', 'zstd compresses any input', { result })
  return result
}

/** @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`. */
export function wasmZstdDecompress(bytes: Buffer, maxOutputBytes: number): Buffer {
  const zstd = getModule()
  const firstSize = Math.max(MIN_OUTPUT_BYTES, bytes.length * OUTPUT_GROWTH_FACTOR)
  for (let size = firstSize; ; size *= OUTPUT_GROWTH_FACTOR) {
    const result = callWithBuffers(bytes, Math.min(size, maxOutputBytes), (buffers) =>
      zstd._ZSTD_decompress(...buffers),
    )
    if (typeof result === 'object') return result
    if (result !== OUTPUT_TOO_SMALL) throw malformedDataError('zstd', `error code ${-result}`)
    if (size >= maxOutputBytes) throw outputTooLargeError('zstd', maxOutputBytes)
  }
}

/** Copies `input` into the module's memory, and returns a copy of the output or the error code. */
function callWithBuffers(
  input: Buffer,
  outputBytes: number,
  call: (buffers: Buffers) => number,
): Buffer | number {
  const zstd = getModule()
  const inputAddress = zstd._malloc(input.length + outputBytes)
  assert(inputAddress > 0, 'the buffers fit into the memory of zstd', { outputBytes })
  try {
    zstd.HEAPU8.set(input, inputAddress)
    const outputAddress = inputAddress + input.length
    const size = call([outputAddress, outputBytes, inputAddress, input.length])
    return size < 0 ? size : Buffer.from(zstd.HEAPU8.subarray(outputAddress, outputAddress + size))
  } finally {
    zstd._free(inputAddress)
  }
}

let loadedModule: ZstdModule | null = null

/** The package's own `init()` is asynchronous, but codecs are not. Emscripten's hook compiles the module at once. */
function getModule(): ZstdModule {
  if (loadedModule !== null) return loadedModule
  const require = createRequire(import.meta.url)
  const folder = path.dirname(require.resolve('@bokuweb/zstd-wasm'))
  const zstd: ZstdModule = require(path.join(folder, 'zstd.js')).Module
  const compiledModule = new WebAssembly.Module(fs.readFileSync(path.join(folder, 'zstd.wasm')))
  zstd.instantiateWasm = (imports, receive) => receive(new WebAssembly.Instance(compiledModule, imports))
  zstd.init()
  loadedModule = zstd
  return zstd
}
