import { describe, expect, it } from 'vitest'
import { estimateVersions, planSamples, type UnreadRange } from './unread-versions.ts'

const range = (partition: number, from: number, to: number): UnreadRange => ({
  topic: 'payments',
  partition,
  from,
  to,
})

/** Reads the samples of a partition whose records change to version 2 at offset 1,000. */
const readAll = (ranges: readonly UnreadRange[]) =>
  planSamples(ranges).map((sample) => ({ ...sample, version: sample.offset < 1_000 ? 1 : 2 }))

describe('the versions of unread records', () => {
  it('are estimated for each group from shared samples', () => {
    const [slow, fast] = [range(0, 0, 4_000), range(0, 3_000, 4_000)]
    const samples = readAll([slow, fast])
    expect(samples.length).toBeLessThanOrEqual(100)
    const [second, first] = estimateVersions({ ranges: [slow], lagRecords: 4_000 }, samples)
    expect(first?.version).toBe(1)
    expect(Math.abs((first?.records ?? 0) - 1_000)).toBeLessThan(50)
    expect((first?.records ?? 0) + (second?.records ?? 0)).toBe(4_000)
    expect(estimateVersions({ ranges: [fast], lagRecords: 1_000 }, samples)).toEqual([
      { version: 2, records: 1_000 },
    ])
  })

  it('are exact when all unread records are sampled', () => {
    const ranges = [range(0, 998, 1_004), range(1, 5, 6)]
    expect(planSamples(ranges)).toHaveLength(7)
    expect(estimateVersions({ ranges, lagRecords: 7 }, readAll(ranges))).toEqual([
      { version: 2, records: 4 },
      { version: 1, records: 3 },
    ])
  })

  it('are extrapolated to partitions without samples', () => {
    const ranges = Array.from({ length: 500 }, (_, partition) => range(partition, 2_000, 2_010))
    const samples = readAll(ranges)
    expect(new Set(samples.map(({ partition }) => partition)).size).toBeLessThan(500)
    expect(estimateVersions({ ranges, lagRecords: 5_000 }, samples)).toEqual([{ version: 2, records: 5_000 }])
  })

  it('are empty if no record uses the subject', () => {
    const ranges = [range(0, 0, 10)]
    const samples = planSamples(ranges).map((sample) => ({ ...sample, version: null }))
    expect(estimateVersions({ ranges, lagRecords: 10 }, samples)).toEqual([])
    expect(estimateVersions({ ranges: [], lagRecords: 0 }, [])).toEqual([])
  })
})
