/** Budgets of bytes, requests and virtual time on a link with 80 ms and 50 Mbit/s. They do not depend on the machine's speed. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { crc32 } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { delay, ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { partitionForKey } from '#broker/client'
import type { ScanEvent, ScanInput, TopicsScan } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { createSearchFilter } from '#contract/types/record-filter'
import { SEARCH_BUDGET } from '#contract/types/search-plan'
import type { ClusterAddress } from '../../electron/engines/cluster/view/cluster-access.ts'
import { scan } from '../../electron/engines/read/scan/scan.ts'
import { openScanSource } from '../../electron/engines/read/scan/scan-source.ts'
import { trace } from '../../electron/services/flow/trace.ts'
import { ChangingCluster } from '../../electron/testing/changing-cluster.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { createSimulatedClient } from '../../electron/testing/simulated-log.ts'

type Progress = Extract<ScanEvent, { type: 'progress' }>

const SMALL = { value: Buffer.from('{"orderId":"order-77"}') }

describe('a search', () => {
  interface Shape {
    readonly partitionCount: number
    readonly offsetCount: number
    readonly batchRecords: number
    readonly valueBytes: number
  }

  /** The record is in partition 7, five of seven days old. Keys are in their partitions, and numbers rise. */
  async function search(
    shape: Shape,
    {
      by,
      endsAtHit,
      hasRival = false,
    }: { readonly by: 'key' | 'number'; readonly endsAtHit: boolean; readonly hasRival?: boolean },
  ) {
    const { partitionCount, offsetCount, batchRecords, valueBytes } = shape
    const clock = new ManualClock()
    let freeAtMs = 0
    const transfer = (sizeBytes: number) => {
      freeAtMs = Math.max(clock.monotonicMs() + 80, freeAtMs) + sizeBytes / 6_250
      return delay(clock, freeAtMs - clock.monotonicMs())
    }
    const idsAt = (partition: number, offset: number) => {
      const index = offset * partitionCount + partition
      for (let nonce = 0; ; nonce += 1) {
        const key = `c-${1e10 + crc32(`${index} ${nonce}`)}`
        if (partitionForKey(Buffer.from(key), partitionCount) === partition)
          return { key, number: String(4e8 + index) }
      }
    }
    const partitions = Array.from({ length: partitionCount }, (_, partition) => ({
      recordCount: offsetCount,
      batchRecords,
      findOffset: (timeMs: number) => (timeMs - 1e12 < offsetCount ? Math.max(0, timeMs - 1e12) : -1),
      recordAt: (offset: number) => {
        const { key, number } = idsAt(partition, offset)
        return {
          key: Buffer.from(key),
          value: Buffer.from(`{"no":${number}}`.padEnd(valueBytes)),
          timestampMs: 1e12 + offset,
        }
      },
    }))
    const { client, counts } = createSimulatedClient('t', partitions, { transfer, lacksMaxTimestamp: true })
    const filters = [createSearchFilter(idsAt(7, Math.floor((offsetCount * 2) / 7))[by])]
    const input: ScanInput = { ...DEFAULT_SCAN_INPUT, order: 'newest', likelyFirst: {}, filters }
    const address = { linkId: 'far' } as ClusterAddress
    const advance = async () => {
      for (let turn = 0; turn < 6; turn += 1) await nextTurn()
      clock.advance(5)
    }
    const controller = new AbortController()
    const options = { clock, random: new SeededRandom(1), isRemote: true, signal: controller.signal }
    if (hasRival) {
      const rival = createSimulatedClient('t', partitions, { transfer, lacksMaxTimestamp: true }).client
      const rivalInput = { ...input, likelyFirst: undefined }
      const rivalSource = openScanSource(rival, { address, input: rivalInput, clock })
      const events = scan({ ...options, ...rivalSource, input: rivalInput })
      void (async () => {
        while ((await events.next()).done !== true);
      })()
      // By then, the rival has queued a fetch for each partition.
      const untilMs = clock.monotonicMs() + 4_000
      while (clock.monotonicMs() < untilMs) await advance()
    }
    const startMs = clock.monotonicMs()
    const source = openScanSource(client, { address, input, clock })
    const result = { hitMs: Number.POSITIVE_INFINITY, plannedMs: 0, scannedBytes: 0, isDone: false }
    const whenDone = (async () => {
      for await (const event of scan({ ...options, ...source, input })) {
        result.plannedMs ||= clock.monotonicMs() - startMs
        if (event.type === 'progress') result.scannedBytes = event.scannedBytes
        if (event.type === 'records') result.hitMs = clock.monotonicMs() - startMs
        if (event.type === 'records' && endsAtHit) return
      }
    })().finally(() => (result.isDone = true))
    while (!result.isDone) await advance()
    controller.abort()
    await whenDone
    return { ...result, ...counts }
  }

  it('finds a pasted key in 2 GB after one partition', async () => {
    const shape = { partitionCount: 48, offsetCount: 4_200, batchRecords: 25, valueBytes: 10_000 }
    const { hitMs, fetchedBytes } = await search(shape, { by: 'key', endsAtHit: true })
    expect(fetchedBytes).toBeLessThan(48e6)
    expect(hitMs).toBeLessThan(10_000)
  })

  it('takes the link from an earlier search of another connection', async () => {
    const shape = { partitionCount: 48, offsetCount: 4_200, batchRecords: 25, valueBytes: 10_000 }
    const { hitMs, plannedMs } = await search(shape, { by: 'key', endsAtHit: true, hasRival: true })
    // This link has one queue without a limit, so each request of the plan waits for all that the rival has asked for.
    expect(hitMs - plannedMs).toBeLessThan(10_000)
  })

  it.for([4, 195])('fetches little twice in 17 MB, in batches of %i kB', async (batchRecords) => {
    const shape = { partitionCount: 12, offsetCount: 1_400, batchRecords, valueBytes: 980 }
    const { hitMs, scannedBytes, fetchedBytes } = await search(shape, { by: 'number', endsAtHit: false })
    expect(scannedBytes).toBeGreaterThan(16.8e6)
    expect(fetchedBytes).toBeLessThan(19e6)
    expect(hitMs).toBeLessThan(2_000)
  })
})

it('a search of two large topics finds an old rising id in one of them early', async () => {
  const cluster = new ChangingCluster()
  const value = Buffer.alloc(2_000, 'x')
  for (const topic of ['busy', 'quiet']) cluster.create(topic, 1)
  const logOf = (topic: string) => cluster.topics.get(topic)?.logs[0] ?? expect.unreachable()
  for (let count = 0; count < 120; count += 1)
    for (const topic of ['busy', 'quiet']) cluster.write(logOf(topic), 100, { value })
  const filters = [createSearchFilter(cluster.list('quiet')[2_050]?.id ?? '')]
  const topics = [{ topic: 'busy' }, { topic: 'quiet' }]
  const { state, stop } = watch(cluster, { topics, filters, order: 'newest', likelyFirst: {} })
  await cluster.run(20_000, () => state.count > 0)
  await stop()
  // In their order, the search would read 40 of the 48 MB.
  expect(cluster.counts.fetchedBytes).toBeLessThan(12e6)
})

/** Reads in the background. */
function watch(cluster: ChangingCluster, change: Partial<TopicsScan>) {
  const controller = new AbortController()
  const state = {
    count: 0,
    newestMs: 0,
    progress: null as Progress | null,
    notes: new Set<string>(),
    timesMs: [] as number[],
    isDone: false,
  }
  const whenDone = (async () => {
    for await (const event of cluster
      .openServices()
      .messages.scan({ ...DEFAULT_SCAN_INPUT, ...change }, controller)) {
      if (event.type === 'progress') state.progress = event
      if (event.type === 'progress') for (const { message } of event.caveats) state.notes.add(message)
      if (event.type !== 'records') continue
      state.count += event.records.length
      state.timesMs.push(...event.records.map(({ timestampMs }) => Number(timestampMs)))
      state.newestMs = Math.max(
        state.newestMs,
        ...event.records.map(({ timestampMs }) => Number(timestampMs)),
      )
    }
    state.isDone = true
  })()
  const stop = () => {
    controller.abort()
    return whenDone
  }
  return { state, stop }
}

/** Traces `order-77` in the background. */
function watchTrace(cluster: ChangingCluster, topics: string[], budget = SEARCH_BUDGET) {
  const { records, address } = cluster.openServices()
  const events = trace(
    {
      connectionId: DEFAULT_SCAN_INPUT.connectionId,
      value: 'order-77',
      topics,
      fromMs: null,
      allowsLarge: false,
    },
    {
      client: cluster.client as never, // safe, because no group has offsets
      read: (inputs, signal) => records.readTopics({ ...address, inputs }, { signal }),
      readGroups: async () => ({ groups: [] }) as never,
      readFormats: async () => AUTOMATIC_FORMATS,
      budget,
      runtime: { clock: cluster.clock, random: new SeededRandom(1) },
      signal: new AbortController().signal,
    },
  )
  const state = { matchCount: 0, caveatCount: 0, notes: '', waitingFor: '', isDone: false }
  const whenDone = (async () => {
    for await (const event of events) {
      if (event.type === 'matches') state.matchCount += event.records.length
      if (event.type === 'topic') state.caveatCount += event.caveats.length
      if (event.type === 'topic') state.notes += event.caveats.map(({ message }) => message).join(' ')
      if (event.type === 'progress') state.waitingFor = event.waitingFor ?? ''
    }
    state.isDone = true
  })()
  return { state, whenDone }
}

function createTopic(partitionCount: number) {
  const cluster = new ChangingCluster()
  cluster.create('t', partitionCount)
  return { cluster, logs: cluster.topics.get('t')?.logs ?? [] }
}

describe('a live tail of 200 partitions', () => {
  /** Writes one batch to each partition four times a second. */
  async function follow({
    bytesPerSecond,
    seconds,
    skipsAhead,
  }: {
    bytesPerSecond: number
    seconds: number
    skipsAhead: boolean
  }) {
    const { cluster, logs } = createTopic(200)
    const value = Buffer.alloc(Math.floor(bytesPerSecond / 800), 'x')
    const { state, stop } = watch(cluster, { from: { type: 'live' }, skipsAhead })
    await cluster.run(1_000)
    let maxAgeMs = 0
    for (let step = 0; step < 4 * seconds; step += 1) {
      for (const log of logs) cluster.write(log, 1, { value, isNow: true })
      await cluster.run(240)
      if (state.count > 0) maxAgeMs = Math.max(maxAgeMs, cluster.clock.nowMs() - state.newestMs)
    }
    const writtenCount = cluster.list('t').length
    await cluster.run(60_000, () => state.count + (state.progress?.skippedOffsets ?? 0) >= writtenCount)
    await stop()
    return { maxAgeMs, writtenCount, count: state.count, skippedCount: state.progress?.skippedOffsets ?? 0 }
  }

  it('stays within 5 s at twice the speed of the link, and counts what it skips', async () => {
    const { maxAgeMs, writtenCount, count, skippedCount } = await follow({
      bytesPerSecond: 12.5e6,
      seconds: 20,
      skipsAhead: true,
    })
    expect(maxAgeMs).toBeLessThan(5_000)
    expect(count + skippedCount).toBe(writtenCount)
    expect(count / writtenCount).toBeGreaterThan(0.35)
  })

  it.for([
    ['while the link keeps up', { bytesPerSecond: 5e6, seconds: 10, skipsAhead: true }],
    ['after a burst', { bytesPerSecond: 40e6, seconds: 1, skipsAhead: true }],
    ['for a command', { bytesPerSecond: 12.5e6, seconds: 8, skipsAhead: false }],
  ] as const)('skips nothing %s', async ([, load]) => {
    const { writtenCount, count } = await follow(load)
    expect(count).toBe(writtenCount)
  })
})

describe('with a broker that does not answer', () => {
  function createSickTopic() {
    const { cluster, logs } = createTopic(3)
    for (const log of logs) cluster.write(log, 10, SMALL)
    return { cluster, logs, brokerId: logs[1]?.leaderId ?? 0 }
  }
  const SEARCH = { filters: [createSearchFilter('order-77')] }

  it.for([
    ['before the plan', 0],
    ['after the plan', 140],
  ] as const)('a search has the other partitions first, if it fails %s', async ([, afterMs]) => {
    for (const comesBack of [true, false]) {
      const { cluster, brokerId } = createSickTopic()
      const { state } = watch(cluster, SEARCH)
      await cluster.run(afterMs)
      cluster.downBrokers.add(brokerId)
      await cluster.run(5_000)
      expect(state).toMatchObject({
        count: 20,
        progress: { waitingFor: expect.stringContaining('partition 1 of t') },
      })
      if (comesBack) cluster.downBrokers.clear()
      else cluster.clock.advance(120_000)
      await cluster.run(10_000, () => state.isDone)
      const caveats = comesBack
        ? []
        : [{ code: 'unreadable', message: expect.stringMatching(/^Partition 1 /) }]
      expect(state).toMatchObject({ isDone: true, count: comesBack ? 30 : 20, progress: { caveats } })
    }
  })

  it('a search that reaches its limit meanwhile names the partition', async () => {
    const { cluster, brokerId } = createSickTopic()
    cluster.downBrokers.add(brokerId)
    const { state } = watch(cluster, { ...SEARCH, limit: 5 })
    await cluster.run(5_000)
    expect(state).toMatchObject({ isDone: true, count: 5, progress: { caveats: [{ code: 'unreadable' }] } })
  })

  it('a tail says that it waits, and reports no gap', async () => {
    const { cluster, logs, brokerId } = createSickTopic()
    const { state, stop } = watch(cluster, { from: { type: 'live' } })
    await cluster.run(1_000)
    cluster.downBrokers.add(brokerId)
    for (const log of logs) cluster.write(log, 1, SMALL)
    await cluster.run(2_000)
    expect(state.progress?.waitingFor).toBeUndefined()
    await cluster.run(4_000)
    expect(state.progress?.waitingFor).toContain('partition 1 of t')
    cluster.downBrokers.clear()
    await cluster.run(3_000)
    await stop()
    expect(state).toMatchObject({ count: 33, notes: new Set() })
  })
})

describe('after an outage during the fetches', () => {
  /** The partitions wait for different times between their attempts, so the length decides which one is back first. */
  const OUTAGES_MS = Array.from({ length: 12 }, (_, index) => 16_000 + 340 * index)

  function createMixedTopic() {
    const { cluster, logs } = createTopic(3)
    for (let round = 0; round < 5; round += 1) for (const log of logs) cluster.write(log, 2, SMALL)
    return cluster
  }

  /** The brokers fail one after the other, and come back together. */
  async function interrupt(cluster: ChangingCluster, brokerIds: number[], durationMs: number) {
    const { client } = cluster
    const fetchBatches = client.fetchBatches.bind(client)
    let hasFetched = false
    client.fetchBatches = async (query) => {
      if (!hasFetched) for (const id of brokerIds) cluster.downBrokers.add(id)
      hasFetched = true
      await delay(cluster.clock, 130 * query.broker)
      return fetchBatches(query)
    }
    await cluster.run(durationMs)
    cluster.downBrokers.clear()
  }

  it.for(OUTAGES_MS)('a search keeps its order if the link was away for %i ms', async (durationMs) => {
    const cluster = createMixedTopic()
    const { state } = watch(cluster, { filters: [createSearchFilter('order-77')], order: 'oldest' })
    await interrupt(cluster, [0, 1, 2], durationMs)
    await cluster.run(10_000, () => state.isDone)
    const timesMs = cluster.list('t').map(({ timestampMs }) => timestampMs)
    expect(state.timesMs).toEqual(timesMs.toSorted((a, b) => a - b))
  })

  it.for(OUTAGES_MS)('a trace has all matches if the link was away for %i ms', async (durationMs) => {
    const cluster = createMixedTopic()
    const { state } = watchTrace(cluster, ['t'])
    await interrupt(cluster, [0, 1, 2], durationMs)
    await cluster.run(10_000, () => state.isDone)
    expect(state).toMatchObject({ isDone: true, matchCount: 30, caveatCount: 0 })
  })

  function createLargeTopic() {
    const { cluster, logs } = createTopic(3)
    const value = Buffer.alloc(20_000, 'x')
    for (let round = 0; round < 60; round += 1) for (const log of logs) cluster.write(log, 50, { value })
    return cluster
  }

  it('a trace says that it waits, also between its rounds', async () => {
    const cluster = createLargeTopic()
    const { state } = watchTrace(cluster, ['t'])
    const whenBack = interrupt(cluster, [1], 30_000)
    const notes = new Set<string>()
    for (await delay(cluster.clock, 2_000); cluster.downBrokers.size > 0; await nextTurn())
      notes.add(state.waitingFor)
    await whenBack
    await cluster.run(30_000, () => state.isDone)
    expect([...notes]).toEqual([expect.stringContaining('partition 1 of t')])
    expect(state).toMatchObject({ isDone: true, caveatCount: 0, waitingFor: '' })
  })

  it.for([0, 50, 100, 150, 200, 250, 300])(
    'a trace says that it waits if the whole link drops after %i ms',
    async (afterMs) => {
      const cluster = createLargeTopic()
      const { state } = watchTrace(cluster, ['t'])
      await cluster.run(afterMs)
      for (const id of [0, 1, 2]) cluster.downBrokers.add(id)
      await cluster.run(7_000)
      expect(state.waitingFor).toContain('Waiting')
      cluster.downBrokers.clear()
      await cluster.run(60_000, () => state.isDone)
      expect(state).toMatchObject({ isDone: true, caveatCount: 0, waitingFor: '' })
    },
  )

  it('a trace that spends its budget meanwhile names the partition', async () => {
    const cluster = createLargeTopic()
    const { state } = watchTrace(cluster, ['t'], { ...SEARCH_BUDGET, durationMs: 6_000 })
    await interrupt(cluster, [1], 30_000)
    expect(state.notes).toMatch(/^Partition 1 was not read to its end.* has not read [\d,]+ records of 9,000/)
  })

  it.for([
    [40_000, { matchCount: 30, caveatCount: 0 }],
    [100_000, { matchCount: 30, caveatCount: 0 }],
    [160_000, { matchCount: 20, caveatCount: 1 }],
  ] as const)(
    'a trace waits up to two minutes for a broker that is away for %i ms',
    async ([durationMs, expected]) => {
      const cluster = createMixedTopic()
      const { state } = watchTrace(cluster, ['t'])
      await interrupt(cluster, [1], durationMs)
      await cluster.run(10_000, () => state.isDone)
      expect(state).toMatchObject({ isDone: true, ...expected })
    },
  )
})

it('a trace of 1,000 small topics needs few requests, and has the matches of the healthy brokers first', async () => {
  const cluster = new ChangingCluster()
  const topics = Array.from({ length: 1_000 }, (_, index) => `t${index}`)
  for (const [index, topic] of topics.entries()) {
    cluster.create(topic, 1)
    const value = index < 30 ? SMALL.value : Buffer.from('{}')
    for (const log of cluster.topics.get(topic)?.logs ?? []) cluster.write(log, 1, { value })
  }
  cluster.downBrokers.add(0)
  const { state, whenDone } = watchTrace(cluster, topics)
  await cluster.run(2_000)
  expect(state.waitingFor).toContain('A broker does not answer')
  expect(state.matchCount).toBe(
    topics.slice(0, 30).filter((topic) => cluster.topics.get(topic)?.logs[0]?.leaderId !== 0).length,
  )
  cluster.downBrokers.clear()
  await cluster.run(10_000, () => state.isDone)
  await whenDone
  expect(state).toMatchObject({ matchCount: 30, caveatCount: 0, waitingFor: '' })
  expect(cluster.counts.requests).toBeLessThan(45)
})
