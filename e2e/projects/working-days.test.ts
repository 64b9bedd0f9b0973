/**
 * Several working days of a developer with a few projects, against the app in its own process. A model says which cluster
 * has which port and which records. After each step, KafkaJS reads at each port, and the model's answer must hold.
 */
import fs from 'node:fs'
import path from 'node:path'
import kafkajs from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { findPortRange, isPortFree } from '#broker/system/ports/free-ports'
import { listSeeds } from '#broker/testing/case-counts'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { AppClient } from '#contract'
import type { LocalClusterStatus, PortChoice } from '#contract/kafka/local-cluster'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { commandScript } from '../../electron/testing/command-script.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 100 }
const STEPS_PER_DAY = 6
const DAY_COUNT = 3
const MAX_CLUSTERS = 3
/** Below it are the usual ports, such as 8081, which a test beside this one can take while the app is closed. */
const FIRST_SYSTEM_PORT = 32_768

interface Cluster {
  readonly name: string
  readonly connectionId: ConnectionId
  /** The port of its broker at the next start. */
  port: number
  /** Null while it is down. */
  openPort: number | null
  isWanted: boolean
  records: string[]
  snapshot?: { readonly id: string; readonly records: readonly string[] }
  /** The ports that Loupe has selected at its first start. */
  selected?: number[]
}

const connect = (port: number) =>
  new kafkajs.Kafka({ brokers: [`localhost:${port}`], logLevel: kafkajs.logLevel.NOTHING })

async function write(port: number, value: string): Promise<void> {
  const producer = connect(port).producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
  await producer.connect()
  await producer.send({ topic: value, messages: [{ value }] }).finally(() => producer.disconnect())
}

/** Each record has a topic of its own, so the topics that have one record tell the data without a consumer group. */
async function read(port: number): Promise<string[]> {
  const admin = connect(port).admin()
  await admin.connect()
  try {
    const topics = (await admin.listTopics()).filter((name) => name.startsWith('record-')).sort()
    for (const topic of topics) expect(await admin.fetchTopicOffsets(topic)).toMatchObject([{ high: '1' }])
    return topics
  } finally {
    await admin.disconnect()
  }
}

function listSelectedPorts({ schemaRegistry, connect, ksql, restProxy, containers }: LocalClusterStatus) {
  return [schemaRegistry, connect, ksql, restProxy, containers?.bootstrap, containers?.schemaRegistry]
    .flatMap((address) => address?.split(':').at(-1) ?? [])
    .map(Number)
}

class Desk {
  readonly loupe = createCommandFixture(commandScript('loupe'))
  readonly clusters: Cluster[]
  readonly ports: readonly number[]
  client!: AppClient
  #close = async (_signal: NodeJS.Signals) => {}

  constructor(firstPort: number) {
    // The gap leaves room for the first cluster, which moves to the next free port.
    this.ports = [firstPort, firstPort + 9]
    const first = { name: 'Local cluster', connectionId: LOCAL_CONNECTION_ID, port: firstPort }
    this.clusters = [{ ...first, openPort: null, isWanted: true, records: [] }]
  }

  ownerOf(port: number, except?: Cluster) {
    return this.clusters.find((each) => each !== except && each.openPort === port)
  }

  statusOf({ connectionId }: Cluster) {
    return this.client.localCluster.status({ connectionId })
  }

  async openApp(): Promise<void> {
    const flags = `--headless --no-demo --brokers 1 --cluster-port ${this.ports[0]}`.split(' ')
    const { child, output, result } = this.loupe.start(['app', ...flags])
    this.#close = async (signal) => {
      if (child.kill(signal)) await result
    }
    await expect.poll(() => output.stdout, POLL).toContain('ready at')
    const backend = await openBackend(this.loupe.dataDirectory, 'read')
    const { pid } = JSON.parse(
      fs.readFileSync(path.join(this.loupe.dataDirectory, 'local-address.json'), 'utf8'),
    )
    this.client = backend.client
    this.#close = async (signal) => {
      this.#close = async () => {}
      await backend.close()
      process.kill(pid, signal)
      expect((await result).stderr).not.toContain('Warning')
    }
    const order = this.clusters.toSorted((a, b) => Number(a.openPort === null) - Number(b.openPort === null))
    for (const cluster of order) cluster.openPort = null
    for (const cluster of order.filter(({ isWanted }) => isWanted)) {
      await expect.poll(async () => (await this.statusOf(cluster)).state, POLL).toMatch(/running|failed/)
      await this.settle(cluster)
      await this.tryStart(cluster, { mayMove: true })
    }
  }

  closeApp(signal: NodeJS.Signals): Promise<void> {
    return this.#close(signal)
  }

  /** The brokers run before the services do. */
  async settle(cluster: Cluster): Promise<void> {
    const isSettled = ({ isActive, restProxy }: LocalClusterStatus) => !isActive || restProxy !== null
    await expect.poll(async () => isSettled(await this.statusOf(cluster)), POLL).toBe(true)
  }

  /** The model's start. */
  async tryStart(cluster: Cluster, { mayMove = false } = {}): Promise<void> {
    if (this.ownerOf(cluster.port, cluster) && mayMove && cluster.connectionId === LOCAL_CONNECTION_ID)
      cluster.port = Number((await this.statusOf(cluster)).bootstrapServers.split(':')[1])
    cluster.openPort = this.ownerOf(cluster.port, cluster) ? null : cluster.port
    cluster.isWanted ||= cluster.openPort !== null
  }

  writeFile(name: string, port: number): string {
    const file = path.join(this.loupe.dataDirectory, name, 'compose.yaml')
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(
      file,
      `services:
  kafka:
    image: confluentinc/cp-kafka:7.6.0
    ports: ["${port}:9092"]
    environment: { KAFKA_LISTENERS: "PLAINTEXT://:9092", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:${port}" }
  app: { image: shop, depends_on: [kafka] }
`,
    )
    return file
  }

  async create(port: number): Promise<Cluster> {
    const name = `project-${this.clusters.length}`
    const { connectionId, portClash } = await this.client.localCluster.openProject({
      name,
      path: this.writeFile(name, port),
    })
    expect(portClash?.owners[0]?.name).toBe(this.ownerOf(port)?.name)
    const cluster = { name, connectionId, port, openPort: null, isWanted: false, records: [] }
    this.clusters.push(cluster)
    return cluster
  }

  async start(cluster: Cluster, onPortClash: PortChoice | undefined): Promise<void> {
    const owner = this.ownerOf(cluster.port, cluster)
    const start = this.client.localCluster.start({ connectionId: cluster.connectionId, onPortClash })
    const canMove = onPortClash === 'move' && cluster.connectionId === LOCAL_CONNECTION_ID
    if (owner && onPortClash !== 'take' && !canMove)
      return expect(start).rejects.toThrow(`${cluster.port} belongs to ${owner.name}`)
    await start
    if (owner && onPortClash === 'take') Object.assign(owner, { openPort: null, isWanted: false })
    await this.tryStart(cluster, { mayMove: canMove })
  }

  async stop(cluster: Cluster): Promise<void> {
    expect(await this.loupe.run(['local-clusters', 'stop', cluster.name, '--yes'])).toMatchObject({
      status: 0,
    })
    Object.assign(cluster, { openPort: null, isWanted: false })
  }

  /** Saves a snapshot, or returns to it. A running cluster starts again, with the port that its file has now. */
  async useSnapshot(cluster: Cluster): Promise<void> {
    const { connectionId, snapshot } = cluster
    const { localCluster, jobs } = this.client
    const { jobId } = await (snapshot
      ? localCluster.restoreSnapshot({ connectionId, snapshotId: snapshot.id })
      : localCluster.saveSnapshot({ connectionId, name: 'saved' }))
    for await (const all of jobs.watch({}))
      if (all.some(({ id, state }) => id === jobId && state !== 'running')) break
    const [saved] = await localCluster.snapshots({ connectionId })
    cluster.snapshot ??= { id: saved?.id ?? '', records: cluster.records }
    cluster.records = [...cluster.snapshot.records]
    if (cluster.openPort !== null) await this.tryStart(cluster)
  }

  async checkCommand(): Promise<void> {
    const [only, other] = this.clusters.filter(({ openPort }) => openPort !== null)
    const [first] = this.clusters
    const expected = other === undefined ? only : first?.openPort === null ? undefined : first
    const { status, stdout, stderr } = await this.loupe.run(['topics', 'list'])
    expect(status).toBe(expected !== undefined ? 0 : other === undefined ? 1 : 2)
    expect(stdout.match(/record-\d+/g) ?? []).toEqual(expected?.records ?? [])
    if (only && !other && this.clusters.length > 1) expect(stderr).toContain(only.name)
  }

  async check(): Promise<void> {
    for (const port of this.ports)
      if (!this.ownerOf(port))
        expect(await isPortFree({ host: '127.0.0.1', port }), `port ${port}`).toBe(true)
    for (const cluster of this.clusters) {
      const status = await this.statusOf(cluster)
      if (!cluster.isWanted) expect(status, cluster.name).toMatchObject({ state: 'stopped', error: null })
      if (cluster.openPort === null) continue
      expect(await read(cluster.openPort), cluster.name).toEqual(cluster.records)
      const selected = listSelectedPorts(status)
      cluster.selected ??= selected
      for (const [index, port] of cluster.selected.entries()) {
        if (selected[index] === port) continue
        expect(status.portNotice, cluster.name).toContain(`instead of ${port}`)
        expect(port < FIRST_SYSTEM_PORT || !(await isPortFree({ host: '127.0.0.1', port }))).toBe(true)
      }
    }
  }
}

it.each(listSeeds(2))(
  'serves the expected data at each port, day after day (seed %i)',
  { timeout: 20 * WAIT_TIMEOUT_MS },
  async (seed) => {
    const random = new SeededRandom(seed)
    const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.unreachable()
    // Outside the range from which the system gives ports to other tests.
    const firstPort = await findPortRange('127.0.0.1', {
      firstPort: 21_000 + (process.pid % 500) * 20,
      count: 10,
    })
    const desk = new Desk(firstPort)
    const steps: string[] = []
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') process.stderr.write(`${steps.join('\n')}\n`)
      await desk.closeApp('SIGKILL')
      desk.loupe.remove()
    })
    const run = async (step: string, act: () => unknown) => {
      steps.push(step)
      await act()
      await desk.check()
      for (const cluster of desk.clusters) {
        if (cluster.openPort === null) continue
        const record = `record-${1_000 + 10 * steps.length + desk.clusters.indexOf(cluster)}`
        await write(cluster.openPort, record)
        cluster.records = [...cluster.records, record]
      }
    }
    const takeStep = async () => {
      const cluster = pick(desk.clusters)
      const { name, openPort } = cluster
      const port = pick(desk.ports)
      const choice = (['take', 'take', 'move', undefined] as const)[random.below(4)]
      const kind = pick(['switch', 'switch', 'switch', 'snapshot', 'snapshot', 'edit', 'create', 'command'])
      if (kind === 'create' && desk.clusters.length < MAX_CLUSTERS)
        return run(`create at ${port}, ${choice}`, async () => desk.start(await desk.create(port), choice))
      if (kind === 'snapshot') return run(`snapshot of ${name}`, () => desk.useSnapshot(cluster))
      if (kind === 'command') return run('command', () => desk.checkCommand())
      if (kind === 'edit' && cluster.connectionId !== LOCAL_CONNECTION_ID)
        return run(`edit ${name} to ${port}`, () => desk.writeFile(name, (cluster.port = port)))
      if (openPort !== null) return run(`stop ${name}`, () => desk.stop(cluster))
      return run(`start ${name}, ${choice}`, () => desk.start(cluster, choice))
    }
    await run('open the app', () => desk.openApp())
    // Every run begins as most users do: the project takes the usual port, and must still have it on the next day.
    await run('create at the usual port', async () => desk.start(await desk.create(firstPort), 'take'))
    await run('command', () => desk.checkCommand())
    await run('SIGINT, and open the app', () => desk.closeApp('SIGINT').then(() => desk.openApp()))
    for (let day = 0; day < DAY_COUNT; day += 1) {
      for (let step = 0; step < STEPS_PER_DAY; step += 1) await takeStep()
      const signal = pick(['SIGINT', 'SIGKILL'] as const)
      await run(`${signal}, and open the app`, () => desk.closeApp(signal).then(() => desk.openApp()))
    }
    await desk.checkCommand()
  },
)
