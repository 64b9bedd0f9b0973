/**
 * A developer's week in one project, in the terminal and in the app. A model says what must be stored. After each step,
 * KafkaJS reads the records, the offsets and the configs at the file's port, and the model's answer must hold.
 */
import fs from 'node:fs'
import path from 'node:path'
import kafkajs from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { findPortRange, isPortFree } from '#broker/system/ports/free-ports'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionId } from '#contract/values'
import {
  connectKafkaJs,
  createProjectFixture,
  formatComposeFile,
  withAdmin,
} from '../../electron/testing/project-fixture.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 25 }
const STEP_COUNT = 22
const { TOPIC } = kafkajs.ConfigResourceTypes

interface Stored {
  /** The values in partition 0 of `orders`. */
  readonly records: readonly string[]
  readonly committedOffset: number
  readonly partitionCount: number
  readonly retentionMs: string
}
const FIRST_STORED: Stored = { records: [], committedOffset: -1, partitionCount: 1, retentionMs: '604800000' }

async function readStored(port: number): Promise<Stored> {
  const { high, ...rest } = await withAdmin(port, async (admin) => {
    const offsets = await admin.fetchTopicOffsets('orders')
    const [group] = await admin.fetchOffsets({ groupId: 'billing', topics: ['orders'] })
    const { resources } = await admin.describeConfigs({
      includeSynonyms: false,
      resources: [{ type: TOPIC, name: 'orders', configNames: ['retention.ms'] }],
    })
    return {
      high: Number(offsets.find(({ partition }) => partition === 0)?.high),
      committedOffset: Number(group?.partitions.find(({ partition }) => partition === 0)?.offset),
      partitionCount: offsets.length,
      retentionMs: resources[0]?.configEntries[0]?.configValue ?? '',
    }
  })
  const records: string[] = []
  if (high === 0) return { records, ...rest }
  const consumer = connectKafkaJs(port).consumer({ groupId: 'counter', maxWaitTimeInMs: 10 })
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ message }) => void records.push(String(message.value)),
  })
  await expect
    .poll(() => records.length, POLL)
    .toBe(high)
    .finally(() => consumer.disconnect())
  return { records, ...rest }
}

class Week {
  readonly loupe = createProjectFixture()
  readonly folder = this.loupe.write('shop/README', '')
  readonly subfolder = this.loupe.write('shop/src/billing/main.py', '')
  /** What the file says now. */
  readonly file: { port: number; partitionCount: number; retentionMs: string }
  stored = FIRST_STORED
  snapshots: Stored[] = []
  owner: 'terminal' | 'background' | 'app' | null = null
  port = 0
  startsWithApp = false
  /** Those that Loupe has selected at the first start. */
  serviceUrls: unknown
  terminal: Awaited<ReturnType<Week['loupe']['startCluster']>> | undefined
  app: Awaited<ReturnType<Week['loupe']['startApp']>> | undefined

  constructor(port: number) {
    this.file = { port, partitionCount: 1, retentionMs: '' }
    this.writeFile()
    onTestFinished(() => this.app?.dispose())
  }

  writeFile(): void {
    const { port, partitionCount, retentionMs } = this.file
    const lines = [
      'kafka-topics.sh --create --if-not-exists --topic orders --partitions 1',
      ...(partitionCount > 1
        ? [`kafka-topics.sh --alter --topic orders --partitions ${partitionCount}`]
        : []),
      ...(retentionMs
        ? [`kafka-configs.sh --alter --topic orders --add-config retention.ms=${retentionMs}`]
        : []),
    ]
    this.loupe.write('shop/compose.yaml', formatComposeFile(port, lines))
  }

  async run(args: readonly string[], input?: string): Promise<string> {
    const { status, stdout, stderr } = await this.loupe.runIn(this.subfolder, args, input)
    expect(status, stderr).toBe(0)
    return stdout
  }

  /** The model's start, with the effect of the init service. */
  setStarted(owner: Week['owner']): void {
    const { port, partitionCount, retentionMs } = this.file
    Object.assign(this, { owner, port, startsWithApp: owner === 'app' })
    this.stored = {
      ...this.stored,
      partitionCount: Math.max(this.stored.partitionCount, partitionCount),
      retentionMs: retentionMs || this.stored.retentionMs,
    }
  }

  async startInTerminal(flags: readonly string[]): Promise<void> {
    const terminal = await this.loupe.startCluster(flags.length === 0 ? this.subfolder : this.folder, flags)
    if (this.owner === null) {
      this.terminal = terminal
      return this.setStarted('terminal')
    }
    expect(terminal.line.bootstrap).toBe(`localhost:${this.port}`)
    expect(await terminal.stop()).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('shop already runs'),
    })
  }

  async startByCommand(): Promise<void> {
    await this.run(['local-clusters', 'start', '--yes'])
    if (this.owner === null) this.setStarted(this.app ? 'app' : 'background')
  }

  async startInWindow({ services: { localCluster } }: NonNullable<Week['app']>): Promise<void> {
    const context = { signal: new AbortController().signal }
    const { connectionId } = await localCluster.openProject({ path: this.folder }, context)
    await localCluster.start({ connectionId: ConnectionId.parse(connectionId) }, context)
    if (this.owner === null) this.setStarted('app')
  }

  async stop(how: 'command' | 'SIGINT' | 'SIGKILL'): Promise<void> {
    if (how === 'command' || this.owner !== 'terminal') await this.run(['local-clusters', 'stop', '--yes'])
    else process.kill(this.terminal?.line.brokers[0].pid, how)
    if (this.owner === 'terminal') await this.terminal?.result
    Object.assign(this, { owner: null, startsWithApp: false })
  }

  async toggleApp(): Promise<void> {
    await this.app?.dispose()
    if (this.owner === 'app') this.owner = null
    this.app = this.app ? undefined : await this.loupe.startApp()
    await this.app?.startLocalCluster()
    if (this.app && this.startsWithApp) this.setStarted('app')
  }

  /** A running cluster starts again, at the port that its file has now, and without the init service. */
  async useSnapshot(index: number): Promise<void> {
    const saved = this.snapshots[index]
    await this.run([
      'snapshots',
      saved ? 'restore' : 'save',
      `day-${saved ? index : this.snapshots.length}`,
      '--yes',
    ])
    if (saved) this.stored = saved
    else this.snapshots.push(this.stored)
    this.port = this.file.port
  }

  async work(step: number): Promise<void> {
    const values = [`by-client-${step}`, `by-command-${step}`] as const
    const producer = connectKafkaJs(this.port).producer({
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    })
    await producer.connect()
    await producer
      .send({ topic: 'orders', messages: [{ value: values[0], partition: 0 }] })
      .finally(() => producer.disconnect())
    await this.run(['produce', 'orders', '--partition', '0', '--yes'], `${values[1]}\n`)
    const committedOffset = this.stored.records.length + 1
    const retentionMs = String(700_000_000 + step)
    await withAdmin(this.port, async (admin) => {
      await admin.setOffsets({
        groupId: 'billing',
        topic: 'orders',
        partitions: [{ partition: 0, offset: String(committedOffset) }],
      })
      const configEntries = [{ name: 'retention.ms', value: retentionMs }]
      await admin.alterConfigs({
        validateOnly: false,
        resources: [{ type: TOPIC, name: 'orders', configEntries }],
      })
    })
    this.stored = {
      ...this.stored,
      records: [...this.stored.records, ...values],
      committedOffset,
      retentionMs,
    }
  }

  /** A test run gets a fresh cluster, and leaves the project's alone. */
  async runTests(): Promise<void> {
    const loupe = [process.execPath, this.loupe.script]
    const flags = ['--compose', this.folder, '--port', '0']
    expect(await this.run(['run', ...flags, '--', ...loupe, 'consume', 'orders'])).toBe('')
  }

  async delete(): Promise<void> {
    await this.run(['local-clusters', 'delete', '--yes'])
    if (this.owner === 'terminal') await this.terminal?.result
    Object.assign(this, { owner: null, stored: FIRST_STORED, snapshots: [], serviceUrls: undefined })
    await this.startByCommand()
  }

  async check(): Promise<void> {
    const flags = ['--format', 'json', '--data-dir', this.loupe.dataDirectory]
    const { exitCode, stdout, stderr } = await runInProcess(['local-clusters', 'list', ...flags])
    expect(exitCode, stderr).toBe(0)
    const [, cluster, ...others] = JSON.parse(stdout)
    expect(others).toEqual([])
    expect(cluster).toMatchObject({
      name: 'shop',
      folder: this.folder,
      state: this.owner ? 'running' : 'stopped',
    })
    if (this.owner === null) {
      expect(await isPortFree({ host: '127.0.0.1', port: this.port })).toBe(true)
      return
    }
    expect(await readStored(this.port)).toEqual(this.stored)
    // Another test can take a port while the cluster is stopped.
    const previous = (this.serviceUrls ??= cluster.schemaRegistry)
    if (previous !== cluster.schemaRegistry)
      expect(await isPortFree({ host: '127.0.0.1', port: Number(new URL(String(previous)).port) })).toBe(
        false,
      )
  }
}

// The second seed starts the cluster in the window and kills a terminal, and the third one runs it in the background.
it.each(listSeeds(IS_FULL_RUN ? 3 : 1))(
  'keeps what a project has stored (seed %i)',
  { timeout: 20 * WAIT_TIMEOUT_MS },
  async (seed) => {
    const random = new SeededRandom(seed)
    const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.unreachable()
    // Outside the range from which the system gives ports to other tests.
    const firstPort = await findPortRange('127.0.0.1', {
      firstPort: 31_000 + (process.pid % 500) * 2,
      count: 2,
    })
    const week = new Week(firstPort)
    const steps: string[] = []
    onTestFinished(({ task }) => {
      if (task.result?.state === 'fail') process.stderr.write(`${steps.join('\n')}\n`)
    })
    const startFlags = [[], [], ['--compose', 'compose.yaml'], ['--compose', '.', '--keep-data']]
    const actions = {
      'start in a terminal': () => week.startInTerminal(pick(startFlags)),
      'start by a command': () => week.startByCommand(),
      'start in the window': () => (week.app ? week.startInWindow(week.app) : week.toggleApp()),
      'open or close the app': () => week.toggleApp(),
      stop: () => week.stop(pick(['command', 'SIGINT', 'SIGKILL'] as const)),
      work: () => week.work(steps.length),
      snapshot: () => week.useSnapshot(random.below(2)),
      'run the tests': () => week.runTests(),
      delete: () => week.delete(),
      'change the file': () => {
        week.file.port = firstPort + random.below(2)
        week.file.partitionCount += random.below(2)
        week.file.retentionMs = pick(['', '-1'])
        week.writeFile()
      },
    }
    type Name = keyof typeof actions
    const starts: Name[] = [
      'start in a terminal',
      'start in a terminal',
      'start by a command',
      'start in the window',
    ]
    const anytime: Name[] = ['open or close the app', 'snapshot', 'change the file']
    const whileRunning: Name[] = [
      'work',
      'work',
      'stop',
      'stop',
      'stop',
      'snapshot',
      'run the tests',
      pick(starts),
      ...anytime,
    ]
    const take = async (name: Name) => {
      steps.push(`${name} (${week.owner ?? 'stopped'}, ${week.app ? 'with' : 'without'} the app)`)
      await actions[name]()
      await week.check()
    }
    await take('start in a terminal')
    await take('work')
    while (steps.length < STEP_COUNT)
      await take(pick(week.owner === null ? [...starts, ...anytime] : whileRunning))
    await take('delete')
    expect(
      fs
        .readdirSync(path.join(week.loupe.dataDirectory, 'clusters'))
        .filter((name) => name.startsWith('local-')),
    ).toHaveLength(1)
  },
)
