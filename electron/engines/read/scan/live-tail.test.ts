/** Tests live tails with simulated partitions and a manual clock. */
import { setImmediate as nextEventLoopTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { KafkaError } from '#broker/protocol'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import type { ScanInput } from '#contract/kafka/messages'
import { createFakeClient, DEFAULT_SCAN_INPUT, type FakePartition } from '../../../testing/scan-fixture.ts'
import { scan } from './scan.ts'

const random = new SeededRandom(3)

it('a live tail starts at the given offsets', async () => {
  const abortController = new AbortController()
  const ranges = [{ partition: 0, from: 3, to: Number.MAX_SAFE_INTEGER }]
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' }, ranges }
  const timestamps = [0, 10, 20, 30, 40, 50, 60]
  const client = createFakeClient([{ timestamps }])
  const recordIds: string[] = []
  for await (const event of scan({
    client,
    input,
    clock: new ManualClock(),
    random,
    signal: abortController.signal,
  })) {
    if (event.type !== 'records') continue
    recordIds.push(...event.records.map(({ partition, offset }) => `${partition}@${offset}`))
    abortController.abort()
  }
  expect(recordIds).toEqual(['0@3', '0@4', '0@5', '0@6'])
})

it('a live tail reports the error of a partition until the partition can be read again', async () => {
  const partition: FakePartition = { timestamps: [0, 10], error: new KafkaError('NOT_LEADER_OR_FOLLOWER') }
  const fakeClient = createFakeClient([partition])
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) => {
    await nextEventLoopTurn() // yields to the event loop, as a real fetch does
    return fakeClient.fetchBatches(query)
  }
  const client = { ...fakeClient, fetchBatches }
  const abortController = new AbortController()
  const clock = new ManualClock()
  const errors: (string | null | undefined)[] = []
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' } }
  const whenScanEnds = (async () => {
    for await (const event of scan({ client, input, clock, random, signal: abortController.signal }))
      if (event.type === 'progress') errors.push(event.partitions[0]?.error)
  })()
  for (let turn = 0; turn < 700; turn += 1) {
    if (turn === 500) delete partition.error
    await nextEventLoopTurn()
    clock.advance(10)
  }
  abortController.abort()
  await whenScanEnds
  expect(errors).toContainEqual(expect.any(String))
  expect(errors.at(-1)).toBeNull()
})

it('a live tail starts with the newest records of all partitions, sorted by time', async () => {
  const partitions = [0, 1, 2].map((partitionIndex) => ({
    timestamps: Array.from({ length: 40 }, (_, offset) => partitionIndex + offset * 3),
    leaderId: partitionIndex + 1,
  }))
  const fakeClient = createFakeClient(partitions)
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) => {
    for (let turn = 0; turn < query.broker * 9; turn += 1) await nextEventLoopTurn() // each broker responds after a different delay
    return fakeClient.fetchBatches(query)
  }
  const abortController = new AbortController()
  const clock = new ManualClock()
  const timestampsMs: (number | string)[] = []
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' } }
  const whenScanEnds = (async () => {
    const options = {
      client: { ...fakeClient, fetchBatches },
      input,
      clock,
      random,
      signal: abortController.signal,
    }
    for await (const event of scan(options))
      if (event.type === 'records') timestampsMs.push(...event.records.map(({ timestampMs }) => timestampMs))
  })()
  for (let turn = 0; turn < 200; turn += 1) {
    await nextEventLoopTurn()
    if (turn % 10 === 0) clock.advance(10)
  }
  abortController.abort()
  await whenScanEnds
  expect(timestampsMs).toHaveLength(3 * 17)
  expect(timestampsMs).toEqual([...timestampsMs].sort((a, b) => Number(a) - Number(b)))
})

it('a live tail reads only new records from a partition that initially had no leader', async () => {
  const leaderlessPartition = { timestamps: [0, 10, 20], leaderId: -1 }
  const fakeClient = createFakeClient([{ timestamps: [5] }, leaderlessPartition])
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) => {
    await nextEventLoopTurn() // yields to the event loop, as a real fetch does
    return fakeClient.fetchBatches(query)
  }
  const abortController = new AbortController()
  const clock = new ManualClock()
  clock.advance(1_000)
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' } }
  const recordValues: string[] = []
  const errors: (string | null | undefined)[] = []
  const whenScanEnds = (async () => {
    const options = {
      client: { ...fakeClient, fetchBatches },
      input,
      clock,
      random,
      signal: abortController.signal,
    }
    for await (const event of scan(options)) {
      if (event.type === 'records') recordValues.push(...event.records.map(({ value }) => value.text))
      if (event.type === 'progress')
        errors.push(event.partitions.find(({ partition }) => partition === 1)?.error)
    }
  })()
  for (let turn = 0; turn < 2_000; turn += 1) {
    if (turn === 200) {
      leaderlessPartition.leaderId = 1
      leaderlessPartition.timestamps.push(clock.nowMs(), clock.nowMs())
    }
    await nextEventLoopTurn()
    clock.advance(10)
  }
  abortController.abort()
  await whenScanEnds
  expect(recordValues).toEqual(['0@0', '1@3', '1@4'])
  expect(errors[0]).toEqual(expect.any(String))
  expect(errors.at(-1)).toBeNull()
})

it('a live tail that is far behind reports the current end offset', async () => {
  const timestamps: number[] = []
  const fakeClient = createFakeClient([{ timestamps }])
  const appendRecords = (count: number) => {
    for (let index = 0; index < count; index += 1) timestamps.push(timestamps.length)
  }
  // One response contains all records, so the live tail does not need another fetch for a long time.
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) => {
    await nextEventLoopTurn()
    const responses = await fakeClient.fetchBatches(query)
    const baseOffset = query.partitions[0]?.fetchOffset ?? 0
    const records = timestamps
      .slice(baseOffset)
      .map((timestampMs) => ({ key: null, value: null, timestampMs }))
    if (records.length === 0) return responses
    return responses.map((response) => ({ ...response, records: encodeBatch({ records, baseOffset }) }))
  }
  const client = { ...fakeClient, fetchBatches }
  const clock = new ManualClock()
  const ranges = [{ partition: 0, from: 0, to: Number.MAX_SAFE_INTEGER }]
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' }, ranges, limit: 2_000 }
  appendRecords(40_000)
  let rowCount = 0
  let lastReportedEndOffset = 0
  for await (const event of scan({ client, input, clock, random, signal: new AbortController().signal })) {
    if (event.type === 'progress') lastReportedEndOffset = event.partitions[0]?.toOffset ?? 0
    if (event.type !== 'records') continue
    rowCount += event.records.length
    if (rowCount === 20_000) break
    if (rowCount <= 10_000) appendRecords(1_000)
    clock.advance(300)
  }
  expect(lastReportedEndOffset).toBe(50_000)
})

it('a live tail does not report an error for a partition that the topic no longer has', async () => {
  const partitions: FakePartition[] = [{ timestamps: [0] }, { timestamps: [0] }]
  const fakeClient = createFakeClient(partitions)
  const fetchBatches: typeof fakeClient.fetchBatches = async (query) => {
    await nextEventLoopTurn() // yields to the event loop, as a real fetch does
    return fakeClient.fetchBatches(query)
  }
  const client = { ...fakeClient, fetchBatches }
  const abortController = new AbortController()
  const clock = new ManualClock()
  const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' } }
  let latestErrors: readonly (string | null)[] = []
  const scanTask = (async () => {
    for await (const event of scan({ client, input, clock, random, signal: abortController.signal }))
      if (event.type === 'progress') latestErrors = event.partitions.map(({ error }) => error)
  })()
  for (let turn = 0; turn < 300; turn += 1) {
    if (turn === 20) partitions.pop()
    await nextEventLoopTurn()
    clock.advance(50)
  }
  abortController.abort()
  await scanTask
  expect(latestErrors).toEqual([null, null])
})
