/** Copies, mirrors and services write only to the cluster that the user chose, and only for as long as the user wants. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import { createTopic, numberedRecords, readRecords } from '#broker/ecosystem/connect/testing/mirror-fixture'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { contract } from '#contract'
import { ConnectionInput } from '#contract/app/connections'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 200 }
const fixture = createCommandFixture()
const context = { signal: new AbortController().signal }
const local = { connectionId: LOCAL_CONNECTION_ID }
let app: App

beforeAll(async () => {
  app = await fixture.startApp()
  await app.startLocalCluster()
})
afterAll(async () => {
  await app.dispose()
  fixture.remove()
})

function openClient(bootstrap: string) {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'test', runtime: systemRuntime })
  onTestFinished(() => client.close())
  return client
}

async function openCluster(options: { port?: number; dataDir?: string } = {}) {
  const cluster = await startTestCluster({ brokers: 1, profile: 'fast', ...options })
  onTestFinished(() => cluster.stop())
  const { bootstrap } = cluster
  return {
    bootstrap,
    port: Number(bootstrap.split(':')[1]),
    client: openClient(bootstrap),
    stop: () => cluster.stop(),
  }
}

async function save(name: string, bootstrapServers: string, guard = 'open') {
  const input = ConnectionInput.parse({ name, bootstrapServers, color: 1, environment: 'staging', guard })
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
}

function createMirror(name: string, sides: { sourceId: string; targetId: string }) {
  const flags = {
    keepsTopicNames: false,
    isExactlyOnce: false,
    syncsGroupOffsets: false,
    readsSourceOnly: true,
    acceptsPlainSecrets: false,
  }
  const spec = { name, topics: name, sourceAlias: 'a', targetAlias: 'b', groups: '', settings: '' }
  return app.services.mirror.create(
    contract.mirror.create.input.parse({ ...local, ...sides, ...flags, ...spec }),
    context,
  )
}

const describeConnector = (connector: string) =>
  app.services.connect.describe({ ...local, connector }, context)
const readLocalAddress = async () =>
  (await app.services.connections.list({}, context))[0]?.bootstrapServers ?? ''
const listTopics = async (client: KafkaClient) => [...(await client.metadata({ fresh: true })).topics.keys()]

async function readLastCopy() {
  for await (const copies of app.services.copy.watch({}, context)) return copies.at(-1)
  return undefined
}

it('pauses the copy of a killed command, spares another cluster on the port, and stops what uses a connection', async () => {
  const home = openClient(await readLocalAddress())
  await createTopic(home, 'rows')
  await home.producer().sendBatch('rows', numberedRecords(0, 5_000))
  const first = await openCluster()
  const connectionId = await save('Target', first.bootstrap)
  await createMirror('rows', { sourceId: 'local', targetId: connectionId })
  const { child } = fixture.start([
    'copy',
    'rows',
    'copied',
    '--target-connection',
    'Target',
    '--rate',
    '5',
    '--yes',
  ])
  await vi.waitUntil(async () => (await readLastCopy())?.progress.counts.written, POLL)
  child.kill('SIGKILL')
  await expect.poll(async () => (await readLastCopy())?.state, POLL).toBe('paused')
  expect(await app.services.connections.uses({ connectionId }, context)).toEqual([
    expect.stringMatching(/^Mirror rows on /),
    'Copy rows to copied',
  ])
  await first.stop()
  const second = await openCluster({ port: first.port })
  await app.services.copy.control({ id: (await readLastCopy())?.id ?? '', action: 'resume' }, context)
  await expect.poll(async () => (await readLastCopy())?.message, POLL).toMatch(/Another cluster answers/)
  await expect
    .poll(async () => (await describeConnector('rows-source')).failure?.trace, POLL)
    .toMatch(/Another cluster answers/)
  expect((await fixture.call(['connections', 'remove', 'Target', '--yes'])).stdout).toContain('Mirror rows')
  expect((await describeConnector('rows-heartbeat')).state).toBe('STOPPED')
  expect(await listTopics(second.client)).toEqual([])
})

it('copies and reports the records that a restored source has in the place of others', async () => {
  const home = openClient(await readLocalAddress())
  const dataDir = path.join(fixture.dataDirectory, 'source')
  const backup = `${dataDir}-backup`
  const empty = await openCluster({ dataDir })
  await createTopic(empty.client, 'past')
  await empty.stop()
  fs.cpSync(dataDir, backup, { recursive: true })
  const restored = await openCluster({ dataDir: backup })
  await restored.client.producer().sendBatch('past', numberedRecords(7, 3))
  await restored.stop()
  const source = await openCluster({ dataDir })
  await source.client.producer().sendBatch('past', numberedRecords(0, 2))
  const connectionId = await save('Source', source.bootstrap)
  await createMirror('past', { sourceId: connectionId, targetId: 'local' })
  const readCopies = async () => (await readRecords(home, 'a.past')).map(({ value }) => value).join()
  await expect.poll(readCopies, POLL).toBe('0,1')
  await source.stop()
  await openCluster({ dataDir: backup, port: source.port })
  await expect.poll(readCopies, POLL).toBe('0,1,7,8,9')
  expect(JSON.stringify((await describeConnector('past-source')).tasks)).toContain(
    'past-0 has gone back in time',
  )
  await app.services.connections.remove({ connectionId }, context)
})

it('applies the protection of a saved connection to the commands that run a service', async () => {
  const { bootstrap, client } = await openCluster()
  await createTopic(client, 'kept')
  await save('Typed', bootstrap, 'typed')
  const address = ['--bootstrap', bootstrap, '--port', '0']
  expect(await fixture.run(['rest-proxy', ...address, '--yes'])).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('--confirm "Typed"'),
  })
  await save('Frozen', bootstrap, 'readOnly')
  expect((await fixture.run(['connect', ...address, '--confirm', 'Frozen'])).status).toBe(3)
  const file = `clusters=a,b\na.bootstrap.servers=${bootstrap}\nb.bootstrap.servers=${await readLocalAddress()}\na->b.enabled=true`
  expect(await fixture.run(['mirror', '-', '--yes'], file)).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('offset-syncs.topic.location=target'),
  })
  const serve = async (...command: string[]) => {
    const { child, output } = fixture.start([...command, ...address])
    onTestFinished(() => void child.kill())
    const url = await vi.waitUntil(() => /http[^"]+/.exec(output.stdout)?.[0], POLL)
    return async (route: string, body: object) =>
      (await fetch(`${url}/${route}`, { method: 'POST', body: JSON.stringify(body) })).text()
  }
  const callProxy = await serve('rest-proxy')
  expect(await callProxy('topics/kept', { records: [{ value: 'YQ==' }] })).toContain('read-only')
  const callKsql = await serve('ksql', 'serve')
  expect(
    await callKsql('ksql', {
      ksql: "CREATE STREAM s (a INT) WITH (KAFKA_TOPIC='kept', VALUE_FORMAT='JSON');",
    }),
  ).toContain('SUCCESS')
  for (const ksql of ['INSERT INTO s VALUES (1);', 'DROP STREAM s DELETE TOPIC;'])
    expect(await callKsql('ksql', { ksql })).toContain('cannot run')
  expect(await callKsql('inserts-stream', { target: 's' })).toContain('read-only')
  expect(await listTopics(client)).toEqual(['kept'])
  expect(await readRecords(client, 'kept')).toEqual([])
})
