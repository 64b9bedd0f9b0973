import { describe, expect, it } from 'vitest'
import { KafkaError } from './kafka-error.ts'
import { BATCH_FIELD_POSITIONS, writeBaseOffset, writeCrc } from './record-batch.ts'
import { type BatchInput, encodeBatch } from './record-batch-records.ts'
import { extractProducedBatch, validateProducedBatch } from './record-batch-validation.ts'

const NOW_MS = 1_700_000_000_000

function createBatch(input: Partial<BatchInput> = {}, timestampMs = NOW_MS): Buffer {
  const records = [1, 2].map((byte) => ({ timestampMs, key: null, value: Buffer.from([byte]) }))
  return encodeBatch({ records, ...input })
}

function validationOutcome(batch: Buffer, { maxMessageBytes = 1000, version = 13 } = {}): string {
  try {
    validateProducedBatch(extractProducedBatch(batch, version), maxMessageBytes)
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'accepted'
}

/** Returns a batch with one changed header field and a valid checksum. */
function createModifiedBatch(change: (batch: Buffer) => void): Buffer {
  const batch = createBatch()
  change(batch)
  writeCrc(batch, 0, batch.length)
  return batch
}

describe('validateProducedBatch', () => {
  it('accepts plain, idempotent and transactional batches with every compression type', () => {
    expect(validationOutcome(createBatch())).toBe('accepted')
    for (const compression of ['gzip', 'snappy', 'lz4', 'zstd'] as const) {
      expect(validationOutcome(createBatch({ compression }))).toBe('accepted')
    }
    const producerFields = { producerId: 4, producerEpoch: 0, baseSequence: 0 }
    expect(validationOutcome(createBatch(producerFields))).toBe('accepted')
    expect(validationOutcome(createBatch({ ...producerFields, isTransactional: true }))).toBe('accepted')
  })

  it('ignores the partition leader epoch that the client has set', () => {
    expect(validationOutcome(createBatch({ partitionLeaderEpoch: 0 }))).toBe('accepted')
    expect(validationOutcome(createBatch({ partitionLeaderEpoch: 99 }))).toBe('accepted')
  })

  it('rejects a batch larger than max.message.bytes', () => {
    const batch = createBatch()
    expect(validationOutcome(batch, { maxMessageBytes: batch.length })).toBe('accepted')
    expect(validationOutcome(batch, { maxMessageBytes: batch.length - 1 })).toBe('MESSAGE_TOO_LARGE')
  })

  it('rejects a wrong checksum, a wrong record count and a magic byte other than 2', () => {
    const batchWithWrongCrc = createBatch()
    batchWithWrongCrc.writeUInt32BE(1, BATCH_FIELD_POSITIONS.crc)
    expect(validationOutcome(batchWithWrongCrc)).toBe('CORRUPT_MESSAGE')
    expect(
      validationOutcome(
        createModifiedBatch((batch) => batch.writeInt32BE(5, BATCH_FIELD_POSITIONS.lastOffsetDelta)),
      ),
    ).toBe('INVALID_RECORD')
    expect(
      validationOutcome(createModifiedBatch((batch) => batch.writeInt8(1, BATCH_FIELD_POSITIONS.magic))),
    ).toBe('INVALID_RECORD')
    expect(
      validationOutcome(createModifiedBatch((batch) => batch.writeInt8(9, BATCH_FIELD_POSITIONS.magic))),
    ).toBe('CORRUPT_MESSAGE')
  })

  it('rejects a batch without records, and a negative last offset delta', () => {
    expect(
      validationOutcome(
        createModifiedBatch((batch) => batch.writeInt32BE(-1, BATCH_FIELD_POSITIONS.lastOffsetDelta)),
      ),
    ).toBe('INVALID_RECORD')
    expect(
      validationOutcome(
        createModifiedBatch((batch) => batch.writeInt32BE(0, BATCH_FIELD_POSITIONS.recordCount)),
      ),
    ).toBe('INVALID_RECORD')
  })

  it('rejects control batches from clients', () => {
    expect(
      validationOutcome(createBatch({ isControl: true, producerId: 1, producerEpoch: 0, baseSequence: 0 })),
    ).toBe('INVALID_RECORD')
  })

  it('rejects a batch with only some of the producer fields', () => {
    expect(validationOutcome(createBatch({ producerId: 4, producerEpoch: 0, baseSequence: -1 }))).toBe(
      'INVALID_RECORD',
    )
    expect(validationOutcome(createBatch({ isTransactional: true }))).toBe('INVALID_RECORD')
  })

  it('rejects a request with no batch, two batches, an incomplete batch, or a base offset other than 0', () => {
    const batch = createBatch()
    expect(validationOutcome(Buffer.alloc(0))).toBe('INVALID_RECORD')
    expect(validationOutcome(Buffer.concat([batch, batch]))).toBe('INVALID_RECORD')
    expect(validationOutcome(batch.subarray(0, batch.length - 1))).toBe('INVALID_RECORD')
    const batchWithBaseOffset = createBatch()
    writeBaseOffset(batchWithBaseOffset, 0, 3)
    expect(validationOutcome(batchWithBaseOffset)).toBe('INVALID_RECORD')
  })

  it('drops bytes after the batch that are no complete batch', () => {
    const batch = createBatch()
    expect(extractProducedBatch(Buffer.concat([batch, batch.subarray(0, 30)]), 13)).toEqual(batch)
  })

  it('allows zstd from version 7 on', () => {
    const batch = createBatch({ compression: 'zstd' })
    expect(validationOutcome(batch, { version: 6 })).toBe('UNSUPPORTED_COMPRESSION_TYPE')
    expect(validationOutcome(batch, { version: 7 })).toBe('accepted')
  })
})
