/** A search gives the same rows, counts, warnings and errors with prefilters as without them. */
import { once } from 'node:events'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { MessageChannel } from 'node:worker_threads'
import { expect, it, vi } from 'vitest'
import type { Clock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/data/masking/masker'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import type { SchemaText } from '#broker/data/serde/schema-codec'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { parseFilters } from '../../../cli/records/read-records.ts'
import { createFakeClient, DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { SchemaDecoders } from '../../decode/schema-decoders.ts'
import { type ScanOptions, scan } from '../scan/scan.ts'
import { servePrefilter } from './prefilter.ts'
import { createSpareThreads, type SpareThreads } from './prefilter-pool.ts'

const AVRO =
  '{"type":"record","name":"P","fields":[{"name":"kg","type":"int"},{"name":"at","type":"string"}]}'
const SCHEMAS: Record<number, SchemaText> = {
  1: { type: 'AVRO', text: AVRO, references: [] },
  2: {
    type: 'PROTOBUF',
    text: 'syntax = "proto2"; message P { optional int32 kg = 1 [default = 99]; optional string at = 2; }',
    references: [],
  },
  // It belongs to another topic, so eight bytes that begin with its id are a Long.
  3: { type: 'AVRO', text: AVRO, references: [] },
}
const CODECS = new Map(Object.entries(SCHEMAS).map(([id, schema]) => [Number(id), openSchemaCodec(schema)]))
const RECORD_COUNT = 1_500
const AT_ONCE = { busyMs: 0, busyRatio: 0, remainingMs: 0 }

function generateValue(random: SeededRandom, oddity: number): Buffer | null {
  const at = random.below(oddity) === 0 ? '03/02/2026' : `2026-03-0${1 + random.below(9)}T10:00:00Z`
  const fields = { kg: random.below(100), at }
  const encode = (id: number, value: object) =>
    withSchemaFrame(id, CODECS.get(id)?.encode(JSON.stringify(value)) ?? Buffer.of())
  const usualValues = [
    () => Buffer.from(JSON.stringify(fields)),
    () => Buffer.from(JSON.stringify({ schema: { type: 'struct' }, payload: fields })),
    () => encode(1, fields),
    () => encode(2, fields),
    () => encode(3, fields),
  ]
  const oddValues = [
    () => null,
    () => Buffer.from('{"kg":'),
    () => encode(1, fields).subarray(0, -3),
    () => encode(2, { at }),
    () => encode(3, { kg: 1, at: 'x' }),
    () => withSchemaFrame(9, Buffer.from('not in the registry')),
  ]
  const makers = random.below(oddity) === 0 ? oddValues : usualValues
  return makers[random.below(makers.length)]?.() ?? null
}

/** A fetch returns up to twenty batches, of which a few are damaged. */
function generateTopic(random: SeededRandom): ScanOptions['client'] {
  const oddity = [10, 300, 3_000][random.below(3)] ?? 0
  const timestamps = Array.from({ length: RECORD_COUNT }, (_, offset) => 1_000 + offset)
  const logs = Array.from({ length: 1 + random.below(3) }, () => {
    const batches: { end: number; bytes: Buffer }[] = []
    for (let start = 0; start < RECORD_COUNT; start = batches.at(-1)?.end ?? 0) {
      const end = Math.min(RECORD_COUNT, start + 1 + random.below(60))
      const records = timestamps
        .slice(start, end)
        .map((timestampMs, index) => ({ timestampMs, offset: start + index }))
        .filter(({ offset }) => offset === end - 1 || random.below(20) > 0) // compaction leaves gaps
        .map((each) => ({
          ...each,
          key: Buffer.from(`k${random.below(50)}`),
          value: generateValue(random, oddity),
        }))
      const bytes = encodeBatch({ records, baseOffset: start, compression: random.below(2) ? 'lz4' : 'none' })
      if (random.below(60) === 0) bytes.fill(0xff, bytes.length - 9)
      batches.push({ end, bytes })
    }
    return batches
  })
  const client = createFakeClient(logs.map(() => ({ timestamps })))
  return {
    ...client,
    fetchBatches: async (query) =>
      (await client.fetchBatches(await nextTurn(query))).map((response, index) => {
        const batches = logs[response.partition]?.filter(
          ({ end }) => end > (query.partitions[index]?.fetchOffset ?? 0),
        )
        return { ...response, records: Buffer.concat(batches?.slice(0, 20).map(({ bytes }) => bytes) ?? []) }
      }),
  }
}

/** Each look at this clock takes time, so the slices of a scan are short. */
function createSlowClock(): Clock {
  let nowMs = 0
  return { ...systemRuntime.clock, monotonicMs: () => (nowMs += 3) }
}

/** Runs the prefilters in this thread, where they answer between two slices of the scan. */
function createLocalThreads() {
  const threads = {
    freeCount: 2,
    thresholds: AT_ONCE,
    answerCount: 0,
    start: async (job) => {
      const { port1, port2 } = new MessageChannel()
      await servePrefilter(job, port2)
      port1.on('message', (answer) => (threads.answerCount += Number(answer !== null)))
      return { port: port1, stop: async () => port2.close() }
    },
  } satisfies SpareThreads & { answerCount: number }
  return threads
}

async function search(
  client: ScanOptions['client'],
  input: Partial<ScanInput>,
  more: Partial<ScanOptions> = {},
) {
  const registry = {
    schema: async (id: number) => SCHEMAS[id] ?? Promise.reject(new RangeError('no schema')),
    mayHaveContexts: async () => false,
    listSubjectVersions: async (id: number) => [{ subject: id === 3 ? 'other-value' : 't-value' }],
  }
  const events: ScanEvent[] = []
  try {
    for await (const event of scan({
      ...systemRuntime,
      clock: createSlowClock(),
      client,
      schemas: new SchemaDecoders(registry as never, { monotonicMs: () => 0 }), // it needs only these methods
      input: { ...DEFAULT_SCAN_INPUT, limit: 10_000, ...input },
      signal: new AbortController().signal,
      ...more,
    }))
      events.push(event)
  } catch (error) {
    return { error: String(error) }
  }
  const progress = events.findLast((event) => event.type === 'progress') ?? expect.fail('no progress')
  const done = events.find((event) => event.type === 'done')
  const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  // The partitions take turns by time. That decides how far each has read ahead at a limit, and which finding is the first.
  if (done?.reason !== 'end') return { rows, reason: done?.reason }
  const { scannedRecords, matchedRecords, undecoded, unreadableTime, partitions } = progress
  const counts = { scannedRecords, matchedRecords, undecodedCount: undecoded?.count }
  return {
    rows,
    done,
    ...counts,
    hasUnreadableTime: unreadableTime !== undefined,
    ends: partitions.map(({ position }) => position),
  }
}

const CONDITIONS: Partial<ScanInput>[] = [
  ...[
    ['kg > 96'],
    ['kg = 99', 'key != k7'],
    ['at > 2026-03-09T00:00:00Z'],
    ['value ~ kg.:9[78]'],
    ['kg < 3 or key = k1'],
  ].map((texts) => ({ filters: parseFilters(texts, true) })),
  { predicate: 'value?.kg > 96 && offset % 3 !== partition' },
  { predicate: 'partition === 0 && offset > 1400 ? value.no.field : value?.kg === 5' },
]

it.each(listSeeds(21))('finds and reports the same with prefilters (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const client = generateTopic(random)
  const condition = CONDITIONS[seed % CONDITIONS.length]
  // Whether a scan meets a failure beyond its limit depends on how far it has read ahead.
  const canFail = condition === CONDITIONS.at(-1)
  const input: Partial<ScanInput> = {
    ...condition,
    order: random.below(3) === 0 ? 'newest' : 'oldest',
    ...(random.below(4) === 0 && !canFail && { limit: 30 }),
    ...(random.below(4) === 0 && { to: { type: 'offset', offset: 1_450 } }),
  }
  const masker = random.below(3) === 0 ? new Masker({ fields: ['at'], patterns: [] }) : null
  const spareThreads = createLocalThreads()
  const expected = await search(client, input, { masker })
  expect(await search(client, input, { masker, spareThreads })).toEqual(expected)
  expect(spareThreads.freeCount).toBe(2)
  if ('done' in expected && input.order === 'oldest') expect(spareThreads.answerCount).toBeGreaterThan(0)
})

it.each<[string, Partial<ScanInput>, Buffer]>([
  [
    'a time that cannot be read',
    { filters: parseFilters(['at > 2026-03-09'], true) },
    Buffer.from('{"at":"03/02/2026"}'),
  ],
  [
    'eight bytes, which can be a Long',
    { predicate: 'value.kg > 1' },
    withSchemaFrame(3, Buffer.of(2, 2, 0x78)),
  ],
  [
    'a record for which the condition is slow',
    { predicate: 'const end = Date.now() + (value.waitMs ?? 0); while (end > Date.now()); return false' },
    Buffer.from('{"waitMs":40}'),
  ],
])('leaves to the scan %s', async (_name, input, value) => {
  const { port1, port2 } = new MessageChannel()
  await servePrefilter(
    { filters: [], predicate: '', ...input, formats: AUTOMATIC_FORMATS, hasRegistry: true },
    port2,
  )
  const bytes = encodeBatch({ records: [{ timestampMs: 1, key: null, value }], baseOffset: 7 })
  port1.postMessage({ partition: 0, bytes, schemas: [[3, SCHEMAS[3]]] })
  const [answer] = await once(port1, 'message')
  port1.close()
  expect(answer).toEqual(new Set([7]))
})

it.each<[string, Partial<ScanInput>, Partial<ScanOptions>?]>([
  ['a search of the bytes', { filters: parseFilters(['no-such-text'], true) }],
  ['a condition that most records meet', { filters: parseFilters(['offset >= 0'], true) }],
  ['a sample', { predicate: 'const { random } = Math; return random() < 0.01' }],
  [
    'a condition with a memory',
    { predicate: 'const seen = (Set.seen ??= new Set()); return !seen.has(key) && seen.add(key)' },
  ],
  [
    "an assistant's search of masked records",
    { predicate: 'value?.kg > 96' },
    { isAssistant: true, masker: new Masker({ fields: ['at'], patterns: [] }) },
  ],
])('starts no thread for %s', async (_name, input, options) => {
  let startCount = 0
  const spareThreads = { freeCount: 2, thresholds: AT_ONCE, start: () => Promise.reject((startCount += 1)) }
  const result = await search(generateTopic(new SeededRandom(1)), input, { ...options, spareThreads })
  expect(result).toMatchObject({ done: { reason: 'end' } })
  expect(startCount).toBe(0)
})

it('starts no thread for a short search', async () => {
  const spareThreads = { ...createSpareThreads(), freeCount: 2, start: vi.fn() }
  const client = createFakeClient([{ timestamps: Array(50).fill(1) }])
  await search(client, { predicate: 'offset < 0' }, { spareThreads })
  expect(spareThreads.start).not.toHaveBeenCalled()
})

it('finishes alone if no thread can start', async () => {
  const client = generateTopic(new SeededRandom(1))
  const input = { predicate: 'value?.kg > 96' }
  const spareThreads = {
    freeCount: 2,
    thresholds: AT_ONCE,
    start: () => Promise.reject(new RangeError('no more threads')),
  }
  expect(await search(client, input, { spareThreads })).toEqual(await search(client, input))
})

it('reports a condition that hangs, and ends the real thread that hangs in it too', {
  timeout: 60_000,
}, async () => {
  const topic = generateTopic(new SeededRandom(1))
  let whenStarted: Promise<unknown> | undefined
  let whenEnded: Promise<unknown> | undefined
  const spareThreads: SpareThreads = {
    freeCount: 1,
    thresholds: AT_ONCE,
    start: (job) => {
      const start = createSpareThreads().start(job)
      whenStarted = start.then((worker) => (whenEnded = Reflect.get(worker, 'whenEnded')) && sleep(0))
      return start
    },
  }
  const fetchBatches: typeof topic.fetchBatches = async (query) => {
    await whenStarted
    return topic.fetchBatches(query)
  }
  const predicate = 'while (partition === 0 && offset > 1490); return false'
  expect(await search({ ...topic, fetchBatches }, { predicate }, { spareThreads })).toEqual({
    error: expect.stringMatching(/2 s.*partition 0.* offset 149/),
  })
  expect(await whenEnded).toBeNull()
  expect(spareThreads.freeCount).toBe(1)
})
