/** KIP-966 with real nodes and scripted faults, so that no change of the timing can lead past it. */
import { expect, it } from 'vitest'
import { NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import { CLEAN_SHUTDOWN_FILE } from '../../server/log/checkpoint.ts'
import { NO_LEADER } from '../../server/metadata/topics.ts'
import { TRANSACTIONS_TOPIC } from '../../server/transaction/coordinator.ts'
import { findUnhealthyPart, findUnsettledPartition } from './checks/final-checks.ts'
import { crash } from './faults/process-faults.ts'
import { chooseScenario, EVENTS, PARTITIONS } from './scenario.ts'
import { createResources } from './set-up.ts'
import { SimulatedCluster } from './simulated-cluster.ts'
import type { SimulatedNode } from './simulated-node.ts'
import { World } from './world/world.ts'

type Stop = (cluster: SimulatedCluster, node: SimulatedNode) => Promise<void>

const stopCleanly: Stop = async (cluster, node) => {
  node.stop()
  await cluster.eventually('a clean stop ends', () => (node.isStopping ? node.host : undefined))
}

function stopAndMark(directories: readonly string[], mark: string): Stop {
  return async (cluster, node) => {
    await stopCleanly(cluster, node)
    for (const directory of directories)
      node.disk.files.overwrite(`${directory}/${CLEAN_SHUTDOWN_FILE}`, Buffer.from(mark))
  }
}

const STOPS: readonly (readonly [name: string, staysEligible: boolean, stop: Stop])[] = [
  ['a clean stop', true, stopCleanly],
  ['a clean stop of Loupe 0.6.0', true, stopAndMark(['/a', '/b'], '{"version":0}')],
  ['a kill', false, async (cluster, node) => crash(cluster, node, false)],
  ['a power failure', false, async (cluster, node) => crash(cluster, node, true)],
  ['the return of older data', false, stopAndMark(['/a', '/b'], '{"version":0,"brokerEpoch":0}')],
  ['a clean stop of only one directory', false, stopAndMark(['/b'], '')],
]

it.each(STOPS)('after %s, the last leader is eligible: %s', async (_name, staysEligible, stop) => {
  await runAfterTransaction(2, async (cluster) => {
    const { brokers, image, world } = cluster
    const [first, second, last] = brokers
    if (first === undefined || second === undefined || last === undefined) return expect.unreachable()
    await stopCleanly(cluster, first)
    await stopCleanly(cluster, second)
    await stop(cluster, last)
    last.start()
    await cluster.eventually('the broker starts', () => (last.running === null ? last.host : undefined))
    await world.director.sleep(5_000)
    for (const topic of [EVENTS, TRANSACTIONS_TOPIC])
      expect(image.topics.get(topic)?.partitions[0]).toMatchObject({
        leaderId: staysEligible ? 3 : NO_LEADER,
        inSyncReplicas: staysEligible ? [3] : [],
        eligibleLeaderReplicas: [2],
        lastKnownLeaders: staysEligible ? [] : [3],
      })
    first.start()
    second.start()
  })
})

it.each([1, 2, 3])(
  'elects leaders by itself after a kill of all nodes, with min.insync.replicas=%i',
  async (count) => {
    await runAfterTransaction(count, async (cluster) => {
      for (const node of cluster.nodes) node.kill()
      const killedAtMs = cluster.world.nowMs
      for (const node of cluster.nodes) node.start()
      await cluster.eventually('the nodes start', () => cluster.nodes.find(({ running }) => !running)?.host)
      const partitions = [...cluster.image.topics.all()].flatMap((topic) => topic.partitions)
      expect(partitions.filter(({ leaderId }) => leaderId === NO_LEADER)).toEqual([])
      // Virtual time, which is too short for any session to expire.
      expect(cluster.world.nowMs - killedAtMs).toBeLessThan(1_000)
    })
  },
)

/** Commits a transaction, runs `script`, and expects that the cluster recovers with the whole transaction. */
async function runAfterTransaction(
  minInSyncReplicas: number,
  script: (cluster: SimulatedCluster) => Promise<void>,
): Promise<void> {
  const world = new World(1)
  const cluster = new SimulatedCluster(world, {
    ...chooseScenario(world.dice.fork()),
    brokerCount: 3,
    controllerCount: 1,
    isCombined: false,
    logDirectoryCount: 2,
    release: NEWEST_RELEASE,
    syncsEveryWrite: false,
    storage: 'keep',
    minInSyncReplicas,
  })
  let isDone = false
  world.director.spawn(async () => {
    for (const node of cluster.nodes) node.start()
    await cluster.eventually('the cluster starts', () => findUnhealthyPart(cluster))
    const client = cluster.connect(world.director)
    await createResources(client.admin, cluster.scenario, new Map())
    const producer = client.transactionalProducer({ transactionalId: 'payments' })
    await producer.begin()
    for (const partition of PARTITIONS)
      await producer.send({ topic: EVENTS, partition, key: null, value: Buffer.from('paid') })
    await producer.commit()
    await script(cluster)
    await cluster.eventually(
      'the cluster recovers',
      () => findUnhealthyPart(cluster) ?? findUnsettledPartition(cluster),
    )
    isDone = true
  })
  await world.scheduler.runUntil(() => isDone)
  expect(cluster.ledger.mayHaveLoss).toBe(false)
  for (const partition of PARTITIONS)
    expect(cluster.ledger.logOf(EVENTS, partition).requiredRecords()).toMatchObject([{ value: 'paid' }])
}
