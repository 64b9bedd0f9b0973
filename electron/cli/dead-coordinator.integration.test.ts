/** Kafka omits a dead broker from its metadata, so no request fails although its groups and transactions are missing. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { KafkaClient, type RunningCluster, systemRuntime } from '#broker'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { runInProcess } from '../testing/run-in-process.ts'

const dataDirectory = createTemporaryFolder()
let cluster: RunningCluster
let kafka: KafkaClient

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
  kafka = new KafkaClient({
    runtime: systemRuntime,
    clientId: 'test',
    bootstrapServers: cluster.bootstrap.split(','),
  })
  await kafka.admin.createTopics([{ name: 'orders', partitionCount: 1, replicationFactor: 2 }])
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
    const { exitCode, caveats } = await runInProcess([
      ...line.split(' '),
      '-b',
      cluster.bootstrap,
      '--data-dir',
      dataDirectory,
    ])
    expect(caveats).toContainEqual(expect.objectContaining({ code: 'unreadable', brokerIds: [2] }))
    expect(exitCode).toBe(1)
  },
)
