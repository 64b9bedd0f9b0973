import { describe, expect, it } from 'vitest'
import { estimateVersions, planSamples, type UnreadRange } from './unread-versions.ts'

const range = (partition: number, startOffset: number, endOffset: number): UnreadRange => ({
  topic: 'payments',
  partition,
  startOffset: startOffset,
  endOffset,
})

/** Returns simulated samples. Records below offset 1,000 use schema version 1, and all later records use version 2. */
const simulateSamples = (ranges: readonly UnreadRange[]) =>
  planSamples(ranges).map((sample) => ({ ...sample, version: sample.offset < 1_000 ? 1 : 2 }))

describe('the schema versions of unread records', () => {
  it('are estimated for each consumer group from one common set of samples', () => {
    const [slowGroupRange, fastGroupRange] = [range(0, 0, 4_000), range(0, 3_000, 4_000)]
    const samples = simulateSamples([slowGroupRange, fastGroupRange])
    expect(samples.length).toBeLessThanOrEqual(100)
    const [v2Estimate, v1Estimate] = estimateVersions(
      { ranges: [slowGroupRange], lagRecords: 4_000 },
      samples,
    )
    expect(v1Estimate?.version).toBe(1)
    expect(Math.abs((v1Estimate?.records ?? 0) - 1_000)).toBeLessThan(50)
    expect((v1Estimate?.records ?? 0) + (v2Estimate?.records ?? 0)).toBe(4_000)
    expect(estimateVersions({ ranges: [fastGroupRange], lagRecords: 1_000 }, samples)).toEqual([
      { version: 2, records: 1_000 },
    ])
  })

  it('are exact when all unread records are sampled', () => {
    const ranges = [range(0, 998, 1_004), range(1, 5, 6)]
    expect(planSamples(ranges)).toHaveLength(7)
    expect(estimateVersions({ ranges, lagRecords: 7 }, simulateSamples(ranges))).toEqual([
      { version: 2, records: 4 },
      { version: 1, records: 3 },
    ])
  })

  it('are extrapolated to partitions without samples', () => {
    const ranges = Array.from({ length: 500 }, (_, partition) => range(partition, 2_000, 2_010))
    const samples = simulateSamples(ranges)
    expect(new Set(samples.map(({ partition }) => partition)).size).toBeLessThan(500)
    expect(estimateVersions({ ranges, lagRecords: 5_000 }, samples)).toEqual([{ version: 2, records: 5_000 }])
  })

  it('are an empty list if no record uses a schema of the subject', () => {
    const ranges = [range(0, 0, 10)]
    const samples = planSamples(ranges).map((sample) => ({ ...sample, version: null }))
    expect(estimateVersions({ ranges, lagRecords: 10 }, samples)).toEqual([])
    expect(estimateVersions({ ranges: [], lagRecords: 0 }, [])).toEqual([])
  })
})
