/** Runs, rolls back and cancels a reassignment over a link that loses requests and answers. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { throwFirstError } from '#broker/client/failures'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { BalanceRequest } from '#contract/kafka/balancer'
import type { ConnectionId } from '#contract/values'
import { startOwnServices } from '../../electron/cli/connection/own-services.ts'
import { FaultyLink } from '../../electron/testing/outcomes/faulty-link.ts'

const WRITES = ['IncrementalAlterConfigs', 'AlterPartitionReassignments', 'ElectLeaders']
const FAST = { bytesPerSecond: 100_000_000, waveReplicaCount: 1 }
const SLOW = { bytesPerSecond: 1_024, waveReplicaCount: 1 }
const WAIT = { timeout: scaleTimeout(60_000), interval: 200 }
/** The throttles of a run must leave this one as it is. */
const OWN_THROTTLE = {
  name: 'leader.replication.throttled.rate',
  operation: 'set',
  value: '900000000',
} as const

const folder = createTemporaryFolder()
const link = new FaultyLink()
let cluster: RunningCluster
let witness: KafkaClient
let backend: Awaited<ReturnType<typeof startOwnServices>>
let connectionId: ConnectionId
let brokerIds: number[]

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 2 })
  backend = await startOwnServices(folder, 'change')
  const bootstrapServers = cluster.bootstrap.split(',')
  witness = new KafkaClient({ bootstrapServers, clientId: 'witness', runtime: systemRuntime })
  brokerIds = (await witness.metadata({ topics: [] })).brokers.map(({ brokerId }) => brokerId)
  await witness.admin.alterConfigs({ type: 'broker', name: String(brokerIds[0]) }, [OWN_THROTTLE])
  const addresses: Record<string, string> = {}
  for (const address of bootstrapServers) addresses[address] = await link.addBroker(address)
  const connection = await backend.client.connections.attach({
    bootstrapServers: Object.values(addresses).join(),
    schemaRegistry: null,
    security: { ...NO_CONNECTION_SECURITY, addresses },
    secrets: {},
  })
  connectionId = connection.id
})
afterAll(async () => {
  await Promise.all([backend.close(), witness.close()])
  link.close()
  await cluster.stop()
})

async function readFacts(topic: string) {
  const { topics } = await witness.metadata({ topics: [topic], fresh: true })
  const resources = [
    { type: 'topic', name: topic } as const,
    ...brokerIds.map((id) => ({ type: 'broker', name: String(id) }) as const),
  ]
  return {
    replicas: topics.get(topic)?.partitions.map(({ replicas }) => replicas),
    ongoing: await witness.admin.listReassignments(),
    throttles: throwFirstError(await witness.admin.describeConfigs(resources)).map(({ configs }) =>
      configs.filter(({ name }) => name.includes('throttled')).map(({ name, value }) => `${name}=${value}`),
    ),
  }
}

/** Loses the first answer to each kind of write, and then some further writes. Returns the kinds that were hit. */
function loseWrites(random: SeededRandom): Set<string> {
  const hitNames = new Set<string>()
  link.decide = async (name) => {
    if (!WRITES.includes(name)) return 'pass'
    if (!hitNames.has(name)) {
      hitNames.add(name)
      return 'lose-answer'
    }
    return (['lose-request', 'lose-answer'] as const)[random.below(6)] ?? 'pass'
  }
  return hitNames
}

it.each(listSeeds(1))(
  'a run, its rollback and a cancel report what the cluster shows, with seed %i',
  async (seed) => {
    const { balancer, changes } = backend.client
    const random = new SeededRandom(seed)
    const topic = `moved${seed}`
    throwFirstError(
      await witness.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1 }]),
    )
    const producer = witness.producer()
    for (let count = 0; count < 8; count += 1)
      await producer.send({ topic, partition: 0, key: null, value: Buffer.alloc(900_000) })
    await producer.close()
    const start = await readFacts(topic)
    const swapped = start.replicas?.map((replicas) => brokerIds.filter((id) => !replicas.includes(id))) ?? []
    const assignments = swapped.map((replicas, partition) => ({ topic, partition, replicas }))
    const request = BalanceRequest.parse({ task: { type: 'assign', assignments } })
    const startRun = async (pace: typeof FAST) => {
      const { moves } = await balancer.plan({ connectionId, request })
      const change = { type: 'reassign', title: topic, moves, limits: request, pace } as const
      expect(await changes.apply({ connectionId, changes: [{ change }] })).toMatchObject([{ state: 'done' }])
    }
    const expectEnd = async (run: object, facts: typeof start) => {
      await vi.waitFor(
        async () => expect((await balancer.status({ connectionId })).run).toMatchObject(run),
        WAIT,
      )
      // A broker can be a moment behind the controller.
      await vi.waitFor(async () => expect(await readFacts(topic)).toEqual(facts), scaleTimeout(3_000))
    }

    let hitNames = loseWrites(random)
    await startRun(FAST)
    await expectEnd({ state: 'done', finishedCount: 2, skippedCount: 0 }, { ...start, replicas: swapped })
    expect([...hitNames].sort()).toEqual(WRITES.toSorted())

    loseWrites(random)
    await balancer.control({ connectionId, action: 'rollBack' })
    await expectEnd({ title: `Roll back: ${topic}`, state: 'done', finishedCount: 2, skippedCount: 0 }, start)

    link.decide = async () => 'pass'
    await startRun(SLOW)
    await vi.waitFor(async () => expect((await readFacts(topic)).ongoing).toHaveLength(1), WAIT)
    hitNames = loseWrites(random)
    await balancer.control({ connectionId, action: 'cancel' })
    await expectEnd({ state: 'cancelled', finishedCount: 0 }, start)
    expect(hitNames).toContain('AlterPartitionReassignments')

    await balancer.control({ connectionId, action: 'rollBack' })
    await expectEnd({ state: 'done', finishedCount: 0, copiedBytes: 0 }, start)
  },
)
