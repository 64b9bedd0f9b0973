/** Partitions that the fetches of a follower skip. The long polls here outlast the tests, so a missed change fails them. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { Followers } from './followers.ts'
import { Partition } from './partition.ts'

const BATCH = { records: [{ timestampMs: 1, key: null, value: Buffer.from('v') }] }

it('replicates a busy partition without reading the idle ones, and an idle one as soon as it changes', async () => {
  const configs = { 'replica.fetch.wait.max.ms': '600000', 'replica.lag.time.max.ms': '900000' }
  const cluster = await ClusterFixture.start({ brokers: 2, configs })
  onTestFinished(() => cluster.stop())
  await cluster.topic('quiet', { assignment: Array.from({ length: 200 }, () => [1, 2]) })
  await cluster.topic('busy', { assignment: [[1, 2]] })
  const produce = (topic: string) => cluster.produce(topic, BATCH, { acks: -1 })
  for (let index = 0; index < 3; index += 1) await produce('busy')
  const read = vi.spyOn(Partition.prototype, 'read')
  onTestFinished(() => read.mockRestore())
  for (let index = 0; index < 20; index += 1) await produce('busy')
  expect(read.mock.calls.length).toBeLessThan(1_000) // reading all would take 8,000
  expect(await produce('quiet')).toMatchObject({ errorCode: 0, baseOffset: 0 })
})

it('counts a follower as caught up until the last fetch that skipped the partition, and no longer', () => {
  const followers = new Followers()
  followers.reset([2], () => true, 0)
  followers.updateFromFetch({ brokerId: 2, brokerEpoch: 1, fetchOffset: 5, logStartOffset: 0 }, 5, 0)
  followers.beginIdle(2, () => 60_000)
  followers.endAllIdle()
  const isCaughtUpAt = (nowMs: number) =>
    followers.isCaughtUp(2, { leaderEndOffset: 6, nowMs, lagTimeMs: 3_000 })
  expect([isCaughtUpAt(63_000), isCaughtUpAt(63_001)]).toEqual([true, false])
})
