/** Tests `MovedGroups` with a real cluster in which a group's coordinator is killed. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient, type RunningCluster, startCluster, systemRuntime } from '#broker'
import type { ClusterChange } from '#contract/cluster-map'
import { MovedGroups } from './moved-groups.ts'

const TOPIC = 'orders'
const GROUP = 'billing'

let cluster: RunningCluster
let client: KafkaClient
beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, profile: 'fast', logLevel: 'error' })
  const bootstrapServers = cluster.bootstrap.split(',')
  client = new KafkaClient({ bootstrapServers, clientId: 'test', runtime: systemRuntime })
  await client.admin.createTopics([{ name: TOPIC, partitionCount: 1, replicationFactor: 3 }])
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it('reports the group when its new coordinator responds', async () => {
  const { signal } = new AbortController()
  const consumer = client.consumer({ groupId: GROUP, sessionTimeoutMs: 60_000 })
  await consumer.subscribe([TOPIC])
  const describeGroup = async () => (await client.admin.describeGroups([GROUP]))[0]
  const joinGroup = async () => {
    await consumer.poll({ maxWaitMs: 100 })
    return (await describeGroup())?.state
  }
  await expect.poll(joinGroup).toBe('Stable')
  const moved: ClusterChange[] = []
  const groups = new MovedGroups({
    client: () => client,
    clock: systemRuntime.clock,
    onMoved: (change) => moved.push(change),
  })
  await groups.refresh(signal)
  const from = (await describeGroup())?.coordinatorId ?? 0
  await cluster.supervisor.act(from, 'kill')
  const electionOf = (topic: string): ClusterChange => {
    const election = { from, to: (from % 3) + 1, leaderEpoch: 1, afterMs: null }
    return { kind: 'leader', topic, partition: 0, ...election }
  }
  await groups.follow([electionOf(TOPIC)], signal)
  expect(moved).toEqual([])
  const election = electionOf('__consumer_offsets')
  await Promise.all([groups.follow([election], signal), groups.follow([election], signal)])
  expect(moved).toEqual([
    { kind: 'coordinator', groupId: GROUP, from, to: (await describeGroup())?.coordinatorId },
  ])
  await consumer.close()
})
