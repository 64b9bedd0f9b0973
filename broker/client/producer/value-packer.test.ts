import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { encodeBatch, finishBatch } from '../../protocol/record-batch-records.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { ValuePacker } from './value-packer.ts'

it.each(listSeeds(20))('gives the bytes of the general encoder, also in reused memory (seed %i)', (seed) => {
  const random = new SeededRandom(seed)
  const batchBytes = 100 + random.below(20_000)
  const packer = new ValuePacker(batchBytes)
  const source = Buffer.from(random.bytes(20_000))
  for (let call = 0; call < 4; call += 1) {
    const ranges = Array.from({ length: random.below(300) }, () => {
      const start = random.below(10_000)
      return { start, end: start + random.below(random.below(30) === 0 ? 10_000 : 70) }
    })
    const timestampMs = 1_700_000_000_000 + call
    const records = ranges.map(({ start, end }) => ({
      key: null,
      value: source.subarray(start, end),
      timestampMs,
    }))
    for (const batch of packer.pack(source, ranges, { partition: null, timestampMs }).batches) {
      const expected = encodeBatch({ records: records.splice(0, batch.recordCount) })
      expect(finishBatch(batch, {}).toString('hex')).toBe(expected.toString('hex'))
      if (batch.recordCount > 1) expect(batch.bytes.length).toBeLessThanOrEqual(batchBytes)
    }
    expect(records).toEqual([])
  }
})
