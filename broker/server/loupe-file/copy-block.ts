/** The records of a `.loupe` file. A block is a deflated run of record batches of one partition. */
import type { FileHandle } from 'node:fs/promises'
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import { MIB } from '../../base/index.ts'
import {
  addInt64,
  BATCH_FIELD_POSITIONS,
  decodeMarker,
  isCrcValid,
  KafkaError,
  splitBatches,
  writeCrc,
  writeInt64,
  writePartitionLeaderEpoch,
} from '../../protocol/index.ts'
import type { CopyBlock } from '../cluster/control-messages.ts'

/** The most bytes of batches in one block. It is above the largest request that Kafka accepts by default. */
export const MAX_BLOCK_BYTES = 128 * MIB

/**
 * Is added to the producer ids of copied batches. A producer of the local cluster that got the same id would otherwise
 * have its records refused, or dropped as duplicates.
 */
const PRODUCER_ID_SHIFT = 1e12
const MAX_SHIFTED_PRODUCER_ID = 2 ** 62

/** Returns the error for a file that cannot be used. */
export function copyFileError(message: string, cause?: unknown): KafkaError {
  return new KafkaError('CORRUPT_MESSAGE', message, { cause })
}

/** Returns the stored bytes of a block, in `buffer` if it is large enough. @throws KafkaError CORRUPT_MESSAGE. */
export async function readStoredBlock(file: FileHandle, block: CopyBlock, buffer?: Buffer): Promise<Buffer> {
  const { position, storedBytes } = block
  const bytes =
    buffer !== undefined && buffer.length >= storedBytes
      ? buffer.subarray(0, storedBytes)
      : Buffer.allocUnsafe(storedBytes)
  const { bytesRead } = await file.read(bytes, 0, storedBytes, position)
  if (bytesRead === storedBytes && zlib.crc32(bytes) === block.crc) return bytes
  throw copyFileError(`It was altered: the checksum of the block at byte ${position} does not match.`)
}

/** Inflates exactly `sizeBytes`. @throws KafkaError CORRUPT_MESSAGE. */
export async function inflateBlock(stored: Buffer, sizeBytes: number): Promise<Buffer> {
  // One chunk for the whole result saves a copy.
  const options = {
    maxOutputLength: sizeBytes,
    chunkSize: Math.max(sizeBytes + 1, zlib.constants.Z_MIN_CHUNK),
  }
  const bytes = await promisify(zlib.inflateRaw)(stored, options).catch(() => null) // reported below
  if (bytes?.length === sizeBytes) return bytes
  throw copyFileError('It is damaged: a block does not have the size that the file declares.')
}

/**
 * Checks that the batches are whole and lie in order between the offsets. Gives them, in place, the leader epoch and
 * the producer ids that they have in the local cluster. @throws KafkaError.
 */
export function adoptBatches(
  bytes: Buffer,
  {
    nextOffset,
    endOffset,
    leaderEpoch,
  }: Readonly<Record<'nextOffset' | 'endOffset' | 'leaderEpoch', number>>,
): void {
  let minOffset = nextOffset
  for (const header of splitBatches(bytes, 'strict')) {
    const { position, producerId, baseOffset } = header
    if (!isCrcValid(bytes, header)) throw copyFileError(`The batch at offset ${baseOffset} is damaged.`)
    if (baseOffset < minOffset || header.lastOffset >= endOffset)
      throw copyFileError(`The batch at offset ${baseOffset} is out of order, or outside the range.`)
    if (header.isControl) decodeMarker(bytes, header) // the log would fail on it only after the write
    minOffset = header.lastOffset + 1
    writePartitionLeaderEpoch(bytes, position, leaderEpoch)
    if (producerId < 0 || producerId > MAX_SHIFTED_PRODUCER_ID) continue
    writeInt64(bytes, position + BATCH_FIELD_POSITIONS.producerId, addInt64(producerId, PRODUCER_ID_SHIFT))
    writeCrc(bytes, position, header.sizeBytes)
  }
}
