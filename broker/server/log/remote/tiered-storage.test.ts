import { afterEach, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { alterPartitionReassignments } from '../../../protocol/generated/alter-partition-reassignments.ts'
import { alterReplicaLogDirs } from '../../../protocol/generated/alter-replica-log-dirs.ts'
import { deleteRecords } from '../../../protocol/generated/delete-records.ts'
import { deleteTopics } from '../../../protocol/generated/delete-topics.ts'
import { fetch } from '../../../protocol/generated/fetch.ts'
import { incrementalAlterConfigs } from '../../../protocol/generated/incremental-alter-configs.ts'
import { listOffsets } from '../../../protocol/generated/list-offsets.ts'
import { errorNameOf } from '../../../protocol/kafka-error.ts'
import { splitBatches } from '../../../protocol/record-batch.ts'
import { pickSeed } from '../../../testing/case-counts.ts'
import { ClusterFixture } from '../../../testing/cluster-fixture.ts'
import { initializeShareState, ShareMember } from '../../../testing/share-fixture.ts'
import {
  addPartitionToTxn,
  endTransaction,
  initProducer,
  produceInTxn,
} from '../../../testing/transaction-fixture.ts'

/** The records of these tests are from 1970, so they move at once. */
const TIERED = {
  'remote.storage.enable': 'true',
  'retention.ms': '-1',
  'local.retention.ms': '3600000',
  'segment.ms': '1',
}

let cluster: ClusterFixture
afterEach(() => cluster.stop())

async function start({ brokers = 1, logDirs = 1, replicas = [1], configs = {} } = {}): Promise<string> {
  cluster = await ClusterFixture.start({
    brokers,
    logDirs,
    configs: {
      'remote.log.manager.task.interval.ms': '10',
      'replica.fetch.backoff.ms': '20',
      'replica.fetch.wait.max.ms': '20',
      'remote.fetch.max.wait.ms': '100',
      'broker.heartbeat.interval.ms': '100',
      'broker.session.timeout.ms': '1500',
      'controlled.shutdown.enable': 'false',
    },
  })
  return cluster.topic('orders', { assignment: [replicas], configs: { ...TIERED, ...configs } })
}

const record = (timestampMs: number, sizeBytes = 1000) => ({
  timestampMs,
  key: null,
  value: Buffer.alloc(sizeBytes),
})
const keys = (part: string) => [...cluster.objectStore.objects.keys()].filter((key) => key.includes(part))
const untilOffset = (timestamp: number, offset: number, broker = 1) =>
  cluster.until(async () => (await offsetAt(timestamp, broker)) === offset)
const untilLogged = (text: string) => cluster.until(() => JSON.stringify(cluster.logs).includes(text))
const localBaseOffsets = (broker: number) =>
  cluster.disks
    .get(broker)
    ?.list(`/node-${broker}/orders-0`)
    .filter(({ name }) => name.endsWith('.log'))
    .map(({ name }) => Number.parseInt(name, 10))

async function produce(...timestamps: number[]): Promise<void> {
  for (const timestampMs of timestamps)
    expect((await cluster.produce('orders', { records: [record(timestampMs)] })).errorCode).toBe(0)
}

async function offsetAt(timestamp: number, broker = 1): Promise<number | undefined> {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, timestamp }] }]
  const response = await cluster.call(listOffsets, { replicaId: -1, topics }, { version: 11, broker })
  return response.topics[0]?.partitions[0]?.offset
}

/** Returns the base offsets of all batches. */
async function readAll(broker = 1): Promise<number[]> {
  const offsets: number[] = []
  let offset = (await offsetAt(-2, broker)) ?? 0
  await cluster.until(async () => {
    const { errorCode, records, highWatermark } = await cluster.fetch('orders', offset, { broker })
    expect(errorNameOf(errorCode)).toBe('NONE')
    for (const batch of splitBatches(records ?? Buffer.alloc(0), 'tolerant')) {
      offsets.push(batch.baseOffset)
      offset = batch.lastOffset + 1
    }
    return offset === highWatermark
  })
  return offsets
}

async function alter(
  values: Record<string, string>,
  resourceName = 'orders',
): Promise<string | null | undefined> {
  const configs = Object.entries(values).map(([name, value]) => ({ name, value, configOperation: 0 }))
  const resources = [{ resourceType: 2, resourceName, configs }]
  return (await cluster.call(incrementalAlterConfigs, { resources, validateOnly: false }, { version: 1 }))
    .responses[0]?.errorMessage
}

async function reassign(replicas: number[]): Promise<void> {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, replicas }] }]
  await cluster.call(alterPartitionReassignments, { timeoutMs: 5000, topics }, { version: 0 })
}

function takeStoreDown(): () => void {
  const { intercept } = cluster.objectStore
  cluster.objectStore.intercept = () => Promise.reject(new RangeError('the store is down'))
  return () => void (cluster.objectStore.intercept = intercept)
}

describe('a tiered topic', () => {
  it('is read and searched across both tiers, also after a restart', async () => {
    await start()
    expect([await offsetAt(-4), await offsetAt(-5), await offsetAt(-6)]).toEqual([0, -1, -1])
    await produce(100, 300, 200)
    await untilOffset(-4, 3)
    const bringUp = takeStoreDown()
    expect(await offsetAt(-3)).toBe(1)
    bringUp()
    await produce(Date.now())
    await cluster.restart(1)
    expect(await readAll()).toEqual([0, 1, 2, 3])
    expect(localBaseOffsets(1)).toEqual([3])
    const offsets = await Promise.all([-1, -2, -3, -4, -5, -6, 0, 101, 301].map((time) => offsetAt(time)))
    expect(offsets).toEqual([4, 0, 3, 3, 2, 3, 0, 1, 3])
  })

  it('answers the special timestamps only with records that exist', async () => {
    await start({ configs: { 'remote.storage.enable': 'false' } })
    const offsets = () => Promise.all([-3, -5, -6].map((timestamp) => offsetAt(timestamp)))
    await produce(100, 300, 200)
    expect(await offsets()).toEqual([1, -1, -1])
    const bringUp = takeStoreDown()
    await alter({ 'remote.storage.enable': 'true' })
    await untilLogged('the store is down')
    expect(await offsets()).toEqual([1, -1, 0])
    bringUp()
    await untilOffset(-4, 3)
    expect(await offsets()).toEqual([1, 2, -1])
    const nowMs = Date.now()
    await cluster.produce('orders', { records: [record(nowMs), record(nowMs - 20), record(nowMs - 10)] })
    for (const [offset, expectedOffsets] of [
      [3, [3, -1, 3]],
      [4, [5, -1, 4]],
      [6, [-1, -1, -1]],
    ] as const) {
      const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset }] }]
      await cluster.call(deleteRecords, { timeoutMs: 5000, topics }, { version: 2 })
      expect(await offsets()).toEqual(expectedOffsets)
    }
  })

  it('serves a share group from the remote tier, whose internal topic stays local', async () => {
    const key = { groupId: 'workers', topicId: await start() }
    await initializeShareState(cluster, key)
    expect(await alter({ ...TIERED, 'local.retention.bytes': '0' }, '__share_group_state')).toBeNull()
    await produce(100)
    await untilOffset(-4, 1)
    expect(keys('/topics/')).toHaveLength(1)
    const member = await ShareMember.join(cluster, { ...key, memberId: 'a' })
    expect(await member.acquire({ maxWaitMs: 5000 })).toEqual([[0, 0, 1]])
  })

  it('splits a large segment into chunks', async () => {
    await start({ configs: { 'local.retention.ms': '-1', 'segment.ms': '1000' } })
    for (const time of [0, 1, 2, 3, 4]) await cluster.produce('orders', { records: [record(time, 900_000)] })
    await alter({ 'local.retention.bytes': '0' })
    await untilOffset(-4, 5)
    expect([keys('/manifests/').length, keys('/chunks/').length]).toEqual([1, 3])
    expect(await readAll()).toEqual([0, 1, 2, 3, 4])
    expect(await offsetAt(3)).toBe(3)
  })

  it('reports an aborted transaction whose marker is in a later segment', async () => {
    await start()
    const producer = await initProducer(cluster)
    await addPartitionToTxn(cluster, producer)
    await produceInTxn(cluster, producer, { value: 'aborted', sequence: 0 })
    await produce(100)
    await endTransaction(cluster, producer, false)
    await untilOffset(-4, 2)
    const topics = [
      { topic: 'orders', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 9999 }] },
    ]
    const { responses } = await cluster.call(
      fetch,
      { maxWaitMs: 5000, minBytes: 1, isolationLevel: 1, topics },
      { version: 12 },
    )
    expect(responses[0]?.partitions[0]?.abortedTransactions).toEqual([
      { producerId: producer.producerId, firstOffset: 0 },
    ])
  })

  it('gives a new replica only the local part, and the producers of the remote part', async () => {
    await start({ brokers: 2 })
    const batch = { records: [record(1)], producerId: 7, producerEpoch: 0, baseSequence: 0 }
    await cluster.produce('orders', batch)
    await produce(100, Date.now())
    await untilOffset(-4, 2)
    await alter({ 'local.retention.ms': '-1' })
    await reassign([2])
    await untilOffset(-1, 3, 2)
    expect(localBaseOffsets(2)).toEqual([2])
    expect(await readAll(2)).toEqual([0, 1, 2])
    expect((await cluster.produce('orders', batch, { broker: 2 })).baseOffset).toBe(0)
  })

  it('frees the disk of a follower, with a store that fails and loses answers', async () => {
    await start({ brokers: 2, replicas: [1, 2] })
    const random = new SeededRandom(pickSeed())
    cluster.objectStore.intercept = async (apply, method) => {
      if (method === 'get' || random.next() > 0.2) return apply()
      if (random.next() > 0.5) apply()
      throw new RangeError('no answer')
    }
    await produce(100, 200, 300, 400, Date.now())
    await cluster.until(() => localBaseOffsets(2)?.[0] === 4)
    await reassign([2])
    await untilOffset(-1, 5, 2)
    expect(await readAll(2)).toEqual([0, 1, 2, 3, 4])
    expect(keys('/chunks/')).toHaveLength(4)
  })

  it('keeps its remote part when it moves to another log directory', async () => {
    await start({ logDirs: 2 })
    await produce(100, Date.now())
    await untilOffset(-4, 1)
    const path =
      cluster.logDirectoriesOf(1).find((each) => !cluster.disks.get(1)?.exists(`${each}/orders-0`)) ?? ''
    await cluster.call(
      alterReplicaLogDirs,
      { dirs: [{ path, topics: [{ name: 'orders', partitions: [0] }] }] },
      { version: 2 },
    )
    await untilLogged('moved a replica')
    expect(await readAll()).toEqual([0, 1])
  })

  it('applies retention.bytes to both tiers, and counts a copied local segment once', async () => {
    await start({
      configs: { 'local.retention.ms': '-1', 'local.retention.bytes': '2000', 'retention.bytes': '4000' },
    })
    await produce(10, 20, 30, 40, 50, 60)
    await untilOffset(-4, 4)
    await cluster.until(() => keys('/chunks/').length === 3 && keys('deleted-below-2').length === 1)
    expect(await readAll()).toEqual([2, 3, 4, 5])
    await alter({ 'retention.ms': '1', 'local.retention.ms': '1' })
    await untilOffset(-2, 6)
    await cluster.until(() => keys('/chunks/').length === 0)
  })

  it('hides deleted records inside a remote segment', async () => {
    await start()
    await cluster.produce('orders', { records: [record(900), record(100), record(200)] })
    await untilOffset(-4, 3)
    await cluster.call(
      deleteRecords,
      { timeoutMs: 5000, topics: [{ name: 'orders', partitions: [{ partitionIndex: 0, offset: 1 }] }] },
      { version: 2 },
    )
    expect([await offsetAt(-2), await offsetAt(0), await offsetAt(-3)]).toEqual([1, 1, 2])
    expect(errorNameOf((await cluster.fetch('orders', 0)).errorCode)).toBe('OFFSET_OUT_OF_RANGE')
  })

  it('loses its objects after its deletion, even if the store is down until after a restart', async () => {
    await start()
    await produce(100)
    await untilOffset(-4, 1)
    const bringUp = takeStoreDown()
    await cluster.call(deleteTopics, { topicNames: ['orders'], timeoutMs: 5000 }, { version: 5 })
    await cluster.restart(1)
    expect(keys('/chunks/')).toHaveLength(1)
    bringUp()
    await cluster.until(() => keys('').length === 0)
  })

  it('is turned off only with consent, and can be turned on again', async () => {
    await start()
    await produce(100, Date.now())
    await untilOffset(-4, 1)
    expect(await alter({ 'remote.storage.enable': 'false' })).toContain('remote.log.delete.on.disable=true')
    expect(await alter({ 'remote.log.copy.disable': 'true' })).toContain('local.retention.ms must be -2')
    await alter({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' })
    await cluster.until(() => keys('/chunks/').length === 0)
    expect(await readAll()).toEqual([1])
    await alter({ 'remote.storage.enable': 'true', 'local.retention.ms': '1' })
    await untilOffset(-4, 2)
    expect(await readAll()).toEqual([1])
  })

  it('cannot be compacted, or keep more locally than in total', async () => {
    await start()
    expect(await alter({ 'cleanup.policy': 'compact,delete' })).toContain('A compacted topic')
    await expect(
      cluster.topic('other', { configs: { ...TIERED, 'cleanup.policy': 'compact' } }),
    ).rejects.toThrow('A compacted topic')
    expect(await alter({ 'retention.ms': '5' })).toBe(
      'local.retention.ms (3600000) is larger than retention.ms (5)',
    )
  })

  it('keeps even expired records while the store is down', async () => {
    await start({ configs: { 'retention.ms': '3600000' } })
    const bringUp = takeStoreDown()
    await produce(100, 200)
    await untilLogged('the store is down')
    expect(await readAll()).toEqual([0, 1])
    bringUp()
    await untilOffset(-2, 2)
  })

  it.each([
    ['/chunks/', 'missing'],
    ['/chunks/', 'damaged'],
    ['/manifests/', 'missing'],
    ['/manifests/', 'damaged'],
  ])('names an object in %s that is %s, and serves the others', async (kind, fault) => {
    await start()
    await produce(100, 200)
    await untilOffset(-4, 2)
    const [key = ''] = keys(kind)
    if (fault === 'missing') cluster.objectStore.objects.delete(key)
    else cluster.objectStore.objects.get(key)?.fill(1, 20, 21)
    expect(errorNameOf((await cluster.fetch('orders', 0)).errorCode)).toBe('CORRUPT_MESSAGE')
    await untilLogged(`${key} is ${fault}`)
    expect((await cluster.fetch('orders', 1)).records?.length).toBeGreaterThan(1000)
  })
})
