import { snappyCompress as wasmCompress } from '@platformatic/wasm-utils/bundled'
import { KIB } from '../../base/index.ts'
import { copyLiteral, copyMatch, readLittleEndian } from './byte-copy.ts'
import { malformedDataError, outputTooLargeError } from './malformed.ts'
import { getNativeSnappyDecoder, MIN_NATIVE_INPUT_BYTES } from './native-blocks.ts'

/**
 * Snappy in the two formats that Kafka clients use. The xerial snappy-java library writes a 16-byte header and
 * blocks with a length prefix. Other clients write one raw block. Compression always writes the xerial format, because
 * Java clients require that format.
 *
 * Compression uses WebAssembly. Decompression uses the native decoder of `native-blocks.ts` if it is
 * available, and the decoder in this file otherwise. Decompression does not use WebAssembly, because the WebAssembly
 * decoder crashes and leaks memory if a client sends malformed data.
 */

const XERIAL_MAGIC = Buffer.from([0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0x00])
const XERIAL_HEADER_BYTES = 16
const XERIAL_VERSION = 1
/** Default block size of the Java library. */
const BLOCK_BYTES = 32 * KIB
/**
 * An upper bound for the ratio of output size to input size. A block that declares a larger output is invalid, because
 * even the densest snappy element, a three-byte copy, produces at most 64 bytes.
 */
const MAX_EXPANSION = 64

/** Compresses to the xerial format. */
export function snappyCompress(bytes: Buffer): Buffer {
  const header = Buffer.alloc(XERIAL_HEADER_BYTES)
  XERIAL_MAGIC.copy(header)
  header.writeInt32BE(XERIAL_VERSION, 8)
  header.writeInt32BE(XERIAL_VERSION, 12)
  const chunks: Buffer[] = [header]
  for (let start = 0; start < bytes.length; start += BLOCK_BYTES) {
    const block = wasmCompress(bytes.subarray(start, start + BLOCK_BYTES))
    const length = Buffer.allocUnsafe(4)
    length.writeInt32BE(block.length)
    chunks.push(length, block)
  }
  return Buffer.concat(chunks)
}

/**
 * Decompresses the xerial format or a raw block.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function snappyDecompress(bytes: Buffer, maxOutputBytes: number): Buffer {
  const isFramed =
    bytes.length >= XERIAL_HEADER_BYTES && bytes.compare(XERIAL_MAGIC, 0, 8, 0, XERIAL_MAGIC.length) === 0
  const blocks = isFramed ? readFramedBlocks(bytes) : [readRawBlock(bytes, 0, bytes.length)]
  let totalBytes = 0
  for (const block of blocks) {
    totalBytes += block.outputBytes
    if (totalBytes > maxOutputBytes) throw outputTooLargeError('snappy', maxOutputBytes)
  }
  const output = Buffer.allocUnsafe(totalBytes)
  let writtenBytes = 0
  for (const block of blocks) {
    const blockOutput = output.subarray(writtenBytes, writtenBytes + block.outputBytes)
    if (!decodeNatively(bytes, block, blockOutput)) decodeBlock(bytes, block, blockOutput)
    writtenBytes += block.outputBytes
  }
  return output
}

/**
 * Decompresses a block with the native decoder. Returns false if the block is small, or if that decoder is missing or
 * rejects the block. The caller then uses `decodeBlock`.
 */
function decodeNatively(bytes: Buffer, block: Block, blockOutput: Uint8Array): boolean {
  if (block.end - block.start < MIN_NATIVE_INPUT_BYTES) return false
  const decode = getNativeSnappyDecoder()
  if (decode === null) return false
  try {
    blockOutput.set(decode(bytes.subarray(block.lengthStart, block.end), block.outputBytes))
    return true
  } catch {
    return false // `decodeBlock` reports what is wrong
  }
}

interface Block {
  /** Position of the output size, which precedes the data. */
  readonly lengthStart: number
  /** Position of the data. */
  readonly start: number
  readonly end: number
  readonly outputBytes: number
}

function readFramedBlocks(bytes: Buffer): Block[] {
  const blocks: Block[] = []
  let position = XERIAL_HEADER_BYTES
  while (position < bytes.length) {
    if (position + 4 > bytes.length) throw malformedDataError('snappy', 'a block length is incomplete')
    const length = bytes.readInt32BE(position)
    position += 4
    if (length < 0 || position + length > bytes.length)
      throw malformedDataError('snappy', `the block length ${length} is not valid`)
    // Concatenated xerial streams are not supported. The first four bytes of a second header would be read as a
    // negative block length, which the check above rejects.
    blocks.push(readRawBlock(bytes, position, position + length))
    position += length
  }
  return blocks
}

function readRawBlock(bytes: Buffer, start: number, end: number): Block {
  let outputBytes = 0
  for (let index = 0; index < 5 && start + index < end; index += 1) {
    const byte = bytes[start + index] as number // `start + index` is less than `end`
    outputBytes += (byte & 0x7f) * 2 ** (7 * index)
    if (byte < 0x80) {
      const bodyBytes = end - start - index - 1
      if (outputBytes > bodyBytes * MAX_EXPANSION)
        throw malformedDataError('snappy', `the output size ${outputBytes} of a block is not valid`)
      return { lengthStart: start, start: start + index + 1, end, outputBytes }
    }
  }
  throw malformedDataError('snappy', 'the output size of a block is incomplete')
}

/** Decompresses one block into `output`, which has the declared size. Every index is checked before use. */
function decodeBlock(input: Uint8Array, block: Block, output: Uint8Array): void {
  let position = block.start
  let outputPosition = 0
  while (position < block.end) {
    const tag = input[position] as number // `position` is less than `end`
    position += 1
    let length: number
    let distance: number
    switch (tag & 3) {
      case 0: {
        length = (tag >> 2) + 1
        if (length > 60) {
          const extraBytes = length - 60
          if (position + extraBytes > block.end)
            throw malformedDataError('snappy', 'a literal length is incomplete')
          length = readLittleEndian(input, position, extraBytes) + 1
          position += extraBytes
        }
        if (position + length > block.end) throw malformedDataError('snappy', 'a literal is incomplete')
        if (outputPosition + length > output.length)
          throw malformedDataError('snappy', 'a block is larger than its declared size')
        copyLiteral(input, { start: position, length }, output, outputPosition)
        position += length
        outputPosition += length
        continue
      }
      case 1:
        length = ((tag >> 2) & 7) + 4
        if (position + 1 > block.end) throw malformedDataError('snappy', 'a copy is incomplete')
        distance = ((tag >> 5) << 8) | readLittleEndian(input, position, 1)
        position += 1
        break
      case 2:
        length = (tag >> 2) + 1
        if (position + 2 > block.end) throw malformedDataError('snappy', 'a copy is incomplete')
        distance = readLittleEndian(input, position, 2)
        position += 2
        break
      default:
        length = (tag >> 2) + 1
        if (position + 4 > block.end) throw malformedDataError('snappy', 'a copy is incomplete')
        distance = readLittleEndian(input, position, 4)
        position += 4
    }
    if (distance === 0 || distance > outputPosition)
      throw malformedDataError('snappy', 'a copy refers to a position before the start of the block')
    if (outputPosition + length > output.length)
      throw malformedDataError('snappy', 'a block is larger than its declared size')
    copyMatch(output, outputPosition, distance, length)
    outputPosition += length
  }
  if (outputPosition !== output.length)
    throw malformedDataError('snappy', 'a block is smaller than its declared size')
}
