import { crc32c, readClampedInt64, readInt64, writeInt64 } from '../../../protocol/index.ts'
import { type ProducerEntry, sequenceAfter } from './producer-state.ts'

/**
 * Producer snapshots in Kafka's format: version int16, CRC-32C of the following bytes, the number of producers, and one
 * 46-byte entry per producer. An entry describes the producer's last batch. As in Kafka, older batches are not
 * included. After a restart, duplicate detection covers only that last batch and the batches written after the
 * snapshot.
 */

const VERSION = 1
const HEADER_BYTES = 2 + 4 + 4
const CRC_POSITION = 2
const ENTRY_COUNT_POSITION = 6
/** The checksum covers all bytes after the checksum field. */
const CRC_RANGE_START = 6
const ENTRY_BYTES = 8 + 2 + 4 + 8 + 4 + 8 + 4 + 8

/** Encodes a snapshot file. */
export function encodeProducerSnapshot(entries: Iterable<ProducerEntry>): Buffer {
  const producerEntries = [...entries]
  const bytes = Buffer.alloc(HEADER_BYTES + producerEntries.length * ENTRY_BYTES)
  bytes.writeInt16BE(VERSION, 0)
  bytes.writeInt32BE(producerEntries.length, ENTRY_COUNT_POSITION)
  for (const [index, entry] of producerEntries.entries()) {
    const position = HEADER_BYTES + index * ENTRY_BYTES
    const lastBatch = entry.batches.at(-1)
    writeInt64(bytes, position, entry.producerId)
    bytes.writeInt16BE(entry.epoch, position + 8)
    bytes.writeInt32BE(lastBatch?.lastSequence ?? -1, position + 10)
    writeInt64(bytes, position + 14, lastBatch?.lastOffset ?? -1)
    bytes.writeInt32BE(
      lastBatch === undefined ? 0 : lastBatch.lastOffset - lastBatch.firstOffset,
      position + 22,
    )
    writeInt64(bytes, position + 26, entry.lastTimestampMs)
    bytes.writeInt32BE(entry.coordinatorEpoch, position + 34)
    writeInt64(bytes, position + 38, entry.currentTransactionFirstOffset)
  }
  bytes.writeUInt32BE(crc32c(bytes, CRC_RANGE_START), CRC_POSITION)
  return bytes
}

/** Decodes a snapshot file. Returns null when it is corrupt or has another version. */
export function decodeProducerSnapshot(bytes: Buffer): ProducerEntry[] | null {
  if (bytes.length < HEADER_BYTES || bytes.readInt16BE(0) !== VERSION) return null
  if (crc32c(bytes, CRC_RANGE_START) !== bytes.readUInt32BE(CRC_POSITION)) return null
  const producerCount = bytes.readInt32BE(ENTRY_COUNT_POSITION)
  if (producerCount < 0 || bytes.length !== HEADER_BYTES + producerCount * ENTRY_BYTES) return null
  const entries: ProducerEntry[] = []
  for (let index = 0; index < producerCount; index += 1) {
    entries.push(decodeEntry(bytes, HEADER_BYTES + index * ENTRY_BYTES))
  }
  return entries
}

function decodeEntry(bytes: Buffer, position: number): ProducerEntry {
  const lastOffset = readClampedInt64(bytes, position + 14)
  const timestampMs = readInt64(bytes, position + 26)
  const lastSequence = bytes.readInt32BE(position + 10)
  const offsetDelta = bytes.readInt32BE(position + 22)
  const batch = {
    baseSequence: sequenceBefore(lastSequence, offsetDelta),
    lastSequence,
    firstOffset: lastOffset - offsetDelta,
    lastOffset,
    timestampMs,
  }
  return {
    producerId: readInt64(bytes, position),
    epoch: bytes.readInt16BE(position + 8),
    batches: lastSequence < 0 ? [] : [batch],
    lastTimestampMs: timestampMs,
    coordinatorEpoch: bytes.readInt32BE(position + 34),
    currentTransactionFirstOffset: readClampedInt64(bytes, position + 38),
  }
}

function sequenceBefore(sequence: number, steps: number): number {
  return sequence >= steps ? sequence - steps : sequenceAfter(0x7fff_ffff, sequence - steps + 1)
}
