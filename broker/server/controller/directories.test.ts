import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import {
  type ControllerFixture,
  createTopic,
  openController,
  registerAndUnfenceBroker,
  sendHeartbeat,
} from '../../testing/controller-fixture.ts'
import { UNASSIGNED_DIRECTORY } from '../metadata/brokers.ts'
import { imageToRecords } from '../metadata/image-records.ts'
import { assignReplicasToDirectories } from './directory-commands.ts'

const createDirectoryId = (name: string) => `${name.padEnd(21, '0')}A`
const [A1, A2, B1, B2, SINGLE_DIRECTORY] = ['a1', 'a2', 'b1', 'b2', 'lone'].map(createDirectoryId) as [
  string,
  string,
  string,
  string,
  string,
] // The cast is safe because `map` returns one id for each name.

async function createTwoBrokerCluster() {
  const fixture = await openController()
  const brokerEpochs = {
    1: await registerAndUnfenceBroker(fixture.controller, 1, 'a', [A1, A2]),
    2: await registerAndUnfenceBroker(fixture.controller, 2, 'a', [B1, B2]),
  }
  await createTopic(fixture, { name: 't', partitions: 2, replicas: 2 })
  return { ...fixture, epochs: brokerEpochs }
}

function getPartition({ controller }: Pick<ControllerFixture, 'controller'>, partitionIndex: number) {
  const topic = controller.image.topics.get('t')
  const partition = topic?.partitions[partitionIndex]
  if (topic === undefined || partition === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  return { topicId: topic.topicId, ...partition }
}

function assignDirectory(
  { controller }: Pick<ControllerFixture, 'controller'>,
  assignment: {
    readonly brokerId: number
    readonly brokerEpoch: number
    readonly id: string
    readonly index: number
  },
) {
  const { topicId } = getPartition({ controller }, assignment.index)
  return controller.submit((image) =>
    assignReplicasToDirectories(
      image,
      {
        brokerId: assignment.brokerId,
        brokerEpoch: assignment.brokerEpoch,
        directories: [
          { id: assignment.id, topics: [{ topicId, partitions: [{ partitionIndex: assignment.index }] }] },
        ],
      },
      controller.currentElectionPolicy(),
    ),
  )
}

describe('the controller', () => {
  it('assigns a new replica to a log directory only if the broker has a single log directory', async () => {
    const fixture = await openController()
    await registerAndUnfenceBroker(fixture.controller, 1, 'a', [SINGLE_DIRECTORY])
    await createTopic(fixture, { name: 't' })
    expect(getPartition(fixture, 0).directories).toEqual([SINGLE_DIRECTORY])
    const multiDirectoryCluster = await createTwoBrokerCluster()
    expect(getPartition(multiDirectoryCluster, 0).directories).toEqual([
      UNASSIGNED_DIRECTORY,
      UNASSIGNED_DIRECTORY,
    ])
  })

  it('stores the directory of a replica, ignores a repeated assignment, and includes the directory in snapshots', async () => {
    const cluster = await createTwoBrokerCluster()
    const assignment = { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A2, index: 0 }
    await assignDirectory(cluster, assignment)
    const { replicas, directories, partitionEpoch } = getPartition(cluster, 0)
    expect(directories[replicas.indexOf(1)]).toBe(A2)
    await assignDirectory(cluster, assignment)
    expect(getPartition(cluster, 0).partitionEpoch).toBe(partitionEpoch)
    const records = imageToRecords(cluster.controller.image)
    expect(records).toContainEqual(expect.objectContaining({ type: 'PartitionRecord', directories }))
  })

  it('rejects a directory assignment with a stale broker epoch, an unregistered broker or an unknown topic id', async () => {
    const cluster = await createTwoBrokerCluster()
    const assignment = { brokerId: 1, brokerEpoch: cluster.epochs[1] - 1, id: A2, index: 0 }
    await expect(assignDirectory(cluster, assignment)).rejects.toThrow(/registered again/)
    await expect(assignDirectory(cluster, { ...assignment, brokerId: 9 })).rejects.toThrow(/not registered/)
    const unknownTopicResponse = await cluster.controller.submit((image) =>
      assignReplicasToDirectories(
        image,
        {
          brokerId: 1,
          brokerEpoch: cluster.epochs[1],
          directories: [
            { id: A1, topics: [{ topicId: createDirectoryId('none'), partitions: [{ partitionIndex: 0 }] }] },
          ],
        },
        cluster.controller.currentElectionPolicy(),
      ),
    )
    expect(unknownTopicResponse[0]?.topics[0]?.partitions[0]?.errorCode).toBe(100)
  })

  it('elects a new leader and shrinks the ISR only for partitions that have a replica in the failed directory', async () => {
    const cluster = await createTwoBrokerCluster()
    for (const [index, id] of [A1, A2].entries()) {
      await assignDirectory(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id, index })
    }
    const leaderBefore = getPartition(cluster, 1).leaderId
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(getPartition(cluster, 0)).toMatchObject({ leaderId: 2, inSyncReplicas: [2] })
    expect(getPartition(cluster, 1).leaderId).toBe(leaderBefore)
    expect(new Set(getPartition(cluster, 1).inSyncReplicas)).toEqual(new Set([1, 2]))
    expect(cluster.controller.image.brokers.get(1)).toMatchObject({ logDirectoryIds: [A2], isFenced: false })
    const { lastOffset } = cluster.controller.image
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(cluster.controller.image.lastOffset).toBe(lastOffset)
  })

  it('does not elect a replica in a failed directory until the directory is online again', async () => {
    const cluster = await createTwoBrokerCluster()
    for (const index of [0, 1]) {
      await assignDirectory(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A1, index })
    }
    await sendHeartbeat(cluster.controller, 2, { brokerEpoch: cluster.epochs[2], wantShutDown: true })
    expect(getPartition(cluster, 0).leaderId).toBe(1)
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(getPartition(cluster, 0).leaderId).toBe(-1)
    cluster.clock.advance(60_000)
    await registerAndUnfenceBroker(cluster.controller, 1, 'b', [A2])
    expect(getPartition(cluster, 0).leaderId).toBe(-1)
    cluster.clock.advance(60_000)
    await registerAndUnfenceBroker(cluster.controller, 1, 'c', [A1, A2])
    expect(getPartition(cluster, 0).leaderId).toBe(1)
  })

  it('elects another leader if a replica is assigned to a directory that has already failed', async () => {
    const cluster = await createTwoBrokerCluster()
    await sendHeartbeat(cluster.controller, 1, { brokerEpoch: cluster.epochs[1], offlineLogDirs: [A1] })
    expect(new Set(getPartition(cluster, 0).inSyncReplicas)).toEqual(new Set([1, 2]))
    await assignDirectory(cluster, { brokerId: 1, brokerEpoch: cluster.epochs[1], id: A1, index: 0 })
    expect(getPartition(cluster, 0)).toMatchObject({ leaderId: 2, inSyncReplicas: [2] })
  })
})
