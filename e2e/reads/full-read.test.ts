/**
 * Asks the table's calls, the command, an export, SQL, MCP and the reset the same questions about odd topics. Each
 * answer equals what a stock consumer reads. Only a figure may be a bound.
 */

import fs from 'node:fs'
import path from 'node:path'
import kafkajs from 'kafkajs'
import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import { type Random, SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { DEFAULT_VIEW } from '#contract/app/views'
import type { Figure } from '#contract/figure'
import type { RecordPreview, TopicsScan } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { ConnectionId } from '#contract/values'
import { parseExpression } from '#logic/filter/parse-expression'
import { fieldColumnId } from '#logic/records/cells'
import { buildScanRequest } from '#logic/records/scan-request'
import { createRecordSorter } from '#logic/records/sort-records'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { READ_TOOLS } from '../../electron/cli/mcp/read-tools.ts'
import { RECORD_TOOLS } from '../../electron/cli/mcp/record-tools.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { createTestClient } from '../../electron/testing/copy-fixture.ts'
import {
  AMOUNTS,
  createOddTopic,
  drawTime,
  FORMATS,
  KEYS,
  type TrueRecord,
} from '../../electron/testing/odd-topic.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const ZONES = ['UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kathmandu']
const QUESTION_COUNT = 3
const { signal } = new AbortController()
const resources = new AsyncDisposableStack()
let kafka: kafkajs.Kafka
/** It commits offsets, because KafkaJS takes five seconds for that. */
let owner: KafkaClient
let registryUrl: string
let backend: Backend
let connectionId: ConnectionId
let dataDirectory: string

const loupe = (...args: string[]) =>
  runInProcess([...args, '--connection', 'Odd', '--data-dir', dataDirectory])

beforeAll(async () => {
  const configs = { 'log.cleaner.backoff.ms': '50' }
  const cluster = resources.adopt(
    await startTestCluster({ brokers: 1, configs, schemaRegistry: true }),
    (each) => each.stop(),
  )
  kafka = new kafkajs.Kafka({
    brokers: [cluster.bootstrap],
    logLevel: kafkajs.logLevel.NOTHING,
    retry: { initialRetryTime: 20, retries: 10 },
  })
  owner = resources.adopt(createTestClient(cluster.bootstrap), (each) => each.close())
  registryUrl = cluster.schemaRegistry ?? ''
  const fixture = resources.adopt(createCommandFixture(), (each) => each.remove())
  dataDirectory = fixture.dataDirectory
  const app = resources.adopt(await fixture.startApp(), (each) => each.dispose())
  backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
    await each.close()
  })
  const added = await runInProcess([
    'connections',
    'add',
    'Odd',
    '--bootstrap',
    cluster.bootstrap,
    '--schema-registry',
    registryUrl,
    '--data-dir',
    dataDirectory,
  ])
  expect(added.exitCode, added.stderr).toBe(0)
  connectionId = (await backend.client.connections.list({})).find(({ name }) => name === 'Odd')
    ?.id as ConnectionId
  await app.services.settings.update({ assistantAccess: { [connectionId]: 'read' } }, { signal })
}, scaleTimeout(60_000))

afterAll(() => resources.disposeAsync())

/** A time as the table shows it, which is the first of a repeated hour, and as an instant for a tool without a zone. */
function showTime(drawnMs: number, timeZone: string) {
  const parts = { timeZone, dateStyle: 'short', timeStyle: 'medium' } as const
  const show = (timeMs: number) =>
    `${new Date(timeMs).toLocaleString('sv', parts)}.${String(timeMs % 1_000).padStart(3, '0')}`
  const timeMs = show(drawnMs - 3_600_000) === show(drawnMs) ? drawnMs - 3_600_000 : drawnMs
  return { timeMs, shown: show(timeMs), iso: new Date(timeMs).toISOString() }
}

function drawQuestion(random: Random) {
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item
  const timeZone = pick(ZONES)
  const [first, second] = [drawTime(random), drawTime(random)]
    .map((each) => showTime(each, timeZone))
    .sort((a, b) => a.timeMs - b.timeMs)
  const [from, to] = [random.below(3) > 0 ? first : undefined, random.below(3) > 0 ? second : undefined]
  const [symbol, holds] = pick<[string, (a: number | bigint, b: number | bigint) => boolean]>([
    ['>=', (a, b) => a >= b],
    ['<', (a, b) => a < b],
    ['=', (a, b) => a === b],
    ['!=', (a, b) => a !== b],
  ])
  const paidAt = showTime(drawTime(random), timeZone)
  const amount = pick(AMOUNTS)
  const key = pick(KEYS)
  const condition = pick<{
    shown?: string | undefined
    exact?: string
    sql?: string
    test: (record: TrueRecord) => boolean
  }>([
    { sql: 'true', test: () => true },
    { shown: `key = ${key}`, sql: `_key = '${key}'`, test: (record) => record.key === key },
    {
      shown: `amount ${symbol} ${amount}`,
      sql: `amount ${symbol} ${amount}`,
      test: (record) => holds(record.amount, amount),
    },
    {
      shown: `paidAt ${symbol} ${paidAt.shown}`,
      exact: `paidAt ${symbol} ${paidAt.iso}`,
      test: (record) => holds(record.paidAtMs, paidAt.timeMs),
    },
  ])
  const isInRange = ({ timestampMs }: TrueRecord) =>
    timestampMs >= (from?.timeMs ?? 0) && timestampMs < (to?.timeMs ?? Infinity)
  const filter = condition.exact ?? condition.shown
  return {
    timeZone,
    from,
    to,
    ...condition,
    filter,
    isInRange,
    order: pick(['newest', 'oldest'] as const),
  }
}

type Question = ReturnType<typeof drawQuestion>
type Place = Pick<TrueRecord, 'partition' | 'offset'>
interface Answer {
  readonly records: readonly Place[]
}

function toScan(topic: string, question: Question): TopicsScan {
  const { from, to, shown, order, timeZone } = question
  const conditions = shown === undefined ? [] : parseExpression(shown)
  assert(conditions !== null && typeof conditions !== 'string', `${shown} is a condition`)
  const request = buildScanRequest(
    { ...DEFAULT_VIEW, conditions, order, range: { from: from?.shown ?? '', to: to?.shown ?? '' } },
    {
      connectionId,
      topics: [{ topic }],
      partitionCount: 5,
      rowLimit: 20,
      timeZone,
      nowMs: Date.now(),
      formats: AUTOMATIC_FORMATS,
    },
  )
  assert(request.isReady, JSON.stringify(request))
  // A small budget makes the search continue, as that of a large topic does.
  return {
    ...request.input,
    budget: request.input.budget && { sizeBytes: 2_000, durationMs: 60_000 },
    waitsForRegistry: true,
  }
}

/** Reads as the table does, and presses "Read more" until nothing is left. */
async function askTable(input: TopicsScan) {
  const records: RecordPreview[] = []
  for (let next: TopicsScan | null = input; next !== null;)
    for await (const event of backend.client.messages.scan(next)) {
      if (event.type === 'records') records.push(...event.records)
      else if (event.type === 'done')
        next = event.rest.length === 0 ? null : { ...input, readLimit: null, ranges: event.rest }
    }
  return { records }
}

const parseLines = (text: string): Place[] =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))

function listReaders(topic: string, question: Question): Record<string, () => Promise<Answer>> {
  const { from, to, filter, sql } = question
  const flags = [
    ...(from ? ['--from', from.iso] : []),
    ...(to ? ['--to', to.iso] : []),
    ...(filter ? ['--filter', filter] : []),
  ]
  const run = async (...args: string[]) => {
    const { exitCode, stdout, stderr } = await loupe(...args)
    expect(exitCode, stderr).toBe(0)
    return { stdout }
  }
  return {
    table: () => askTable(toScan(topic, question)),
    command: async () => {
      const { stdout } = await run('consume', topic, '--format', 'json', ...flags)
      return { records: parseLines(stdout) }
    },
    export: async () => {
      const file = path.join(dataDirectory, `${crypto.randomUUID()}.ndjson`)
      await run('export-records', topic, file, ...flags)
      return { records: parseLines(fs.readFileSync(file, 'utf8')) }
    },
    assistant: async () => {
      const tool = RECORD_TOOLS.find(({ name }) => name === 'search_records') as (typeof RECORD_TOOLS)[number]
      const input = {
        connection: connectionId,
        topic,
        from: from?.iso,
        to: to?.iso,
        filters: filter ? [filter] : [],
        limit: 200,
      }
      const records: Place[] = []
      // Large records do not fit on one page.
      for (let cursor: string | undefined; ;) {
        const page = (await tool.run(tool.input.parse({ ...input, cursor }), {
          backend,
          clusters: new ScratchClusters(),
          signal,
        })) as { records: Place[]; isComplete: boolean; nextCursor?: string }
        records.push(...page.records)
        cursor = page.nextCursor
        expect(page.isComplete).toBe(cursor === undefined)
        if (cursor === undefined) return { records }
      }
    },
    ...(sql && {
      sql: async () => {
        const range = `_timestamp >= epoch_ms(${from?.timeMs ?? 0}) AND _timestamp < epoch_ms(${to?.timeMs ?? 9e12})`
        const { stdout } = await run(
          'sql',
          `SELECT _partition AS partition, _offset AS "offset" FROM ${topic} WHERE ${range} AND ${sql}`,
          '--format',
          'json',
        )
        return {
          records: stdout.trim().startsWith('[') ? JSON.parse(stdout) : parseLines(stdout),
        }
      },
    }),
  }
}

const toIds = (records: readonly Place[]) =>
  records.map(({ partition, offset }) => `${partition}@${offset}`).sort()

function expectFigure(figure: Figure | undefined, truth: number, label: string): void {
  if (figure?.kind === 'atMost') expect(figure.roughValue, label).toBeGreaterThanOrEqual(truth)
  else expect(figure, label).toMatchObject({ kind: 'exact', value: truth })
}

async function checkGroup(
  topic: string,
  truth: readonly TrueRecord[],
  questions: readonly Question[],
  random: Random,
) {
  const { client } = backend
  const groupId = `${topic}-readers`
  const { partitions } = await client.topics.get({ connectionId, name: topic })
  // Near the end, a lag can consist of markers alone.
  const committed = partitions.map(({ endOffset }) =>
    Math.max(0, (endOffset ?? 0) - random.below(random.below(2) === 0 ? 3 : 60)),
  )
  await owner.admin.alterGroupOffsets(
    groupId,
    committed.map((offset, partition) => ({ topic, partition, offset })),
  )
  const countBetween = (partition: number, from: number, to: number) =>
    truth.filter((record) => record.partition === partition && record.offset >= from && record.offset < to)
      .length

  for (const row of (await client.groups.get({ connectionId, groupId })).partitions) {
    const { partition, lagRecords, deletedCount = 0, emptyCount = 0 } = row
    const waitingCount = (lagRecords ?? 0) - deletedCount - emptyCount
    const trueCount = countBetween(partition, committed[partition] ?? 0, Infinity)
    expect(waitingCount, `the lag of partition ${partition}`).toBeGreaterThanOrEqual(trueCount)
    if (trueCount === 0 && (lagRecords ?? 0) - deletedCount <= 8) expect(waitingCount).toBe(0)
  }
  for (const question of questions) {
    const { filters } = toScan(topic, question)
    const strategy = { type: 'match' as const, filters, predicate: '', fromMs: null }
    const plan = await client.offsets.plan({
      connectionId,
      groupId,
      strategy,
      topics: [],
      selected: null,
      moved: [],
    })
    for (const { partition, newOffset, readAgain, skipped, startOffset, endOffset } of plan.partitions) {
      const label = `the reset of partition ${partition} to ${question.shown}`
      const first = truth.find((record) => record.partition === partition && question.test(record))
      expect(newOffset, label).toBe(first?.offset ?? (startOffset === endOffset ? endOffset : null))
      if (newOffset === null) continue
      expectFigure(readAgain, countBetween(partition, newOffset, committed[partition] ?? 0), label)
      expectFigure(skipped, countBetween(partition, committed[partition] ?? 0, newOffset), label)
    }
  }
}

it.each(listSeeds(IS_FULL_RUN ? 6 : 3))(
  'gives the records of a full read (seed %i)',
  { timeout: scaleTimeout(120_000) },
  async (seed) => {
    const random = new SeededRandom(seed)
    const topic = `receipts${seed}`
    const format = FORMATS[seed % FORMATS.length] ?? 'iso'
    const isLarge = seed % 6 === 0
    const records = await createOddTopic(
      { kafka, registryUrl, topic, format, paddingBytes: isLarge ? 24_000 : 0 },
      random,
    )
    const questions = Array.from({ length: QUESTION_COUNT }, () => drawQuestion(random))
    for (const question of questions) {
      const truth = records.filter((record) => question.isInRange(record) && question.test(record))
      const description = JSON.stringify({ format, ...question })
      for (const [name, read] of Object.entries(listReaders(topic, question)))
        expect(toIds((await read()).records), `${name}: ${description}`).toEqual(toIds(truth))
    }
    const { records: rows } = await askTable(
      toScan(topic, { ...drawQuestion(random), from: undefined, to: undefined, shown: undefined }),
    )
    const byId = new Map(records.map((record) => [toIds([record]).join(), record]))
    for (const [field, name] of [
      ['paidAtMs', 'paidAt'],
      ['amount', 'amount'],
    ] as const) {
      const sortedRows = createRecordSorter({ columnId: fieldColumnId([name]), isDescending: false })(rows)
      const values = records.map((record) => record[field]).sort((a, b) => Number(BigInt(a) - BigInt(b)))
      expect(
        sortedRows.map((row) => byId.get(toIds([row]).join())?.[field]),
        `sorted by ${name}`,
      ).toEqual(values)
    }
    const [stats] = await backend.client.topics.stats({ connectionId, names: [topic] })
    expectFigure(stats?.records, records.length, 'the records of the topic')
    await checkGroup(topic, records, questions, random)
  },
)

async function withKafka(use: (admin: kafkajs.Admin, producer: kafkajs.Producer) => Promise<void>) {
  const [admin, producer] = [kafka.admin(), kafka.producer()]
  await Promise.all([admin.connect(), producer.connect()])
  await use(admin, producer).finally(() => Promise.all([admin.disconnect(), producer.disconnect()]))
}

it('finds late records after a topic has stopped using the time of the broker', () =>
  withKafka(async (admin, producer) => {
    const topic = 'switched'
    const configsOf = (value: string) => [
      { name: 'message.timestamp.type', value },
      { name: 'retention.ms', value: '-1' },
    ]
    const read = () => loupe('consume', topic, '--to', '2025-05-06T00:00Z', '--format', 'raw')
    await admin.createTopics({ topics: [{ topic, configEntries: configsOf('LogAppendTime') }] })
    // More than the margin of a page, which a topic with the broker's times does not need.
    await producer.send({
      topic,
      messages: Array.from({ length: 40 }, () => ({ value: 'x'.repeat(20_000) })),
    })
    const page = await loupe('consume', topic, '--to', '2025-05-06T00:00Z', '--limit', '5')
    expect(page.stderr).toContain('no records in this range')
    const resource = { type: kafkajs.ConfigResourceTypes.TOPIC, name: topic }
    await admin.alterConfigs({
      validateOnly: false,
      resources: [{ ...resource, configEntries: configsOf('CreateTime') }],
    })
    const messages = [{ value: 'late', timestamp: String(Date.UTC(2025, 4, 5)) }]
    const query = {
      includeSynonyms: false,
      resources: [{ ...resource, configNames: ['message.timestamp.type'] }],
    }
    await expect
      .poll(async () => (await admin.describeConfigs(query)).resources[0]?.configEntries[0]?.configValue)
      .toBe('CreateTime')
    expect(await producer.send({ topic, messages })).toMatchObject([{ logAppendTime: '-1' }])
    expect((await read()).stdout).toBe('late\n')
  }))

it('refuses `time` if the records have such a field, and accepts both full names', () =>
  withKafka(async (admin, producer) => {
    const topic = 'cloud-events'
    await admin.createTopics({ topics: [{ topic }] })
    await producer.send({
      topic,
      messages: [1, 5].map((day) => ({ value: `{"time":"2018-02-0${day}T10:00:00Z"}` })),
    })
    const file = path.join(dataDirectory, 'cloud-events.ndjson')
    for (const command of [
      ['consume', topic],
      ['export-records', topic, file],
    ]) {
      const { stdout, stderr } = await loupe(...command, '--filter', 'time > 2018-02-04')
      expect([stdout, stderr]).toEqual(['', expect.stringMatching(/value\.time .* _timestamp/)])
    }
    const count = async (name: string) =>
      parseLines(
        (await loupe('consume', topic, '--format', 'json', '--filter', `${name} > 2018-02-04`)).stdout,
      ).length
    expect([await count('value.time'), await count('_timestamp')]).toEqual([1, 2])
  }))

it('reports a time in an unknown form in the command, an export and a reset', () =>
  withKafka(async (admin, producer) => {
    const topic = 'dated'
    const filter = 'at >= 2026-03-02'
    await admin.createTopics({ topics: [{ topic }] })
    const messages = ['n/a', '03/04/2026', '2026-03-04'].map((at) => ({ value: JSON.stringify({ at }) }))
    await producer.send({ topic, messages })
    for (const command of [
      ['consume', topic],
      ['export-records', topic, path.join(dataDirectory, 'dated.ndjson')],
    ])
      expect((await loupe(...command, '--filter', filter)).stderr).toContain('partition 0, at offset 1')
    const question = { ...drawQuestion(new SeededRandom(1)), shown: filter }
    const { partitions } = await backend.client.offsets.plan({
      connectionId,
      groupId: topic,
      strategy: { type: 'match', filters: toScan(topic, question).filters, predicate: '', fromMs: null },
      topics: [topic],
      selected: null,
      moved: [],
    })
    expect(partitions).toMatchObject([{ newOffset: 2, note: 'undecoded' }])
  }))

it('explains a lag after an open transaction was aborted, and an offset beyond the end', () =>
  withKafka(async (admin) => {
    const [topic, groupId] = ['undecided', 'undecided']
    const commit = (offset: number) =>
      owner.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset }])
    const readPartition = async () =>
      (await backend.client.groups.get({ connectionId, groupId })).partitions[0]
    await admin.createTopics({ topics: [{ topic }] })
    await commit(0)
    const producer = kafka.producer({ transactionalId: topic, idempotent: true, maxInFlightRequests: 1 })
    await producer.connect()
    const transaction = await producer.transaction()
    await transaction.send({ topic, messages: [{ value: 'a' }, { value: 'b' }] })
    await expect.poll(async () => (await readPartition())?.lagRecords).toBe(2)
    expect(await readPartition()).not.toHaveProperty('emptyCount')
    await transaction.abort().finally(() => producer.disconnect())
    await expect.poll(readPartition).toMatchObject({ lagRecords: 3, emptyCount: 3 })

    const tool = READ_TOOLS.find(({ name }) => name === 'describe_topic') ?? expect.fail('no tool')
    const context = { backend, clusters: new ScratchClusters(), signal }
    expect(await tool.run(tool.input.parse({ connection: connectionId, topic }), context)).toMatchObject({
      groups: [{ groupId, lagRecords: 3, lagAccuracy: 'exact' }],
    })
    await commit(50)
    expect((await loupe('groups', 'describe', groupId)).stderr).toContain('beyond the end of the log')
  }))
