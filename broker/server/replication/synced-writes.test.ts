/**
 * Tests `flush.messages`. Records are acknowledged and visible to consumers only after an fsync. One fsync can cover
 * many records.
 */
import { afterEach, describe, expect, it } from 'vitest'
import { DiskError } from '../../base/runtime/disk.ts'
import { offsetForLeaderEpoch } from '../../protocol/generated/offset-for-leader-epoch.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const FLUSH_EVERY_MESSAGE = { 'flush.messages': '1' }

let cluster: ClusterFixture | null = null
let releaseSyncs: () => void = () => {}

async function startCluster(brokerCount: number): Promise<ClusterFixture> {
  cluster = await ClusterFixture.start({
    brokers: brokerCount,
    configs: { 'replica.fetch.backoff.ms': '20', 'controlled.shutdown.enable': 'false' },
  })
  return cluster
}

afterEach(async () => {
  releaseSyncs()
  await cluster?.stop()
  cluster = null
})

/** Counts the fsync calls for the `orders` log on a broker's disk, and blocks them until `releaseSyncs` is called. */
function blockSyncs(fixture: ClusterFixture, broker: number): { readonly count: number } {
  const unblock = Promise.withResolvers<void>()
  const syncs = { count: 0 }
  const disk = fixture.disks.get(broker)
  if (disk === undefined) throw new TypeError('the broker has no disk')
  disk.delaySync = (path) => {
    if (!path.includes('orders-0') || !path.endsWith('.log')) return null
    syncs.count += 1
    return unblock.promise
  }
  releaseSyncs = () => {
    disk.delaySync = (path) => {
      if (path.includes('orders-0') && path.endsWith('.log')) syncs.count += 1
      return null
    }
    unblock.resolve()
  }
  return syncs
}

const batchWithValue = (value: string) => ({
  records: [{ timestampMs: 1, key: null, value: Buffer.from(value) }],
})

const sleepBriefly = () => new Promise((resolve) => setTimeout(resolve, 50))

describe('a producer to a topic with flush.messages=1', () => {
  it('has its records committed without another append, once a full disk has space again', async () => {
    const fixture = await startCluster(1)
    await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE })
    const disk = fixture.disks.get(1) ?? expect.unreachable()
    disk.delaySync = (path) => Promise.reject(new DiskError('DISK_FULL', path, 'no space left'))
    expect(errorNameOf((await fixture.produce('orders', batchWithValue('a'))).errorCode)).toBe(
      'KAFKA_STORAGE_ERROR',
    )
    disk.delaySync = () => null
    await expect.poll(() => fixture.fetch('orders', 0)).toMatchObject({ highWatermark: 1 })
  })

  it('can write to a topic that was created on a full disk, once there is space again', async () => {
    const fixture = await startCluster(1)
    const disk = fixture.disks.get(1) ?? expect.unreachable()
    disk.isFullAt = () => true
    await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE, waitForBrokers: [] })
    const produce = async () => errorNameOf((await fixture.produce('orders', batchWithValue('a'))).errorCode)
    const fetchError = async () => errorNameOf((await fixture.fetch('orders', 0)).errorCode)
    await expect.poll(fetchError).toBe('KAFKA_STORAGE_ERROR')
    expect(await produce()).toBe('KAFKA_STORAGE_ERROR')
    disk.isFullAt = () => false
    await expect.poll(fetchError).toBe('NONE')
    expect(await produce()).toBe('NONE')
  })

  it('finds its records readable after an unclean shutdown, without another append', async () => {
    const fixture = await startCluster(1)
    await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE })
    await fixture.produce('orders', batchWithValue('a'))
    const disk = fixture.disks.get(1) ?? expect.unreachable()
    disk.isFullAt = (path) => path.includes('checkpoint')
    await fixture.restart(1)
    await expect.poll(() => fixture.fetch('orders', 0)).toMatchObject({ highWatermark: 1 })
  })

  for (const acks of [1, -1]) {
    it(`receives the response with acks=${acks} only after the sync, and the records stay invisible until then`, async () => {
      const fixture = await startCluster(1)
      await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE })
      blockSyncs(fixture, 1)
      let hasResponse = false
      const response = fixture.produce('orders', batchWithValue('a'), { acks }).finally(() => {
        hasResponse = true
      })
      await sleepBriefly()
      expect(hasResponse).toBe(false)
      expect(await fixture.fetch('orders', 0)).toMatchObject({ highWatermark: 0 })
      releaseSyncs()
      expect(await response).toMatchObject({ errorCode: 0, baseOffset: 0 })
      expect(await fixture.fetch('orders', 0)).toMatchObject({ highWatermark: 1 })
    })
  }

  it('needs only one sync for all requests that arrived during the previous sync', async () => {
    const fixture = await startCluster(1)
    await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE })
    const syncs = blockSyncs(fixture, 1)
    const pendingResponses = Array.from({ length: 20 }, (_, index) =>
      fixture.produce('orders', batchWithValue(`${index}`)),
    )
    await fixture.until(async () => (await requestLogEndOffset(fixture)) === 20)
    expect(syncs.count).toBe(1)
    releaseSyncs()
    for (const response of await Promise.all(pendingResponses)) expect(response.errorCode).toBe(0)
    expect(syncs.count).toBe(2)
  })

  it('receives an error if the sync fails, and can retry', async () => {
    const fixture = await startCluster(1)
    await fixture.topic('orders', { configs: FLUSH_EVERY_MESSAGE })
    const disk = fixture.disks.get(1)
    if (disk === undefined) throw new TypeError('the broker has no disk')
    disk.delaySync = (path) =>
      path.includes('orders-0') ? Promise.reject(new DiskError('IO', path, 'injected')) : null
    for (const acks of [1, -1]) {
      const { errorCode } = await fixture.produce('orders', batchWithValue('lost'), { acks })
      expect(errorNameOf(errorCode)).toBe('KAFKA_STORAGE_ERROR')
    }
    disk.delaySync = () => null
    expect(await fixture.produce('orders', batchWithValue('kept'))).toMatchObject({ errorCode: 0 })
  })

  it('also waits until the followers have synced the records', async () => {
    const fixture = await startCluster(2)
    await fixture.topic('orders', { assignment: [[1, 2]], configs: FLUSH_EVERY_MESSAGE })
    await fixture.produce('orders', batchWithValue('a'))
    blockSyncs(fixture, 2)
    let hasResponse = false
    const response = fixture.produce('orders', batchWithValue('b')).finally(() => {
      hasResponse = true
    })
    await sleepBriefly()
    expect(hasResponse).toBe(false)
    releaseSyncs()
    expect(await response).toMatchObject({ errorCode: 0, baseOffset: 1 })
  })
})

/** Returns the leader's log end offset, using OffsetForLeaderEpoch. */
async function requestLogEndOffset(fixture: ClusterFixture): Promise<number> {
  const { topics } = await fixture.call(
    offsetForLeaderEpoch,
    { replicaId: -1, topics: [{ topic: 'orders', partitions: [{ partition: 0, leaderEpoch: 0 }] }] },
    { version: 4 },
  )
  return topics[0]?.partitions[0]?.endOffset ?? -1
}
