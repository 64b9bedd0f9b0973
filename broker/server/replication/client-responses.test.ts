/**
 * Tests the responses that clients receive from a multi-broker cluster while leaders change and topics are created and
 * deleted.
 */
import { afterEach, describe, expect, it } from 'vitest'
import { deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { electLeaders } from '../../protocol/generated/elect-leaders.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const SHORT_TIMEOUTS = {
  'broker.session.timeout.ms': '400',
  'broker.heartbeat.interval.ms': '100',
  'replica.lag.time.max.ms': '600',
  'replica.fetch.wait.max.ms': '100',
  'replica.fetch.backoff.ms': '50',
}
const PREFERRED_ELECTION = 0
const UNCLEAN_ELECTION = 1

let cluster: ClusterFixture | null = null

async function startCluster(brokerCount = 3): Promise<ClusterFixture> {
  cluster = await ClusterFixture.start({ brokers: brokerCount, configs: SHORT_TIMEOUTS })
  return cluster
}

afterEach(async () => {
  for (const brokerId of [1, 2, 3]) cluster?.reconnect(brokerId)
  await cluster?.stop()
  cluster = null
})

const batch = (value: string) =>
  encodeBatch({ records: [{ timestampMs: 1, key: null, value: Buffer.from(value) }] })

describe('a request for a partition that another broker leads', () => {
  const produceToBroker = (fixture: ClusterFixture, topic: string, version: number, broker: number) =>
    fixture.call(
      produce,
      {
        transactionalId: null,
        acks: -1,
        timeoutMs: 1_000,
        topicData: [{ name: topic, partitionData: [{ index: 0, records: batch('v') }] }],
      },
      { version, broker },
    )

  it('returns the address of the leader in Produce v10 and later (KIP-951)', async () => {
    const fixture = await startCluster(2)
    await fixture.topic('orders', { assignment: [[2, 1]] })
    for (const version of [9, 10, 12]) {
      const response = await produceToBroker(fixture, 'orders', version, 1)
      const partition = response.responses[0]?.partitionResponses[0]
      expect(errorNameOf(partition?.errorCode ?? 0)).toBe('NOT_LEADER_OR_FOLLOWER')
      if (version < 10) continue
      expect(partition?.currentLeader).toMatchObject({ leaderId: 2, leaderEpoch: 0 })
      expect(response.nodeEndpoints).toMatchObject([
        { nodeId: 2, host: '127.0.0.1', port: fixture.portOf(2) },
      ])
    }
  })

  it('returns the address of the leader in Fetch v16 and later', async () => {
    const fixture = await startCluster(2)
    const topicId = await fixture.topic('orders', { assignment: [2] })
    for (const version of [12, 16, 18]) {
      const response = await fixture.call(
        fetch,
        {
          maxWaitMs: 0,
          minBytes: 1,
          maxBytes: 1_000,
          sessionEpoch: -1,
          topics: [
            {
              ...(version >= 13 ? { topicId } : { topic: 'orders' }),
              partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000 }],
            },
          ],
        },
        { version, broker: 1 },
      )
      const partition = response.responses[0]?.partitions[0]
      expect(errorNameOf(partition?.errorCode ?? 0)).toBe('NOT_LEADER_OR_FOLLOWER')
      expect(partition?.currentLeader).toMatchObject(
        version >= 16 ? { leaderId: 2, leaderEpoch: 0 } : { leaderId: -1, leaderEpoch: -1 },
      )
      if (version >= 16)
        expect(response.nodeEndpoints).toMatchObject([{ nodeId: 2, port: fixture.portOf(2) }])
    }
  })
})

describe('an ElectLeaders request', () => {
  const electLeader = async (fixture: ClusterFixture, electionType: number, broker = 1) => {
    const { replicaElectionResults } = await fixture.call(
      electLeaders,
      { electionType, topicPartitions: [{ topic: 'orders', partitions: [0] }], timeoutMs: 1_000 },
      { version: 2, broker },
    )
    return errorNameOf(replicaElectionResults[0]?.partitionResult[0]?.errorCode ?? -1)
  }

  it('returns an error if no election is needed, or if no suitable replica is available', async () => {
    const fixture = await startCluster(3)
    await fixture.topic('orders', { assignment: [[2, 1]] })
    expect(await electLeader(fixture, PREFERRED_ELECTION)).toBe('ELECTION_NOT_NEEDED')
    expect(await electLeader(fixture, UNCLEAN_ELECTION)).toBe('ELECTION_NOT_NEEDED')
    fixture.isolate(2)
    await fixture.until(async () => (await fixture.partition('orders', 0, 3)).leaderId === 1)
    expect(await electLeader(fixture, PREFERRED_ELECTION, 3)).toBe('PREFERRED_LEADER_NOT_AVAILABLE')
    fixture.isolate(1)
    await fixture.until(async () => (await fixture.partition('orders', 0, 3)).leaderId === -1)
    expect(await electLeader(fixture, UNCLEAN_ELECTION, 3)).toBe('ELIGIBLE_LEADERS_NOT_AVAILABLE')
  })
})

describe('a Metadata request for a partition without a leader', () => {
  it('returns LEADER_NOT_AVAILABLE, leader -1 and a reachable controller', async () => {
    const fixture = await startCluster(2)
    await fixture.topic('orders', { assignment: [2] })
    fixture.isolate(2)
    const requestMetadata = () =>
      fixture.call(metadata, { topics: [{ name: 'orders' }], allowAutoTopicCreation: false }, { version: 12 })
    await fixture.until(async () => (await requestMetadata()).topics[0]?.partitions[0]?.leaderId === -1)
    const { topics, controllerId, brokers } = await requestMetadata()
    expect(errorNameOf(topics[0]?.partitions[0]?.errorCode ?? 0)).toBe('LEADER_NOT_AVAILABLE')
    expect(topics[0]?.partitions[0]?.offlineReplicas).toEqual([2])
    expect(brokers.map(({ nodeId }) => nodeId)).toEqual([1])
    expect(controllerId).toBe(1)
  })
})

describe('a topic that was deleted and created again', () => {
  it('contains no records of the deleted topic, even on a follower that was offline', async () => {
    const fixture = await startCluster(2)
    const deletedTopicId = await fixture.topic('orders', { assignment: [[1, 2]] })
    await fixture.produce('orders', { records: [{ timestampMs: 1, key: null, value: Buffer.from('old') }] })
    fixture.isolate(2)
    await fixture.until(async () => (await fixture.partition('orders', 0, 1)).isrNodes.join() === '1')
    await fixture.call(deleteTopics, { topics: [{ name: 'orders' }], timeoutMs: 1_000 }, { version: 6 })
    fixture.reconnect(2)
    const topicId = await fixture.topic('orders', { assignment: [[2, 1]] })
    expect(topicId).not.toBe(deletedTopicId)
    await fixture.until(async () => (await fixture.partition('orders', 0, 1)).isrNodes.length === 2)
    for (const broker of [1, 2]) {
      expect(await fixture.fetch('orders', 0, { broker })).toMatchObject({ errorCode: 0, highWatermark: 0 })
    }
    const producedBatch = { records: [{ timestampMs: 1, key: null, value: Buffer.from('new') }] }
    const { leaderId } = await fixture.partition('orders', 0, 1)
    expect(await fixture.produce('orders', producedBatch, { broker: leaderId })).toMatchObject({
      errorCode: 0,
      baseOffset: 0,
    })
  })
})
