/** The connectors and the query of the demo shop, and its removal, in the app. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import { createTopic } from '#broker/ecosystem/connect/testing/mirror-fixture'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { LOCAL_CONNECTION_ID as connectionId } from '#contract/values'
import { createHeadlessPlatform } from '../../electron/platform/headless/headless-platform.ts'
import { readPartitions } from '../../electron/testing/copy-fixture.ts'
import { type App, createApp } from '../../electron/wiring/create-app.ts'
import { readDemoFile } from '../../resources/demo/demo-store.ts'

const WAIT = { timeout: scaleTimeout(40_000), interval: 250 }
const TEST = { timeout: scaleTimeout(120_000) }
const dataDirectory = createTemporaryFolder()
const clusterDirectory = path.join(dataDirectory, 'cluster')
const folder = path.join(dataDirectory, 'connect', 'files', 'demo')
const window = new AbortController()
const context = { signal: window.signal }
let app: App
let client: KafkaClient

const listFiles = () => fs.globSync(`${folder}/topics/*/*/*.parquet`)
const listTopics = async () =>
  [...(await client.metadata({ fresh: true })).topics.keys()]
    .filter((name) => !/^(__|_schemas|connect-)|(-commands|processing_log)$/.test(name))
    .sort()
const readStatus = () => app.services.localCluster.status({}, context)
const readJson = async (url: string) => (await fetch(url)).json()

beforeAll(async () => {
  const platform = createHeadlessPlatform({ dataDirectory, notice: null })
  app = await createApp({
    platform,
    logger: silentLogger,
    isDemoAllowed: true,
    brokerCount: 1,
    clusterPort: 0,
    printNotice: () => {},
  })
  const started = app.startLocalCluster()
  // As a user does who clicks a card at once.
  await vi.waitUntil(async () => (await readStatus()).state !== 'stopped', { ...WAIT, interval: 1 })
  await app.services.localCluster.demo({ isEnabled: true }, context)
  await started
  await app.services.workspace.watchWhileVisible({}, context)[Symbol.asyncIterator]().next()
  client = new KafkaClient({
    bootstrapServers: [(await readStatus()).bootstrapServers],
    clientId: 'mine',
    runtime: systemRuntime,
  })
})

afterAll(async () => {
  window.abort()
  await client.close()
  await app.dispose()
})

async function startServices(): Promise<void> {
  await app.services.localCluster.demo({ isEnabled: true }, context)
  await app.services.localCluster.startDemoServices({ services: ['connect', 'ksql'] }, context)
  await expect
    .poll(async () => (await readStatus()).demo.error ?? readDemoFile(clusterDirectory).addedServices, WAIT)
    .toEqual(['connect', 'ksql'])
  await expect.poll(listFiles, WAIT).not.toEqual([])
  await expect.poll(async () => (await readPartitions(client, 'takings')).flat(), WAIT).not.toEqual([])
}

it('keeps a source, a query and a sink busy, and limits all of their topics and files', TEST, async () => {
  await startServices()
  // The demo is no reason to ask before the window closes.
  expect(await app.listRunningWork()).toEqual(['Local cluster: the cluster, with the clients mine'])
  const [oldFile = ''] = listFiles()
  fs.utimesSync(oldFile, 0, 0)
  await expect.poll(listFiles, WAIT).not.toContain(oldFile)
  const resources = [...(await listTopics()), '__consumer_offsets', 'connect-offsets'].map((name) => ({
    type: 'topic' as const,
    name,
    keys: ['segment.ms'],
  }))
  const listUnlimited = async () =>
    (await client.admin.describeConfigs(resources)).filter(({ configs }) => configs[0]?.value !== '300000')
  await expect.poll(listUnlimited, WAIT).toEqual([])
})

it('has a careless application, which writes a duplicate and recovers from a rebalance', TEST, async () => {
  const run = await app.services.clients.survive(
    { connectionId, client: 'demo-payments', faults: ['lost-answer', 'rebalance'] },
    context,
  )
  expect(run.rows).toMatchObject([{ verdict: 'duplicates' }, { recoveryMs: expect.any(Number) }])
})

it('removes everything, also the connectors of an earlier release', TEST, async () => {
  const { 'warehouse.deliveries': _unrecorded, ...data } = readDemoFile(clusterDirectory).topicIds ?? {}
  fs.writeFileSync(path.join(clusterDirectory, 'demo.json'), JSON.stringify({ version: 0, data }))
  expect(await app.services.localCluster.removeDemo({}, context)).toEqual({ kept: [] })
  const { clients } = await app.services.clients.list({ connectionId, periodMs: 600_000 }, context)
  expect(clients.flatMap(({ name, isOwn }) => (isOwn ? [] : name))).toEqual(['mine'])
  const { connect, schemaRegistry } = await readStatus()
  await expect.poll(listTopics, WAIT).toEqual([])
  expect(
    (await client.admin.listGroups()).groups.filter(({ protocolType }) => protocolType !== 'connect'),
  ).toEqual([])
  expect(await readJson(`${connect}/connectors`)).toEqual([])
  expect(await readJson(`${schemaRegistry}/subjects`)).toEqual([])
  expect((await app.services.ksql.catalog({ connectionId }, context)).queries).toEqual([])
  expect(fs.existsSync(folder)).toBe(false)
  expect((await app.services.settings.get({}, context)).demoData).toBe(false)
})

it('starts again, and keeps what the user has made or built on', TEST, async () => {
  await createTopic(client, 'customers')
  await startServices()
  await client.admin.alterGroupOffsets('my-group', [{ topic: 'clicks', partition: 0, offset: 0 }])
  const producer = client.producer({})
  await producer.send({ topic: 'orders', key: null, value: Buffer.from('{}') })
  await producer.close()
  const ksql = 'CREATE STREAM mine AS SELECT * FROM demo_payments;'
  await fetch(`${(await readStatus()).ksql}/ksql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ ksql }),
  })
  await expect
    .poll(() => app.listRunningWork(), WAIT)
    .toContainEqual(expect.stringMatching(/streaming queries \w*MINE\w*$/))
  fs.writeFileSync(path.join(folder, 'mine.txt'), '')
  const { kept } = await app.services.localCluster.removeDemo({}, context)
  expect(kept).toEqual([
    'the stream DEMO_PAYMENTS',
    'the topic orders',
    'the topic payments',
    'the topic clicks',
  ])
  await expect.poll(listTopics, WAIT).toEqual(['MINE', 'clicks', 'customers', 'orders', 'payments'])
  expect(fs.readdirSync(folder)).toEqual(['mine.txt'])
})
