import { lz4Compress as wasmCompress } from '@platformatic/wasm-utils/bundled'
import { KIB } from '../../base/index.ts'
import { copyLiteral, copyMatch, readLittleEndian } from './byte-copy.ts'
import { malformedDataError, outputTooLargeError } from './malformed.ts'
import { getNativeLz4Decoder, MIN_NATIVE_INPUT_BYTES, releaseBlock } from './native-blocks.ts'

/**
 * The LZ4 frame format. Compression uses WebAssembly and writes independent blocks, because Java clients require them.
 * Decompression uses the native decoder of `native-blocks.ts` if it is available. The decoder in this file also
 * supports dependent blocks. `snappy.ts` explains why decompression does not use WebAssembly.
 *
 * Frame checksums are not verified, because the CRC-32C of the batch covers the same bytes.
 */

const FRAME_MAGIC = 0x184d2204
const FLAG_VERSION_MASK = 0xc0
const FLAG_VERSION = 0x40
const FLAG_INDEPENDENT_BLOCKS = 0x20
const FLAG_BLOCK_CHECKSUM = 0x10
const FLAG_CONTENT_SIZE = 0x08
const FLAG_CONTENT_CHECKSUM = 0x04
const FLAG_DICTIONARY_ID = 0x01
const UNCOMPRESSED_BIT = 0x8000_0000
const MIN_MATCH = 4
/** The maximum block size for each block size id (4 to 7) of the frame descriptor. */
const MAX_BLOCK_BYTES_BY_ID: Readonly<Record<number, number>> = {
  4: 64 * KIB,
  5: 256 * KIB,
  6: 1024 * KIB,
  7: 4096 * KIB,
}

/**
 * If a frame allows larger blocks than this, `decodeNatively` measures the output size of each block before it decodes
 * the block. Most clients write 64 KiB blocks.
 */
const MAX_UNMEASURED_BLOCK_BYTES = 64 * KIB

/** Compresses to one LZ4 frame with independent blocks. */
export function lz4Compress(bytes: Buffer): Buffer {
  return wasmCompress(bytes)
}

/**
 * Decompresses one LZ4 frame.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function lz4Decompress(bytes: Buffer, maxOutputBytes: number, isTemporary = false): Buffer {
  const frame = readFrame(bytes)
  const blocks = decodeNatively(bytes, frame, maxOutputBytes)
  if (blocks === null) return decodeInJavaScript(bytes, frame, maxOutputBytes)
  if (blocks.length === 1 && blocks[0] !== undefined && !frame.blocks[0]?.isUncompressed) return blocks[0]
  const sizeBytes = blocks.reduce((sum, block) => sum + block.length, 0)
  const isReused = isTemporary && sizeBytes <= MAX_REUSED_OUTPUT_BYTES
  if (isReused && reusedOutput.length < sizeBytes)
    reusedOutput = Buffer.allocUnsafeSlow(Math.min(2 * sizeBytes, MAX_REUSED_OUTPUT_BYTES))
  const output = isReused ? reusedOutput.subarray(0, sizeBytes) : Buffer.allocUnsafe(sizeBytes)
  let position = 0
  for (const [index, block] of blocks.entries()) {
    position += block.copy(output, position)
    if (frame.blocks[index]?.isUncompressed === false) releaseBlock(block)
  }
  return output
}

/** The page faults of a new buffer cost as much as decoding into it. */
let reusedOutput = Buffer.alloc(0)
const MAX_REUSED_OUTPUT_BYTES = 4096 * KIB

interface Block {
  readonly start: number
  readonly end: number
  readonly isUncompressed: boolean
}

interface Frame {
  readonly blocks: readonly Block[]
  readonly maxBlockBytes: number
  readonly hasIndependentBlocks: boolean
}

function readFrame(bytes: Buffer): Frame {
  if (bytes.length < 7 || bytes.readUInt32LE(0) !== FRAME_MAGIC)
    throw malformedDataError('lz4', 'the frame header is missing')
  const flags = bytes.readUInt8(4)
  if ((flags & FLAG_VERSION_MASK) !== FLAG_VERSION)
    throw malformedDataError('lz4', 'the frame version is unknown')
  if ((flags & FLAG_DICTIONARY_ID) !== 0)
    throw malformedDataError('lz4', 'frames with a dictionary are not supported')
  const maxBlockBytes = MAX_BLOCK_BYTES_BY_ID[(bytes.readUInt8(5) >> 4) & 7]
  if (maxBlockBytes === undefined) throw malformedDataError('lz4', 'the block size id is unknown')
  const checksumBytes = (flags & FLAG_BLOCK_CHECKSUM) === 0 ? 0 : 4
  const blocks: Block[] = []
  // Skips the magic number, the flags, the block descriptor, the optional content size and the header
  // checksum.
  let position = 4 + 2 + ((flags & FLAG_CONTENT_SIZE) === 0 ? 0 : 8) + 1
  for (;;) {
    if (position + 4 > bytes.length) throw malformedDataError('lz4', 'the frame has no end mark')
    const blockHeader = bytes.readUInt32LE(position)
    position += 4
    if (blockHeader === 0) break
    const isUncompressed = blockHeader >= UNCOMPRESSED_BIT
    const end = position + (isUncompressed ? blockHeader - UNCOMPRESSED_BIT : blockHeader)
    if (end + checksumBytes > bytes.length) throw malformedDataError('lz4', 'a block is incomplete')
    blocks.push({ start: position, end, isUncompressed })
    position = end + checksumBytes
  }
  const trailerBytes = (flags & FLAG_CONTENT_CHECKSUM) === 0 ? 0 : 4
  if (position + trailerBytes !== bytes.length)
    throw malformedDataError('lz4', 'there are extra bytes after the frame')
  return { blocks, maxBlockBytes, hasIndependentBlocks: (flags & FLAG_INDEPENDENT_BLOCKS) !== 0 }
}

/**
 * Decompresses the blocks of a frame with the native decoder. Returns null if that decoder cannot handle the frame, or if the output
 * might exceed `maxOutputBytes`.
 */
function decodeNatively(bytes: Buffer, frame: Frame, maxOutputBytes: number): Buffer[] | null {
  const { blocks, maxBlockBytes, hasIndependentBlocks } = frame
  if (bytes.length < MIN_NATIVE_INPUT_BYTES || !hasIndependentBlocks) return null
  if (blocks.length * maxBlockBytes > maxOutputBytes) return null
  const decode = getNativeLz4Decoder()
  if (decode === null) return null
  try {
    return blocks.map(({ start, end, isUncompressed }) => {
      const block = bytes.subarray(start, end)
      if (isUncompressed) return block
      // The native decoder allocates the full requested size. If the maximum block size is large, request only the
      // exact output size.
      const mustMeasure = maxBlockBytes > MAX_UNMEASURED_BLOCK_BYTES
      return decode(
        block,
        mustMeasure ? Math.min(maxBlockBytes, measureBlock(bytes, start, end)) : maxBlockBytes,
      )
    })
  } catch {
    return null // `decodeInJavaScript` reports the reason why the data is invalid
  }
}

/**
 * Decompresses a frame without native code. It computes the output size first, so that it can check `maxOutputBytes`
 * and allocate only one buffer.
 */
function decodeInJavaScript(bytes: Buffer, { blocks, maxBlockBytes }: Frame, maxOutputBytes: number): Buffer {
  let totalBytes = 0
  for (const { start, end, isUncompressed } of blocks) {
    const outputBytes = isUncompressed ? end - start : measureBlock(bytes, start, end)
    if (outputBytes > maxBlockBytes)
      throw malformedDataError('lz4', 'a block is larger than the frame allows')
    totalBytes += outputBytes
    if (totalBytes > maxOutputBytes) throw outputTooLargeError('lz4', maxOutputBytes)
  }
  const output = Buffer.allocUnsafe(totalBytes)
  let writtenBytes = 0
  for (const block of blocks) {
    if (block.isUncompressed) writtenBytes += bytes.copy(output, writtenBytes, block.start, block.end)
    else writtenBytes = decodeBlock(bytes, block, output, writtenBytes)
  }
  return output
}

/** Validates a block and returns the size of its output. */
function measureBlock(input: Uint8Array, start: number, end: number): number {
  let position = start
  let outputBytes = 0
  while (position < end) {
    const token = input[position] as number // `position` is less than `end`
    position += 1
    let literalBytes = token >> 4
    if (literalBytes === 15) {
      let extraLength = 255
      while (extraLength === 255) {
        if (position >= end) throw malformedDataError('lz4', 'a literal length is incomplete')
        extraLength = input[position] as number // the index was checked above
        position += 1
        literalBytes += extraLength
      }
    }
    position += literalBytes
    outputBytes += literalBytes
    if (position > end) throw malformedDataError('lz4', 'a literal is incomplete')
    if (position === end) return outputBytes
    position += 2
    let matchBytes = (token & 15) + MIN_MATCH
    if ((token & 15) === 15) {
      let extraLength = 255
      while (extraLength === 255) {
        if (position >= end) throw malformedDataError('lz4', 'a match length is incomplete')
        extraLength = input[position] as number // the index was checked above
        position += 1
        matchBytes += extraLength
      }
    }
    if (position > end) throw malformedDataError('lz4', 'a match is incomplete')
    outputBytes += matchBytes
  }
  return outputBytes
}

/**
 * Decompresses a block that `measureBlock` has validated. Checks only the match distances. Returns the position in
 * `output` after the last decoded byte.
 */
function decodeBlock(input: Uint8Array, block: Block, output: Uint8Array, outputStart: number): number {
  let position = block.start
  let outputPosition = outputStart
  while (position < block.end) {
    const token = input[position] as number // `measureBlock` has checked the index
    position += 1
    let literalBytes = token >> 4
    if (literalBytes === 15) {
      let extraLength = 255
      while (extraLength === 255) {
        extraLength = input[position] as number // `measureBlock` has checked the index
        position += 1
        literalBytes += extraLength
      }
    }
    copyLiteral(input, { start: position, length: literalBytes }, output, outputPosition)
    position += literalBytes
    outputPosition += literalBytes
    if (position >= block.end) return outputPosition
    const distance = readLittleEndian(input, position, 2)
    position += 2
    if (distance === 0 || distance > outputPosition)
      throw malformedDataError('lz4', 'a match refers to a position before the start of the output')
    let matchBytes = (token & 15) + MIN_MATCH
    if ((token & 15) === 15) {
      let extraLength = 255
      while (extraLength === 255) {
        extraLength = input[position] as number // `measureBlock` has checked the index
        position += 1
        matchBytes += extraLength
      }
    }
    copyMatch(output, outputPosition, distance, matchBytes)
    outputPosition += matchBytes
  }
  return outputPosition
}
