/** Tests live tails with simulated partitions and a manual clock. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import type { ScanInput } from '#contract/messages'
import { clientOn, type FakePartition, INPUT } from '../../testing/scan-fixture.ts'
import { scan } from './scan.ts'

const random = new SeededRandom(3)

it('a live tail starts at the given offsets', async () => {
  const abort = new AbortController()
  const ranges = [{ partition: 0, from: 3, to: Number.MAX_SAFE_INTEGER }]
  const input: ScanInput = { ...INPUT, from: { type: 'live' }, ranges }
  const timestamps = [0, 10, 20, 30, 40, 50, 60]
  const client = clientOn([{ timestamps }])
  const found: string[] = []
  for await (const event of scan({ client, input, clock: new ManualClock(), random, signal: abort.signal })) {
    if (event.type !== 'records') continue
    found.push(...event.records.map(({ partition, offset }) => `${partition}@${offset}`))
    abort.abort()
  }
  expect(found).toEqual(['0@3', '0@4', '0@5', '0@6'])
})

it('a live tail reports the error of a partition until the partition can be read again', async () => {
  const partition: FakePartition = { timestamps: [0, 10], error: new KafkaError('NOT_LEADER_OR_FOLLOWER') }
  const source = clientOn([partition])
  const fetchBatches: typeof source.fetchBatches = async (query) => {
    await nextTurn() // yields to the event loop, as a real fetch does
    return source.fetchBatches(query)
  }
  const client = { ...source, fetchBatches }
  const abort = new AbortController()
  const clock = new ManualClock()
  const errors: (string | null | undefined)[] = []
  const input: ScanInput = { ...INPUT, from: { type: 'live' } }
  const reading = (async () => {
    for await (const event of scan({ client, input, clock, random, signal: abort.signal }))
      if (event.type === 'progress') errors.push(event.partitions[0]?.error)
  })()
  for (let turn = 0; turn < 400; turn += 1) {
    if (turn === 200) delete partition.error
    await nextTurn()
    clock.advance(10)
  }
  abort.abort()
  await reading
  expect(errors).toContainEqual(expect.any(String))
  expect(errors.at(-1)).toBeNull()
})

it('a live tail starts with the newest records of all partitions, sorted by time', async () => {
  const partitions = [0, 1, 2].map((first) => ({
    timestamps: Array.from({ length: 40 }, (_, at) => first + at * 3),
    leaderId: first + 1,
  }))
  const source = clientOn(partitions)
  const fetchBatches: typeof source.fetchBatches = async (query) => {
    for (let turn = 0; turn < query.broker * 9; turn += 1) await nextTurn() // one broker is slower than another
    return source.fetchBatches(query)
  }
  const abort = new AbortController()
  const clock = new ManualClock()
  const times: (number | string)[] = []
  const input: ScanInput = { ...INPUT, from: { type: 'live' } }
  const reading = (async () => {
    const options = { client: { ...source, fetchBatches }, input, clock, random, signal: abort.signal }
    for await (const event of scan(options))
      if (event.type === 'records') times.push(...event.records.map(({ timestampMs }) => timestampMs))
  })()
  for (let turn = 0; turn < 200; turn += 1) {
    await nextTurn()
    if (turn % 10 === 0) clock.advance(10)
  }
  abort.abort()
  await reading
  expect(times).toHaveLength(3 * 17)
  expect(times).toEqual([...times].sort((a, b) => Number(a) - Number(b)))
})

it('a live tail reads only new records from a partition that initially had no leader', async () => {
  const leaderlessPartition = { timestamps: [0, 10, 20], leaderId: -1 }
  const source = clientOn([{ timestamps: [5] }, leaderlessPartition])
  const fetchBatches: typeof source.fetchBatches = async (query) => {
    await nextTurn() // yields to the event loop, as a real fetch does
    return source.fetchBatches(query)
  }
  const abort = new AbortController()
  const clock = new ManualClock()
  clock.advance(1_000)
  const input: ScanInput = { ...INPUT, from: { type: 'live' } }
  const names: string[] = []
  const errors: (string | null | undefined)[] = []
  const reading = (async () => {
    const options = { client: { ...source, fetchBatches }, input, clock, random, signal: abort.signal }
    for await (const event of scan(options)) {
      if (event.type === 'records') names.push(...event.records.map(({ value }) => value.text))
      if (event.type === 'progress')
        errors.push(event.partitions.find(({ partition }) => partition === 1)?.error)
    }
  })()
  for (let turn = 0; turn < 2_000; turn += 1) {
    if (turn === 200) {
      leaderlessPartition.leaderId = 1
      leaderlessPartition.timestamps.push(clock.nowMs(), clock.nowMs())
    }
    await nextTurn()
    clock.advance(10)
  }
  abort.abort()
  await reading
  expect(names).toEqual(['0@0', '1@3', '1@4'])
  expect(errors[0]).toEqual(expect.any(String))
  expect(errors.at(-1)).toBeNull()
})
