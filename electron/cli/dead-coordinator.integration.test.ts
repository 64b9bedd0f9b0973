/** Kafka omits a dead broker from its metadata, so no request fails although its groups and transactions are missing. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ClusterView } from '../engines/cluster/view/cluster-view.ts'
import { readOffsetsSnapshot } from '../services/history/read-snapshot.ts'
import { readTopicLags } from '../services/topics/topic-lags.ts'
import { runInProcess } from '../testing/run-in-process.ts'

const dataDirectory = createTemporaryFolder()
let cluster: RunningCluster
let kafka: ClusterView
const run = (line: string) =>
  runInProcess([...line.split(' '), '-b', cluster.bootstrap, '--data-dir', dataDirectory])

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 2,
    configs: {
      'broker.heartbeat.interval.ms': '200',
      'broker.session.timeout.ms': '1000',
      'offsets.topic.num.partitions': '2',
      'offsets.topic.replication.factor': '1',
      'transaction.state.log.num.partitions': '2',
      'transaction.state.log.replication.factor': '1',
      'transaction.state.log.min.isr': '1',
    },
  })
  kafka = new ClusterView({
    link: null,
    runtime: systemRuntime,
    clientId: 'test',
    bootstrapServers: cluster.bootstrap.split(','),
  })
  await kafka.admin.createTopics(
    ['orders', 'unread'].map((name) => ({ name, partitionCount: 1, replicationFactor: 2 })),
  )
  // One of these groups has its coordinator on each broker.
  for (const groupId of ['a', 'b'])
    await kafka.admin.alterGroupOffsets(groupId, [{ topic: 'orders', partition: 0, offset: 0 }])
  await kafka.admin.fenceProducers(['writer'])
  await cluster.supervisor.act(2, 'kill')
  await vi.waitFor(
    async () => expect((await kafka.metadata({ fresh: true })).brokers).toHaveLength(1),
    WAIT_TIMEOUT_MS,
  )
})
afterAll(async () => {
  await kafka.close()
  await cluster.stop()
})

it.each(['groups list', 'clients list', 'transactions list'])(
  '%s names the dead coordinator',
  async (line) => {
    const { exitCode, caveats } = await run(line)
    expect(caveats).toContainEqual(expect.objectContaining({ code: 'unreadable', brokerIds: [2] }))
    expect(exitCode).toBe(1)
  },
)

it('health says that the groups of the dead coordinator were not checked', async () => {
  const { stdout } = await run('health')
  expect(stdout).toMatch(/Lag .*Broker 2/)
  expect(stdout).toMatch(/share groups.* broker 2/)
})

it('does not call a topic unused or without an owner', async () => {
  const { stderr } = await run('topics delete unread --dry-run')
  expect(stderr).toMatch(/may be in use.* groups/)
  expect(stderr).toContain('may belong')
})

it('marks the highest lag of a topic as a lower bound', async ({ signal }) => {
  const { lags, caveats } = await readTopicLags(kafka, { clock: systemRuntime.clock, signal })
  expect(lags).toMatchObject([{ topic: 'orders', lag: { kind: 'atLeast' } }])
  expect(caveats).toMatchObject([{ code: 'unreadable', brokerIds: [2] }])
})

it('marks a sample that lacks the groups of the dead coordinator', async ({ signal }) => {
  expect(await readOffsetsSnapshot(kafka, { nowMs: Date.now, signal })).toMatchObject({
    isIncomplete: true,
    lacksGroups: true,
  })
})
