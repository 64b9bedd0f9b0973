/** Every command lists the same columns wherever its output goes, and ends an incomplete result with the same exit code. */
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { UNKNOWN_LAG_REASON } from '#logic/health/lag'
import { runInProcess } from '../testing/run-in-process.ts'

const dataDirectory = createTemporaryFolder()
let cluster: RunningCluster
let kafka: KafkaClient
const run = (...args: string[]) =>
  runInProcess([...args, '-b', cluster.bootstrap, '--data-dir', dataDirectory])

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 2,
    configs: {
      'broker.heartbeat.interval.ms': '200',
      'broker.session.timeout.ms': '1000',
      'offsets.topic.replication.factor': '2',
    },
  })
  kafka = new KafkaClient({
    runtime: systemRuntime,
    clientId: 'test',
    bootstrapServers: cluster.bootstrap.split(','),
  })
  await kafka.admin.createTopics([{ name: 'orders', partitionCount: 4, replicationFactor: 1 }])
  const producer = kafka.producer()
  const partitions = [0, 1, 2, 3]
  for (const partition of partitions)
    await producer.send({ topic: 'orders', partition, key: Buffer.from('k'), value: Buffer.from('{"id":1}') })
  await producer.close()
  const offsets = partitions.map((partition) => ({ topic: 'orders', partition, offset: 0 }))
  await kafka.admin.alterGroupOffsets('billing', offsets)
  await kafka.admin.alterGroupOffsets('partial', offsets.slice(0, 1))
})
afterAll(async () => {
  await kafka.close()
  await cluster.stop()
})

const { isTTY, columns } = process.stdout
afterEach(() => void Object.assign(process.stdout, { isTTY, columns }))

it.each([
  'topics list',
  'groups list',
  'brokers list',
  'trace k',
  'topics create more --dry-run',
  'groups reset billing --to latest --dry-run',
])('%s has the same columns in a terminal, a pipe and CSV', async (line) => {
  const readHeadings = async (stream: object, ...flags: string[]) => {
    Object.assign(process.stdout, stream)
    const { stdout, exitCode } = await run(...line.split(' '), ...flags)
    expect(exitCode).toBe(0)
    return stdout.split('\n')[0]?.trim().toLowerCase().replaceAll('-', '').split(/[ ,]+/)
  }
  const csv = await readHeadings({ isTTY: false }, '--format', 'csv')
  expect(csv?.length).toBeGreaterThan(3)
  expect(await readHeadings({ isTTY: false })).toEqual(csv)
  expect(await readHeadings({ isTTY: true, columns: 60 })).toEqual(csv)
})

it('says in every format that a lag is only a lower bound', async () => {
  expect((await run('groups', 'list')).stdout).toMatch(/^partial .* ≥1 /m)
  expect(JSON.parse((await run('groups', 'list', '--format', 'json')).stdout)).toMatchObject([
    { group: 'billing', lag: 4, lagAccuracy: 'exact' },
    { group: 'partial', lag: 1, lagAccuracy: 'atLeast' },
  ])
  expect(await run('groups', 'list', '--format', 'csv')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^partial,.*,0,1,/m),
    stderr: expect.stringContaining('The lag is not exact in 1 row.'),
  })
})

it('prints the delay as seconds in CSV, and with its unit in a pipe', async () => {
  expect((await run('groups', 'list', '--format', 'csv')).stdout).toMatch(/^billing,\w+,\w+,0,4,\d+,/m)
  expect((await run('groups', 'list')).stdout).toMatch(/^billing .* 4 +\D?\d+ (s|min) /m)
})

describe('while a broker is down', () => {
  let lostPartitions: number[]
  beforeAll(async () => {
    await cluster.supervisor.act(2, 'kill')
    const listLost = async () => {
      const { topics } = await kafka.metadata({ topics: ['orders'], fresh: true })
      const rows = topics.get('orders')?.partitions ?? []
      lostPartitions = rows
        .flatMap(({ partition, leaderId }) => (leaderId < 0 ? partition : []))
        .sort((a, b) => a - b)
      return lostPartitions
    }
    await vi.waitFor(async () => expect(await listLost()).toHaveLength(2), WAIT_TIMEOUT_MS)
  })

  it.each([
    [['topics', 'describe', 'orders']],
    [['groups', 'describe', 'billing']],
    [['sql', "SELECT sum(end_offset) FROM kafka.partitions WHERE topic = 'orders'"]],
    [['sql', "SELECT lag FROM kafka.groups WHERE group_id = 'billing'"]],
  ])('%j fails, and names the partitions in fields', async (args) => {
    const { exitCode, caveats } = await run(...args)
    expect(caveats).toContainEqual(
      expect.objectContaining({ code: 'unreadable', topic: 'orders', partitions: lostPartitions }),
    )
    expect(exitCode).toBe(1)
  })

  it.each([[['sql', 'SELECT records FROM kafka.topics']], [['transactions', 'list']]])(
    '%j fails, because it lacks the partitions without a leader',
    async (args) => {
      expect(await run(...args)).toMatchObject({
        exitCode: 1,
        caveats: expect.arrayContaining([expect.objectContaining({ code: 'unreadable' })]),
      })
    },
  )

  it.each(['table', 'csv'])(
    'says once for all groups that a lag could not be read, as %s',
    async (format) => {
      const offsets = [0, 1, 2, 3].map((partition) => ({ topic: 'orders', partition, offset: 0 }))
      await kafka.admin.alterGroupOffsets('shipping', offsets)
      const { stderr, exitCode } = await run('groups', 'list', '--format', format)
      expect(stderr.split(UNKNOWN_LAG_REASON), stderr).toHaveLength(2)
      expect(exitCode).toBe(1)
    },
  )

  it('does not show the size of the dead broker as exact in a plan of the balancer', async () => {
    const { stderr, caveats, exitCode } = await run(
      'balancer',
      'move',
      '__consumer_offsets',
      '0',
      '1',
      '--dry-run',
    )
    expect(stderr).toMatch(/Broker 1: .* leaders, [\d.]+ MiB → [\d.]+ MiB/)
    expect(stderr).toMatch(/Broker 2: .* leaders, (≥|unknown)/)
    expect(caveats).toContainEqual(expect.objectContaining({ subject: 'sizes', brokerIds: [2] }))
    expect(exitCode).toBe(0)
  })

  it('has the caveats in a JSON object', async () => {
    const { stdout } = await run('topics', 'describe', 'orders', '--format', 'json')
    expect(JSON.parse(stdout).caveats).toMatchObject([{ effect: 'incomplete', partitions: lostPartitions }])
  })

  it('does not fail a command whose own answer is complete', async () => {
    expect(await run('topics', 'list')).toMatchObject({ exitCode: 0, caveats: [] })
    expect(await run('groups', 'delete', 'billing', '--yes')).toMatchObject({ exitCode: 0 })
  })
})
