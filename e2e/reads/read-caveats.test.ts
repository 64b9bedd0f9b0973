/** Every reader of generated topics gives all committed records, or names the transaction that holds some back. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { type Caveat } from '#contract/caveat'
import type { ScanInput } from '#contract/kafka/messages'
import type { ConnectionId } from '#contract/values'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { RECORD_TOOLS } from '../../electron/cli/mcp/record-tools.ts'
import { runTool } from '../../electron/cli/mcp/run-tool.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { createTestClient } from '../../electron/testing/copy-fixture.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'

const ORDER_ID = '3f2b8c1e-7a4d-4e9b-b6c0-5d1e8f7a2c94'
const PARTITION_COUNT = 2
const { signal } = new AbortController()
const resources = new AsyncDisposableStack()
let kafka: KafkaClient
let backend: Backend
let connectionId: ConnectionId
let dataDirectory: string

beforeAll(async () => {
  const cluster = resources.adopt(await startTestCluster({ brokers: 1 }), (each) => each.stop())
  kafka = resources.adopt(createTestClient(cluster.bootstrap), (each) => each.close())
  const fixture = resources.adopt(createCommandFixture(), (each) => each.remove())
  dataDirectory = fixture.dataDirectory
  const app = resources.adopt(await fixture.startApp(), (each) => each.dispose())
  backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
    await each.close()
  })
  await runInProcess(['connections', 'add', 'Shop', '-b', cluster.bootstrap, '--data-dir', dataDirectory])
  const connections = await backend.client.connections.list({})
  connectionId = connections.find(({ name }) => name === 'Shop')?.id ?? expect.fail('no connection')
  await app.services.settings.update({ assistantAccess: { [connectionId]: 'read' } }, { signal })
})
afterAll(() => resources.disposeAsync())

async function runCommand(...args: string[]) {
  const result = await runInProcess([...args, '-c', 'Shop', '--data-dir', dataDirectory, '--format', 'json'])
  expect(result.exitCode, result.stderr).toBe(0)
  return { text: result.stdout, caveats: result.caveats }
}

async function callTool(name: string, input: object) {
  const tool = RECORD_TOOLS.find((each) => each.name === name) ?? expect.fail('no tool')
  const context = { backend, clusters: new ScratchClusters(), signal }
  return (await runTool(tool, tool.input.parse({ connection: connectionId, ...input }), context)) as {
    records: object[]
    caveats?: Caveat[]
    isComplete: boolean
  }
}

/** Continues the scan as the page does, until it has no rest. */
async function readPages(input: ScanInput) {
  const answer = { text: '', caveats: new Array<Caveat>() }
  let { ranges } = input
  do {
    for await (const event of backend.client.messages.scan({ ...input, ...(ranges && { ranges }) })) {
      if (event.type === 'records') answer.text += event.records.map(({ value }) => value.text).join()
      else if (event.type === 'progress') answer.caveats.push(...event.caveats)
      else ranges = event.rest
    }
  } while (ranges?.length)
  return answer
}

const READERS: Record<string, (topic: string) => Promise<{ text: string; caveats: readonly Caveat[] }>> = {
  'newest pages': (topic) =>
    readPages({ ...DEFAULT_SCAN_INPUT, connectionId, topic, order: 'newest', limit: 3 }),
  'oldest pages': (topic) => readPages({ ...DEFAULT_SCAN_INPUT, connectionId, topic, limit: 3 }),
  search: (topic) => runCommand('consume', topic, '--filter', ORDER_ID),
  SQL: (topic) => runCommand('sql', `SELECT item FROM ${topic}`),
  trace: (topic) => runCommand('trace', ORDER_ID, '--topic', topic),
  'dead letters': (topic) => runCommand('dead-letters', 'list', topic),
  assistant: async (topic) => {
    const { records, caveats = [], isComplete } = await callTool('search_records', { topic, limit: 200 })
    expect(isComplete).toBe(caveats.length === 0)
    return { text: JSON.stringify(records), caveats }
  },
}

/** They read together, because each one waits a moment for an open transaction to end. */
const askReaders = (topic: string) =>
  Promise.all(Object.entries(READERS).map(async ([name, read]) => ({ name, ...(await read(topic)) })))

/** Writes plain, committed and aborted records around a transaction that stays open, which can be the first or last. */
async function writeTopic(topic: string, random: SeededRandom) {
  await kafka.admin.createTopics([{ name: topic, partitionCount: PARTITION_COUNT, replicationFactor: 1 }])
  const plain = kafka.producer()
  const short = kafka.transactionalProducer({ transactionalId: `short-${topic}` })
  const open = kafka.transactionalProducer({
    transactionalId: `open-${topic}`,
    transactionTimeoutMs: 900_000,
  })
  resources.defer(async () => {
    await Promise.all([plain, short, open].map((each) => each.close()))
  })
  await Promise.all([short.init(), open.init()])
  const written: { item: string; isVisible: boolean; isCommitted: boolean }[] = []
  const openStep = random.below(8)
  let heldPartition = -1
  for (let step = 0; step < 8; step += 1) {
    const [item, partition] = [`item${step}`, random.below(PARTITION_COUNT)]
    const kind = step === openStep ? 'open' : (['plain', 'commit', 'abort'] as const)[random.below(3)]
    const value = Buffer.from(JSON.stringify({ item, orderId: ORDER_ID }))
    const producer = kind === 'plain' ? null : kind === 'open' ? open : short
    await producer?.begin()
    await (producer ?? plain).send({ topic, partition, key: Buffer.from(item), value })
    if (kind === 'commit' || kind === 'abort') await short[kind]()
    if (kind === 'open') heldPartition = partition
    written.push({
      item,
      isCommitted: kind !== 'abort',
      isVisible: kind !== 'abort' && partition !== heldPartition,
    })
  }
  const itemsWith = (flag: 'isVisible' | 'isCommitted') =>
    written.filter((each) => each[flag]).map(({ item }) => item)
  return { visibleItems: itemsWith('isVisible'), allItems: itemsWith('isCommitted'), heldPartition, open }
}

const listItems = (text: string) => [...new Set(text.match(/item\d/g))].toSorted()

async function waitForMarkers(topic: string) {
  const readStates = async () =>
    (await kafka.admin.listTransactions()).transactions
      .filter(({ transactionalId }) => transactionalId.endsWith(topic))
      .map(({ state }) => state)
  await expect.poll(async () => (await readStates()).join()).not.toContain('Prepare')
}

it.each(listSeeds(2))('names an open transaction, and says nothing after its end: seed %i', async (seed) => {
  const topic = `orders${seed}`
  const { visibleItems, allItems, heldPartition, open } = await writeTopic(topic, new SeededRandom(seed))
  const names = new RegExp(`${topic}-${heldPartition} .* open-${topic}`)
  const caveat = expect.objectContaining({ code: 'held-back', message: expect.stringMatching(names) })
  await waitForMarkers(topic)
  for (const { name, text, caveats } of await askReaders(topic)) {
    expect.soft(listItems(text), name).toEqual(visibleItems)
    expect.soft(caveats, name).toContainEqual(caveat)
  }
  const otherPartition = String((heldPartition + 1) % PARTITION_COUNT)
  expect((await runCommand('consume', topic, '-p', otherPartition)).caveats).toEqual([])

  let hasReported = false
  const tail = backend.client.messages.scan({
    ...DEFAULT_SCAN_INPUT,
    connectionId,
    topic,
    from: { type: 'live' },
  })
  for await (const event of tail) {
    if (event.type !== 'progress' || hasReported === event.caveats.length > 0) continue
    if (hasReported) break
    expect(event.caveats).toEqual([caveat])
    hasReported = true
    await open.commit()
  }

  await waitForMarkers(topic)
  for (const { name, text, caveats } of await askReaders(topic)) {
    expect.soft({ items: listItems(text), caveats }, name).toEqual({ items: allItems, caveats: [] })
  }
})

it('tells an assistant that its search saw masked values, whether or not the value exists', async () => {
  await kafka.admin.createTopics(
    ['signups', 'lamps'].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  const producer = kafka.producer()
  await producer.send({
    topic: 'signups',
    key: Buffer.from('k1'),
    value: Buffer.from('{"id":1,"email":"kim@example.org","address":{"city":"Oslo"}}'),
  })
  await producer.send({ topic: 'lamps', key: null, value: Buffer.from('{"id":1}') })
  await producer.close()
  const search = (topic: string, filter: string) => callTool('search_records', { topic, filters: [filter] })
  const answer = await search('signups', 'email = kim@example.org')
  expect(answer).toMatchObject({
    records: [],
    isComplete: false,
    caveats: [{ code: 'masked' }],
  })
  expect(await search('signups', 'email = lee@example.org')).toEqual(answer)
  expect(await callTool('trace_key', { topics: ['signups'], value: 'kim@example.org' })).toMatchObject({
    caveats: [{ code: 'masked' }],
  })
  expect(await search('signups', 'id = 1')).toMatchObject({ isComplete: true })
  for (const filter of ['key = k2', 'id = 2', 'id = 2 and email = kim@example.org', 'header trace = 1'])
    expect(await search('signups', filter), filter).toMatchObject({ records: [], isComplete: true })
  for (const filter of ['kim', 'address.city = Oslo', 'address.zip exists', 'id = 2 or email = x'])
    expect(await search('signups', filter), filter).toMatchObject({ records: [], isComplete: false })
  expect(await search('lamps', 'id = 2')).not.toHaveProperty('caveats')
})

it('prints the time of a traced record in a table, and its timestamp in JSON', async () => {
  await kafka.admin.createTopics([{ name: 'traced', partitionCount: 1, replicationFactor: 1 }])
  const producer = kafka.producer()
  await producer.send({ topic: 'traced', key: Buffer.from('k1'), value: null })
  await producer.close()
  const args = ['trace', 'k1', '--topic', 'traced']
  const [{ timestampMs }] = JSON.parse((await runCommand(...args)).text)
  const table = await runInProcess([...args, '-c', 'Shop', '--data-dir', dataDirectory, '--format', 'table'])
  expect(table.stdout).toContain(new Date(timestampMs).toISOString())
})

it('lets an assistant follow a placeholder, and calls no search complete that a hidden value could match', async () => {
  await kafka.admin.createTopics([{ name: 'products', partitionCount: 1, replicationFactor: 1 }])
  const producer = kafka.producer()
  for (const value of [
    { name: 'Teapot' },
    { name: 'Teapot' },
    { name: 'Lid', note: 'fits the Teapot' },
    { name: null },
  ])
    await producer.send({ topic: 'products', key: null, value: Buffer.from(JSON.stringify(value)) })
  await producer.close()
  const search = (...filters: string[]) =>
    callTool('search_records', { topic: 'products', filters, order: 'oldest' })
  const names = (await search()).records.map((record) => JSON.parse(Reflect.get(record, 'value')).name)
  expect([new Set(names).size, names[1], names[3]]).toEqual([3, names[0], null])
  expect(await search(`name = ${names[0]}`)).toMatchObject({ records: { length: 2 }, isComplete: true })
  expect(await search(names[0].slice(4))).toMatchObject({ records: [] })
  expect(await search('name missing')).toMatchObject({ records: { length: 1 }, isComplete: true })
  expect(await search('Teapot')).toMatchObject({ records: { length: 1 }, isComplete: false })
})
