import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { MINUTE_MS } from '#broker/base/units'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { listSeeds } from '#broker/testing/case-counts'
import { type BatchRun, listBatches } from './batch-run.ts'
import { BatchStore } from './batch-store.ts'

/** The batch at an index has the ten offsets from ten times the index. Every third is aborted. */
function createRun(firstIndex: number, endIndex: number): BatchRun {
  const offsets = Array.from({ length: endIndex - firstIndex }, (_, index) => 10 * (firstIndex + index))
  const batches = offsets.map((baseOffset) =>
    encodeBatch({
      baseOffset,
      records: Array.from({ length: 10 }, () => ({
        key: null,
        value: Buffer.alloc(1_000),
        timestampMs: baseOffset,
      })),
    }),
  )
  return {
    from: 10 * firstIndex,
    to: 10 * endIndex,
    bytes: new Uint8Array(Buffer.concat(batches)),
    abortedBatches: offsets
      .filter((offset) => offset % 30 === 0)
      .map((firstOffset) => ({ producerId: 1, firstOffset })),
  }
}

function openStore(maxBytes: number) {
  const clock = new ManualClock()
  const store = new BatchStore(clock, maxBytes)
  const scopeId = store.openScope()
  const placeOf = (topic: string, partition = 0) => ({
    scopeId,
    topic,
    topicId: topic,
    partition,
    leaderEpoch: 1,
  })
  const listKept = (topic: string, partition = 0) =>
    Array.from({ length: 50 }, (_, index) => index).filter(
      (index) =>
        typeof store.take(placeOf(topic, partition), {
          from: 10 * index,
          to: 10 * index + 1,
          maxBytes: 1,
        }) === 'object',
    )
  return { clock, store, scopeId, placeOf, listKept }
}

it.for(listSeeds(10))('returns exactly the batches that it was given, each kept once (seed %i)', (seed) => {
  const random = new SeededRandom(seed)
  const draw = (limit: number) => Math.floor(random.next() * limit)
  const { store, placeOf } = openStore(1e9)
  const given = new Set<number>()
  for (let step = 0; step < 30; step += 1) {
    const first = draw(45)
    const end = first + 1 + draw(5)
    store.put(placeOf('a'), createRun(first, end))
    for (let index = first; index < end; index += 1) given.add(index)
    for (const from of [10 * first, draw(500)]) {
      const taken = store.take(placeOf('a'), { from, to: from + 1 + draw(60), maxBytes: draw(50_000) + 1 })
      if (typeof taken === 'number') {
        expect(from).not.toBe(10 * first)
        expect(taken).toBeGreaterThan(from)
        continue
      }
      expect(taken.from).toBe(from - (from % 10))
      const { bytes, abortedBatches } = createRun(taken.from / 10, taken.to / 10)
      expect([Buffer.compare(taken.bytes, bytes), taken.abortedBatches]).toEqual([0, abortedBatches])
      expect([...listBatches(taken)].every(({ baseOffset }) => given.has(baseOffset / 10))).toBe(true)
    }
  }
  expect(store.sizeBytes).toBeLessThan(given.size * (createRun(0, 1).bytes.length + 1_100))
})

it.for(['newest', 'oldest'])('keeps the newest part of a topic that is too large, read %s first', (order) => {
  const { store, placeOf, listKept } = openStore(70_000)
  for (let step = 0; step < 20; step += 1)
    for (const partition of [0, 1]) {
      const index = order === 'oldest' ? step : 19 - step
      store.put(placeOf('a', partition), createRun(index, index + 1))
      expect(store.sizeBytes).toBeLessThanOrEqual(70_000)
    }
  expect([listKept('a', 0), listKept('a', 1)]).toEqual([
    [17, 18, 19],
    [17, 18, 19],
  ])
})

it('gives the room of an earlier topic to the one that is read', () => {
  const { clock, store, placeOf, listKept } = openStore(50_000)
  for (const topic of ['a', 'b']) {
    clock.advance(MINUTE_MS)
    for (const index of [0, 1, 2]) store.put(placeOf(topic), createRun(index, index + 1))
  }
  expect([listKept('a'), listKept('b')]).toEqual([[2], [0, 1, 2]])
})

it('frees a topic after ten idle minutes, and then has no timer', () => {
  const { clock, store, placeOf, listKept } = openStore(1e9)
  const run = createRun(0, 1)
  store.put(placeOf('a'), run)
  clock.advance(9 * MINUTE_MS)
  expect(listKept('a')).toEqual([0])
  clock.advance(9 * MINUTE_MS)
  expect(store.sizeBytes).toBeGreaterThan(0)
  clock.advance(2 * MINUTE_MS)
  expect([store.sizeBytes, run.bytes.length, clock.pendingCount]).toEqual([0, 0, 0])
})

it('forgets the batches of another leader, and takes none for a closed login', () => {
  const { store, scopeId, placeOf } = openStore(1e9)
  store.put(placeOf('a'), createRun(0, 1))
  expect(store.findNewest({ ...placeOf('a'), leaderEpoch: 2 })).toBeNull()
  expect(store.sizeBytes).toBe(0)
  store.put(placeOf('a'), createRun(0, 1))
  store.closeScope(scopeId)
  expect(store.put(placeOf('a'), createRun(1, 2))).toBe(false)
  expect(store.sizeBytes).toBe(0)
})
