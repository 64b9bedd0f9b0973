/**
 * Every reader meets every hazard. It gives all committed records that existed when it was asked, or says why not.
 * A proxy holds back the reader's first fetch of the topic while it changes, so the change falls between the plan and the read.
 */

import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { type Caveat, type CaveatCode, listMessages } from '#contract/caveat'
import type { AppErrorCode } from '#contract/errors'
import type { ScanInput } from '#contract/kafka/messages'
import type { ConnectionId } from '#contract/values'
import { runAudit } from '../../electron/cli/lab/run-audit.ts'
import { createTestClient } from '../../electron/testing/copy-fixture.ts'
import { type CountingProxy, startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import { grant, saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { collect, type Json, type Surfaces, startSurfaces } from '../../electron/testing/surfaces.ts'

const ORDER_ID = '3f2b8c1e-7a4d-4e9b-b6c0-5d1e8f7a2c94'
const RECORD_COUNT = 8
const resources = new AsyncDisposableStack()
let cluster: Awaited<ReturnType<typeof startTestCluster>>
let kafka: KafkaClient
let proxy: CountingProxy
let app: Surfaces
let connectionId: ConnectionId
let hazard: { readonly topicId: Buffer; readonly change: () => Promise<unknown> } | null = null
let pendingChange: Promise<unknown> | undefined

beforeAll(async () => {
  cluster = resources.adopt(
    await startTestCluster({
      brokers: 2,
      security: 'sasl_plaintext',
      listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
      configs: { 'super.users': 'User:admin;User:ANONYMOUS' },
    }),
    (each) => each.stop(),
  )
  kafka = resources.adopt(createTestClient(cluster.listeners['OPEN'] ?? ''), (each) => each.close())
  const hold = (api: string, request: Buffer) => {
    if (api !== 'Fetch') return undefined
    if (hazard !== null && request.includes(hazard.topicId)) {
      pendingChange = hazard.change()
      hazard = null
    }
    return pendingChange
  }
  proxy = resources.adopt(await startCountingProxy(cluster.bootstrap, { hold }), (each) => each.close())
  await grant(kafka, 'reader', [
    ['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ...(['READ', 'WRITE', 'DESCRIBE_CONFIGS'] as const).map((each) => ['ALLOW', each, 'TOPIC', '*'] as const),
    ['ALLOW', 'READ', 'GROUP', '*'],
    ['ALLOW', 'WRITE', 'TRANSACTIONAL_ID', '*'],
    ['DENY', 'READ', 'TOPIC', 'refused.'],
  ])
  app = await startSurfaces(resources)
  connectionId = await saveConnection(app.client, 'Shop', proxy, 'reader')
  await app.allowAssistants(connectionId)
  await kafka.admin.createTopics([{ name: 'outputs', partitionCount: 1, replicationFactor: 1 }])
})
afterAll(() => resources.disposeAsync())

interface Answer {
  readonly count: number
  readonly caveats: readonly Caveat[]
}

async function readPages(changes: Partial<ScanInput>): Promise<Answer> {
  const answer = { count: 0, caveats: new Array<Caveat>() }
  let rest: Pick<ScanInput, 'ranges' | 'topicId'> = {}
  for (let isAtEnd = false; !isAtEnd;) {
    const input = { ...DEFAULT_SCAN_INPUT, connectionId, limit: 3, ...changes, ...rest }
    for await (const event of app.client.messages.scan(input)) {
      if (event.type === 'records') answer.count += event.records.length
      if (event.type === 'progress') rest = { ranges: event.rest, topicId: event.topicId }
      if (event.type === 'progress') answer.caveats.push(...event.caveats)
      if (event.type === 'done') isAtEnd = event.reason === 'end'
    }
  }
  return answer
}

async function runCopy(topic: string, target: object): Promise<Answer> {
  const source = { ...DEFAULT_SCAN_INPUT, type: 'topic', connectionId, topic } as const
  const { id } = await ('path' in target
    ? app.client.copy.export({
        source,
        target: { type: 'file', format: 'ndjson', path: String(target.path) },
      })
    : app.client.copy.start({
        source,
        connectionId,
        target: { type: 'topic', connectionId, topic: 'outputs' },
      }))
  for await (const copies of app.client.copy.watch({})) {
    const { state = 'running', progress, message } = copies.find((each) => each.id === id) ?? {}
    if (state === 'failed') expect.fail(String(message))
    if (state === 'done' && progress) return { count: progress.counts.written, caveats: progress.caveats }
  }
  return expect.fail('no copy')
}

const command = async (count: (json: Json) => number, ...args: string[]): Promise<Answer> => {
  const { json, caveats } = await app.command(connectionId, args)
  return { count: count(json), caveats }
}
const tool = async (count: (json: Json) => number, name: string, input: object): Promise<Answer> => {
  const { json, caveats } = await app.tool(connectionId, name, input)
  return { count: count(json), caveats }
}
const countRows = (rows: unknown[]) => rows.length
const countRecords = ({ records }: { records: unknown[] }) => records.length

const READERS: Record<string, (topic: string) => Promise<Answer>> = {
  'newest pages': (topic) => readPages({ topic, order: 'newest' }),
  'oldest pages': (topic) => readPages({ topic, order: 'oldest' }),
  consume: (topic) => command(countRows, 'consume', topic),
  search: (topic) => command(countRows, 'consume', topic, '--filter', ORDER_ID),
  sql: (topic) => command(countRows, 'sql', `SELECT item FROM "${topic}"`),
  statistics: (topic) => command((json) => Number(json.recordCount), 'topics', 'statistics', topic),
  trace: (topic) => command(countRows, 'trace', ORDER_ID, '--topic', topic),
  'dead letters': (topic) => command(countRows, 'dead-letters', 'list', topic),
  export: (topic) => runCopy(topic, { path: path.join(app.dataDirectory, `${topic}.ndjson`) }),
  copy: (topic) => runCopy(topic, {}),
  search_records: (topic) => tool(countRecords, 'search_records', { topic, limit: 200 }),
  trace_key: (topic) => tool(countRecords, 'trace_key', { topics: [topic], value: ORDER_ID }),
  run_sql: (topic) => tool(({ rows }) => rows.length, 'run_sql', { query: `SELECT item FROM "${topic}"` }),
  audit: async (topic) => {
    const context = { client: app.client, connectionId, options: { signal: new AbortController().signal } }
    const { inputCount, caveats } = await runAudit(context, {
      from: [topic],
      to: ['outputs'],
      match: 'item',
      graceMs: 0,
    })
    return { count: inputCount, caveats }
  },
}

async function writeTopic(topic: string, count = RECORD_COUNT): Promise<void> {
  await kafka.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1 }])
  const producer = kafka.producer()
  const toValue = (index: number) =>
    Buffer.from(JSON.stringify({ item: `${topic}${index}`, orderId: ORDER_ID }))
  await Promise.all(
    Array.from({ length: count }, (_, index) =>
      producer.send({ topic, partition: index % 2, key: null, value: toValue(index) }),
    ),
  )
  await producer.close()
}

/** A fetch of another topic does not count, because a copy reads its target while it still plans its source. */
async function beforeFetch(topic: string, change: () => Promise<unknown>): Promise<void> {
  const { topics } = await kafka.metadata({ topics: [topic], fresh: true })
  hazard = { topicId: Buffer.from(topics.get(topic)?.topicId ?? expect.fail('no id'), 'base64url'), change }
}

/** Returns the number of records and the codes of what is missing, or the reader's error. */
async function ask(reader: string, topic: string) {
  try {
    const { count, caveats } = await (READERS[reader] ?? expect.fail('no reader'))(topic)
    const gaps = caveats.filter(({ effect }) => effect === 'incomplete')
    return { count, codes: [...new Set(gaps.map(({ code }) => code))], said: listMessages(gaps).join(' ') }
  } catch (error) {
    return { error }
  }
}

/** These readers give no result rather than an incomplete one. The first two are commands, which only print their error. */
const STRICT_COMMANDS = ['sql', 'statistics']
const STRICT_READERS = [...STRICT_COMMANDS, 'export', 'copy', 'run_sql', 'audit']

const withGap = (count: number, code: CaveatCode) => ({ count, codes: expect.arrayContaining([code]) })
const failure = (reader: string, code: AppErrorCode, message: RegExp) => ({
  error: { ...(!STRICT_COMMANDS.includes(reader) && { code }), message: expect.stringMatching(message) },
})

const names = Object.keys(READERS)
const toName = (prefix: string, reader: string) => `${prefix}.${reader.replaceAll(/\W|_/g, '')}`

describe('without a hazard', () => {
  beforeAll(() => writeTopic('calm'))
  it.each(names)('%s gives all records, and says nothing', async (reader) => {
    expect(await ask(reader, 'calm')).toMatchObject({ count: RECORD_COUNT, codes: [] })
  })
})

it.each(names)('%s reports what retention deletes during the read', async (reader) => {
  const topic = toName('trimmed', reader)
  await writeTopic(topic)
  await beforeFetch(topic, () => kafka.admin.deleteRecords(topic, [{ partition: 0, offset: 3 }]))
  expect(await ask(reader, topic)).toMatchObject(
    ['export', 'copy'].includes(reader)
      ? failure(reader, 'broker-error', /trimmed.* deleted/)
      : withGap(RECORD_COUNT - 3, 'deleted'),
  )
})

it.each(names)('%s does not continue in a topic that was created again', async (reader) => {
  const topic = toName('replaced', reader)
  await writeTopic(topic)
  await beforeFetch(topic, async () => {
    await kafka.admin.deleteTopics([topic])
    await writeTopic(topic, 2 * RECORD_COUNT)
  })
  expect(await ask(reader, topic)).toMatchObject(
    STRICT_READERS.includes(reader)
      ? failure(reader, 'not-found', /replaced.* deleted/)
      : withGap(0, 'replaced'),
  )
})

it('does not continue a page in a topic that was created again', async () => {
  const input = {
    ...DEFAULT_SCAN_INPUT,
    connectionId,
    topic: 'calm',
    ranges: [{ partition: 0, from: 0, to: 2 }],
  }
  const events = await collect(app.client.messages.scan({ ...input, topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' }))
  expect(events).toMatchObject([{ caveats: [{ code: 'replaced' }] }, { type: 'done', rest: [] }])
})

describe('behind an open transaction', () => {
  beforeAll(async () => {
    await writeTopic('held')
    const open = kafka.transactionalProducer({ transactionalId: 'crashed', transactionTimeoutMs: 900_000 })
    await open.init()
    await open.begin()
    await open.send({ topic: 'held', partition: 0, key: null, value: Buffer.from('{}') })
    return () => open.close()
  })
  // `read-caveats.test.ts` asks the others, about generated transactions.
  it.concurrent.for(['statistics', 'export', 'copy', 'run_sql', 'trace_key', 'audit'])(
    '%s names it',
    async (reader, { expect }) => {
      expect(await ask(reader, 'held')).toMatchObject({
        ...withGap(RECORD_COUNT, 'held-back'),
        said: expect.stringMatching(/held-0.* 1 record.* crashed/),
      })
    },
  )
})

describe('without the right to read', () => {
  beforeAll(() => writeTopic('refused.orders'))
  it.each(names)('%s says so', async (reader) => {
    expect(await ask(reader, 'refused.orders')).toMatchObject(
      STRICT_READERS.includes(reader)
        ? failure(reader, 'broker-error', /refused.orders.* Read/)
        : withGap(0, 'unreadable'),
    )
  })
})

describe('with a partition that has no leader', () => {
  beforeAll(async () => {
    await writeTopic('offline')
    const { topics } = await kafka.metadata({ topics: ['outputs'], fresh: true })
    const keptId = topics.get('outputs')?.partitions[0]?.leaderId
    await cluster.supervisor.brokers.find(({ nodeId }) => nodeId !== keptId)?.stop()
    const hasNoLeader = async () =>
      (await app.client.topics.get({ connectionId, name: 'offline' })).partitions.some(
        ({ leaderId }) => leaderId < 0,
      )
    await vi.waitUntil(hasNoLeader, { timeout: WAIT_TIMEOUT_MS })
  })
  // An audit waits for a leader, because it follows the faults of a survival run.
  it.concurrent.for(names.filter((name) => name !== 'audit'))('%s says so', async (reader, { expect }) => {
    expect(await ask(reader, 'offline')).toMatchObject(
      STRICT_READERS.includes(reader)
        ? failure(reader, 'broker-error', /offline.* leader/)
        : withGap(RECORD_COUNT / 2, 'unreadable'),
    )
  })
})
