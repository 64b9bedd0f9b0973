/** What a restore does to a whole cluster, and to the clients that were connected. */
import { afterEach, describe, expect, it } from 'vitest'
import { DAY_MS } from '../../base/units.ts'
import type { ApiCodec } from '../../protocol/codec.ts'
import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { describeTransactions } from '../../protocol/generated/describe-transactions.ts'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { joinGroup } from '../../protocol/generated/join-group.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { offsetCommit } from '../../protocol/generated/offset-commit.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { offsetForLeaderEpoch } from '../../protocol/generated/offset-for-leader-epoch.ts'
import { shareGroupHeartbeat } from '../../protocol/generated/share-group-heartbeat.ts'
import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { decodeMetadataRecord, encodeMetadataRecord } from '../../protocol/metadata-record.ts'
import type { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { encodeTestBatch } from '../../testing/log-fixture.ts'
import {
  addPartitionToTxn,
  endTransaction,
  initProducer,
  produceInTxn,
  readCommittedValues,
  sendToCoordinator,
  startTransactionCluster,
  TRANSACTION_COORDINATOR_KEY,
  TRANSACTIONAL_ID,
} from '../../testing/transaction-fixture.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { imageToRecords } from '../metadata/image-records.ts'
import { replay } from '../metadata/replay.ts'
import { restoreRecords } from './restore-commands.ts'

const GROUP = 'billing'
const FREQUENT_CHECKS = {
  'log.retention.check.interval.ms': '10',
  'offsets.retention.check.interval.ms': '10',
  'transaction.remove.expired.transaction.cleanup.interval.ms': '10',
}
const NOT_READY = ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR']

let cluster: ClusterFixture

async function start(brokerCount = 1, configs = {}): Promise<void> {
  cluster = await startTransactionCluster(brokerCount, { ...FREQUENT_CHECKS, ...configs })
  await cluster.topic('orders', { assignment: [1] })
}

async function write(count: number, topic = 'orders'): Promise<void> {
  const batch = encodeTestBatch(Array(count).fill('value'), {
    timestampMs: Date.now() + cluster.clockShiftMs,
  })
  expect((await cluster.produce(topic, batch)).errorCode).toBe(0)
}

/** Repeats the request until the coordinator is ready. */
async function callGroup<Req, ReqInput, Res, ResInput>(
  call: { api: ApiCodec<Req, ReqInput, Res, ResInput>; version: number; body: ReqInput },
  readErrorCode: (response: Res) => number | undefined,
): Promise<Res & { error: string }> {
  const results: (Res & { error: string })[] = []
  await cluster.until(async () => {
    const response = await sendToCoordinator(cluster, { key: GROUP, keyType: 0 }, call)
    results[0] = { ...response, error: errorNameOf(readErrorCode(response) ?? -1) }
    return !NOT_READY.includes(results[0].error)
  })
  return results[0] ?? expect.unreachable()
}

async function commit(
  committedOffset: number,
  { committedLeaderEpoch = -1, version = 9, ...member } = {} as {
    committedLeaderEpoch?: number
    version?: number
    memberId?: string
    generationIdOrMemberEpoch?: number
    groupInstanceId?: string | null
    retentionTimeMs?: number
  },
): Promise<string> {
  const topics = [
    {
      name: 'orders',
      partitions: [{ partitionIndex: 0, committedOffset, committedLeaderEpoch, committedMetadata: '' }],
    },
  ]
  const call = { api: offsetCommit, version, body: { groupId: GROUP, memberId: '', ...member, topics } }
  return (await callGroup(call, (response) => response.topics[0]?.partitions[0]?.errorCode)).error
}

async function readCommitted() {
  const body = { groupId: GROUP, topics: [{ name: 'orders', partitionIndexes: [0] }] }
  const { topics } = await callGroup({ api: offsetFetch, version: 7, body }, ({ errorCode }) => errorCode)
  return topics[0]?.partitions[0]?.committedOffset
}

const readEpoch = async () => (await cluster.partition('orders', 0, 1)).leaderEpoch
const readLogStart = async (topic: string, offset: number) =>
  (await cluster.fetch(topic, offset)).logStartOffset

/** Waits until retention has run, which a new topic with an expired record shows. */
async function waitForRetention(topic: string): Promise<void> {
  for (const name of [`${topic}-1`, `${topic}-2`]) {
    await cluster.topic(name, { assignment: [1] })
    await cluster.produce(name, encodeTestBatch(['old']))
    await cluster.until(async () => (await readLogStart(name, 1)) === 1)
  }
}

async function joinClassic(groupInstanceId: string | null) {
  const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }]
  const join = (memberId: string) => {
    const body = {
      groupId: GROUP,
      sessionTimeoutMs: 60_000,
      rebalanceTimeoutMs: 60_000,
      memberId,
      groupInstanceId,
      protocolType: 'consumer',
      protocols,
    }
    return callGroup({ api: joinGroup, version: 5, body }, ({ errorCode }) => errorCode)
  }
  const first = await join('')
  const { memberId, generationId } = first.error === 'NONE' ? first : await join(first.memberId)
  const body = { groupId: GROUP, generationId, memberId, groupInstanceId, assignments: [] }
  await callGroup({ api: syncGroup, version: 3, body }, ({ errorCode }) => errorCode)
  return { memberId, groupInstanceId, generationIdOrMemberEpoch: generationId }
}

function sendHeartbeat(memberEpoch: number) {
  const body = {
    groupId: GROUP,
    memberId: 'a',
    memberEpoch,
    rebalanceTimeoutMs: 60_000,
    subscribedTopicNames: ['orders'],
    topicPartitions: [],
  }
  return callGroup({ api: consumerGroupHeartbeat, version: 1, body }, ({ errorCode }) => errorCode)
}

async function joinConsumer() {
  return { memberId: 'a', generationIdOrMemberEpoch: (await sendHeartbeat(0)).memberEpoch }
}

describe('after a restore', () => {
  afterEach(() => cluster.stop())

  it('records, offsets and transactional ids age from the latest restore, across restarts', async () => {
    await start()
    await write(5)
    await commit(5)
    await initProducer(cluster)
    const readTransaction = async () => {
      const call = { api: describeTransactions, version: 0, body: { transactionalIds: [TRANSACTIONAL_ID] } }
      const { transactionStates } = await sendToCoordinator(cluster, TRANSACTION_COORDINATOR_KEY, call)
      return errorNameOf(transactionStates[0]?.errorCode ?? -1)
    }
    const readState = async () => [
      await readLogStart('orders', 5),
      await readCommitted(),
      await readTransaction(),
    ]
    let snapshot = await cluster.saveSnapshot()
    for (const round of ['first', 'second']) {
      cluster.clockShiftMs += 8 * DAY_MS
      await cluster.restoreSnapshot(snapshot)
      cluster.clockShiftMs += 6 * DAY_MS
      snapshot = await cluster.saveSnapshot()
      await readCommitted()
      await waitForRetention(round)
      expect(await readState()).toEqual([0, 5, 'NONE'])
    }
    cluster.clockShiftMs += 2 * DAY_MS
    await expect.poll(readState).toEqual([5, -1, 'TRANSACTIONAL_ID_NOT_FOUND'])
  })

  it('an offset with its own retention time keeps it', async () => {
    await start()
    await commit(5, { version: 2, retentionTimeMs: DAY_MS })
    const snapshot = await cluster.saveSnapshot()
    cluster.clockShiftMs += 8 * DAY_MS
    await cluster.restoreSnapshot(snapshot)
    await readCommitted()
    await waitForRetention('check')
    expect(await readCommitted()).toBe(5)
    cluster.clockShiftMs += DAY_MS
    await expect.poll(readCommitted).toBe(-1)
  })

  it.each([
    ['classic', () => joinClassic(null), 1],
    ['static', () => joinClassic('pod-0'), 1],
    ['KIP-848', joinConsumer, 1],
    ['replicated classic', () => joinClassic(null), 2],
  ])('a saved %s member must join again before it commits', async (_name, join, brokerCount) => {
    await start(brokerCount, { 'min.insync.replicas': String(brokerCount) })
    const oldMember = await join()
    expect(await commit(5, oldMember)).toBe('NONE')
    const snapshot = await cluster.saveSnapshot()
    expect(await commit(25, oldMember)).toBe('NONE')
    await cluster.restoreSnapshot(snapshot)
    expect([await commit(25, oldMember), await readCommitted()]).toEqual(['UNKNOWN_MEMBER_ID', 5])
    const newMember = await join()
    await cluster.saveSnapshot()
    expect([await commit(6, newMember), await readCommitted()]).toEqual(['NONE', 6])
  })

  it('a share group has no members', async () => {
    await start()
    const body = { groupId: GROUP, memberId: 'a', memberEpoch: 0, subscribedTopicNames: ['orders'] }
    await callGroup({ api: shareGroupHeartbeat, version: 1, body }, ({ errorCode }) => errorCode)
    await cluster.restoreSnapshot(await cluster.saveSnapshot())
    await readCommitted() // ListGroups also succeeds before the broker leads the group's partition
    const { groups } = await callGroup(
      { api: listGroups, version: 5, body: {} },
      ({ errorCode }) => errorCode,
    )
    expect(groups).toMatchObject([{ groupId: GROUP, groupState: 'Empty' }])
  })

  it('a member of a group that is not in the snapshot is told to join again', async () => {
    await start()
    const snapshot = await cluster.saveSnapshot()
    const { memberEpoch } = await sendHeartbeat(0)
    await cluster.restoreSnapshot(snapshot)
    expect((await sendHeartbeat(memberEpoch)).error).toBe('UNKNOWN_MEMBER_ID')
  })

  it('an offset with a discarded leader epoch is refused, and its consumer learns where the saved log ends', async () => {
    await start()
    await write(5)
    const savedEpoch = await readEpoch()
    const snapshot = await cluster.saveSnapshot()
    for (let round = 0; round < 2; round += 1) {
      await write(20)
      const leaderEpoch = await readEpoch()
      await cluster.restoreSnapshot(snapshot)
      await write(30)
      expect(await commit(25, { committedLeaderEpoch: leaderEpoch })).toBe('UNKNOWN_MEMBER_ID')
      const partitions = [{ partition: 0, currentLeaderEpoch: -1, leaderEpoch }]
      const { topics } = await cluster.call(
        offsetForLeaderEpoch,
        { topics: [{ topic: 'orders', partitions }] },
        { version: 4 },
      )
      expect(topics[0]?.partitions[0]?.endOffset).toBe(5)
      for (const committedLeaderEpoch of [-1, savedEpoch, await readEpoch()])
        expect(await commit(4, { committedLeaderEpoch })).toBe('NONE')
    }
  })

  it('an offset of deleted data is refused for a new topic with the same name', async () => {
    await start()
    await cluster.saveSnapshot()
    const committedLeaderEpoch = await readEpoch()
    await cluster.restoreSnapshot(new Map())
    await cluster.topic('orders')
    expect(await commit(25, { committedLeaderEpoch })).toBe('UNKNOWN_MEMBER_ID')
    expect(await commit(1, { committedLeaderEpoch: await readEpoch() })).toBe('NONE')
    expect(await commit(1, { committedLeaderEpoch: 0 }), 'a library whose default is 0').toBe('NONE')
  })

  it('a new producer does not get the id of one that still runs', async () => {
    await start()
    const request = { transactionalId: null, transactionTimeoutMs: 0 }
    const getId = async () => (await cluster.call(initProducerId, request, { version: 4 })).producerId
    const snapshot = await cluster.saveSnapshot()
    const producerIds = [await getId()]
    for (const data of [snapshot, snapshot, new Map()]) {
      await cluster.restoreSnapshot(data)
      producerIds.push(await getId())
    }
    expect(new Set(producerIds).size).toBe(4)
  })

  it('an open transaction is aborted, and its producer needs a new id', async () => {
    await start()
    const oldProducer = await initProducer(cluster)
    await addPartitionToTxn(cluster, oldProducer)
    await produceInTxn(cluster, oldProducer, { value: 'first half', sequence: 0 })
    await cluster.restoreSnapshot(await cluster.saveSnapshot())
    await write(1)
    await expect.poll(() => readCommittedValues(cluster)).toEqual(['value'])
    expect((await endTransaction(cluster, oldProducer, true)).error).toBe('INVALID_PRODUCER_ID_MAPPING')
    expect(await addPartitionToTxn(cluster, oldProducer)).toBe('INVALID_PRODUCER_ID_MAPPING')
    const newProducer = await initProducer(cluster, oldProducer)
    expect(newProducer.producerId).toBeGreaterThan(oldProducer.producerId)
    expect(await addPartitionToTxn(cluster, newProducer)).toBe('NONE')
  })
})

it('keeps a restore in a snapshot of the metadata, and records it only once', () => {
  const start = { restoreCount: 2, nowMs: 1_000, staticConfigs: new Map() }
  const [image, copy] = [new ClusterImage(), new ClusterImage()]
  for (const record of restoreRecords(image, start)) replay(image, record, new ImageChanges())
  for (const record of imageToRecords(image))
    replay(copy, decodeMetadataRecord(encodeMetadataRecord(record)), new ImageChanges())
  expect(copy.restore.record).toMatchObject({
    restoreCount: 2,
    restoredAtMs: 1_000,
    firstLeaderEpoch: 20_000,
  })
  expect(restoreRecords(copy, start)).toEqual([])
})
