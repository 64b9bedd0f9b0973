import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionId } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { TerminalFiles } from '../../electron/services/local-cluster/terminal/terminal-files.ts'
import {
  connectKafkaJs,
  createProjectFixture,
  formatComposeFile,
  withAdmin,
} from '../../electron/testing/project-fixture.ts'
import { connectToTerminal } from '../../electron/wiring/connect-to-terminal.ts'

const LIMIT = { timeout: 6 * WAIT_TIMEOUT_MS }
const POLL = { timeout: WAIT_TIMEOUT_MS }
const context = { signal: new AbortController().signal }

const createTopic = (port: number, topic: string) =>
  withAdmin(port, (admin) => admin.createTopics({ topics: [{ topic }], waitForLeaders: false }))
const listTopics = (port: number) => withAdmin(port, (admin) => admin.listTopics())

it(
  'chooses the cluster by the working directory, and refuses a write that could mean several',
  LIMIT,
  async () => {
    const loupe = createProjectFixture()
    const [shopPort = 0, crmPort = 0] = await findFreePorts('127.0.0.1', 2)
    const shop = path.dirname(loupe.write('shop/docker/compose.yaml', formatComposeFile(shopPort)))
    loupe.write('shop/.git/HEAD', '')
    const crm = loupe.write('crm/docker-compose.yml', formatComposeFile(crmPort))
    const outside = path.dirname(shop)
    await loupe.startCluster(shop, ['--compose', 'docker/compose.yaml'])
    const crmCluster = await loupe.startCluster(crm)
    const create = (cwd: string, topic: string) => loupe.runIn(cwd, ['topics', 'create', topic, '--yes'])
    expect(await create(shop, 'orders')).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('Using shop'),
    })
    expect(await create(crm, 'leads')).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('Using crm'),
    })
    expect(await create(outside, 'unclear')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('shop, crm'),
    })
    expect(await loupe.runIn(crm, ['cluster', '--config', 'num.partitions=3'])).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/crm already runs .* --config/),
    })
    const clash = loupe.write('clash/compose.yaml', formatComposeFile(crmPort))
    expect((await loupe.runIn(clash, ['cluster'])).stderr).toContain(`The port ${crmPort} belongs to crm`)
    expect([await listTopics(shopPort), await listTopics(crmPort)]).toEqual([['orders'], ['leads']])

    await crmCluster.stop()
    expect(await create(crm, 'misplaced')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('crm is stopped'),
    })
    expect(await create(outside, 'stock')).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('Using shop'),
    })
    expect((await listTopics(shopPort)).sort()).toEqual(['orders', 'stock'])
    await loupe.startCluster(crm, ['--compose', '.', '--ephemeral'])
    expect(await listTopics(crmPort)).toEqual([])
  },
)

it('shows and controls in the app a cluster that runs in a terminal', LIMIT, async () => {
  const loupe = createProjectFixture()
  const [port = 0] = await findFreePorts('127.0.0.1', 1)
  const app = await loupe.startApp()
  onTestFinished(() => app.dispose())
  const { localCluster, connections, clients, topics } = app.services
  const terminal = await loupe.startCluster(loupe.write('shop/compose.yaml', formatComposeFile(port)))
  const findProfile = async () => (await connections.list({}, context)).find(({ name }) => name === 'shop')
  await expect.poll(async () => (await findProfile())?.bootstrapServers, POLL).toBeTruthy()
  const input = { connectionId: ConnectionId.parse((await findProfile())?.id) }
  expect(await localCluster.status(input, context)).toMatchObject({
    state: 'running',
    bootstrapServers: `localhost:${port}`,
    terminalPid: terminal.line.brokers[0].pid,
  })
  const producer = connectKafkaJs(port).producer()
  await producer.connect()
  await producer.send({ topic: 'orders', messages: [{ value: 'lamp' }] }).finally(() => producer.disconnect())
  expect(JSON.stringify(await topics.list(input, context))).toContain('"orders"')
  expect(await clients.list(input, context)).toMatchObject({
    isObserved: true,
    clients: expect.arrayContaining([expect.objectContaining({ name: 'kafkajs' })]),
  })
  await expect(clients.describe({ ...input, client: 'absent' }, context)).rejects.toMatchObject({
    code: 'not-found',
  })
  expect(await clients.runs({ ...input, client: 'kafkajs' }, context)).toEqual([])
  const { nodes } = await localCluster.node({ ...input, nodeId: 1, action: 'stop' }, context)
  expect(nodes).toContainEqual(expect.objectContaining({ id: 1, state: 'stopped' }))
  expect(await localCluster.start(input, context)).toMatchObject({ state: 'running' })
  expect(await localCluster.setRacks({ ...input, racks: ['east'] }, context)).toMatchObject({
    settings: { racks: ['east'] },
  })
  expect(await localCluster.stop(input, context)).toMatchObject({ state: 'stopped' })
  expect(await terminal.result).toMatchObject({ status: 0 })
  expect(await localCluster.start(input, context)).toMatchObject({
    nodes: expect.arrayContaining([expect.objectContaining({ rack: 'east' })]),
  })
  expect(await listTopics(port)).toContain('orders')
})

it(
  'migrates the clusters that --keep-data and the app of 0.9.0 have stored, and keeps both',
  LIMIT,
  async () => {
    const loupe = createProjectFixture()
    const [port = 0] = await findFreePorts('127.0.0.1', 1)
    const [shop = '', crm = ''] = ['shop', 'crm'].map((name) =>
      loupe.write(`${name}/compose.yaml`, formatComposeFile(port)),
    )
    const stage = path.join(loupe.dataDirectory, 'stage')
    const store = async (folder: string, topic: string, target: string) => {
      const cluster = await loupe.startCluster(folder, ['--compose', '.', '--data-dir', stage])
      await createTopic(port, topic)
      await cluster.stop()
      fs.mkdirSync(path.dirname(path.join(loupe.dataDirectory, target)), { recursive: true })
      fs.renameSync(path.join(stage, 'cluster'), path.join(loupe.dataDirectory, target))
    }
    const keptFolderOf = (folder: string) =>
      `projects/${path.basename(folder)}-${createHash('sha256').update(`${folder}\n\n`).digest('hex').slice(0, 8)}`
    await store(shop, 'from-app', 'app-data')
    await store(shop, 'from-terminal', 'shop-data')
    await store(crm, 'leads', `${keptFolderOf(crm)}/cluster`)
    const move = (from: string, to: string) =>
      fs.cpSync(path.join(loupe.dataDirectory, from), path.join(loupe.dataDirectory, to), { recursive: true })
    move('app-data', 'clusters/local-3f9a01c7/data')
    move('shop-data', `${keptFolderOf(shop)}/cluster`)
    const settings = {
      name: 'shop',
      brokerCount: 1,
      kafkaVersion: '3.9',
      port: 0,
      isSecured: false,
      containerBindHost: null,
    }
    const data = {
      settings: { ...settings, composeFile: path.join(shop, 'compose.yaml') },
      slot: 1,
      startsWithApp: false,
    }
    fs.writeFileSync(
      path.join(loupe.dataDirectory, 'clusters/local-3f9a01c7/settings.json'),
      JSON.stringify({ version: 0, data }),
    )
    const connectFile = path.join(loupe.dataDirectory, keptFolderOf(crm), 'connect/files/leads.txt')
    fs.mkdirSync(path.dirname(connectFile), { recursive: true })
    fs.writeFileSync(connectFile, 'Ada\n')

    const { stdout } = await loupe.run(['local-clusters', 'list', '--format', 'json'])
    expect(
      JSON.parse(stdout)
        .map(({ name }: { name: string }) => name)
        .sort(),
    ).toEqual(['Local cluster', 'crm', 'shop', 'shop-terminal'])
    expect(await loupe.runIn(shop, ['local-clusters', 'delete', '--yes'])).toMatchObject({ status: 2 })
    for (const [folder, flags, topic] of [
      [shop, [], 'from-terminal'],
      [shop, ['--compose', 'compose.yaml', '--keep-data'], 'from-terminal'],
      [shop, ['--project', 'shop'], 'from-app'],
    ] as const) {
      const cluster = await loupe.startCluster(folder, flags)
      expect(await listTopics(port)).toEqual([topic])
      await cluster.stop()
    }
    const { line } = await loupe.startCluster(crm)
    expect(await listTopics(port)).toEqual(['leads'])
    const config = { 'connector.class': 'FileStreamSource', file: connectFile, topic: 'leads' }
    const headers = { 'content-type': 'application/json' }
    await fetch(`${line.connect}/connectors/leads/config`, {
      method: 'PUT',
      headers,
      body: JSON.stringify(config),
    })
    await expect
      .poll(async () => (await loupe.runIn(crm, ['consume', 'leads'])).stdout, POLL)
      .toContain('Ada')
  },
)

it(
  'keeps the ports of a cluster that a snapshot has stopped from the first cluster of the app',
  LIMIT,
  async () => {
    const loupe = createProjectFixture()
    const [port = 0] = await findFreePorts('127.0.0.1', 1)
    await loupe.startCluster(loupe.write('shop/compose.yaml', formatComposeFile(port)))
    await createTopic(port, 'orders')
    const [file = ''] = fs.readdirSync(path.join(loupe.dataDirectory, 'terminals'))
    const address = new TerminalFiles(loupe.dataDirectory).read(
      ConnectionId.parse(path.basename(file, '.json')),
    )
    const borrower = address && (await connectToTerminal(address.endpoint))
    await borrower?.client.terminal.lend({ isReplacing: false })[Symbol.asyncIterator]().next()
    const app = loupe.start([
      'app',
      '--headless',
      '--no-demo',
      '--brokers',
      '1',
      '--cluster-port',
      String(port),
    ])
    onTestFinished(async () => {
      if (app.child.kill('SIGINT')) await app.result
    })
    await expect.poll(() => app.output.stdout, POLL).toContain('ready at')
    const backend = await openBackend(loupe.dataDirectory, 'read')
    const { client } = backend
    onTestFinished(async () => {
      await backend.close()
    })
    await expect
      .poll(async () => (await client.localCluster.status({})).portClash, POLL)
      .toMatchObject({ owners: [{ name: 'shop' }] })
    borrower?.close() // as if its process had crashed
    await expect.poll(async () => (await client.localCluster.status({})).state, POLL).toBe('running')
    expect(await listTopics(port)).toEqual(['orders'])
  },
)
