/** Tests `CoordinatorTracker` with a real cluster in which a group's coordinator is killed. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { ClusterEventDetail } from '#contract/types/cluster-map'
import { CoordinatorTracker } from './coordinator-tracker.ts'

const TOPIC = 'orders'
const GROUP = 'billing'

let cluster: RunningCluster
let client: KafkaClient
beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 3, profile: 'fast', logLevel: 'error' })
  const bootstrapServers = cluster.bootstrap.split(',')
  client = new KafkaClient({ bootstrapServers, clientId: 'test', runtime: systemRuntime })
  await client.admin.createTopics([{ name: TOPIC, partitionCount: 1, replicationFactor: 3 }])
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it('reports a coordinator change only once, after the new coordinator has responded', async () => {
  const { signal } = new AbortController()
  const consumer = client.consumer({ groupId: GROUP, sessionTimeoutMs: 60_000 })
  await consumer.subscribe([TOPIC])
  const describeGroup = async () => (await client.admin.describeGroups([GROUP]))[0]
  const pollAndGetGroupState = async () => {
    await consumer.poll({ maxWaitMs: 100 })
    return (await describeGroup())?.state
  }
  await expect.poll(pollAndGetGroupState).toBe('Stable')
  const coordinatorMoves: ClusterEventDetail[] = []
  const tracker = new CoordinatorTracker({
    client: () => client,
    clock: systemRuntime.clock,
    onMoved: (change) => coordinatorMoves.push(change),
  })
  await tracker.refresh(signal)
  const from = (await describeGroup())?.coordinatorId ?? 0
  await cluster.supervisor.act(from, 'kill')
  const leaderChangeEvent = (topic: string): ClusterEventDetail => {
    const election = { from, to: (from % 3) + 1, leaderEpoch: 1, afterMs: null }
    return { kind: 'leader', topic, partition: 0, ...election }
  }
  await tracker.awaitNewCoordinators([leaderChangeEvent(TOPIC)], signal)
  expect(coordinatorMoves).toEqual([])
  const election = leaderChangeEvent('__consumer_offsets')
  await Promise.all([
    tracker.awaitNewCoordinators([election], signal),
    tracker.awaitNewCoordinators([election], signal),
  ])
  expect(coordinatorMoves).toEqual([
    { kind: 'coordinator', groupId: GROUP, from, to: (await describeGroup())?.coordinatorId },
  ])
  await consumer.close()
})
