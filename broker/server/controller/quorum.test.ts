import { afterEach, describe, expect, it } from 'vitest'
import { assert } from '../../base/assert.ts'
import { DiskError } from '../../base/runtime/disk.ts'
import { describeQuorum } from '../../protocol/generated/describe-quorum.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { nullIfUnavailable } from '../../testing/retry-on.ts'

let cluster: ClusterFixture | null = null

async function startQuorumCluster(controllerCount: number, brokerCount = 2): Promise<ClusterFixture> {
  cluster = await ClusterFixture.start({
    brokers: brokerCount,
    controllers: controllerCount,
    configs: {
      'controller.quorum.election.timeout.ms': '150',
      'controller.quorum.fetch.timeout.ms': '300',
      'broker.session.timeout.ms': '1500',
      'broker.heartbeat.interval.ms': '100',
    },
  })
  return cluster
}

afterEach(async () => {
  for (const nodeId of [101, 102, 103]) cluster?.reconnect(nodeId)
  await cluster?.stop()
  cluster = null
})

/**
 * Sends DescribeQuorum to a broker. Returns the quorum state of the metadata partition, or null if the response has an
 * error, for example because the leader is unknown.
 */
async function fetchQuorumState(fixture: ClusterFixture, broker = 1) {
  const response = await fixture.call(
    describeQuorum,
    { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] },
    { version: 2, broker },
  )
  return errorNameOf(response.errorCode) === 'NONE' ? (response.topics[0]?.partitions[0] ?? null) : null
}

async function hasLeader(fixture: ClusterFixture, name: string, broker: number): Promise<boolean> {
  const request = { topics: [{ name }], allowAutoTopicCreation: false }
  const response = await fixture.call(metadata, request, { version: 12, broker }).catch(nullIfUnavailable)
  return response?.topics[0]?.partitions[0]?.errorCode === 0
}

describe('a quorum of controllers', () => {
  it('reports a single controller as the leader and the only voter', async () => {
    const fixture = await startQuorumCluster(1)
    expect(await fetchQuorumState(fixture)).toMatchObject({
      leaderId: 101,
      currentVoters: [{ replicaId: 101 }],
    })
  })

  it('elects a leader, reports it in DescribeQuorum, and replicates records to all voters', async () => {
    const fixture = await startQuorumCluster(3)
    await fixture.topic('orders', { partitions: 3 })
    const quorum = await fetchQuorumState(fixture, 2)
    expect([101, 102, 103]).toContain(quorum?.leaderId)
    await fixture.until(async () => {
      const currentQuorum = await fetchQuorumState(fixture)
      return (
        currentQuorum?.currentVoters.every(
          ({ logEndOffset }) => logEndOffset === currentQuorum.highWatermark,
        ) === true
      )
    })
  })

  it('replaces a failed leader without losing committed metadata', async () => {
    const fixture = await startQuorumCluster(3)
    for (const name of ['a', 'b', 'c']) {
      await fixture.topic(name, { partitions: 2 })
      const quorumBefore = await fetchQuorumState(fixture)
      if (quorumBefore === null) throw new TypeError('the quorum has no leader')
      fixture.isolate(quorumBefore.leaderId)
      await fixture.until(async () => {
        const currentQuorum = await fetchQuorumState(fixture).catch(nullIfUnavailable)
        return (
          currentQuorum !== null &&
          currentQuorum.leaderId !== quorumBefore.leaderId &&
          currentQuorum.leaderEpoch > quorumBefore.leaderEpoch
        )
      })
      await fixture.topic(`${name}-after`, { partitions: 1 })
      expect(
        await fixture.produce(
          `${name}-after`,
          { records: [{ timestampMs: 1, key: null, value: Buffer.from(name) }] },
          { broker: (await fixture.partition(`${name}-after`, 0, 1)).leaderId },
        ),
      ).toMatchObject({ errorCode: 0 })
      fixture.reconnect(quorumBefore.leaderId)
      await fixture.until(async () => {
        const currentQuorum = await fetchQuorumState(fixture)
        const reconnectedVoter = currentQuorum?.currentVoters.find(
          ({ replicaId }) => replicaId === quorumBefore.leaderId,
        )
        return currentQuorum !== null && reconnectedVoter?.logEndOffset === currentQuorum.highWatermark
      })
    }
    for (const name of ['a', 'b', 'c', 'a-after', 'b-after', 'c-after']) {
      expect((await fixture.partition(name, 0, 2)).errorCode).toBe(0)
    }
  })

  it('restores the metadata after a restart of every controller', async () => {
    const fixture = await startQuorumCluster(3)
    await fixture.topic('orders', { partitions: 2 })
    const quorumBefore = await fetchQuorumState(fixture)
    for (const nodeId of [101, 102, 103]) await fixture.restart(nodeId)
    await fixture.until(async () => (await fetchQuorumState(fixture).catch(nullIfUnavailable)) !== null)
    const quorumAfter = await fetchQuorumState(fixture)
    expect(quorumAfter?.leaderEpoch).toBeGreaterThan(quorumBefore?.leaderEpoch ?? 0)
    await fixture.topic('payments', { partitions: 1 })
    expect((await fixture.partition('orders', 1, 2)).errorCode).toBe(0)
  })

  it('commits no metadata without a majority, and continues when a majority is available again', async () => {
    const fixture = await startQuorumCluster(3)
    await fixture.topic('orders')
    fixture.isolate(102)
    fixture.isolate(103)
    // The error depends on which controller leads, and on whether it resigns before the timeout.
    await expect(fixture.topic('unheard', { timeoutMs: 1_000 })).rejects.toMatchObject({
      errorName: expect.toBeOneOf(['NETWORK_EXCEPTION', 'NOT_CONTROLLER', 'REQUEST_TIMED_OUT']),
    })
    fixture.reconnect(102)
    await fixture.until(async () => (await fetchQuorumState(fixture).catch(nullIfUnavailable)) !== null)
    await fixture.topic('heard')
    fixture.reconnect(103)
  })
})

describe('a quorum with metadata snapshots', () => {
  const TOPIC_NAMES = Array.from({ length: 12 }, (_, index) => `topic-${index}`)

  const startWithFrequentSnapshots = async () => {
    cluster = await ClusterFixture.start({
      brokers: 2,
      controllers: 3,
      configs: {
        'controller.quorum.election.timeout.ms': '150',
        'controller.quorum.fetch.timeout.ms': '300',
        'broker.session.timeout.ms': '3000',
        'broker.heartbeat.interval.ms': '100',
        'metadata.log.max.record.bytes.between.snapshots': '600',
      },
    })
    return cluster
  }

  it('sends a snapshot to a voter and a broker whose fetch offset is below the log start offset', async () => {
    const fixture = await startWithFrequentSnapshots()
    const leaderId = (await fetchQuorumState(fixture))?.leaderId
    const isolatedVoterId = [101, 102, 103].find((nodeId) => nodeId !== leaderId) ?? 0
    fixture.isolate(isolatedVoterId)
    fixture.isolate(2)
    for (const name of TOPIC_NAMES) await fixture.topic(name, { assignment: [1], waitForBrokers: [1] })
    fixture.reconnect(isolatedVoterId)
    fixture.reconnect(2)
    await fixture.until(async () => {
      const currentQuorum = await fetchQuorumState(fixture)
      const voter = currentQuorum?.currentVoters.find(({ replicaId }) => replicaId === isolatedVoterId)
      return currentQuorum !== null && voter?.logEndOffset === currentQuorum.highWatermark
    })
    for (const name of TOPIC_NAMES) {
      await fixture.until(() => hasLeader(fixture, name, 2))
    }
    const snapshotLoadedLogs = fixture.logs.filter(({ message }) => message.includes('snapshot loaded'))
    expect(snapshotLoadedLogs.map(({ source }) => source.replace(/\/.*/, ''))).toEqual(
      expect.arrayContaining(['node-2', `node-${isolatedVoterId}`]),
    )
    expect(fixture.fatalErrors).toEqual([])
  })

  it('loads snapshots on controllers and brokers at startup', async () => {
    const fixture = await startWithFrequentSnapshots()
    for (const name of TOPIC_NAMES) await fixture.topic(name)
    for (const nodeId of [101, 102, 103, 1, 2]) await fixture.restart(nodeId)
    for (const name of TOPIC_NAMES) {
      await fixture.until(() => hasLeader(fixture, name, 1))
    }
    await fixture.topic('another')
    expect(fixture.fatalErrors).toEqual([])
  })

  it('lists the brokers as observers, each with its last caught-up timestamp', async () => {
    const fixture = await startQuorumCluster(1)
    await fixture.until(async () => {
      const currentQuorum = await fetchQuorumState(fixture)
      const observerIds = currentQuorum?.observers.map(({ replicaId }) => replicaId).sort()
      return (
        observerIds?.join() === '1,2' &&
        currentQuorum?.observers.every(({ lastCaughtUpTimestamp }) => lastCaughtUpTimestamp > 0) === true
      )
    })
  })
})

describe('the leader of the quorum', () => {
  it('syncs a metadata record to disk before the record becomes visible', async () => {
    const fixture = await startQuorumCluster(1, 1)
    const disk = fixture.disks.get(101)
    assert(disk !== undefined, 'the controller has a disk')
    const syncBlocker = Promise.withResolvers<void>()
    disk.delaySync = (path) => (path.includes('__cluster_metadata') ? syncBlocker.promise : null)
    let isCreated = false
    const topicCreation = fixture.topic('orders').then(() => {
      isCreated = true
    })
    await new Promise((resolve) => setTimeout(resolve, 50))
    expect(isCreated).toBe(false)
    disk.delaySync = () => null
    syncBlocker.resolve()
    await topicCreation
  })

  it('resumes committing metadata records after a temporary disk error', async () => {
    const fixture = await startQuorumCluster(1, 1)
    const disk = fixture.disks.get(101)
    assert(disk !== undefined, 'the controller has a disk')
    disk.delaySync = (path) =>
      path.includes('__cluster_metadata') ? Promise.reject(new DiskError('IO', path, 'injected')) : null
    await expect(fixture.topic('refused')).rejects.toMatchObject({ errorName: 'NOT_CONTROLLER' })
    disk.delaySync = () => null
    await fixture.until(async () => (await fetchQuorumState(fixture))?.leaderId === 101)
    await fixture.topic('taken')
  })
})
