import { describe, expect, it, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { KafkaError } from '#broker/protocol'
import type { RangeInput } from '#contract/kafka/messages'
import { createFakeClient as createScanClient } from '../../testing/scan-fixture.ts'
import { estimateHistogram } from './histogram.ts'

/** Returns a fake client for one topic. Each record has only a timestamp. */
function createFakeClient(
  timestampsByPartition: readonly (readonly number[])[],
): Parameters<typeof estimateHistogram>[0] {
  return {
    ...createScanClient(timestampsByPartition.map((timestamps) => ({ timestamps }))),
    metadata: async () =>
      ({
        topics: new Map([
          [
            't',
            {
              name: 't',
              error: null,
              partitions: timestampsByPartition.map((_, partition) => ({ partition, leaderId: 1 })),
            },
          ],
        ]),
      }) as never, // the cast is safe, because the histogram uses only these fields
    admin: {
      describeConfigs: async () => [],
      listGroupOffsets: async () => [],
      listOffsets: async (queries) =>
        queries.map(({ topic, partition, timestampMs }) => {
          const timestampsMs = timestampsByPartition[partition] ?? []
          const maxTimestampMs = Math.max(...timestampsMs)
          const foundIndex =
            timestampMs === -3
              ? timestampsMs.indexOf(maxTimestampMs)
              : timestampsMs.findIndex((time) => time >= timestampMs)
          const offset = timestampMs === -2 ? 0 : timestampMs === -1 ? timestampsMs.length : foundIndex
          return {
            topic,
            partition,
            offset,
            timestampMs: timestampsMs[offset] ?? -1,
            leaderEpoch: 0,
            error: null,
          }
        }),
    },
  }
}

const INPUT: RangeInput & { bucketCount: number } = {
  connectionId: 'c' as RangeInput['connectionId'], // any string is a valid id
  topic: 't',
  from: { type: 'earliest' },
  to: { type: 'latest' },
  partitions: [],
  isolation: 'readCommitted',
  bucketCount: 10,
}

const estimate = (partitions: readonly (readonly number[])[], overrides: Partial<RangeInput> = {}) =>
  estimateHistogram(
    createFakeClient(partitions),
    { ...INPUT, ...overrides, topics: ['t'] },
    {
      signal: new AbortController().signal,
      clock: new ManualClock(),
      random: new SeededRandom(1),
    },
  )

const timestampsEvery = (stepMs: number, count: number, startMs = 1_000) =>
  Array.from({ length: count }, (_, index) => startMs + index * stepMs)

describe('the histogram of a topic', () => {
  it('counts the records of all partitions in each bucket', async () => {
    const histogram = await estimate([timestampsEvery(10, 100), timestampsEvery(20, 50)])
    expect(histogram).toMatchObject({ fromMs: 1_000, toMs: 1_991, recordCount: 150 })
    expect(histogram.counts).toEqual([15, 15, 15, 15, 15, 15, 15, 15, 15, 15])
  })

  it('skips the offset lookups for time ranges without records', async () => {
    const client = createFakeClient([[1_000, 100_999], [1_000]])
    const listOffsets = vi.spyOn(client.admin, 'listOffsets')
    const options = {
      signal: new AbortController().signal,
      clock: new ManualClock(),
      random: new SeededRandom(1),
    }
    const { counts } = await estimateHistogram(client, { ...INPUT, topics: ['t'], bucketCount: 100 }, options)
    expect(counts).toEqual([2, ...Array.from({ length: 98 }, () => 0), 1])
    expect(listOffsets.mock.calls.length).toBeLessThan(15)
  })

  it('names the partitions that the counts omit', async () => {
    const client = createFakeClient([[1_000, 2_000], [1_000]])
    const { listOffsets } = client.admin
    const error = new KafkaError('LEADER_NOT_AVAILABLE')
    vi.spyOn(client.admin, 'listOffsets').mockImplementation(async (...args) =>
      (await listOffsets(...args)).map((row) => (row.partition === 1 ? { ...row, offset: -1, error } : row)),
    )
    const options = {
      signal: new AbortController().signal,
      clock: new ManualClock(),
      random: new SeededRandom(1),
    }
    expect(await estimateHistogram(client, { ...INPUT, topics: ['t'] }, options)).toMatchObject({
      recordCount: 2,
      caveats: [{ code: 'unreadable', effect: 'incomplete', topic: 't', partitions: [1] }],
    })
  })

  it('has no buckets if the timestamps are in nanoseconds', async () => {
    expect(await estimate([[1.798e18, 1.799e18]])).toMatchObject({ counts: [], recordCount: 2 })
  })

  it('ends at the current time if only the newest timestamp is in nanoseconds', async () => {
    const { toMs, counts } = await estimate([timestampsEvery(10, 100), [1_000, 1.798e18]])
    expect([toMs, counts.at(-1)]).toEqual([new ManualClock().nowMs() + 1, 1])
  })

  it('includes only records in the requested time range', async () => {
    const histogram = await estimate([timestampsEvery(10, 100)], {
      from: { type: 'timestamp', timestampMs: 1_500 },
      to: { type: 'timestamp', timestampMs: 1_600 },
    })
    expect(histogram).toEqual({
      fromMs: 1_500,
      toMs: 1_600,
      counts: Array.from({ length: 10 }, () => 1),
      edges: [{ partition: 0, offsets: Array.from({ length: 11 }, (_, index) => 50 + index) }],
      recordCount: 10,
      caveats: [],
    })
  })

  it('shortens the time range if most buckets would be empty', async () => {
    const histogram = await estimate([timestampsEvery(10, 1_000)], { from: { type: 'offset', offset: 990 } })
    expect(histogram.recordCount).toBe(10)
    expect(histogram.counts.filter((count) => count > 0).length).toBeGreaterThan(5)
  })

  it('extrapolates from a sample if the topic has many partitions', async () => {
    const histogram = await estimate(Array.from({ length: 100 }, () => timestampsEvery(10, 100)))
    expect(histogram.recordCount).toBe(10_000)
    expect(histogram.counts.reduce((sum, count) => sum + count, 0)).toBe(10_000)
  })

  it.each([1, 2, 3])(
    'stays flat and is marked if a tenth of the timestamps are out of order, seed %i',
    async (seed) => {
      const random = new SeededRandom(seed)
      const spanMs = 86_400_000
      const disturb = (timeMs: number) => {
        if (random.below(10) > 0) return timeMs
        return seed === 1
          ? random.below(spanMs)
          : Math.min(spanMs, Math.max(0, timeMs + ((random.below(spanMs) - spanMs / 2) >> 1)))
      }
      const { counts, isSampled } = await estimate(
        [0, 1].map(() => timestampsEvery(spanMs / 5_000, 5_000).map(disturb)),
      )
      expect(isSampled).toBe(true)
      for (const count of counts) expect(Math.abs(count - 1_000)).toBeLessThan(200)
    },
  )

  it('returns no buckets for a topic without records', async () => {
    await expect(estimate([[], []])).resolves.toMatchObject({ counts: [], recordCount: 0 })
  })
})
