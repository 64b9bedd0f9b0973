import { describe, expect, it } from 'vitest'
import { decodeProducerSnapshot, encodeProducerSnapshot } from './producer-snapshot.ts'
import { sequenceAfter } from './producer-state.ts'

const producerEntry = {
  producerId: 2 ** 40,
  epoch: 3,
  batches: [
    {
      baseSequence: 2 ** 31 - 2,
      lastSequence: 1,
      firstOffset: 96,
      lastOffset: 99,
      timestampMs: 1_700_000_000_000,
    },
  ],
  lastTimestampMs: 1_700_000_000_000,
  coordinatorEpoch: -1,
  currentTransactionFirstOffset: -1,
}

describe('producer snapshots', () => {
  it('have the same format as in Kafka', () => {
    const bytes = encodeProducerSnapshot([producerEntry])
    expect(bytes.length).toBe(10 + 46)
    expect(bytes.readInt16BE(0)).toBe(1)
    expect(bytes.subarray(6).toString('hex')).toBe(
      '00000001' +
        '0000010000000000' +
        '0003' +
        '00000001' +
        '0000000000000063' +
        '00000003' +
        '0000018bcfe56800' +
        'ffffffff' +
        'ffffffffffffffff',
    )
  })

  it('restore the last batch of each producer, even when the sequence numbers wrap to 0', () => {
    expect(decodeProducerSnapshot(encodeProducerSnapshot([producerEntry]))).toEqual([producerEntry])
    const inactiveEntry = { ...producerEntry, batches: [], lastTimestampMs: 5 }
    expect(decodeProducerSnapshot(encodeProducerSnapshot([inactiveEntry, producerEntry]))).toEqual([
      inactiveEntry,
      producerEntry,
    ])
  })

  it('preserve producer ids and timestamps above 2^53 without loss of precision', () => {
    const lastTimestampMs = 2n ** 63n - 1n
    const [batch] = producerEntry.batches
    const largeEntry = {
      ...producerEntry,
      producerId: 2n ** 60n + 1n,
      batches: batch === undefined ? [] : [{ ...batch, timestampMs: lastTimestampMs }],
      lastTimestampMs,
    }
    expect(decodeProducerSnapshot(encodeProducerSnapshot([largeEntry]))).toEqual([largeEntry])
  })

  it('are ignored when a byte is changed or missing, or when the version is unknown', () => {
    const snapshot = encodeProducerSnapshot([producerEntry])
    for (let index = 0; index < snapshot.length; index += 1) {
      const corruptSnapshot = Buffer.from(snapshot)
      corruptSnapshot[index] = (corruptSnapshot[index] ?? 0) ^ 4
      expect(decodeProducerSnapshot(corruptSnapshot), `byte ${index}`).toBeNull()
      expect(decodeProducerSnapshot(snapshot.subarray(0, index)), `cut at ${index}`).toBeNull()
    }
  })

  it('use `sequenceAfter`, which wraps a sequence number around from 2^31-1 to 0', () => {
    expect(sequenceAfter(2 ** 31 - 1, 1)).toBe(0)
    expect(sequenceAfter(2 ** 31 - 2, 3)).toBe(1)
  })
})
