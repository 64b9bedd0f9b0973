import { lz4Compress as wasmCompress } from '@platformatic/wasm-utils/bundled'
import { KIB } from '../../base/units.ts'
import { copyLiteral, copyMatch, littleEndian } from './byte-copy.ts'
import { malformedDataError, outputTooLargeError } from './malformed.ts'
import { MIN_NATIVE_INPUT_BYTES, nativeLz4 } from './native-blocks.ts'

/**
 * The LZ4 frame format. Compression uses WebAssembly and writes independent blocks, which Java clients
 * require. Decompression uses the native decoder of `native-blocks.ts` if it is available. The decoder in
 * this file also supports dependent blocks. `snappy.ts` explains why decompression does not use WebAssembly.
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
const STORED_BIT = 0x8000_0000
const MIN_MATCH = 4
/** Block sizes for the ids 4 to 7. */
const MAX_BLOCK_BYTES: Readonly<Record<number, number>> = {
  4: 64 * KIB,
  5: 256 * KIB,
  6: 1024 * KIB,
  7: 4096 * KIB,
}

/**
 * Blocks up to this size are decompressed without measuring the output first. Most clients write 64 KiB
 * blocks.
 */
const MAX_UNMEASURED_BYTES = 64 * KIB

/** Compresses to one LZ4 frame with independent blocks. */
export function lz4Compress(bytes: Buffer): Buffer {
  return wasmCompress(bytes)
}

/**
 * Decompresses LZ4 frames.
 * @throws KafkaError CORRUPT_MESSAGE for malformed input or more than `maxOutputBytes`.
 */
export function lz4Decompress(bytes: Buffer, maxOutputBytes: number): Buffer {
  const frame = readFrame(bytes)
  return decodeNatively(bytes, frame, maxOutputBytes) ?? decodeInJavaScript(bytes, frame, maxOutputBytes)
}

interface Block {
  readonly start: number
  readonly end: number
  readonly isStored: boolean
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
  const maxBlockBytes = MAX_BLOCK_BYTES[(bytes.readUInt8(5) >> 4) & 7]
  if (maxBlockBytes === undefined) throw malformedDataError('lz4', 'the block size id is unknown')
  const checksumBytes = (flags & FLAG_BLOCK_CHECKSUM) === 0 ? 0 : 4
  const blocks: Block[] = []
  // Skips the magic number, the flags, the block descriptor, the optional content size and the header
  // checksum.
  let position = 4 + 2 + ((flags & FLAG_CONTENT_SIZE) === 0 ? 0 : 8) + 1
  for (;;) {
    if (position + 4 > bytes.length) throw malformedDataError('lz4', 'the frame has no end mark')
    const word = bytes.readUInt32LE(position)
    position += 4
    if (word === 0) break
    const isStored = word >= STORED_BIT
    const end = position + (isStored ? word - STORED_BIT : word)
    if (end + checksumBytes > bytes.length) throw malformedDataError('lz4', 'a block is incomplete')
    blocks.push({ start: position, end, isStored })
    position = end + checksumBytes
  }
  const trailerBytes = (flags & FLAG_CONTENT_CHECKSUM) === 0 ? 0 : 4
  if (position + trailerBytes !== bytes.length) throw malformedDataError('lz4', 'bytes follow the frame')
  return { blocks, maxBlockBytes, hasIndependentBlocks: (flags & FLAG_INDEPENDENT_BLOCKS) !== 0 }
}

/** Returns null for frames that the native decoder cannot decompress, and for frames that may exceed the limit. */
function decodeNatively(bytes: Buffer, frame: Frame, maxOutputBytes: number): Buffer | null {
  const { blocks, maxBlockBytes, hasIndependentBlocks } = frame
  if (bytes.length < MIN_NATIVE_INPUT_BYTES || !hasIndependentBlocks) return null
  if (blocks.length * maxBlockBytes > maxOutputBytes) return null
  const decode = nativeLz4()
  if (decode === null) return null
  try {
    const parts = blocks.map(({ start, end, isStored }) => {
      const block = bytes.subarray(start, end)
      if (isStored) return block
      // The native decoder allocates the given size, so large blocks are measured first.
      const isMeasured = maxBlockBytes > MAX_UNMEASURED_BYTES
      return decode(
        block,
        isMeasured ? Math.min(maxBlockBytes, measureBlock(bytes, start, end)) : maxBlockBytes,
      )
    })
    const [first] = parts
    return parts.length === 1 && first !== undefined && !blocks[0]?.isStored ? first : Buffer.concat(parts)
  } catch {
    return null // `decodeInJavaScript` reports the reason why the data is invalid
  }
}

/** Calculates the size of the output first, to check the limit and allocate the output only once. */
function decodeInJavaScript(bytes: Buffer, { blocks, maxBlockBytes }: Frame, maxOutputBytes: number): Buffer {
  let totalBytes = 0
  for (const { start, end, isStored } of blocks) {
    const outputBytes = isStored ? end - start : measureBlock(bytes, start, end)
    if (outputBytes > maxBlockBytes)
      throw malformedDataError('lz4', 'a block is larger than the frame allows')
    totalBytes += outputBytes
    if (totalBytes > maxOutputBytes) throw outputTooLargeError('lz4', maxOutputBytes)
  }
  const output = Buffer.allocUnsafe(totalBytes)
  let written = 0
  for (const block of blocks) {
    if (block.isStored) written += bytes.copy(output, written, block.start, block.end)
    else written = decodeBlock(bytes, block, output, written)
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
 * Decompresses a block that `measureBlock` has validated. Checks only the match distances. Returns the position
 * after the output.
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
    copyLiteral(input, { at: position, length: literalBytes }, output, outputPosition)
    position += literalBytes
    outputPosition += literalBytes
    if (position >= block.end) return outputPosition
    const distance = littleEndian(input, position, 2)
    position += 2
    if (distance === 0 || distance > outputPosition)
      throw malformedDataError('lz4', 'a match begins before the data')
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
