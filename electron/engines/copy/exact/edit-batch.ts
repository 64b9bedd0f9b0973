/** Cuts a batch to a range and replaces parts of its records. Offsets, timestamps, the codec and the producer stay. */
import { assert } from '#broker/base'
import {
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BatchRecordReader,
  finishBatch,
  type Int64,
  maxInt64,
  NO_TIMESTAMP,
  type RecordHeader,
  RecordView,
  subtractInt64,
  varintSize,
  writeCrc,
  writeVarint,
} from '#broker/protocol'
import type { SourceBatch } from './source-log.ts'

const SEQUENCE_LIMIT = 2 ** 31

/** A missing part keeps its bytes. */
export interface RecordChange {
  readonly key?: Buffer
  readonly value?: Buffer
  readonly headers?: readonly RecordHeader[]
}

export interface OffsetRange {
  readonly startOffset: number
  /** Exclusive. */
  readonly endOffset: number
}

/** Returns the records in the range. A marker is none. @throws KafkaError CORRUPT_MESSAGE. */
export function listRecords(
  { bytes, header }: SourceBatch,
  { startOffset, endOffset }: OffsetRange,
): RecordView[] {
  if (header.isControl) return []
  const records: RecordView[] = []
  const reader = new BatchRecordReader(bytes, header)
  while (reader.next()) {
    if (reader.view.offset < startOffset || reader.view.offset >= endOffset) continue
    const record = new RecordView()
    record.copyFrom(reader.view)
    records.push(record)
  }
  return records
}

/** `records` are those of `listRecords`. A batch that lies in the range, and that nothing changes, keeps its bytes. */
export function editBatch(
  { bytes, header }: SourceBatch,
  range: OffsetRange,
  { records, changes }: { records: readonly RecordView[]; changes: ReadonlyMap<RecordView, RecordChange> },
): Buffer {
  const baseOffset = Math.max(header.baseOffset, range.startOffset)
  const lastOffset = Math.min(header.lastOffset, range.endOffset - 1)
  if (changes.size === 0 && baseOffset === header.baseOffset && lastOffset === header.lastOffset) return bytes
  // The base timestamp can be a delete horizon (KIP-534).
  const baseTimestampMs = header.hasDeleteHorizon
    ? header.baseTimestampMs
    : (records[0]?.timestampMs ?? NO_TIMESTAMP)
  const parts = records.map((record) =>
    encodeRecord(record, changes.get(record) ?? {}, { baseOffset, baseTimestampMs }),
  )
  const batch = finishBatch(
    {
      bytes: Buffer.concat([Buffer.alloc(BATCH_HEADER_BYTES), ...parts]),
      recordCount: records.length,
      baseTimestampMs,
      maxTimestampMs: records.reduce<Int64>(
        (max, { timestampMs }) => maxInt64(max, timestampMs),
        NO_TIMESTAMP,
      ),
      lastOffsetDelta: lastOffset - baseOffset,
    },
    {
      ...header,
      baseOffset,
      compression: records.length === 0 ? 'none' : header.compression,
      baseSequence:
        header.baseSequence < 0
          ? -1
          : (header.baseSequence + baseOffset - header.baseOffset) % SEQUENCE_LIMIT,
    },
  )
  if (header.hasDeleteHorizon && records.length > 0) {
    batch.writeInt16BE(header.attributes, BATCH_FIELD_POSITIONS.attributes)
    writeCrc(batch, 0, batch.length)
  }
  return batch
}

/** Returns a batch without records, as compaction leaves it. With a producer, it begins a transaction. */
export function createEmptyBatch(offset: number, producerId?: Int64): Buffer {
  return finishBatch(
    {
      bytes: Buffer.alloc(BATCH_HEADER_BYTES),
      recordCount: 0,
      baseTimestampMs: NO_TIMESTAMP,
      maxTimestampMs: NO_TIMESTAMP,
      lastOffsetDelta: 0,
    },
    {
      baseOffset: offset,
      ...(producerId !== undefined && {
        producerId,
        producerEpoch: 0,
        baseSequence: 0,
        isTransactional: true,
      }),
    },
  )
}

/** Unchanged headers are copied as bytes, because a name need not be valid UTF-8. */
function encodeRecord(
  record: RecordView,
  { key, value, headers }: RecordChange,
  base: { readonly baseOffset: number; readonly baseTimestampMs: Int64 },
): Buffer {
  assert(headers === undefined || headers.length === record.headerCount, 'masking keeps each header')
  const body = [
    ATTRIBUTES,
    varint(subtractInt64(record.timestampMs, base.baseTimestampMs)),
    varint(record.offset - base.baseOffset),
    ...withLength(key ?? record.key()),
    ...withLength(value ?? record.value()),
    varint(record.headerCount),
    ...(headers?.flatMap((each) => [...withLength(Buffer.from(each.key)), ...withLength(each.value)]) ?? [
      record.bytes.subarray(record.headersStart, record.end),
    ]),
  ]
  return Buffer.concat([varint(body.reduce((sum, { length }) => sum + length, 0)), ...body])
}

const ATTRIBUTES = Buffer.alloc(1)

function withLength(bytes: Buffer | null): Buffer[] {
  return bytes === null ? [varint(-1)] : [varint(bytes.length), bytes]
}

function varint(value: Int64): Buffer {
  const bytes = Buffer.allocUnsafe(varintSize(value))
  writeVarint(bytes, 0, value)
  return bytes
}
