/**
 * Reads the message formats v0 and v1, which brokers before Kafka 4.0 return for records that were written in these
 * formats. A log entry is one message, or a compressed wrapper message whose value contains more messages. Each entry is
 * converted to a v2 batch, so that readers know only one format. Source: KIP-31, KIP-32.
 */
import zlib from 'node:zlib'
import { compressionNameById, decompress, MAX_DECOMPRESSED_BATCH_BYTES } from './compression/codec.ts'
import { corruptRecordError } from './record.ts'
import {
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  isBatchComplete,
  NO_TIMESTAMP,
  readBatchHeader,
} from './record-batch.ts'
import { BatchRecordReader, encodeBatch } from './record-batch-records.ts'
import { type Int64, readClampedInt64, readInt64 } from './values/int64.ts'

/** The offset, the length and the magic byte have the same positions as in a v2 batch. */
const CRC_POSITION = 12
const ATTRIBUTES_POSITION = 17
const TIMESTAMP_POSITION = 18
const TIMESTAMP_BYTES = 8
const LENGTH_BYTES = 4

/** The size of a v0 message without a key and a value. */
const MIN_ENTRY_BYTES = TIMESTAMP_POSITION + 2 * LENGTH_BYTES

/** The offsets of one v2 batch must fit into 32-bit deltas. */
const MAX_OFFSET_DELTA = 0x7fff_ffff

/** A log entry in format v0 or v1. The first offset of a wrapper is unknown until it is decompressed. */
export interface LegacyEntry {
  readonly isLegacy: true
  readonly position: number
  readonly sizeBytes: number
  readonly lastOffset: number
}

interface Message {
  readonly offset: number
  readonly magic: number
  readonly attributes: number
  readonly timestampMs: Int64
  readonly key: Buffer | null
  readonly value: Buffer | null
}

/**
 * Returns the complete entries of a fetch response, in any mix of formats. @throws KafkaError CORRUPT_MESSAGE for an
 * invalid header.
 */
export function splitLogEntries(buffer: Buffer): (BatchHeader | LegacyEntry)[] {
  const entries: (BatchHeader | LegacyEntry)[] = []
  let position = 0
  while (isBatchComplete(buffer, position)) {
    const magic = buffer[position + BATCH_FIELD_POSITIONS.magic]
    const entry = magic === 0 || magic === 1 ? readEntry(buffer, position) : readBatchHeader(buffer, position)
    entries.push(entry)
    position += entry.sizeBytes
  }
  return entries
}

/**
 * Decodes an entry. The returned header has the format, compression and size of the entry. Records in v0 have the
 * timestamp -1. @throws KafkaError CORRUPT_MESSAGE.
 */
export function openLegacyEntry(
  buffer: Buffer,
  entry: LegacyEntry,
): { readonly batch: BatchHeader; readonly records: BatchRecordReader } {
  const message = readMessage(buffer, entry)
  const { magic, attributes } = message
  const compression = compressionNameById(attributes & BATCH_ATTRIBUTES.compressionMask)
  if (compression === null) throw corruptRecordError('the compression type is unknown')
  const hasAppendTime = magic === 1 && (attributes & BATCH_ATTRIBUTES.logAppendTime) !== 0
  const messages =
    compression === 'none'
      ? [message]
      : readWrappedMessages(
          decompress(compression, message.value ?? Buffer.alloc(0), MAX_DECOMPRESSED_BATCH_BYTES),
          message,
        )
  const bytes = encodeBatch({
    baseOffset: messages[0]?.offset ?? message.offset,
    timestampType: hasAppendTime ? 'LogAppendTime' : 'CreateTime',
    records: hasAppendTime
      ? messages.map((inner) => ({ ...inner, timestampMs: message.timestampMs }))
      : messages,
  })
  const header = readBatchHeader(bytes, 0)
  const { position, sizeBytes, lastOffset } = entry
  return {
    batch: { ...header, magic, compression, position, sizeBytes, lastOffset },
    records: new BatchRecordReader(bytes, header),
  }
}

function readEntry(buffer: Buffer, position: number): LegacyEntry {
  const sizeBytes =
    BATCH_LOG_OVERHEAD_BYTES + buffer.readInt32BE(position + BATCH_FIELD_POSITIONS.batchLength)
  if (sizeBytes < MIN_ENTRY_BYTES) throw corruptRecordError(`a message has only ${sizeBytes} bytes`)
  const lastOffset = readClampedInt64(buffer, position)
  if (lastOffset >= Number.MAX_SAFE_INTEGER) throw corruptRecordError('the offset of a message is too large')
  return { isLegacy: true, position, sizeBytes, lastOffset }
}

function readMessage(buffer: Buffer, { position, sizeBytes, lastOffset }: LegacyEntry): Message {
  const bytes = buffer.subarray(position, position + sizeBytes)
  if (zlib.crc32(bytes.subarray(BATCH_FIELD_POSITIONS.magic)) !== bytes.readUInt32BE(CRC_POSITION))
    throw corruptRecordError('the checksum of the message does not match')
  const magic = bytes.readInt8(BATCH_FIELD_POSITIONS.magic)
  let cursor = TIMESTAMP_POSITION + (magic === 0 ? 0 : TIMESTAMP_BYTES)
  const readBytes = () => {
    const start = cursor + LENGTH_BYTES
    const length = start <= bytes.length ? bytes.readInt32BE(cursor) : 0
    cursor = start + Math.max(0, length)
    if (cursor > bytes.length) throw corruptRecordError('a key or value is longer than its message')
    return length < 0 ? null : bytes.subarray(start, cursor)
  }
  return {
    offset: lastOffset,
    magic,
    attributes: bytes.readUInt8(ATTRIBUTES_POSITION),
    timestampMs: magic === 0 ? NO_TIMESTAMP : readInt64(bytes, TIMESTAMP_POSITION),
    key: readBytes(),
    value: readBytes(),
  }
}

/** Returns the messages in a wrapper, with absolute offsets. */
function readWrappedMessages(bytes: Buffer, wrapper: Message): Message[] {
  const messages: Message[] = []
  for (let position = 0; position < bytes.length;) {
    if (!isBatchComplete(bytes, position)) throw corruptRecordError('a compressed message is incomplete')
    const entry = readEntry(bytes, position)
    const message = readMessage(bytes, entry)
    if (message.magic !== wrapper.magic || (message.attributes & BATCH_ATTRIBUTES.compressionMask) !== 0)
      throw corruptRecordError(
        'a compressed message has another format than its wrapper, or is compressed twice',
      )
    if (message.offset <= (messages.at(-1)?.offset ?? -1))
      throw corruptRecordError(`a compressed message has the invalid offset ${message.offset}`)
    messages.push(message)
    position += entry.sizeBytes
  }
  const [firstOffset, lastOffset] = [messages[0]?.offset ?? -1, messages.at(-1)?.offset ?? -1]
  if (lastOffset < 0 || lastOffset > wrapper.offset || lastOffset - firstOffset > MAX_OFFSET_DELTA)
    throw corruptRecordError('the offsets of the compressed messages do not match their wrapper')
  // In v1, the offsets are relative, and the wrapper contains the absolute offset of the last message.
  const baseOffset = wrapper.magic === 0 ? 0 : wrapper.offset - lastOffset
  return messages.map((message) => ({ ...message, offset: baseOffset + message.offset }))
}
