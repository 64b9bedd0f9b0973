import { describe, expect, it } from 'vitest'
import { UNASSIGNED_DIRECTORY } from '../metadata/brokers.ts'
import { recordsOfImage } from '../metadata/image-records.ts'
import {
  type ControllerFixture,
  createTopic,
  joinBroker,
  openController,
  sendHeartbeat,
} from '../testing/controller-fixture.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { assignReplicas } from './directory-commands.ts'

const directory = (name: string) => `${name.padEnd(21, '0')}A`
const [A1, A2, B1, B2, SINGLE_DIRECTORY] = ['a1', 'a2', 'b1', 'b2', 'lone'].map(directory) as [
  string,
  string,
  string,
  string,
  string,
] // map() keeps the number of elements

async function clusterOfTwo() {
  const fixture = await openController()
  const epochs = {
    1: await joinBroker(fixture.controller, 1, 'a', [A1, A2]),
    2: await joinBroker(fixture.controller, 2, 'a', [B1, B2]),
  }
  await createTopic(fixture, { name: 't', partitions: 2, replicas: 2 })
  return { ...fixture, epochs }
}

function partitionOf({ controller }: Pick<ControllerFixture, 'controller'>, index: number) {
  const topic = controller.image.topics.get('t')
  const partition = topic?.partitions[index]
  if (topic === undefined || partition === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  return { topicId: topic.topicId, ...partition }
}

function assign(
  { controller }: Pick<ControllerFixture, 'controller'>,
  report: {
    readonly brokerId: number
    readonly brokerEpoch: number
    readonly id: string
    readonly index: number
  },
) {
  const { topicId } = partitionOf({ controller }, report.index)
  return controller.submit((image) =>
    assignReplicas(
      image,
      {
        brokerId: report.brokerId,
        brokerEpoch: report.brokerEpoch,
        directories: [
          { id: report.id, topics: [{ topicId, partitions: [{ partitionIndex: report.index }] }] },
        ],
      },
      controller.policy(),
    ),
  )
}

describe('the controller', () => {
  it('assigns the directory of a new replica only if the broker has a single directory', async () => {
    const fixture = await openController()
    await joinBroker(fixture.controller, 1, 'a', [SINGLE_DIRECTORY])
    await createTopic(fixture, { name: 't' })
    expect(partitionOf(fixture, 0).directories).toEqual([SINGLE_DIRECTORY])
    const multiDirectoryCluster = await clusterOfTwo()
    expect(partitionOf(multiDirectoryCluster, 0).directories).toEqual([
      UNASSIGNED_DIRECTORY,
      UNASSIGNED_DIRECTORY,
    ])
  })

  it('records the directory of a replica once and includes it in snapshots', async () => {
    const cluster = await clusterOfTwo()
    const report = { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A2, index: 0 }
    await assign(cluster, report)
    const { replicas, directories, partitionEpoch } = partitionOf(cluster, 0)
    expect(directories[replicas.indexOf(1)]).toBe(A2)
    await assign(cluster, report)
    expect(partitionOf(cluster, 0).partitionEpoch).toBe(partitionEpoch)
    const records = recordsOfImage(cluster.controller.image)
    expect(records).toContainEqual(expect.objectContaining({ type: 'PartitionRecord', directories }))
  })

  it('rejects requests with an old broker epoch and requests for unknown partitions', async () => {
    const cluster = await clusterOfTwo()
    const report = { brokerId: 1, brokerEpoch: cluster.epochs[1] - 1, id: A2, index: 0 }
    await expect(assign(cluster, report)).rejects.toThrow(/registered again/)
    await expect(assign(cluster, { ...report, brokerId: 9 })).rejects.toThrow(/not registered/)
    const unknown = await cluster.controller.submit((image) =>
      assignReplicas(
        image,
        {
          brokerId: 1,
          brokerEpoch: cluster.epochs[1],
          directories: [
            { id: A1, topics: [{ topicId: directory('none'), partitions: [{ partitionIndex: 0 }] }] },
          ],
        },
        cluster.controller.policy(),
      ),
    )
    expect(unknown[0]?.topics[0]?.partitions[0]?.errorCode).toBe(100)
  })

  it('elects other leaders and shrinks the ISR only for replicas in a failed directory', async () => {
    const cluster = await clusterOfTwo()
    for (const [index, id] of [A1, A2].entries()) {
      await assign(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id, index })
    }
    const leaderBefore = partitionOf(cluster, 1).leaderId
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(partitionOf(cluster, 0)).toMatchObject({ leaderId: 2, inSyncReplicas: [2] })
    expect(partitionOf(cluster, 1).leaderId).toBe(leaderBefore)
    expect(new Set(partitionOf(cluster, 1).inSyncReplicas)).toEqual(new Set([1, 2]))
    expect(cluster.controller.image.brokers.get(1)).toMatchObject({ logDirectoryIds: [A2], isFenced: false })
    const { lastOffset } = cluster.controller.image
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(cluster.controller.image.lastOffset).toBe(lastOffset)
  })

  it('elects no replica in a failed directory until the directory is online again', async () => {
    const cluster = await clusterOfTwo()
    for (const index of [0, 1]) {
      await assign(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A1, index })
    }
    await sendHeartbeat(cluster.controller, 2, { brokerEpoch: cluster.epochs[2], wantShutDown: true })
    expect(partitionOf(cluster, 0).leaderId).toBe(1)
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(partitionOf(cluster, 0).leaderId).toBe(-1)
    cluster.clock.advance(60_000)
    await joinBroker(cluster.controller, 1, 'b', [A2])
    expect(partitionOf(cluster, 0).leaderId).toBe(-1)
    cluster.clock.advance(60_000)
    await joinBroker(cluster.controller, 1, 'c', [A1, A2])
    expect(partitionOf(cluster, 0).leaderId).toBe(1)
  })

  it('elects another leader if a replica is assigned to a directory that has already failed', async () => {
    const cluster = await clusterOfTwo()
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(new Set(partitionOf(cluster, 0).inSyncReplicas)).toEqual(new Set([1, 2]))
    await assign(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A1, index: 0 })
    expect(partitionOf(cluster, 0)).toMatchObject({ leaderId: 2, inSyncReplicas: [2] })
  })
})
