import { KIB, MIB } from '../../../base/index.ts'
import type { DiskFile } from '../../../base/runtime/index.ts'
import {
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  isCrcValid,
  KafkaError,
  readBatchHeader,
} from '../../../protocol/index.ts'

/** Bytes per read when only batch headers are needed. Equal to the default index interval. */
const HEADER_BUFFER_BYTES = 4 * KIB
/** Bytes per read when complete batches are needed. */
const SCAN_BUFFER_BYTES = MIB
/**
 * Maximum size of a stored batch. It exceeds the default `socket.request.max.bytes`, to leave a margin for
 * recompression. No request can produce a larger batch, so a header that declares a larger size is corrupt.
 */
export const MAX_STORED_BATCH_BYTES = 256 * MIB

/** `findCutOffBatch` visits at most this many batches. If a read returns more, the next read uses the index. */
const MAX_CUT_OFF_SEARCH_BATCHES = 256

/** A range of a segment file, in bytes. */
export interface FileRange {
  readonly from: number
  readonly to: number
}

/**
 * Calls `visit` with the header of each batch in `range` and the position of the batch in the file. Does not
 * read the records. `visit` returns false to stop.
 * @returns the position after the last visited batch.
 * @throws KafkaError CORRUPT_MESSAGE, DiskError.
 */
export function walkHeaders(
  file: DiskFile,
  range: FileRange,
  visit: (header: BatchHeader, position: number) => boolean | void,
): number {
  const readBuffer = Buffer.allocUnsafe(Math.min(HEADER_BUFFER_BYTES, Math.max(0, range.to - range.from)))
  let bufferStartPosition = range.from
  let bufferedByteCount = 0
  let position = range.from
  while (position + BATCH_HEADER_BYTES <= range.to) {
    if (position + BATCH_HEADER_BYTES > bufferStartPosition + bufferedByteCount) {
      bufferStartPosition = position
      bufferedByteCount = file.read(
        readBuffer.subarray(0, Math.min(readBuffer.length, range.to - position)),
        position,
      )
    }
    const header = readBatchHeader(readBuffer.subarray(0, bufferedByteCount), position - bufferStartPosition)
    if (position + header.sizeBytes > range.to) break
    const shouldStop = visit(header, position) === false
    position += header.sizeBytes
    if (shouldStop) break
  }
  return position
}

/**
 * Reads every batch of `range` completely and validates its format, checksum and offsets. The offsets must increase and
 * be at least `minOffset`. Calls `visit` for each valid batch. If `visit` returns false, the scan treats the batch as
 * invalid and stops. The batch begins at `header.position` in the buffer that `visit` receives. This buffer is valid
 * only during the call.
 * @returns the position after the last valid batch. Any remaining bytes of `range` are corrupt or incomplete.
 * @throws DiskError.
 */
export function scanBatches(
  file: DiskFile,
  range: FileRange & { readonly minOffset: number },
  visit: (header: BatchHeader, position: number, bytes: Buffer) => boolean | void,
): number {
  let readBuffer = Buffer.allocUnsafe(Math.min(SCAN_BUFFER_BYTES, Math.max(0, range.to - range.from)))
  let position = range.from
  let nextOffset = range.minOffset
  while (position < range.to) {
    const bytesToRead = Math.min(readBuffer.length, range.to - position)
    const bufferedByteCount = file.read(readBuffer.subarray(0, bytesToRead), position)
    let validBytes = 0
    let neededBytes = BATCH_HEADER_BYTES
    while (validBytes + BATCH_HEADER_BYTES <= bufferedByteCount) {
      const header = readHeaderOrNull(readBuffer.subarray(0, bufferedByteCount), validBytes)
      if (header === null || header.baseOffset < nextOffset) return position + validBytes
      if (validBytes + header.sizeBytes > bufferedByteCount) {
        neededBytes = header.sizeBytes
        break
      }
      if (!isCrcValid(readBuffer, header)) return position + validBytes
      if (visit(header, position + validBytes, readBuffer) === false) return position + validBytes
      nextOffset = header.lastOffset + 1
      validBytes += header.sizeBytes
    }
    position += validBytes
    if (position + neededBytes > range.to || neededBytes > MAX_STORED_BATCH_BYTES) return position
    if (validBytes === 0 && bufferedByteCount < bytesToRead) return position // the file is shorter than expected
    if (neededBytes > readBuffer.length) readBuffer = Buffer.allocUnsafe(neededBytes)
  }
  return position
}

/**
 * Returns the header of the batch that begins in `records` and ends after it. `records` must begin with a batch.
 * Returns null if there is no such batch, if its header is incomplete or corrupt, or if `records` contains more than
 * `MAX_CUT_OFF_SEARCH_BATCHES` batches.
 */
export function findCutOffBatch(records: Buffer): BatchHeader | null {
  let position = 0
  for (let count = 0; count < MAX_CUT_OFF_SEARCH_BATCHES; count += 1) {
    if (position + BATCH_HEADER_BYTES > records.length) return null
    const sizeBytes =
      BATCH_LOG_OVERHEAD_BYTES + records.readInt32BE(position + BATCH_FIELD_POSITIONS.batchLength)
    if (sizeBytes < BATCH_HEADER_BYTES) return null
    if (position + sizeBytes > records.length) return readHeaderOrNull(records, position)
    position += sizeBytes
  }
  return null
}

function readHeaderOrNull(buffer: Buffer, position: number): BatchHeader | null {
  try {
    return readBatchHeader(buffer, position)
  } catch (error) {
    if (error instanceof KafkaError) return null
    throw error
  }
}
