/** Compares searches that read likely places first, and pages of the newest records, with the generated records themselves. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { crc32 } from 'node:zlib'
import { assert, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { partitionForKey } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import type { RecordPreview, ScanEvent, ScanInput } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import { toScanOrder } from '#logic/records/scan-order'
import { DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { createSimulatedClient } from '../../../testing/simulated-log.ts'
import type { ClusterAddress } from '../../cluster/view/cluster-access.ts'
import { scan } from '../scan/scan.ts'
import { openScanSource } from '../scan/scan-source.ts'
import { countOffsets } from '../scan-ranges.ts'
import { LIKELY_SIZES } from './likely-places.ts'

/** A topic of a few thousand records then counts as large. */
const SIZES = { minOffsetCount: 0, minBytes: 0, ringBytes: [8_000, 32_000, 128_000], fetchBytes: 8_000 }
const PADDING = 'x'.repeat(16_000)

interface Shape {
  recordCount: number
  partitionCount: number
  /** The number of partitions in the first half of the time. */
  earlierCount: number
  /** The share of the records that librdkafka has written. */
  crcShare: number
  /** The share of the records that repeat an earlier order. */
  repeatedShare: number
  /** The share of the timestamps that are far off. */
  skewedShare: number
  tickMs: number
  batchRecords: number
  toKey: (customer: number) => Buffer
  padding: string
  /** At the start of each partition. */
  abortedCount?: number
}

const PLAIN: Shape = {
  recordCount: 12_000,
  partitionCount: 24,
  earlierCount: 24,
  crcShare: 0,
  repeatedShare: 0,
  skewedShare: 0,
  tickMs: 10,
  batchRecords: 10,
  toKey: (customer) => Buffer.from(`c-${customer}`),
  padding: PADDING,
}

function need<Value>(value: Value | undefined): Value {
  assert(value !== undefined)
  return value
}

const scramble = (index: number) => 1_000_000 + (crc32(`${index}`) % 9_000_000)

function createTopic(shape: Shape, seed: number) {
  const random = new SeededRandom(seed)
  const chance = (share: number) => random.below(1_000) < share * 1_000
  const logs = Array.from({ length: shape.partitionCount }, (): typeof records => [])
  const records = Array.from({ length: shape.recordCount }, (_, index) => {
    const order = chance(shape.repeatedShare) ? random.below(index + 1) : index + random.below(20)
    const ids = {
      customer: String(scramble(order)),
      number: String(995_000 + order),
      sortable: `ev_${(1e12 + 977 * order).toString(36)}${(scramble(order) % 1_296).toString(36).padStart(2, '0')}`,
      random: `pay_${scramble(-order).toString(16)}`,
    }
    const key = shape.toKey(scramble(order))
    const count = 2 * index < shape.recordCount ? shape.earlierCount : shape.partitionCount
    const value = `{"data":{"no":${ids.number},"ref":"${ids.random}","note":"${shape.padding}"}}`
    return {
      ids,
      key,
      value,
      headers: [{ key: 'event', value: Buffer.from(ids.sortable) }],
      partition: chance(shape.crcShare) ? crc32(key) % count : partitionForKey(key, count),
      offset: 0,
      timestampMs:
        1e12 + shape.tickMs * index + (chance(shape.skewedShare) ? random.below(40_000) - 20_000 : 0),
    }
  })
  for (const record of records) record.offset = need(logs[record.partition]).push(record) - 1
  const partitions = logs.map((log) => ({
    recordCount: log.length,
    batchRecords: shape.batchRecords,
    abortedCount: shape.abortedCount ?? 0,
    recordAt: (offset: number) => {
      const { key, value, headers, timestampMs } = need(log[offset])
      return { key, value: Buffer.from(value), headers, timestampMs }
    },
  }))
  // Responses arrive in the order of their requests, after a varying number of turns.
  let tail: Promise<unknown> = Promise.resolve()
  const transfer = () => {
    const turnCount = 1 + random.below(3)
    tail = tail.then(async () => {
      for (let turn = 0; turn < turnCount; turn += 1) await nextTurn()
    })
    return tail
  }
  const link = { transfer, lacksMaxTimestamp: false }
  return { records, logs, link, ...createSimulatedClient('t', partitions, link) }
}

type Topic = ReturnType<typeof createTopic>
type Place = Pick<RecordPreview, 'partition' | 'offset'>
const toPlaces = (rows: readonly Place[]) => rows.map(({ partition, offset }) => `${partition}@${offset}`)

const findMatches = ({ records }: Topic, text: string) =>
  records.filter(({ key, value, ids }) => `${key.toString()} ${value} ${ids.sortable}`.includes(text))

async function* read({ client }: Topic, overrides: Partial<ScanInput>, likelySizes = SIZES) {
  const input = { ...DEFAULT_SCAN_INPUT, order: 'newest' as const, limit: 10_000, ...overrides }
  const address = { linkId: 'far' } as ClusterAddress
  const source = openScanSource(client, { address, input, clock: systemRuntime.clock })
  const { signal } = new AbortController()
  yield* scan({ ...systemRuntime, ...source, input, signal, isRemote: true, likelySizes })
}

async function readAll(topic: Topic, overrides: Partial<ScanInput>) {
  const events: ScanEvent[] = []
  for await (const event of read(topic, overrides)) events.push(event)
  const progress = need(events.findLast((event) => event.type === 'progress'))
  const done = need(events.find((event) => event.type === 'done'))
  return { rows: events.flatMap((event) => (event.type === 'records' ? event.records : [])), progress, done }
}

/** Merges the partitions as the manual says: the next row is the one with the highest timestamp among their newest. */
function mergeNewest(logs: Topic['logs']): Place[] {
  const rests = logs.map((log) => [...log])
  return logs.flat().map(() => {
    const timeOf = (rest: (typeof rests)[number]) => rest.at(-1)?.timestampMs ?? -1
    return need(rests.reduce((best, rest) => (timeOf(rest) >= timeOf(best) ? rest : best)).pop())
  })
}

function drawShape(random: SeededRandom): Shape {
  const pick = <Item>(items: Item[]) => need(items[random.below(items.length)])
  const partitionCount = pick([1, 5, 20, 40])
  return {
    ...PLAIN,
    recordCount: 5_000,
    partitionCount,
    earlierCount: pick([partitionCount, Math.ceil(partitionCount / 3)]),
    crcShare: pick([0, 0.4, 1]),
    repeatedShare: pick([0, 0.1, 0.6]),
    skewedShare: pick([0, 0.1]),
    tickMs: pick([0, 10, 10]),
    batchRecords: pick([1, 7, 90]),
    padding: PADDING.slice(0, pick([100, 600])),
  }
}

describe.each(listSeeds(2))('a generated topic, seed %i', (seed) => {
  const random = new SeededRandom(seed)
  const shape = drawShape(random)

  it('gives each match once, and counts each record once, however often the search is continued', async () => {
    const topic = createTopic(shape, seed)
    const { ids } = need(topic.records[random.below(shape.recordCount)])
    let aheadCount = 0
    for (const text of [`c-${ids.customer}`, ids.number, ids.sortable, ids.random, '9975', 'ev_cre67zzz00']) {
      const matches = findMatches(topic, text)
      const input: Partial<ScanInput> = {
        filters: [createSearchFilter(text)],
        order: random.below(3) === 0 ? 'oldest' : 'newest',
        likelyFirst: {},
        budget: { sizeBytes: 300_000 + random.below(1_500_000), durationMs: 60_000 },
      }
      const rows: RecordPreview[] = []
      let scannedCount = 0
      for (let next = input; next.ranges?.length !== 0;) {
        const { progress, done, ...run } = await readAll(topic, next)
        rows.push(...run.rows)
        scannedCount += progress.scannedRecords - progress.restScannedRecords
        aheadCount += progress.ahead?.scannedRecords ?? 0
        const isUnread = ({ partition, offset }: Place) =>
          done.rest.some(
            (range) => range.partition === partition && range.from <= offset && offset < range.to,
          )
        expect(toPlaces(rows).sort(), text).toEqual(
          toPlaces(matches.filter((each) => !isUnread(each))).sort(),
        )
        expect(scannedCount + countOffsets(done.rest), text).toBe(shape.recordCount)
        expect(done.reason === 'end', text).toBe(done.rest.length === 0)
        next = { ...input, ranges: done.rest }
      }
    }
    expect(aheadCount).toBeGreaterThan(0)
  })

  it('has the newest matches when it stops at its limit', async () => {
    const topic = createTopic({ ...shape, skewedShare: 0, tickMs: 10, repeatedShare: 0.6 }, seed)
    for (const text of ['995020', '99502', '9962']) {
      const limit = 1 + random.below(8)
      const { rows } = await readAll(topic, { filters: [createSearchFilter(text)], limit, likelyFirst: {} })
      const matches = findMatches(topic, text)
      expect(toPlaces(toScanOrder(rows, 'newest', Date.now()).slice(0, limit))).toEqual(
        toPlaces(matches.reverse().slice(0, limit)),
      )
    }
  })

  it('gives the same pages of the newest records with and without the highest timestamps', async () => {
    const topic = createTopic({ ...shape, partitionCount: 30, earlierCount: 30 }, seed)
    const expected = mergeNewest(topic.logs)
    expect(toPlaces(toScanOrder(topic.records, 'newest', Date.now()))).toEqual(toPlaces(expected))
    for (const lacksMaxTimestamp of [false, true]) {
      topic.link.lacksMaxTimestamp = lacksMaxTimestamp
      const limit = 1 + random.below(60)
      const first = await readAll(topic, { limit })
      const second = await readAll(topic, { limit, ranges: first.done.rest })
      expect(toPlaces([...first.rows, ...second.rows])).toEqual(toPlaces(expected.slice(0, 2 * limit)))
    }
  })
})

describe('the bytes until an old record is found', () => {
  const toLong = (customer: number) => Buffer.from(customer.toString(16).padStart(16, '0'), 'hex')
  const toEnvelope = (customer: number) =>
    Buffer.from(
      `{"schema":{"type":"struct","fields":[{"type":"int32","field":"id"}]},"payload":{"id":${customer}}}`,
    )
  const cases: [string, Partial<Shape>, (ids: Topic['records'][number]['ids']) => string][] = [
    ['a key', {}, ({ customer }) => `C-${customer}`],
    ['a key that is a Long', { toKey: toLong }, ({ customer }) => customer],
    ["a key in Connect's envelope", { toKey: toEnvelope }, ({ customer }) => customer],
    ['a key from before partitions were added', { earlierCount: 17 }, ({ customer }) => `c-${customer}`],
    ['a key of one of two partitioners', { crcShare: 0.5 }, ({ customer }) => `c-${customer}`],
    ['a number that counts up', {}, ({ number }) => number],
    ['a number, if the log starts with an aborted transaction', { abortedCount: 20 }, ({ number }) => number],
    ['a sortable id in a header', { repeatedShare: 0.15 }, ({ sortable }) => sortable],
    ['a number, if all timestamps are equal', { tickMs: 0 }, ({ number }) => number],
    ['a number, if timestamps are out of order', { skewedShare: 0.1 }, ({ number }) => number],
  ]

  it.each(cases)('are a small part of the topic for %s', async (_, shape, toText) => {
    const topic = createTopic({ ...PLAIN, ...shape }, 1)
    const wanted = need(topic.records[1_500])
    let share = 1
    for await (const event of read(
      topic,
      {
        filters: [createSearchFilter(toText(wanted.ids))],
        likelyFirst: {},
      },
      LIKELY_SIZES,
    )) {
      if (event.type !== 'records' || !toPlaces(event.records).includes(toPlaces([wanted]).join())) continue
      share = topic.counts.fetchedBytes / (PLAIN.recordCount * PADDING.length)
      break
    }
    // In its order, the search would read 88 %.
    expect(share).toBeLessThan(0.25)
  })

  it('are not held back by another search that has its hit', async () => {
    const topic = createTopic(PLAIN, 1)
    const search = (text: string) =>
      read(topic, { filters: [createSearchFilter(text)], likelyFirst: {} }, LIKELY_SIZES)
    const first = search(need(topic.records[1_500]).ids.number)
    while ((await first.next()).value?.type !== 'records');
    const startBytes = topic.counts.fetchedBytes
    const isOver = () => topic.counts.fetchedBytes - startBytes > 40_000_000
    const countBytes = async (events: typeof first) => {
      let sizeBytes = 0
      for await (const event of events) {
        if (event.type === 'progress') sizeBytes = event.fetchedBytes ?? 0
        if (isOver()) break
      }
      return sizeBytes
    }
    const [, secondBytes] = await Promise.all([countBytes(first), countBytes(search('absent'))])
    expect(secondBytes / (topic.counts.fetchedBytes - startBytes)).toBeGreaterThan(0.28)
  })

  it('are those of a few batches for the newest records of many partitions', async () => {
    const topic = createTopic(
      { ...PLAIN, recordCount: 1_500, partitionCount: 60, earlierCount: 60, batchRecords: 50 },
      1,
    )
    const { progress } = await readAll(topic, { limit: 5 })
    expect(progress.fetchedBytes).toBeLessThan((1_500 * PADDING.length) / 3)
  })
})
