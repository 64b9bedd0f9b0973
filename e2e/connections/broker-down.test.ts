/** Tests the services with a cluster in which one broker was killed. */

import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import type { ConnectionId } from '#contract/values'
import { createBrokersService } from '../../electron/services/brokers/brokers-service.ts'
import { ClusterWatches } from '../../electron/services/brokers/cluster-watches.ts'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { createGroupsService } from '../../electron/services/groups/groups-service.ts'
import { createTopicsService } from '../../electron/services/topics/topics-service.ts'
import { addTopic, createChanges } from '../../electron/testing/changes-fixture.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const { clock } = systemRuntime
const context = () => ({ signal: new AbortController().signal })
const KILLED_BROKER_ID = 2

const createClusterWatches = (access: Connections) =>
  new ClusterWatches({ access, clock, localNodes: () => null })

let cluster: RunningCluster
let connections: Connections
let connectionId: ConnectionId

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 2,
    configs: {
      'broker.heartbeat.interval.ms': '200',
      'broker.session.timeout.ms': '1000',
      'offsets.topic.replication.factor': '1',
    },
  })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap)
  await addTopic(createChanges(connections, dataDirectory), {
    connectionId,
    name: 'orders',
    partitionCount: 4,
    replicationFactor: 1,
    configs: {},
  })
  // The first offset commit creates the offsets topic, whose partitions have leaders on both brokers.
  await connections
    .client(connectionId)
    .admin.alterGroupOffsets('readers', [{ topic: 'orders', partition: 0, offset: 0 }])
  await cluster.supervisor.act(KILLED_BROKER_ID, 'kill')
  const brokers = createBrokersService(connections, createClusterWatches(connections), clock)
  await vi.waitFor(async () => {
    const summary = await brokers.summary({ connectionId }, context())
    expect(summary.brokers.some(({ isFenced }) => isFenced)).toBe(true)
    expect(summary.leaderlessCount).toBeGreaterThan(0)
  }, WAIT_TIMEOUT_MS)
})

afterAll(async () => {
  await connections.dispose()
  await cluster.stop()
})

describe('a cluster with a broker that is down', () => {
  it('reports the broker as unreachable in the group list, because its groups might be missing', async () => {
    const groupsService = createGroupsService(connections, clock)
    await expect(groupsService.list({ connectionId }, context())).resolves.toMatchObject({
      caveats: [{ code: 'unreadable', subject: 'groups', brokerIds: [KILLED_BROKER_ID] }],
    })
  })

  it('marks the statistics of a topic as partial', async () => {
    const topicsService = createTopicsService(connections, clock)
    const [stats] = await topicsService.stats({ connectionId, names: ['orders'] }, context())
    expect(stats).toMatchObject({ records: { kind: 'atLeast', roughValue: 0 }, error: null })
  })

  it('counts all replicas on the killed broker as out of sync', async () => {
    const { brokers } = await createBrokersService(
      connections,
      createClusterWatches(connections),
      clock,
    ).summary({ connectionId }, context())
    const killedBroker = brokers.find(({ id }) => id === KILLED_BROKER_ID)
    expect(killedBroker?.partitionCount).toBeGreaterThan(0)
    expect(killedBroker?.outOfSyncCount).toBe(killedBroker?.partitionCount)
  })
})
