/** Added local clusters and their snapshots, through the services of the app. The tests build on each other. */

import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { Allowance } from '#contract/types/write-plan'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const SETTINGS = { name: '../staging', brokerCount: 1, kafkaVersion: '3.9', isSecured: false } as const
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
let app: App
let of: { connectionId: ConnectionId }

const local = () => app.services.localCluster
const listTopics = async (input = of) =>
  (await app.services.topics.list(input, context))
    .map(({ name }) => name)
    .filter((name) => !name.startsWith('_'))
    .sort()
const listFolder = (...names: string[]) =>
  fs
    .readdirSync(path.join(loupe.dataDirectory, 'clusters', ...names))
    .filter((name) => name !== 'cluster.lock')

async function readFirst<Item>(items: AsyncIterable<Item>, isWanted: (item: Item) => boolean) {
  for await (const item of items) if (isWanted(item)) return item
  return undefined
}

async function finish(start: Promise<{ jobId: string }>) {
  const { jobId } = await start
  const isEnded = ({ id, state }: { id: string; state: string }) => id === jobId && state !== 'running'
  return (await readFirst(app.services.jobs.watch({}, context), (jobs) => jobs.some(isEnded)))?.find(isEnded)
}

/** Registers a schema with one field, and writes a record with it. */
async function writeAvro(topic: string, field: string, value = 1): Promise<void> {
  const { bootstrapServers, schemaRegistry } = await local().status(of, context)
  const schema = JSON.stringify({ type: 'record', name: 'R', fields: [{ name: field, type: 'int' }] })
  const response = await fetch(`${schemaRegistry}/subjects/${topic}-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema }),
  })
  const { id } = (await response.json()) as { id: number } // the registry's documented reply
  const client = new KafkaClient({
    bootstrapServers: [bootstrapServers],
    clientId: 'test',
    runtime: systemRuntime,
  })
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  const producer = client.producer({})
  await producer.send({ topic, key: Buffer.from('k'), value: Buffer.from([0, 0, 0, 0, id, 2 * value]) })
  await producer.close()
  await client.close()
}

async function readValue(topic: string) {
  const input = { ...of, value: 'k', topics: [topic], fromMs: null, allowsLarge: false }
  const event = await readFirst(app.services.flow.trace(input, context), ({ type }) => type === 'topic')
  return event?.type === 'topic' ? event.records[0]?.value : undefined
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
})
afterAll(async () => {
  await app.dispose()
  loupe.remove()
})

it('runs an added cluster beside `local`, with its own version, data, registry, nodes and log', async () => {
  of = { connectionId: (await local().create(SETTINGS, context)).connectionId as ConnectionId } // validated by the service
  expect(listFolder(of.connectionId)).toEqual(['settings.json'])
  await local().start(of, context)
  await writeAvro('orders', 'first')
  expect([await listTopics(), await listTopics({ connectionId: LOCAL_CONNECTION_ID })]).toEqual([
    ['orders'],
    [],
  ])
  expect(await readValue('orders')).toBe('{"first":1}')
  expect(await app.services.connections.retry(of, context)).toMatchObject({ kafkaVersion: '3.9' })
  await local().node({ ...of, nodeId: 1, action: 'kill' }, context)
  expect(
    await readFirst(
      app.services.brokers.events(of, context),
      ({ what }) => what.kind === 'node' && what.change === 'killed',
    ),
  ).toBeDefined()
  expect(
    await readFirst(local().logs(of, context), ({ message }) => message.includes('killed')),
  ).toBeDefined()
  expect(await local().status({}, context)).toMatchObject({ state: 'running' })
  await local().start(of, context)
})

it('refuses a name or ports that are taken, an older version, and changes to `local`', async () => {
  await expect(local().create({ ...SETTINGS, name: 'Local cluster' }, context)).rejects.toThrow(
    'already named',
  )
  await expect(
    local().create({ ...SETTINGS, name: 'a', port: 65_535, brokerCount: 2 }, context),
  ).rejects.toThrow('consecutive')
  const { bootstrapServers, schemaRegistry } = await local().status(of, context)
  for (const port of [bootstrapServers, schemaRegistry].map((address) => Number(address?.split(':').at(-1))))
    await expect(local().create({ ...SETTINGS, name: 'a', port }, context)).rejects.toThrow(
      `../staging uses the port ${port}.`,
    )
  await expect(local().configure({ ...of, kafkaVersion: '3.8' }, context)).rejects.toThrow('cannot go back')
  await expect(local().configure({ name: 'mine' }, context)).rejects.toThrow('fixed')
  const removal = { connectionId: LOCAL_CONNECTION_ID, confirmation: 'Local cluster' }
  await expect(local().remove(removal, context)).rejects.toThrow('cannot be deleted')
})

it('returns to a snapshot, and forgets the schemas that came after it', async () => {
  expect(await finish(local().saveSnapshot({ ...of, name: '../seeded' }, context))).toMatchObject({
    state: 'done',
  })
  await expect(local().saveSnapshot({ ...of, name: '../seeded' }, context)).rejects.toThrow('already named')
  await writeAvro('later', 'second')
  expect(await readValue('later')).toBe('{"second":1}')
  await local().configure({ ...of, brokerCount: 2 }, context)
  const snapshotId = (await local().snapshots(of, context))[0]?.id ?? ''
  expect(await finish(local().restoreSnapshot({ ...of, snapshotId }, context))).toMatchObject({
    state: 'done',
  })
  expect(await local().status(of, context)).toMatchObject({ state: 'running', brokerCount: 1 })
  expect(await listTopics()).toEqual(['orders'])
  await writeAvro('later', 'third')
  expect([await readValue('orders'), await readValue('later')]).toEqual(['{"first":1}', '{"third":1}'])
})

it('gives SQL the records that follow a restore, although their offsets were used before', async () => {
  const snapshotId = (await local().snapshots(of, context))[0]?.id ?? ''
  const sql = ['sql', '--connection', of.connectionId, 'SELECT max("first") AS m FROM orders']
  await writeAvro('orders', 'first', 61)
  expect((await loupe.run(sql)).stdout).toMatch(/\b61\b/)
  await finish(local().restoreSnapshot({ ...of, snapshotId }, context))
  await writeAvro('orders', 'first', 63)
  await writeAvro('later', 'third')
  expect((await loupe.run(sql)).stdout).toMatch(/\b63\b/)
})

it('does not mark a dead letter as sent back because a restore has reused its offset', async () => {
  const snapshotId = (await local().snapshots(of, context))[0]?.id ?? ''
  const source = { ...of, topic: 'orders', headerNames: null }
  const readNewest = async () => (await app.services.recovery.deadLetters(source, context)).letters[0]
  const { offset = 0, topicId = null } = (await readNewest()) ?? {}
  const records = [{ partition: 0, offset, targetTopic: 'later' }]
  await app.services.recovery.sendBack(
    { ...source, topicId, records, keepsTimestamps: false, allow: Allowance.options },
    context,
  )
  expect(await readNewest()).toMatchObject({ offset, sent: { topic: 'later' } })
  const { dataVersion = 0 } = await local().status(of, context)
  await finish(local().restoreSnapshot({ ...of, snapshotId }, context))
  expect(await local().status(of, context)).toMatchObject({ dataVersion: dataVersion + 1 })
  await writeAvro('orders', 'first', 63)
  await writeAvro('later', 'third')
  expect(await readNewest()).toMatchObject({ offset, sent: null })
})

it('does not reset a cluster if that is cancelled while it waits for another operation', async () => {
  const { settings } = await local().status(of, context)
  const restart = local().setRacks({ ...of, racks: [] }, context)
  const controller = new AbortController()
  await new Promise(setImmediate)
  const reset = local().reset({ ...of, confirmation: settings.name }, controller)
  controller.abort('cancelled')
  await expect(reset).rejects.toBe('cancelled')
  await restart
  expect(await listTopics()).toContain('orders')
})

it('keeps the data and leaves no files if the disk fills up, or the job is stopped', async () => {
  await local().stop(of, context)
  const before = [listFolder(of.connectionId, 'data'), listFolder(of.connectionId, 'snapshots')]
  const snapshotId = (await local().snapshots(of, context))[0]?.id ?? ''
  const copy = vi
    .spyOn(fs.promises, 'copyFile')
    .mockRejectedValue(Object.assign(new TypeError('write'), { code: 'ENOSPC' }))
  onTestFinished(() => copy.mockRestore())
  expect((await finish(local().saveSnapshot({ ...of, name: 'full' }, context)))?.result).toMatch(
    /not saved.* full/,
  )
  expect((await finish(local().restoreSnapshot({ ...of, snapshotId }, context)))?.result).toMatch(
    /not restored.* full/,
  )
  copy.mockImplementation(async () => {
    await expect(local().removeSnapshot({ ...of, snapshotId }, context)).rejects.toThrow('Wait until')
    await app.services.jobs.cancel({ id: (await local().status(of, context)).snapshotJobId ?? '' }, context)
  })
  expect(await finish(local().restoreSnapshot({ ...of, snapshotId }, context))).toMatchObject({
    state: 'stopped',
  })
  expect([listFolder(of.connectionId, 'data'), listFolder(of.connectionId, 'snapshots')]).toEqual(before)
  expect(await local().status(of, context)).toMatchObject({ state: 'stopped', error: null })
  await local().start(of, context)
  expect(await listTopics()).toEqual(['later', 'orders'])
})

it('does not stop a cluster for a snapshot that has no space', async () => {
  const readStartTimes = async () => (await local().status(of, context)).nodes.map(({ sinceMs }) => sinceMs)
  const before = await readStartTimes()
  const statfs = vi
    .spyOn(fs.promises, 'statfs')
    .mockResolvedValue(Object.assign(fs.statfsSync(loupe.dataDirectory), { bavail: 0 }))
  onTestFinished(() => statfs.mockRestore())
  const job = await finish(local().saveSnapshot({ ...of, name: 'full' }, context))
  expect(job?.result).toContain('0 MB free')
  expect(await readStartTimes()).toEqual(before)
})

it('says that the data is replaced, if the cluster does not start after a restore', async () => {
  const snapshotId = (await local().snapshots(of, context))[0]?.id ?? ''
  const port = Number((await local().status(of, context)).bootstrapServers.split(':')[1])
  await local().configure({ ...of, port }, context)
  const intruder = net.createServer()
  const { copyFile } = fs.promises
  const copy = vi.spyOn(fs.promises, 'copyFile').mockImplementationOnce(async (...paths) => {
    await new Promise<void>((resolve) => intruder.listen(port, '127.0.0.1', resolve))
    return copyFile(...paths)
  })
  onTestFinished(() => copy.mockRestore())
  const job = await finish(local().restoreSnapshot({ ...of, snapshotId }, context))
  await new Promise((resolve) => intruder.close(resolve))
  expect(job?.result).toMatch(new RegExp(`replaced.*${port}`))
  await local().configure({ ...of, port: 0 }, context)
  await local().start(of, context)
  expect(await listTopics()).toEqual(['orders'])
})

it('counts added brokers in a snapshot, and names a broker or a store that is left behind', async () => {
  await local().addBroker(of, context)
  await local().cutOff({ ...of, groups: [[1], [2, 101]] }, context)
  await finish(local().saveSnapshot({ ...of, name: 'two' }, context))
  expect(await local().status(of, context)).toMatchObject({ error: null, isolatedNodeGroups: [] })
  const [two, one] = await local().snapshots(of, context)
  expect(two?.brokerCount).toBe(2)
  await local().stop(of, context)
  await local().start({ ...of, brokerCount: 3 }, context)
  await local().stop(of, context)
  expect((await local().start(of, context)).error).toContain('without broker 3')
  await local().rollingRestart(of, context)
  await expect.poll(async () => (await local().status(of, context)).rollingRestart?.state, POLL).toBe('done')
  const tier = { type: 'folder', folder: path.join(loupe.dataDirectory, 'cold') } as const
  await finish(local().setRemoteTier({ ...of, tier, secretAccessKey: '', copiesObjects: true }, context))
  const job = await finish(local().restoreSnapshot({ ...of, snapshotId: one?.id ?? '' }, context))
  expect(job?.result).toContain('used the data directory')
  await writeAvro('later', 'third')
})

it('stays stopped if a broker was restarting', async () => {
  const restart = local().node({ ...of, nodeId: 1, action: 'restart' }, context)
  await Promise.all([expect(restart).rejects.toThrow('was stopped'), local().stop(of, context)])
  expect(await local().status(of, context)).toMatchObject({ state: 'stopped' })
})

it('names a port that is in use, and starts after the port is changed', async () => {
  const server = net.createServer()
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close())
  const { port } = server.address() as net.AddressInfo // a TCP server
  await local().stop(of, context)
  await local().configure({ ...of, port }, context)
  await expect(local().create({ ...SETTINGS, name: 'b', port }, context)).rejects.toThrow(
    '../staging uses the ports',
  )
  await expect(local().start(of, context)).rejects.toThrow(String(port))
  expect(await local().status(of, context)).toMatchObject({ state: 'failed', nodes: [] })
  await local().configure({ ...of, port: 0, name: 'staging' }, context)
  expect(await local().secure({ ...of, isSecured: true }, context)).toMatchObject({ state: 'running' })
})

it('starts with the app only if it ran, with its security, Connect and streaming SQL', async () => {
  await local().create({ ...SETTINGS, name: 'unused' }, context)
  await app.dispose()
  app = await loupe.startApp()
  const started = app.startLocalCluster()
  // `staging` waits for `local`, and a call that comes this early waits for `staging`.
  expect(await local().status(of, context)).toMatchObject({ state: 'starting', isActive: true })
  await app.services.topics.list(of, context)
  await started
  expect(await readFirst(local().watch({}, context), () => true)).toMatchObject([
    { connectionId: 'local', state: 'running', securityFolder: null },
    { ...of, state: 'running', settings: { name: 'staging', isSecured: true } },
    { state: 'stopped', nodes: [] },
  ])
  await expect.poll(() => listTopics(), POLL).toEqual(['later', 'orders'])
  expect(await app.services.connect.list(of, context)).toMatchObject({ connectors: [] })
  expect(await app.services.ksql.catalog(of, context)).toMatchObject({ queries: [] })
  expect((await loupe.run(['topics', 'list', '--connection', 'staging'])).stdout).toContain('orders')
})

it('fails a check against a stopped cluster, and warns of it nowhere else', async () => {
  expect(await loupe.run(['local-clusters', 'stop', 'Local cluster', '--yes'])).toMatchObject({ status: 0 })
  for (const check of [['clients', '--check'], ['health']])
    expect(await loupe.run([...check, '--connection', 'local'])).toMatchObject({ status: 1 })
  expect((await app.services.health.services(of, context)).items).toEqual([])
  expect(await loupe.run(['local-clusters', 'delete', '--yes'])).toMatchObject({ status: 1 })
  expect((await loupe.run(['local-clusters', 'start', '--yes'])).stdout).toMatch(/Local cluster +running/)
})

it('deletes a cluster with its data, snapshots, passwords and connection', async () => {
  const readSecrets = () => fs.readFileSync(path.join(loupe.dataDirectory, 'secrets.json'), 'utf8')
  expect(readSecrets()).toContain(of.connectionId)
  await expect(local().remove({ ...of, confirmation: 'yes' }, context)).rejects.toMatchObject({
    code: 'confirmation-required',
  })
  await local().remove({ ...of, confirmation: 'staging' }, context)
  expect(listFolder().join() + readSecrets()).not.toContain(of.connectionId)
  expect(await app.services.connections.list({}, context)).toMatchObject([
    { id: 'local' },
    { name: 'unused' },
  ])
  await expect(local().start(of, context)).rejects.toMatchObject({ code: 'not-found' })
})

it('deletes all data of a stopped cluster after its name is typed, and refuses its id', async () => {
  const created = await local().create({ ...SETTINGS, name: 'Scratch' }, context)
  const connectionId = created.connectionId as ConnectionId // validated by the service
  const { clusterId, nodes } = await local().start({ connectionId }, context)
  await local().stop({ connectionId }, context)
  const marker = path.join(nodes[0]?.dataDirectory ?? expect.unreachable(), 'marker')
  fs.writeFileSync(marker, '')
  const reset = (confirmation: string) => local().reset({ connectionId, confirmation }, context)
  await expect(reset(clusterId ?? '')).rejects.toMatchObject({ code: 'confirmation-required' })
  expect(fs.existsSync(marker)).toBe(true)
  expect(await reset('Scratch')).toMatchObject({ state: 'running' })
  expect(fs.existsSync(marker)).toBe(false)
})
