import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../base/random.ts'
import { caseCount, pickSeed } from '../testing/case-counts.ts'
import { KafkaError } from './kafka-error.ts'
import type { RecordInput } from './record.ts'
import {
  BATCH_FIELD_POSITIONS,
  isCrcValid,
  readBatchHeader,
  splitBatches,
  writeBaseOffset,
  writeCrc,
  writeMaxTimestamp,
  writePartitionLeaderEpoch,
} from './record-batch.ts'
import { decodeRecords, encodeBatch, forEachRecord, recompressBatch } from './record-batch-records.ts'

/** A batch from kafkajs 2.2.4 with two records, producer id 7, epoch 1, sequence number 3 and no compression. */
const KAFKAJS_UNCOMPRESSED_HEX =
  '00000000000000000000004d0000000002a92fb1160000000000010000018bcfe568000000018bcfe5680500000000000000070001' +
  '00000003000000021c000000046b31047631020268027818000a02010c7365636f6e6400'
/** The same batch with gzip compression. */
const KAFKAJS_GZIP_HEX =
  '00000000000000000000006100000000026fa012660001000000010000018bcfe568000000018bcfe5680500000000000000070001' +
  '00000003000000021f8b08000000000000039361606060c9366429336462ca60aa9060e06262e4294e4dcecf4b610000690768dc1c' +
  '000000'

function errorNameThrownBy(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'nothing thrown'
}

function randomRecords(random: SeededRandom, count: number): RecordInput[] {
  return Array.from({ length: count }, () => ({
    timestampMs: 1_700_000_000_000 + random.below(10_000) - 5_000,
    key: random.below(4) === 0 ? null : Buffer.from(random.bytes(random.below(20))),
    value: random.below(4) === 0 ? null : Buffer.from(random.bytes(random.below(300))),
    headers: Array.from({ length: random.below(3) }, (_, index) => ({
      key: `Überschrift-${index}`,
      value: random.below(2) === 0 ? null : Buffer.from(random.bytes(random.below(90))),
    })),
  }))
}

describe('readBatchHeader', () => {
  it('reads the header of a batch from kafkajs', () => {
    const buffer = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
    const header = readBatchHeader(buffer, 0)
    expect(header).toMatchObject({
      baseOffset: 0,
      sizeBytes: buffer.length,
      magic: 2,
      compression: 'none',
      timestampType: 'CreateTime',
      isTransactional: false,
      isControl: false,
      lastOffsetDelta: 1,
      baseTimestampMs: 1_700_000_000_000,
      maxTimestampMs: 1_700_000_000_005,
      producerId: 7,
      producerEpoch: 1,
      baseSequence: 3,
      recordCount: 2,
      lastOffset: 1,
    })
    expect(isCrcValid(buffer, header)).toBe(true)
  })

  it('returns the new base offset and leader epoch after they are overwritten, and the checksum stays valid', () => {
    const buffer = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
    writeBaseOffset(buffer, 0, 2 ** 40 + 5)
    writePartitionLeaderEpoch(buffer, 0, 12)
    const header = readBatchHeader(buffer, 0)
    expect(header).toMatchObject({
      baseOffset: 2 ** 40 + 5,
      lastOffset: 2 ** 40 + 6,
      partitionLeaderEpoch: 12,
    })
    expect(isCrcValid(buffer, header)).toBe(true)
  })

  it('returns LogAppendTime and a valid checksum after `writeMaxTimestamp`', () => {
    const buffer = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
    writeMaxTimestamp(buffer, readBatchHeader(buffer, 0), {
      type: 'LogAppendTime',
      timestampMs: 1_800_000_000_000,
    })
    const header = readBatchHeader(buffer, 0)
    expect(header).toMatchObject({ timestampType: 'LogAppendTime', maxTimestampMs: 1_800_000_000_000 })
    expect(isCrcValid(buffer, header)).toBe(true)
    expect(decodeRecords(buffer, header).map((record) => record.timestampMs)).toEqual([
      1_800_000_000_000, 1_800_000_000_000,
    ])
  })

  it('detects every changed byte that the checksum covers', () => {
    const batch = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
    for (let position = BATCH_FIELD_POSITIONS.attributes + 1; position < batch.length; position += 1) {
      const corruptBatch = Buffer.from(batch)
      corruptBatch[position] = (corruptBatch[position] ?? 0) ^ 0x10
      const errorName = errorNameThrownBy(() =>
        expect(isCrcValid(corruptBatch, readBatchHeader(corruptBatch, 0))).toBe(false),
      )
      expect(['nothing thrown', 'CORRUPT_MESSAGE'], `byte ${position}`).toContain(errorName)
    }
  })

  it('rejects magic 0 and 1 as unsupported, and unknown magic bytes as corrupt', () => {
    for (const [magic, errorName] of [
      [0, 'UNSUPPORTED_FOR_MESSAGE_FORMAT'],
      [1, 'UNSUPPORTED_FOR_MESSAGE_FORMAT'],
      [3, 'CORRUPT_MESSAGE'],
      [-1, 'CORRUPT_MESSAGE'],
    ] as const) {
      const buffer = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
      buffer.writeInt8(magic, BATCH_FIELD_POSITIONS.magic)
      expect(errorNameThrownBy(() => readBatchHeader(buffer, 0))).toBe(errorName)
    }
  })

  it('rejects unknown compression types, invalid lengths, negative offset deltas and offsets above 2^53', () => {
    const errorNameAfterChange = (change: (buffer: Buffer) => void) => {
      const buffer = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')
      change(buffer)
      return errorNameThrownBy(() => readBatchHeader(buffer, 0))
    }
    expect(errorNameAfterChange((buffer) => buffer.writeInt16BE(7, BATCH_FIELD_POSITIONS.attributes))).toBe(
      'CORRUPT_MESSAGE',
    )
    expect(errorNameAfterChange((buffer) => buffer.writeInt32BE(48, BATCH_FIELD_POSITIONS.batchLength))).toBe(
      'CORRUPT_MESSAGE',
    )
    expect(
      errorNameAfterChange((buffer) => buffer.writeInt32BE(-1, BATCH_FIELD_POSITIONS.lastOffsetDelta)),
    ).toBe('CORRUPT_MESSAGE')
    expect(
      errorNameAfterChange((buffer) => buffer.writeInt32BE(0x7fffffff, BATCH_FIELD_POSITIONS.baseOffset)),
    ).toBe('INVALID_RECORD')
    expect(errorNameThrownBy(() => readBatchHeader(Buffer.alloc(60), 0))).toBe('CORRUPT_MESSAGE')
  })
})

describe('splitBatches', () => {
  const singleBatch = Buffer.from(KAFKAJS_UNCOMPRESSED_HEX, 'hex')

  it('returns the header of every batch in a buffer', () => {
    const headers = splitBatches(Buffer.concat([singleBatch, singleBatch, singleBatch]), 'strict')
    expect(headers.map((header) => header.position)).toEqual([0, singleBatch.length, 2 * singleBatch.length])
  })

  it('ignores an incomplete last batch in `tolerant` mode, and rejects it in `strict` mode', () => {
    for (let length = 1; length < singleBatch.length; length += 1) {
      const buffer = Buffer.concat([singleBatch, singleBatch.subarray(0, length)])
      expect(splitBatches(buffer, 'tolerant').length).toBe(1)
      expect(errorNameThrownBy(() => splitBatches(buffer, 'strict'))).toBe('CORRUPT_MESSAGE')
    }
  })

  it('rejects a batch length that is negative, zero or smaller than a header', () => {
    for (const length of [-1, 0, 10]) {
      const buffer = Buffer.from(singleBatch)
      buffer.writeInt32BE(length, BATCH_FIELD_POSITIONS.batchLength)
      expect(errorNameThrownBy(() => splitBatches(buffer, 'tolerant'))).toBe('CORRUPT_MESSAGE')
    }
  })

  it('returns an empty list for an empty buffer', () => {
    expect(splitBatches(Buffer.alloc(0), 'strict')).toEqual([])
  })
})

describe('encodeBatch and decodeRecords', () => {
  it('decode batches from kafkajs, with and without gzip', () => {
    for (const hex of [KAFKAJS_UNCOMPRESSED_HEX, KAFKAJS_GZIP_HEX]) {
      const buffer = Buffer.from(hex, 'hex')
      expect(decodeRecords(buffer, readBatchHeader(buffer, 0))).toEqual([
        {
          offset: 0,
          timestampMs: 1_700_000_000_000,
          key: Buffer.from('k1'),
          value: Buffer.from('v1'),
          headers: [{ key: 'h', value: Buffer.from('x') }],
        },
        { offset: 1, timestampMs: 1_700_000_000_005, key: null, value: Buffer.from('second'), headers: [] },
      ])
    }
  })

  it('encode the same bytes as kafkajs', () => {
    const batch = encodeBatch({
      partitionLeaderEpoch: 0,
      producerId: 7,
      producerEpoch: 1,
      baseSequence: 3,
      records: [
        {
          timestampMs: 1_700_000_000_000,
          key: Buffer.from('k1'),
          value: Buffer.from('v1'),
          headers: [{ key: 'h', value: Buffer.from('x') }],
        },
        { timestampMs: 1_700_000_000_005, key: null, value: Buffer.from('second') },
      ],
    })
    expect(batch.toString('hex')).toBe(KAFKAJS_UNCOMPRESSED_HEX)
  })

  it('round-trip all records with every compression type', () => {
    const random = new SeededRandom(pickSeed(11))
    for (const compression of ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const) {
      for (const count of [1, 2, 130]) {
        const records = randomRecords(random, count)
        const batch = encodeBatch({ baseOffset: 1000, compression, records })
        const header = readBatchHeader(batch, 0)
        expect(isCrcValid(batch, header)).toBe(true)
        const expected = records.map((record, index) => ({ ...record, offset: 1000 + index }))
        expect(decodeRecords(batch, header)).toEqual(expected)
        const recompressedBatch = recompressBatch(batch, header, { compression: 'lz4' })
        const recompressedHeader = readBatchHeader(recompressedBatch, 0)
        expect(recompressedHeader.compression).toBe('lz4')
        expect(isCrcValid(recompressedBatch, recompressedHeader)).toBe(true)
        expect(decodeRecords(recompressedBatch, recompressedHeader)).toEqual(expected)
      }
    }
  })

  it('preserve gaps between offsets', () => {
    const records = [5, 9, 200].map((offset) => ({ offset, timestampMs: 1, key: null, value: null }))
    const batch = encodeBatch({ baseOffset: 5, records })
    const header = readBatchHeader(batch, 0)
    expect(header).toMatchObject({ lastOffset: 200, recordCount: 3 })
    expect(decodeRecords(batch, header).map((record) => record.offset)).toEqual([5, 9, 200])
  })

  it('support timestamps that are far apart, and `forEachRecord` stops when its callback returns false', () => {
    const records = [0, 4_000_000_000_000, -1].map((timestampMs) => ({ timestampMs, key: null, value: null }))
    const batch = encodeBatch({ records })
    const header = readBatchHeader(batch, 0)
    expect(decodeRecords(batch, header).map((record) => record.timestampMs)).toEqual([
      0, 4_000_000_000_000, -1,
    ])
    let visitCount = 0
    forEachRecord(batch, header, () => {
      visitCount += 1
      return visitCount < 2
    })
    expect(visitCount).toBe(2)
  })

  it('round-trip 64-bit timestamps and producer ids without loss of precision', () => {
    const timestamps = [
      0,
      2 ** 53 - 1,
      2n ** 53n,
      -(2n ** 63n),
      2n ** 63n - 1n,
      -1,
      1_700_000_000_000_123_456n,
    ]
    for (const firstTimestamp of timestamps) {
      const records = [firstTimestamp, ...timestamps].map((timestampMs) => ({
        timestampMs,
        key: null,
        value: null,
      }))
      const batch = encodeBatch({ records, producerId: 2n ** 60n + 1n, producerEpoch: 0, baseSequence: 0 })
      const header = readBatchHeader(batch, 0)
      expect(header).toMatchObject({ baseTimestampMs: firstTimestamp, maxTimestampMs: 2n ** 63n - 1n })
      expect(header.producerId).toBe(2n ** 60n + 1n)
      expect(decodeRecords(batch, header).map(({ timestampMs }) => timestampMs)).toEqual([
        firstTimestamp,
        ...timestamps,
      ])
    }
  })

  it('decode an empty batch, which log compaction can create', () => {
    for (const compression of ['none', 'gzip'] as const) {
      const batch = encodeBatch({ compression, records: [] })
      expect(decodeRecords(batch, readBatchHeader(batch, 0))).toEqual([])
    }
  })

  it('reject a record count that is too high for the batch size, before reading any record', () => {
    const batch = encodeBatch({ records: randomRecords(new SeededRandom(2), 3) })
    batch.writeInt32BE(0x7fffffff, BATCH_FIELD_POSITIONS.recordCount)
    expect(errorNameThrownBy(() => decodeRecords(batch, readBatchHeader(batch, 0)))).toBe('CORRUPT_MESSAGE')
  })

  it('return records or throw CORRUPT_MESSAGE for corrupt bytes', () => {
    const random = new SeededRandom(pickSeed(23))
    for (let round = 0; round < caseCount(3_000); round += 1) {
      const batch = encodeBatch({ records: randomRecords(random, 1 + random.below(4)) })
      for (let remainingChanges = random.below(4); remainingChanges >= 0; remainingChanges -= 1) {
        batch[61 + random.below(batch.length - 61)] = random.below(256)
      }
      writeCrc(batch, 0, batch.length)
      const errorName = errorNameThrownBy(() => decodeRecords(batch, readBatchHeader(batch, 0)))
      expect(['nothing thrown', 'CORRUPT_MESSAGE'], `round ${round}`).toContain(errorName)
    }
  })

  it('limit the decompressed size', () => {
    const records = [{ timestampMs: 0, key: null, value: Buffer.alloc(1_000_000) }]
    const batch = encodeBatch({ compression: 'gzip', records })
    expect(errorNameThrownBy(() => decodeRecords(batch, readBatchHeader(batch, 0), 10_000))).toBe(
      'CORRUPT_MESSAGE',
    )
  })
})
