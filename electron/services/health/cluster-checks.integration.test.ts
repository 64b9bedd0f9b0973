import { expect, it, onTestFinished, vi } from 'vitest'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { findMissingController, findUnwritablePartitions } from './cluster-checks.ts'

it('finds a partition that refuses writes, and a dead controller, while all brokers are up', async ({
  signal,
}) => {
  const cluster = await startTestCluster({ brokers: 2 })
  const client = new ClusterView({
    link: null,
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'health',
    runtime: systemRuntime,
  })
  onTestFinished(async () => {
    await client.close()
    await cluster.stop()
  })
  await client.admin.createTopics(
    ['1', '2'].map((count) => ({
      name: `needs${count}`,
      partitionCount: 1,
      replicationFactor: 2,
      configs: new Map([['min.insync.replicas', count]]),
    })),
  )
  expect(await findMissingController(client, { clock: systemRuntime.clock, signal })).toEqual([])
  expect(await findUnwritablePartitions(client, signal)).toEqual({ items: [] })

  await vi.waitFor(async () => {
    const metadata = await client.metadata({ fresh: true })
    const topics = new Map(
      [...metadata.topics].map(([name, topic]) => [
        name,
        {
          ...topic,
          partitions: topic.partitions.map((each) => ({ ...each, inSyncReplicas: [each.leaderId] })),
        },
      ]),
    )
    vi.spyOn(client, 'metadata').mockResolvedValueOnce({ ...metadata, topics })
    expect((await findUnwritablePartitions(client, signal)).items).toMatchObject([
      { tone: 'bad', reason: 'Writes with acks=all fail: needs2-0' },
    ])
  }, WAIT_TIMEOUT_MS)

  await cluster.supervisor.act(101, 'kill')
  expect(await findMissingController(client, { clock: systemRuntime.clock, signal })).toMatchObject([
    { tone: 'bad', id: 'controllers' },
  ])
})
