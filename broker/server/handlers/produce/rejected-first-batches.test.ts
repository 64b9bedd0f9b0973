import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import {
  MAX_REJECTED_FIRST_BATCHES,
  REJECTED_FIRST_BATCH_TTL_MS,
  RejectedFirstBatches,
} from './rejected-first-batches.ts'

const NO_PRODUCERS = { has: () => false }
const OUT_OF_ORDER = 'sent sequence 1, expected 0'

function createBatch(baseSequence: number, { producerId = 7, producerEpoch = 0 } = {}) {
  const records = [{ timestampMs: 0, key: null, value: null }]
  return { topic: 't', index: 0, records: encodeBatch({ records, producerId, producerEpoch, baseSequence }) }
}

function rejectFirstBatch() {
  const clock = new ManualClock()
  const rejectedBatches = new RejectedFirstBatches(clock)
  rejectedBatches.add(createBatch(0))
  return { clock, rejectedBatches }
}

describe('RejectedFirstBatches', () => {
  it.each([
    ['producer', createBatch(1, { producerId: 8 })],
    ['epoch', createBatch(1, { producerEpoch: 1 })],
    ['topic', { ...createBatch(1), topic: 'u' }],
    ['partition', { ...createBatch(1), index: 1 }],
  ])('accepts a batch of another %s', (_name, batch) => {
    const { rejectedBatches } = rejectFirstBatch()
    expect(() => rejectedBatches.check(batch, NO_PRODUCERS)).not.toThrow()
    expect(() => rejectedBatches.check(createBatch(1), NO_PRODUCERS)).toThrow(OUT_OF_ORDER)
  })

  it('accepts a later batch if another leader has appended the first batch', () => {
    const { rejectedBatches } = rejectFirstBatch()
    expect(() => rejectedBatches.check(createBatch(1), { has: () => true })).not.toThrow()
  })

  it('forgets a batch after its retry', () => {
    const { rejectedBatches } = rejectFirstBatch()
    rejectedBatches.check(createBatch(0), NO_PRODUCERS)
    expect(() => rejectedBatches.check(createBatch(1), NO_PRODUCERS)).not.toThrow()
  })

  it('forgets a batch that is never retried', () => {
    const { clock, rejectedBatches } = rejectFirstBatch()
    clock.advance(REJECTED_FIRST_BATCH_TTL_MS - 1)
    expect(() => rejectedBatches.check(createBatch(1), NO_PRODUCERS)).toThrow(OUT_OF_ORDER)
    clock.advance(1)
    expect(() => rejectedBatches.check(createBatch(1), NO_PRODUCERS)).not.toThrow()
  })

  it('forgets the oldest batch at the limit', () => {
    const { rejectedBatches } = rejectFirstBatch()
    for (let index = 1; index <= MAX_REJECTED_FIRST_BATCHES; index += 1)
      rejectedBatches.add({ ...createBatch(0), index })
    expect(() => rejectedBatches.check(createBatch(1), NO_PRODUCERS)).not.toThrow()
    expect(() => rejectedBatches.check({ ...createBatch(1), index: 1 }, NO_PRODUCERS)).toThrow(OUT_OF_ORDER)
  })
})
