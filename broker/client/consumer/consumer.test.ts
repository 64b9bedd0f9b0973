import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { joinGroup } from '../../protocol/generated/join-group.ts'
import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { offsetCommit } from '../../protocol/generated/offset-commit.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { CLOSE_CONNECTION, FakeBroker, NO_RESPONSE } from '../../testing/fake-broker.ts'
import {
  createTestClient,
  KAFKA_2_1,
  runPendingWork,
  serveMetadata,
  topicIdFromName,
} from '../testing/client-fixture.ts'
import { serveGroup, serveLog } from '../testing/fake-log-and-group.ts'
import type { Consumer, ConsumerRecord } from './consumer-types.ts'

async function pollRecords(consumer: Consumer, minRecordCount: number): Promise<ConsumerRecord[]> {
  const records: ConsumerRecord[] = []
  for (let polls = 0; polls < 100 && records.length < minRecordCount; polls += 1)
    records.push(...(await consumer.poll()))
  return records
}

const recordOffsets = (records: readonly ConsumerRecord[]) => records.map(({ offset }) => offset)

describe('a consumer with manually assigned partitions', () => {
  it('reads from `earliest`, from `latest`, or from a given offset', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    const log = { start: 3, end: 6 }
    serveLog(broker, log, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({})
    consumer.assign([{ topic: 't', partition: 0, offset: 'earliest' }])
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 3)))).toEqual([3, 4, 5])
    expect(consumer.position('t', 0)).toBe(6)
    consumer.seek('t', 0, 4)
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 2)))).toEqual([4, 5])
    const tailConsumer = client.consumer({})
    tailConsumer.assign([{ topic: 't', partition: 0, offset: 'latest' }])
    expect(await runWithClock(tailConsumer.poll())).toEqual([])
    log.end = 7
    expect(recordOffsets(await runWithClock(pollRecords(tailConsumer, 1)))).toEqual([6])
    await client.close()
  })

  it('fetches by topic name on a Kafka 2.1 broker, and by topic id on newer brokers', async () => {
    for (const versionRanges of [KAFKA_2_1, undefined]) {
      const clock = new ManualClock()
      const broker = new FakeBroker({
        brokerId: 1,
        ...(versionRanges === undefined ? {} : { versionRanges }),
      })
      serveMetadata([broker], { t: [1] })
      serveLog(broker, { start: 0, end: 2 }, clock)
      const { client, runWithClock } = createTestClient([broker], {}, clock)
      const consumer = client.consumer({ isolation: 'readCommitted' })
      consumer.assign([{ topic: 't', partition: 0, offset: 'earliest' }])
      expect(recordOffsets(await runWithClock(pollRecords(consumer, 2)))).toEqual([0, 1])
      const [firstFetch] = broker.requestsForApi(fetch)
      expect(firstFetch?.version).toBe(versionRanges === undefined ? fetch.maxVersion : 10)
      expect(firstFetch?.request.topics[0]?.topicId === topicIdFromName('t')).toBe(
        versionRanges === undefined,
      )
      await client.close()
    }
  })

  it('resets the position with `autoOffsetReset` if the next record was deleted', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    serveLog(broker, { start: 5, end: 8 }, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({ autoOffsetReset: 'earliest' })
    consumer.assign([{ topic: 't', partition: 0, offset: 1 }])
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 3)))).toEqual([5, 6, 7])
    const consumerWithoutReset = client.consumer({ autoOffsetReset: 'none' })
    consumerWithoutReset.assign([{ topic: 't', partition: 0, offset: 1 }])
    await expect(runWithClock(pollRecords(consumerWithoutReset, 1))).rejects.toThrow('t-0 at offset 1')
    await client.close()
  })

  it.each(['earliest', 'latest'] as const)(
    'keeps its position if only a former leader has deleted it (%s)',
    async (autoOffsetReset) => {
      const clock = new ManualClock()
      const [former, current] = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })]
      const leaders = { t: [1] }
      serveMetadata([former, current], leaders)
      const formerLog = { start: 0, end: 4 }
      serveLog(former, formerLog, clock)
      serveLog(current, { start: 0, end: 8 }, clock)
      const { client, runWithClock } = createTestClient([former, current], {}, clock)
      const consumer = client.consumer({ autoOffsetReset })
      consumer.assign([{ topic: 't', partition: 0, offset: 0 }])
      expect(recordOffsets(await runWithClock(pollRecords(consumer, 4)))).toEqual([0, 1, 2, 3])
      leaders.t = [2]
      await runWithClock(client.metadata({ topics: ['t'], fresh: true }))
      Object.assign(formerLog, { start: 6, end: 6 })
      expect(recordOffsets(await runWithClock(pollRecords(consumer, 4)))).toEqual([4, 5, 6, 7])
      await client.close()
    },
  )

  it('reports the partition and offset of a corrupt batch, and backs off before the next fetch', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    serveLog(broker, { start: 0, end: 2, undecodableOffset: 1 }, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({})
    consumer.assign([{ topic: 't', partition: 0, offset: 'earliest' }])
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 1)))).toEqual([0])
    for (let attempt = 0; attempt < 3; attempt += 1) {
      const failure = await runWithClock(pollRecords(consumer, 1)).catch((error: unknown) => error)
      expect(failure).toBeInstanceOf(KafkaError)
      expect(failure).toMatchObject({
        errorName: 'CORRUPT_MESSAGE',
        message: expect.stringContaining('t-0 at offset 1'),
      })
    }
    expect(consumer.position('t', 0)).toBe(1)
    expect(broker.requestsForApi(fetch).length).toBeLessThan(8)
    consumer.seek('t', 0, 2)
    expect(await runWithClock(consumer.poll())).toEqual([])
    await client.close()
  })

  it('limits the number of records per poll, and skips paused partitions', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1, 1] })
    serveLog(broker, { start: 0, end: 5 }, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({ maxPollRecords: 2 })
    consumer.assign([0, 1].map((partition) => ({ topic: 't', partition, offset: 0 })))
    expect(await runWithClock(consumer.poll())).toHaveLength(2)
    consumer.pause([{ topic: 't', partition: 0 }])
    const recordsWhilePaused = await runWithClock(pollRecords(consumer, 5))
    expect(new Set(recordsWhilePaused.map(({ partition }) => partition))).toEqual(new Set([1]))
    consumer.resume([{ topic: 't', partition: 0 }])
    expect((await runWithClock(pollRecords(consumer, 3))).every(({ partition }) => partition === 0)).toBe(
      true,
    )
    await client.close()
  })

  it('drops records that were fetched before a seek', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    serveLog(broker, { start: 0, end: 10 }, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({ maxPollRecords: 1 })
    consumer.assign([{ topic: 't', partition: 0, offset: 0 }])
    expect(recordOffsets(await runWithClock(consumer.poll()))).toEqual([0])
    consumer.seek('t', 0, 7)
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 1)))).toEqual([7])
    expect(() => consumer.seek('t', 5, 0)).toThrow(KafkaError)
    await client.close()
  })

  it('rejects a concurrent poll, and rejects an aborted poll with the abort reason', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    serveLog(broker, { start: 0, end: 0 }, clock)
    broker.on(fetch, () => NO_RESPONSE)
    const { client } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({})
    consumer.assign([{ topic: 't', partition: 0, offset: 0 }])
    const abortController = new AbortController()
    const poll = consumer.poll({ signal: abortController.signal, maxWaitMs: 60_000 })
    poll.catch(() => {})
    await runPendingWork()
    await expect(consumer.poll()).rejects.toThrow('Another poll')
    abortController.abort(new Error('enough'))
    await expect(poll).rejects.toThrow('enough')
    await consumer.close()
    await client.close()
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
  })

  it('resumes fetching when the broker is available again', async () => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1 })
    serveMetadata([broker], { t: [1] })
    const log = { start: 0, end: 1 }
    serveLog(broker, log, clock)
    const { client, runWithClock } = createTestClient([broker], {}, clock)
    const consumer = client.consumer({})
    consumer.assign([{ topic: 't', partition: 0, offset: 0 }])
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 1)))).toEqual([0])
    broker.goDown()
    expect(await runWithClock(consumer.poll({ maxWaitMs: 5_000 }))).toEqual([])
    broker.isDown = false
    log.end = 2
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 1)))).toEqual([1])
    await client.close()
  })
})

describe('a consumer in a group', () => {
  const setUp = (brokerOptions = {}) => {
    const clock = new ManualClock()
    const broker = new FakeBroker({ brokerId: 1, ...brokerOptions })
    serveMetadata([broker], { t: [1, 1] })
    serveLog(broker, { start: 0, end: 3 }, clock)
    const group = serveGroup(broker, [0, 1])
    const fixture = createTestClient([broker], {}, clock)
    const consumer = fixture.client.consumer({ groupId: 'g', autoOffsetReset: 'earliest' })
    return { broker, group, consumer, ...fixture }
  }

  it('joins with the member id from the coordinator, reads, commits and leaves', async () => {
    const { broker, group, consumer, client, runWithClock } = setUp()
    await consumer.subscribe(['t'])
    expect(await runWithClock(pollRecords(consumer, 6))).toHaveLength(6)
    expect(broker.requestsForApi(joinGroup).map(({ request }) => request.memberId)).toEqual(['', 'member-1'])
    expect(consumer.assignment()).toHaveLength(2)
    await runWithClock(consumer.commit())
    expect([...group.committed]).toEqual([
      [0, 3],
      [1, 3],
    ])
    expect(broker.requestsForApi(offsetCommit)[0]?.request).toMatchObject({
      memberId: 'member-1',
      generationIdOrMemberEpoch: 1,
    })
    await runWithClock(consumer.close())
    expect(broker.requestsForApi(leaveGroup)[0]?.request.members).toMatchObject([{ memberId: 'member-1' }])
    await client.close()
  })

  it('joins, reads, commits and leaves on a Kafka 2.1 broker', async () => {
    const { broker, group, consumer, client, runWithClock } = setUp({ versionRanges: KAFKA_2_1 })
    await consumer.subscribe(['t'])
    expect(await runWithClock(pollRecords(consumer, 6))).toHaveLength(6)
    await runWithClock(consumer.commit())
    expect(group.committed.get(1)).toBe(3)
    await runWithClock(consumer.close())
    expect(broker.requestsForApi(joinGroup).map(({ version }) => version)).toEqual([3])
    expect(broker.requestsForApi(leaveGroup)[0]?.request.memberId).toBe('member-1')
    await client.close()
  })

  it('resumes at the committed offset', async () => {
    const { group, consumer, client, runWithClock } = setUp()
    group.committed.set(0, 2).set(1, 3)
    await consumer.subscribe(['t'])
    expect(recordOffsets(await runWithClock(pollRecords(consumer, 1)))).toEqual([2])
    await client.close()
  })

  it.each(['REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID'] as const)(
    'rejoins the group when a heartbeat fails with %s',
    async (errorName) => {
      const { group, consumer, client, clock, runWithClock } = setUp()
      await consumer.subscribe(['t'])
      await runWithClock(pollRecords(consumer, 6))
      group.nextErrors.set('Heartbeat', errorName)
      clock.advance(3_000)
      await runPendingWork()
      for (let polls = 0; polls < 20 && group.generation < 2; polls += 1) await runWithClock(consumer.poll())
      expect(group.generation).toBe(2)
      expect(consumer.assignment()).toHaveLength(2)
      await client.close()
    },
  )

  it.each(['JoinGroup', 'SyncGroup', 'OffsetCommit'] as const)(
    'finds the new coordinator when %s fails with NOT_COORDINATOR',
    async (api) => {
      const { broker, group, consumer, client, runWithClock } = setUp()
      group.nextErrors.set(api, 'NOT_COORDINATOR')
      await consumer.subscribe(['t'])
      expect(await runWithClock(pollRecords(consumer, 6))).toHaveLength(6)
      await runWithClock(consumer.commit())
      expect(group.committed.size).toBe(2)
      expect(broker.requestsForApi(findCoordinator).length).toBeGreaterThan(1)
      await client.close()
    },
  )

  it('rejoins the group after the coordinator restarts', async () => {
    const { broker, group, consumer, client, clock, runWithClock } = setUp()
    await consumer.subscribe(['t'])
    await runWithClock(pollRecords(consumer, 6))
    broker.goDown()
    await runWithClock(consumer.poll({ maxWaitMs: 10_000 }))
    broker.isDown = false
    group.nextErrors.set('Heartbeat', 'UNKNOWN_MEMBER_ID')
    for (let polls = 0; polls < 20 && group.generation < 2; polls += 1) {
      clock.advance(1_000)
      await runWithClock(consumer.poll())
    }
    expect(group.generation).toBe(2)
    await client.close()
  })

  it('rejects one `poll` call after a non-retriable error, and recovers in the next call', async () => {
    const { group, consumer, client, runWithClock } = setUp()
    group.nextErrors.set('JoinGroup', 'GROUP_AUTHORIZATION_FAILED')
    await consumer.subscribe(['t'])
    await expect(runWithClock(pollRecords(consumer, 1))).rejects.toMatchObject({
      errorName: 'GROUP_AUTHORIZATION_FAILED',
    })
    expect(await runWithClock(pollRecords(consumer, 6))).toHaveLength(6)
    await client.close()
  })

  it('auto-commits on `close` if the commit interval has not elapsed yet', async () => {
    const { broker, group, client, runWithClock } = setUp()
    const consumer = client.consumer({
      groupId: 'g',
      autoOffsetReset: 'earliest',
      autoCommitIntervalMs: 60_000,
    })
    await consumer.subscribe(['t'])
    await runWithClock(pollRecords(consumer, 6))
    expect(group.committed.size).toBe(0)
    await runWithClock(consumer.close())
    expect([...group.committed.values()]).toEqual([3, 3])
    expect(broker.requestsForApi(leaveGroup)).toHaveLength(1)
    await client.close()
  })

  it('can be closed while it waits for other members to join', async () => {
    const { broker, consumer, client, clock, runWithClock } = setUp()
    broker.on(joinGroup, () => NO_RESPONSE)
    await consumer.subscribe(['t'])
    expect(await runWithClock(consumer.poll())).toEqual([])
    await runWithClock(consumer.close())
    await client.close()
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
  })

  it('requires a group id for `subscribe` and `commit`', async () => {
    const { client } = setUp()
    const consumer = client.consumer({})
    await expect(consumer.subscribe(['t'])).rejects.toMatchObject({ errorName: 'INVALID_GROUP_ID' })
    await expect(consumer.commit()).rejects.toMatchObject({ errorName: 'INVALID_GROUP_ID' })
    await client.close()
  })

  it('rejects `commit` if the coordinator rejects the offsets', async () => {
    const { broker, group, consumer, client, runWithClock } = setUp()
    await consumer.subscribe(['t'])
    await runWithClock(pollRecords(consumer, 6))
    group.nextErrors.set('OffsetCommit', 'ILLEGAL_GENERATION')
    await expect(runWithClock(consumer.commit())).rejects.toMatchObject({ errorName: 'ILLEGAL_GENERATION' })
    broker.on(offsetCommit, () => CLOSE_CONNECTION)
    await expect(runWithClock(consumer.commit(undefined, { timeoutMs: 500 }))).rejects.toBeInstanceOf(
      KafkaError,
    )
    await client.close()
  })
})
