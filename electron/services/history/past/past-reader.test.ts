/** Recovers generated days from logs that are larger than the budget, and compares each lag with the truth. */
import { expect, it, vi } from 'vitest'
import { HOUR_MS, MINUTE_MS } from '#broker/base/units'
import { writeBaseOffset } from '#broker/protocol/record-batch'
import { OFFSETS_TOPIC } from '#broker/server/group/offsets-topic'
import { listSeeds } from '#broker/testing/case-counts'
import { Dice } from '#broker/testing/simulation/world/dice'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { ClusterView } from '../../../engines/cluster/view/cluster-view.ts'
import { createNight, NIGHT, type NightOptions, RECORD_MS } from '../../../testing/past/night.ts'
import { recoverGroup } from '../../../testing/past/recover-group.ts'

vi.setConfig({ testTimeout: scaleTimeout(30_000) })

const NOW_MS = 1_800_000_000_000
const MAY_READ = 1 << 3
const PLAIN = {
  partitionCount: 2,
  noiseBytes: 1_000,
  hasTransactions: false,
  commitsOnlyChanges: false,
  resumes: false,
}

async function recover(
  seed: number,
  options: NightOptions,
  { compactedUntilMs = 0, operations = MAY_READ, leadMs = 0, maxFetchBytes = Infinity } = {},
) {
  const night = createNight(seed, NOW_MS, options)
  let endOffset = 0
  const log = night.batches
    .map((batch) => ({ ...batch, offset: (endOffset += batch.count) - batch.count }))
    .filter(({ timeMs }, index) => timeMs >= compactedUntilMs || index % 500 === 0)
  const end = night.endAt(NOW_MS)
  const cost = { sizeBytes: 0, requestCount: 0 }
  const lookUp = ({ topic, timestampMs }: { topic: string; timestampMs: number }) => {
    if (topic === OFFSETS_TOPIC) {
      const batch = log.find(({ timeMs }) => timeMs >= timestampMs)
      return {
        offset: timestampMs < 0 ? (timestampMs === -1 ? endOffset : 0) : (batch?.offset ?? -1),
        timestampMs: batch?.timeMs,
      }
    }
    const offset = Math.max(0, night.endAt(timestampMs - leadMs))
    return { offset: offset < end ? offset : -1, timestampMs: night.startMs + leadMs + offset * RECORD_MS }
  }
  const topic = { error: null, authorizedOperations: operations, partitions: [{ partition: 0, leaderId: 1 }] }
  const client = {
    link: {},
    metadata: async () => ({ topics: new Map([[OFFSETS_TOPIC, topic]]) }),
    admin: {
      listOffsets: async (queries: { topic: string; timestampMs: number }[]) =>
        queries.map((query) => (cost.requestCount++, { ...query, ...lookUp(query), error: null })),
    },
    fetchBatches: async ({ partitions: [place], maxBytes }: Parameters<ClusterView['fetchBatches']>[0]) => {
      const index = log.findIndex(({ offset, count }) => offset + count > (place?.fetchOffset ?? 0))
      const parts: Buffer[] = []
      let sizeBytes = 0
      for (const { encode, offset } of log.slice(index)) {
        if (sizeBytes >= maxBytes) break
        const bytes = encode()
        writeBaseOffset(bytes, 0, offset)
        parts.push(bytes)
        sizeBytes += bytes.length
      }
      const records = Buffer.concat(parts).subarray(0, Math.min(maxBytes, maxFetchBytes))
      cost.sizeBytes += records.length
      return [{ error: null, records }]
    },
  }
  const partitions = Array.from({ length: options.partitionCount }, (_, partition) => ({
    topic: NIGHT.topic,
    partition,
    lagRecords: end - night.offset,
  }))
  const result = await recoverGroup(client as unknown as ClusterView, {
    timeMs: NOW_MS,
    endOffsets: new Map(partitions.map(({ partition }) => [`${NIGHT.topic}/${partition}`, end])),
    groups: [{ groupId: NIGHT.groupId, state: 'Empty', members: [], partitions }],
  })
  return { ...result, ...cost, night }
}

it.each(listSeeds(3))('recovers a day, with its standstill, within the budget (seed %i)', async (seed) => {
  const dice = new Dice(seed)
  const { lags, night, sizeBytes } = await recover(seed, {
    partitionCount: dice.pick([1, 3]),
    noiseBytes: dice.pick([0, 500, 4_000]),
    hasTransactions: seed % 2 === 0,
    commitsOnlyChanges: dice.chance(0.5),
    resumes: seed % 3 === 0,
  })
  expect(sizeBytes).toBeLessThan(4_000_000)
  const isWrong = ({ timeMs, lagRecords }: (typeof lags)[number]) =>
    Math.abs((lagRecords ?? Number.NaN) - night.lagAt(timeMs)) > 0.021 * night.lagAt(timeMs)
  expect(lags.filter(isWrong)).toEqual([])
  const timesMs = [night.startMs, ...lags.map(({ timeMs }) => timeMs), NOW_MS]
  expect(Math.max(...timesMs.map((timeMs, index) => timeMs - (timesMs[index - 1] ?? timeMs)))).toBeLessThan(
    2 * HOUR_MS,
  )
  expect(Math.min(...timesMs.map((timeMs) => Math.abs(timeMs - night.stopMs)))).toBeLessThan(16 * MINUTE_MS)
})

it('gives no line for a compacted part, although some of its commits are left', async () => {
  const compactedUntilMs = NOW_MS - 20 * MINUTE_MS
  const { lags } = await recover(1, PLAIN, { compactedUntilMs })
  expect(lags[0]?.timeMs).toBeGreaterThanOrEqual(compactedUntilMs)
})

it('gives no line if the timestamps of the topic are in the future', async () => {
  expect((await recover(1, PLAIN, { leadMs: HOUR_MS })).lags).toEqual([])
})

it('reports a group as unread only if the end of the log could not be read', async () => {
  expect((await recover(1, PLAIN)).isUnread).toBe(false)
  expect(await recover(1, PLAIN, { maxFetchBytes: 2_000 })).toMatchObject({ isUnread: true, lags: [] })
})

it('sends no request that would be denied', async () => {
  expect(await recover(1, PLAIN, { operations: 1 << 8 })).toMatchObject({
    problem: expect.stringContaining('Read permission'),
    sizeBytes: 0,
    requestCount: 0,
  })
})
