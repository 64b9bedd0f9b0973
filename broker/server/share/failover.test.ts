/**
 * Tests failures of partition leaders and share coordinators while members consume. Acknowledged records remain
 * acknowledged. All other records are delivered again.
 */
import { afterEach, describe, expect, it } from 'vitest'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { ACK, initializeShareState, readStoredState, ShareMember } from '../../testing/share-fixture.ts'
import { SHARE_STATE_TOPIC } from './share-state-topic.ts'

const GROUP = 'readers'
const RECORD_COUNT = 20

let cluster: ClusterFixture

afterEach(() => cluster.stop())

async function startClusterWithRecords(configs: Readonly<Record<string, string>> = {}) {
  cluster = await ClusterFixture.start({
    brokers: 3,
    configs: {
      'share.coordinator.state.topic.replication.factor': '3',
      'share.coordinator.state.topic.num.partitions': '1',
      'broker.heartbeat.interval.ms': '100',
      'broker.session.timeout.ms': '600',
      'replica.fetch.backoff.ms': '50',
      ...configs,
    },
  })
  const topicId = await cluster.topic('work', { assignment: [[1, 2, 3]] })
  const stateKey = { groupId: GROUP, topicId }
  await initializeShareState(cluster, stateKey)
  const record = { timestampMs: Date.now(), key: null, value: Buffer.from('job') }
  await cluster.produce(
    'work',
    { records: Array.from({ length: RECORD_COUNT }, () => record) },
    { broker: 1 },
  )
  return stateKey
}

const requestLeaderId = async (topic: string, brokerId: number) => {
  const { topics } = await cluster.call(
    metadata,
    { topics: [{ name: topic }], allowAutoTopicCreation: false },
    { version: 12, broker: brokerId },
  )
  return topics[0]?.partitions[0]?.leaderId ?? -1
}

/**
 * Fetches from the current leader until records are acquired. Returns the member, and `[firstOffset, lastOffset,
 * deliveryCount]` for each acquired range.
 */
async function acquireFromLeader(
  memberId: string,
  topicId: string,
): Promise<[ShareMember, [number, number, number][]]> {
  let memberAndRanges: [ShareMember, [number, number, number][]] | null = null
  await cluster.until(async () => {
    const broker = await requestLeaderId('work', 2)
    if (broker < 0) return false
    const member = await ShareMember.join(cluster, { groupId: GROUP, memberId, topicId, broker })
    const { responses } = await member.fetch({ maxWaitMs: 500 })
    const partition = responses[0]?.partitions[0]
    // Broker 2 can report a leader before the leader itself has learned of its election.
    expect(errorNameOf(partition?.errorCode ?? 0)).toBeOneOf(['NONE', 'NOT_LEADER_OR_FOLLOWER'])
    if (partition?.errorCode !== 0 || partition.acquiredRecords.length === 0) {
      member.disconnect()
      return false
    }
    memberAndRanges = [
      member,
      partition.acquiredRecords.map((range) => [range.firstOffset, range.lastOffset, range.deliveryCount]),
    ]
    return true
  })
  if (memberAndRanges === null) throw new TypeError('no records were acquired')
  return memberAndRanges
}

describe('failover', () => {
  it('keeps all acknowledgements after the partition leader has failed, and redelivers the remaining records', async () => {
    const { topicId } = await startClusterWithRecords()
    const [member, acquiredRanges] = await acquireFromLeader('a', topicId)
    expect(acquiredRanges).toEqual([[0, 19, 1]])
    const acknowledgements = [
      { first: 0, last: 4, types: [ACK.accept] },
      { first: 8, last: 9, types: [ACK.accept] },
      { first: 12, last: 12, types: [ACK.release] },
    ]
    expect(errorNameOf(await member.acknowledge(acknowledgements))).toBe('NONE')
    await moveLeadershipFrom(1)
    const [, redeliveredRanges] = await acquireFromLeader('b', topicId)
    // Delivery counts are stored only on acknowledgement, so records that were never acknowledged have the delivery
    // count 1 again.
    expect(redeliveredRanges).toEqual([
      [5, 7, 1],
      [10, 11, 1],
      [12, 12, 2],
      [13, 19, 1],
    ])
    // The share session of the first member has ended with its connection to the failed leader.
    await expect(member.acknowledge([{ first: 5, last: 5, types: [ACK.accept] }])).rejects.toMatchObject({
      errorName: 'NETWORK_EXCEPTION',
    })
  })

  it('keeps all confirmed acknowledgements after the share coordinator has failed', async () => {
    const stateKey = await startClusterWithRecords({
      'share.coordinator.snapshot.update.records.per.snapshot': '2',
    })
    const [member] = await acquireFromLeader('a', stateKey.topicId)
    for (let offset = 0; offset < 7; offset += 1) {
      expect(
        errorNameOf(await member.acknowledge([{ first: offset, last: offset, types: [ACK.accept] }])),
      ).toBe('NONE')
    }
    const coordinatorId = await requestLeaderId(SHARE_STATE_TOPIC, 1)
    await cluster.restart(coordinatorId)
    let state = await readStoredState(cluster, stateKey)
    await cluster.until(async () => {
      state ??= await readStoredState(cluster, stateKey)
      return state !== null
    })
    const acknowledgedCount =
      (state?.startOffset ?? 0) + (state?.stateBatches ?? []).filter(isAcknowledged).reduce(addBatchSize, 0)
    expect(acknowledgedCount).toBe(7)
  })
})

describe('share states', () => {
  it('are stored by the same share coordinator, regardless of which broker leads the partition', async () => {
    await startClusterWithRecords()
    for (const broker of [1, 2, 3]) {
      const topicId = await cluster.topic(`led-by-${broker}`, { assignment: [[broker]] })
      const stateKey = { groupId: GROUP, topicId }
      await initializeShareState(cluster, stateKey)
      const record = { timestampMs: Date.now(), key: null, value: Buffer.from('job') }
      await cluster.produce(`led-by-${broker}`, { records: [record, record] }, { broker })
      const member = await ShareMember.join(cluster, { ...stateKey, memberId: 'a', broker })
      expect(await member.acquire({ maxWaitMs: 2_000 })).toEqual([[0, 1, 1]])
      expect(errorNameOf(await member.acknowledge([{ first: 0, last: 1, types: [ACK.accept] }]))).toBe('NONE')
      expect((await readStoredState(cluster, stateKey))?.stateBatches).toMatchObject([
        { lastOffset: 1, deliveryState: 2 },
      ])
    }
  })
})

const isAcknowledged = ({ deliveryState }: { deliveryState: number }) => deliveryState === 2
const addBatchSize = (sum: number, batch: { firstOffset: number; lastOffset: number }) =>
  sum + batch.lastOffset - batch.firstOffset + 1

/** Restarts a broker, so that leadership of its partitions moves to other brokers. */
async function moveLeadershipFrom(broker: number): Promise<void> {
  await cluster.restart(broker)
  await cluster.until(async () => (await requestLeaderId('work', 2)) !== -1)
}
