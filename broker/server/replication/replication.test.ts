import { afterEach, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { alterPartitionReassignments } from '../../protocol/generated/alter-partition-reassignments.ts'
import { deleteRecords } from '../../protocol/generated/delete-records.ts'
import { describeCluster } from '../../protocol/generated/describe-cluster.ts'
import { electLeaders } from '../../protocol/generated/elect-leaders.ts'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { listPartitionReassignments } from '../../protocol/generated/list-partition-reassignments.ts'
import { offsetForLeaderEpoch } from '../../protocol/generated/offset-for-leader-epoch.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords } from '../../protocol/record-batch-records.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { retryOn } from '../../testing/retry-on.ts'
import { claimLogDirectory } from '../node/log-directory.ts'

/** Short intervals, so that the tests take milliseconds instead of seconds. */
const SHORT_TIMEOUTS = {
  'broker.session.timeout.ms': '400',
  'broker.heartbeat.interval.ms': '100',
  'replica.lag.time.max.ms': '600',
  'replica.fetch.wait.max.ms': '100',
  'replica.fetch.backoff.ms': '50',
}

/** For tests in which no broker may leave the ISR, even if a busy machine pauses the process. */
const LONG_TIMEOUTS = { 'replica.lag.time.max.ms': '60000', 'broker.session.timeout.ms': '60000' }

let cluster: ClusterFixture | null = null

async function startCluster(configs: Readonly<Record<string, string>> = {}): Promise<ClusterFixture> {
  cluster = await ClusterFixture.start({ brokers: 3, configs: { ...SHORT_TIMEOUTS, ...configs } })
  return cluster
}

afterEach(async () => {
  for (const brokerId of [1, 2, 3]) cluster?.reconnect(brokerId)
  await cluster?.stop()
  cluster = null
})

const batchWithValue = (value: string) => ({
  records: [{ timestampMs: 1, key: null, value: Buffer.from(value) }],
})

/** Another broker can report a leader before the leader itself has learned of its election. */
const produceToNewLeader = (fixture: ClusterFixture, value: string, broker: number) =>
  retryOn(
    ['NOT_LEADER_OR_FOLLOWER'],
    async () => (await fixture.produce('orders', batchWithValue(value), { broker })).errorCode,
  )

async function fetchValuesFromBroker(
  fixture: ClusterFixture,
  broker: number,
  topic = 'orders',
): Promise<string[]> {
  const { records } = await fixture.fetch(topic, 0, { broker })
  if (records === null) return []
  return splitBatches(records, 'tolerant').flatMap((header) =>
    decodeRecords(records, header).map(({ value }) => String(value)),
  )
}

const fetchSortedIsr = async (fixture: ClusterFixture, broker: number) =>
  [...(await fixture.partition('orders', 0, broker)).isrNodes].sort((a, b) => a - b)

describe('replication', () => {
  it('starts with all replicas in the ISR and replicates records to the followers', async () => {
    const fixture = await startCluster(LONG_TIMEOUTS)
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    expect(await fetchSortedIsr(fixture, 1)).toEqual([1, 2, 3])
    for (const value of ['a', 'b', 'c']) {
      expect(await fixture.produce('orders', batchWithValue(value))).toMatchObject({ errorCode: 0 })
    }
    for (const broker of [2, 3]) {
      await fixture.until(async () => (await fetchValuesFromBroker(fixture, broker)).length === 3)
      expect(await fetchValuesFromBroker(fixture, broker)).toEqual(['a', 'b', 'c'])
    }
    expect(await fetchSortedIsr(fixture, 1)).toEqual([1, 2, 3])
  })

  it('returns records to consumers only after all in-sync replicas have them', async () => {
    const fixture = await startCluster(LONG_TIMEOUTS)
    await fixture.topic('orders', { assignment: [[1, 2]] })
    await fixture.produce('orders', batchWithValue('seen'))
    fixture.isolate(2)
    expect(await fixture.produce('orders', batchWithValue('hidden'), { acks: 1 })).toMatchObject({
      errorCode: 0,
    })
    expect(await fetchValuesFromBroker(fixture, 1)).toEqual(['seen'])
    fixture.reconnect(2)
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 1)).length === 2)
  })

  it('removes an isolated follower from the ISR and adds it again when it has caught up', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    fixture.isolate(3)
    await fixture.produce('orders', batchWithValue('ISR without broker 3'))
    await fixture.until(async () => (await fetchSortedIsr(fixture, 1)).join() === '1,2')
    fixture.reconnect(3)
    await fixture.until(async () => (await fetchSortedIsr(fixture, 1)).join() === '1,2,3')
    expect(await fetchValuesFromBroker(fixture, 3)).toEqual(['ISR without broker 3'])
  })

  it('elects another leader after a failure and truncates records that only the previous leader had', async () => {
    const fixture = await startCluster({ 'replica.lag.time.max.ms': '60000' })
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    await fixture.produce('orders', batchWithValue('kept'))
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 2)).length === 1)
    // Only the leader receives this record, because the followers are disconnected.
    fixture.isolate(2)
    fixture.isolate(3)
    expect(await fixture.produce('orders', batchWithValue('lost'), { acks: 1 })).toMatchObject({
      errorCode: 0,
    })
    fixture.isolate(1)
    fixture.reconnect(2)
    fixture.reconnect(3)
    await fixture.until(async () => [2, 3].includes((await fixture.partition('orders', 0, 2)).leaderId))
    const { leaderId, leaderEpoch } = await fixture.partition('orders', 0, 2)
    expect(leaderEpoch).toBeGreaterThan(0)
    expect(await produceToNewLeader(fixture, 'after', leaderId)).toBe('NONE')
    fixture.reconnect(1)
    await fixture.until(async () => (await fetchSortedIsr(fixture, leaderId)).includes(1))
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 1)).length >= 2)
    const values = await fetchValuesFromBroker(fixture, 1)
    expect(values).toEqual(await fetchValuesFromBroker(fixture, leaderId))
    expect(values.includes('lost')).toBe(false)
    expect(new Set(values)).toEqual(new Set(['kept', 'after']))
  })

  it('rejects `acks=all` and hides `acks=1` records from consumers while the ISR is smaller than `min.insync.replicas`', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2]], configs: { 'min.insync.replicas': '2' } })
    await fixture.produce('orders', batchWithValue('safe'))
    fixture.isolate(2)
    await fixture.until(async () => (await fetchSortedIsr(fixture, 1)).join() === '1')
    const { errorCode } = await fixture.produce('orders', batchWithValue('refused'))
    expect(errorNameOf(errorCode)).toBe('NOT_ENOUGH_REPLICAS')
    expect(await fixture.produce('orders', batchWithValue('unsafe'), { acks: 1 })).toMatchObject({
      errorCode: 0,
    })
    expect(await fetchValuesFromBroker(fixture, 1)).toEqual(['safe'])
    fixture.reconnect(2)
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 1)).length === 2)
  })

  it('returns the latest offset from the new leader after a failover', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2]] })
    await fixture.produce('orders', batchWithValue('a'))
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 2)).length === 1)
    fixture.isolate(1)
    await fixture.until(async () => (await fixture.partition('orders', 0, 2)).leaderId === 2)
    const requestOffset = async () => {
      const { topics } = await fixture.call(
        listOffsets,
        {
          replicaId: -1,
          isolationLevel: 0,
          topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
        },
        { version: 7, broker: 2 },
      )
      return topics[0]?.partitions[0]
    }
    await fixture.until(async () => (await requestOffset())?.errorCode === 0)
    expect((await requestOffset())?.offset).toBe(1)
  })

  it('returns the end offset of a leader epoch', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2]] })
    await fixture.produce('orders', batchWithValue('a'))
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 2)).length === 1)
    fixture.isolate(1)
    await fixture.until(async () => (await fixture.partition('orders', 0, 2)).leaderId === 2)
    const { leaderEpoch } = await fixture.partition('orders', 0, 2)
    const requestOffset = async (broker: number, currentLeaderEpoch: number) => {
      const { topics } = await fixture.call(
        offsetForLeaderEpoch,
        {
          replicaId: -1,
          topics: [{ topic: 'orders', partitions: [{ partition: 0, currentLeaderEpoch, leaderEpoch: 0 }] }],
        },
        { version: 4, broker },
      )
      return topics[0]?.partitions[0]
    }
    expect(await requestOffset(2, leaderEpoch)).toMatchObject({ errorCode: 0, leaderEpoch: 0, endOffset: 1 })
    expect(errorNameOf((await requestOffset(2, 0))?.errorCode ?? -1)).toBe('FENCED_LEADER_EPOCH')
    expect(errorNameOf((await requestOffset(2, leaderEpoch + 1))?.errorCode ?? -1)).toBe(
      'UNKNOWN_LEADER_EPOCH',
    )
  })

  it('elects the preferred replica on request', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2]] })
    await fixture.restart(1)
    await fixture.until(async () => (await fetchSortedIsr(fixture, 2)).join() === '1,2')
    expect((await fixture.partition('orders', 0, 2)).leaderId).toBe(2)
    const electPreferredLeader = async () => {
      const { replicaElectionResults } = await fixture.call(
        electLeaders,
        { electionType: 0, topicPartitions: [{ topic: 'orders', partitions: [0] }], timeoutMs: 1_000 },
        { version: 2, broker: 2 },
      )
      return errorNameOf(replicaElectionResults[0]?.partitionResult[0]?.errorCode ?? -1)
    }
    expect(await electPreferredLeader()).toBe('NONE')
    await fixture.until(async () => (await fixture.partition('orders', 0, 2)).leaderId === 1)
    expect(await electPreferredLeader()).toBe('ELECTION_NOT_NEEDED')
  })

  it('reassigns a partition to other brokers without losing records', async () => {
    const fixture = await startCluster(LONG_TIMEOUTS)
    await fixture.topic('orders', { assignment: [[1, 2]] })
    for (const value of ['a', 'b']) await fixture.produce('orders', batchWithValue(value))
    const reassign = async (replicas: number[] | null) => {
      const { responses } = await fixture.call(
        alterPartitionReassignments,
        { timeoutMs: 1_000, topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, replicas }] }] },
        { version: 0, broker: 2 },
      )
      return errorNameOf(responses[0]?.partitions[0]?.errorCode ?? -1)
    }
    expect(await reassign(null)).toBe('NO_REASSIGNMENT_IN_PROGRESS')
    expect(await reassign([3, 3])).toBe('INVALID_REPLICA_ASSIGNMENT')
    expect(await reassign([3, 2])).toBe('NONE')
    await fixture.until(async () => {
      const { replicaNodes, isrNodes } = await fixture.partition('orders', 0, 2)
      return [...replicaNodes].join() === '3,2' && isrNodes.includes(3)
    })
    await fixture.until(async () => [2, 3].includes((await fixture.partition('orders', 0, 2)).leaderId))
    expect(await fetchValuesFromBroker(fixture, 3)).toEqual(['a', 'b'])
    const { topics } = await fixture.call(
      listPartitionReassignments,
      { timeoutMs: 1_000, topics: null },
      { version: 0, broker: 2 },
    )
    expect(topics).toEqual([])
  })

  it('deletes records on every replica before it responds to DeleteRecords', async () => {
    const fixture = await startCluster(LONG_TIMEOUTS)
    await fixture.topic('orders', { assignment: [[1, 2, 3]], configs: { 'retention.ms': '-1' } })
    for (const value of ['a', 'b', 'c']) await fixture.produce('orders', batchWithValue(value))
    await fixture.until(async () => (await fetchValuesFromBroker(fixture, 3)).length === 3)
    const { topics } = await fixture.call(
      deleteRecords,
      { topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 2 }] }], timeoutMs: 3_000 },
      { version: 2 },
    )
    expect(topics[0]?.partitions[0]).toMatchObject({ errorCode: 0, lowWatermark: 2 })
    for (const broker of [2, 3]) {
      const { errorCode } = await fixture.fetch('orders', 0, { broker })
      expect(errorNameOf(errorCode)).toBe('OFFSET_OUT_OF_RANGE')
    }
  })

  it('refills a broker whose only disk was replaced, and adds it to the ISR again', async () => {
    const fixture = await startCluster({ 'broker.session.timeout.ms': '2000' })
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    await fixture.produce('orders', batchWithValue('kept'))
    fixture.isolate(3)
    await fixture.until(async () => (await fetchSortedIsr(fixture, 1)).join() === '1,2')
    // The fixture's own random numbers would give the new directory the id of the old one.
    const disk = new MemoryDisk()
    const { clusterId } = await fixture.call(
      describeCluster,
      { includeClusterAuthorizedOperations: false },
      { version: 0 },
    )
    claimLogDirectory(
      { disk, random: new SeededRandom(99) },
      { dataDirectory: '/node-3', clusterId, nodeId: 3 },
    )
    fixture.disks.set(3, disk)
    await fixture.restart(3)
    await fixture.until(async () => (await fetchSortedIsr(fixture, 1)).join() === '1,2,3')
    expect(await fetchValuesFromBroker(fixture, 3)).toEqual(['kept'])
  })

  it('loses no record when all brokers are restarted one after another', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { assignment: [[1, 2, 3]], configs: { 'min.insync.replicas': '2' } })
    const sentValues: string[] = []
    for (const broker of [1, 2, 3]) {
      const { leaderId } = await fixture.partition('orders', 0, broker)
      const value = `before ${broker}`
      expect(await produceToNewLeader(fixture, value, leaderId)).toBe('NONE')
      sentValues.push(value)
      await fixture.restart(broker)
      await fixture.until(async () => (await fetchSortedIsr(fixture, broker)).join() === '1,2,3')
    }
    const { leaderId } = await fixture.partition('orders', 0, 1)
    await fixture.until(
      async () => (await fetchValuesFromBroker(fixture, leaderId)).length === sentValues.length,
    )
    expect(await fetchValuesFromBroker(fixture, leaderId)).toEqual(sentValues)
  })
})
