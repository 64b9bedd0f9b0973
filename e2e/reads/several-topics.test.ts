/** A scan of several topics returns what plain fetches of each topic return, merged by time. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { MASK } from '#broker/data/text/mask'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ConnectionInput } from '#contract/app/connections'
import type { RecordPreview, ScanEvent, TopicsScan } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import type { ConnectionId } from '#contract/values'
import { toScanOrder } from '#logic/records/scan-order'
import { continueScan } from '#logic/records/scan-topics'
import {
  CALL_CONTEXT,
  type CopyFixture,
  createTestClient,
  openCopyFixture,
  readPartitions,
} from '../../electron/testing/copy-fixture.ts'
import { type CountingProxy, startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { findFreeAddresses } from '../../electron/testing/rights/apache-listeners.ts'
import { grant, saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { collect } from '../../electron/testing/surfaces.ts'

const START_MS = Date.now() - 3_600_000
const SPAN_MS = 60
const TOPICS = Array.from({ length: 14 }, (_, index) => `shop.t${index}`)
/** The login cannot see the first, cannot read the second, and the third does not exist. */
const UNREADABLE = ['hidden', 'seen', 'shop.missing']
/** These values are the JSON in UTF-16, which only the topic's own format decodes. */
const isWide = (topic: string) => /[258]$/.test(topic)

const folder = createTemporaryFolder()
const resources = new AsyncDisposableStack()
let fixture: CopyFixture
let owner: KafkaClient
let proxy: CountingProxy
let connectionId: ConnectionId
let writtenCount = 0

beforeAll(async () => {
  const [secured = '', open = ''] = await findFreeAddresses(2)
  const portOf = (address: string) => Number(address.split(':')[1])
  const cluster = await startTestCluster({
    brokers: 1,
    port: portOf(secured),
    security: 'sasl_plaintext',
    listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT', port: portOf(open) }],
    configs: { 'super.users': 'User:admin;User:ANONYMOUS' },
  })
  resources.defer(() => cluster.stop())
  owner = resources.adopt(createTestClient(open), (client) => client.close())
  await grant(owner, 'reader', [
    ['ALLOW', 'READ', 'TOPIC', 'shop.'],
    ['ALLOW', 'DESCRIBE', 'TOPIC', 'seen'],
  ])
  proxy = resources.adopt(await startCountingProxy(secured), ({ close }) => close())
  fixture = resources.adopt(await openCopyFixture(path.join(folder, 'app')), ({ app }) => app.dispose())
  const save = (input: ConnectionInput) => fixture.services.connections.save(input, CALL_CONTEXT)
  connectionId = await saveConnection({ connections: { save } } as never, 'far', proxy, 'reader')
  const names = [...TOPICS, 'hidden', 'seen']
  await owner.admin.createTopics(
    names.map((name, index) => ({ name, partitionCount: 1 + (index % 4), replicationFactor: 1 })),
  )
  await write(names.slice(1), new SeededRandom(1), 120)
})
afterAll(() => resources.disposeAsync())

/** Many timestamps tie, and in every third topic they go back. */
async function write(topics: readonly string[], random: SeededRandom, maxCount: number) {
  const draw = (limit: number) => Math.floor(random.next() * limit)
  const producer = owner.producer({})
  const { topics: metadata } = await owner.metadata({ topics, fresh: true })
  for (const [index, topic] of topics.entries()) {
    const times = Array.from({ length: 1 + draw(maxCount) }, () => START_MS + draw(SPAN_MS))
    const records = (index % 3 === 0 ? times : times.sort((left, right) => left - right)).map(
      (timestampMs) => {
        const text = JSON.stringify({
          n: writtenCount++,
          id: draw(5) === 0 ? 'needle' : 'hay',
          iban: 'secret',
        })
        const partition = draw(metadata.get(topic)?.partitions.length ?? 1)
        return {
          partition,
          timestampMs,
          key: null,
          value: Buffer.from(text, isWide(topic) ? 'utf16le' : 'utf8'),
        }
      },
    )
    await producer.sendBatch(topic, records)
  }
  await producer.close()
}

interface Row {
  readonly topic: string | undefined
  readonly partition: number
  readonly offset: number
  readonly timeMs: number
  readonly text: string
}

/** Returns the rows of each partition, by topic name and partition. */
async function readPlainly(topics: readonly string[]): Promise<Row[][]> {
  const logs = topics.toSorted().map(async (topic) =>
    (await readPartitions(owner, topic)).map((records, partition) =>
      records.map(({ timestampMs, value }, offset) => {
        const text = String(value?.toString(isWide(topic) ? 'utf16le' : 'utf8'))
        return { topic, partition, offset, timeMs: Number(timestampMs), text }
      }),
    ),
  )
  return (await Promise.all(logs)).flat()
}

function merge(logs: readonly Row[][], order: TopicsScan['order']): Row[] {
  const isOldest = order === 'oldest'
  const queues = isOldest ? logs.map((log) => [...log]) : logs.map((log) => log.toReversed()).reverse()
  const rank = ([head]: Row[]) => (head ? (isOldest ? 1 : -1) * head.timeMs : Number.POSITIVE_INFINITY)
  return logs
    .flat()
    .flatMap(() => queues.reduce((best, each) => (rank(each) < rank(best) ? each : best)).splice(0, 1))
}

const toRow = ({ topic, partition, offset, timestampMs, value }: RecordPreview): Row => ({
  topic,
  partition,
  offset,
  timeMs: Number(timestampMs),
  text: value.text,
})
const listRecords = (events: readonly ScanEvent[]) =>
  events.flatMap((event) => (event.type === 'records' ? event.records : []))
const scan = (input: TopicsScan) => collect(fixture.services.messages.scan(input, CALL_CONTEXT))

function toInput(topics: readonly string[], change: Partial<TopicsScan> = {}): TopicsScan {
  return {
    connectionId,
    namesTopics: true,
    topics: topics.map((topic) => ({
      topic,
      formats: { key: 'auto', value: isWide(topic) ? 'utf-16le' : 'text' },
    })),
    from: { type: 'earliest' },
    to: { type: 'latest' },
    order: 'oldest',
    partitions: [],
    limit: 100_000,
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
    ...change,
  }
}

it.for(listSeeds(16))('equals plain reads, page by page (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const draw = (limit: number) => Math.floor(random.next() * limit)
  const topics = [...TOPICS.slice(1).filter(() => draw(3) > 0), 'shop.t0']
  const unreadable = UNREADABLE.filter(() => draw(3) === 0)
  const [fromMs, toMs] = [START_MS + draw(SPAN_MS / 2), START_MS + SPAN_MS / 2 + draw(SPAN_MS / 2)]
  const starts = [
    { type: 'earliest' },
    { type: 'offset', offset: 4 },
    { type: 'timestamp', timestampMs: fromMs },
  ] as const
  const ends = [
    { type: 'latest' },
    { type: 'offset', offset: 20 },
    { type: 'timestamp', timestampMs: toMs },
  ] as const
  const [isFiltered, isMasking] = [draw(3) === 0, draw(3) === 0]
  await fixture.services.settings.update(
    { isMasking, maskingRules: { fields: ['iban'], patterns: [] } },
    CALL_CONTEXT,
  )
  const input = toInput([...unreadable, ...topics], {
    from: starts[draw(3)] ?? starts[0],
    to: ends[draw(3)] ?? ends[0],
    order: draw(2) === 0 ? 'oldest' : 'newest',
    partitions: draw(4) === 0 ? [0, 3] : [],
    limit: [37, 150, 100_000][draw(3)] ?? 1,
    filters: isFiltered ? [createSearchFilter('needle', true)] : [],
  })
  const { from, to, partitions, order, limit } = input
  const isWanted = ({ partition, offset, timeMs, text }: Row) =>
    (partitions.length === 0 || partitions.includes(partition)) &&
    (from.type === 'offset' ? offset >= from.offset : from.type !== 'timestamp' || timeMs >= fromMs) &&
    (to.type === 'offset' ? offset < to.offset : to.type !== 'timestamp' || timeMs < toMs) &&
    (!isFiltered || text.includes('needle'))
  const logs = (await readPlainly(topics)).map((log) => log.filter(isWanted))
  const expected = merge(logs, order).map((row) =>
    isMasking ? { ...row, text: row.text.replace('secret', MASK) } : row,
  )

  const records: RecordPreview[] = []
  const notes = new Set<string>()
  for (let page = input; ;) {
    const events = await scan(page)
    const [progress, done] = events.slice(-2)
    if (progress?.type !== 'progress' || done?.type !== 'done') return expect.unreachable()
    const pageRecords = listRecords(events)
    records.push(...pageRecords)
    for (const { effect, message } of progress.caveats) if (effect !== 'advice') notes.add(message)
    if (done.reason === 'end') break
    expect(pageRecords).toHaveLength(limit)
    page = continueScan(input, { ranges: done.rest, logs: progress.logs })
  }
  // A search does not wait for a partition that has passed the time of a match, so the window sorts its rows.
  expect((isFiltered ? toScanOrder(records, order, Date.now()) : records).map(toRow)).toEqual(expected)
  const named = UNREADABLE.filter((topic) => [...notes].some((note) => note.includes(topic)))
  const mayLackRange = (topic: string) => topic !== 'seen'
  expect(named.filter(mayLackRange)).toEqual(unreadable.filter(mayLackRange))
  expect([...notes].filter((note) => !unreadable.some((topic) => note.includes(topic)))).toEqual([])
})

it('names a topic that the login sees but may not read, and fails only if no topic can be read', async () => {
  const progress = (await scan(toInput(['seen', 'shop.t1']))).at(-2)
  expect(progress).toMatchObject({
    caveats: [{ code: 'unreadable', message: expect.stringMatching(/^seen: /) }],
  })
  await expect(scan(toInput(['hidden', 'shop.missing']))).rejects.toThrow('hidden')
})

it('needs about the requests of one topic for the newest records of 200', async () => {
  const names = Array.from({ length: 200 }, (_, index) => `shop.many${index}x`)
  await owner.admin.createTopics(names.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  await write(names, new SeededRandom(2), 3)
  const logs = await readPlainly(names)
  await fixture.services.settings.update({ isMasking: false }, CALL_CONTEXT)
  for (const filters of [[], [createSearchFilter('"id"', true)]]) {
    proxy.take()
    const records = listRecords(await scan(toInput(names, { order: 'newest', limit: 1_000, filters })))
    expect(proxy.take().length).toBeLessThan(40)
    expect(toScanOrder(records, 'newest', Date.now()).map(toRow)).toEqual(merge(logs, 'newest'))
  }
})

it('counts the records of all readable topics in one histogram', async () => {
  const topics = TOPICS.slice(1, 4)
  const input = { ...toInput(topics), topics: [...topics, 'hidden'], bucketCount: 4 }
  const { recordCount, edges } = await fixture.services.messages.histogram(input, CALL_CONTEXT)
  expect(recordCount).toBe((await readPlainly(topics)).flat().length)
  for (const { topic } of edges ?? []) expect(topics).toContain(topic)
})

it('exports the merged records with their topics and masks', async () => {
  await fixture.services.settings.update(
    { isMasking: true, maskingRules: { fields: ['iban'], patterns: [] } },
    CALL_CONTEXT,
  )
  const topics = TOPICS.slice(0, 4)
  const input = {
    scan: toInput([...topics, 'hidden'], { limit: 5, order: 'newest' }),
    folder,
    csvForm: 'raw',
  } as const
  const { filePath, caveats } = await fixture.services.messages.export(
    { ...input, format: 'json' },
    CALL_CONTEXT,
  )
  const text = fs.readFileSync(filePath, 'utf8')
  expect(text).not.toContain('secret')
  expect(JSON.parse(text)).toMatchObject(
    merge(await readPlainly(topics), 'oldest').map(({ topic, partition, offset }) => ({
      topic,
      partition,
      offset,
    })),
  )
  expect(caveats).toMatchObject([{ message: expect.stringContaining('hidden') }])
})

it.for(listSeeds(2))(
  'follows all topics, also after a stop, without a gap or a repetition (seed %i)',
  async (seed) => {
    await fixture.services.settings.update({ isMasking: false }, CALL_CONTEXT)
    const random = new SeededRandom(seed)
    const firstNumber = writtenCount
    const isNew = ({ text }: Row) => JSON.parse(text).n >= firstNumber
    let input = toInput([...TOPICS, ...UNREADABLE], { from: { type: 'live' } })
    const records: RecordPreview[] = []
    for (const round of [0, 1]) {
      let hasWritten = round === 1
      if (hasWritten) await write(TOPICS, random, 40)
      for await (const event of fixture.services.messages.scan(input, CALL_CONTEXT)) {
        records.push(...listRecords([event]))
        if (event.type !== 'progress') continue
        if (!hasWritten) await write(TOPICS, random, 40)
        hasWritten = true
        input = continueScan(input, { ranges: event.rest, logs: event.logs })
        if (records.map(toRow).filter(isNew).length >= writtenCount - firstNumber) break
      }
    }
    const logs = (await readPlainly(TOPICS)).map((log) => log.filter(isNew))
    const newRecords = records.filter((record) => isNew(toRow(record)))
    expect(toScanOrder(newRecords, 'oldest', Date.now()).map(toRow)).toEqual(merge(logs, 'oldest'))
  },
)
