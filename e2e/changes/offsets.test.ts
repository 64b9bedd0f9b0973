/** Tests planning and applying offset resets with a real cluster. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import type { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import type { OffsetsResult, ResetStrategy } from '#contract/kafka/offsets'
import { createSearchFilter } from '#contract/types/record-filter'
import type { ConnectionId } from '#contract/values'
import { SnapshotStore } from '../../electron/services/offsets/snapshot-store.ts'
import {
  callContext,
  committedOffsets,
  type OffsetsFixture,
  startOffsetsFixture,
} from '../../electron/testing/offsets-fixture.ts'

/** Timestamp of the first record; each later record is one second newer. */
const FIRST_TIMESTAMP_MS = 1_700_000_000_000
const RECORDS_PER_PARTITION = 10

let fixture: OffsetsFixture
let client: KafkaClient
let connectionId: ConnectionId
let service: AppServices['offsets']

beforeAll(async () => {
  fixture = await startOffsetsFixture()
  ;({ client, connectionId, service } = fixture)
  await createTopic('orders')
  await createTopic('payments')
})
afterAll(() => fixture.stop())

/** Creates a topic with two partitions that contain ten records each. */
async function createTopic(topic: string): Promise<void> {
  await client.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1 }])
  const producer = client.producer()
  for (const partition of [0, 1]) {
    for (let index = 0; index < RECORDS_PER_PARTITION; index += 1) {
      await producer.send({
        topic,
        partition,
        key: Buffer.from(`k${index}`),
        value: Buffer.from(`value ${index}`),
        timestampMs: FIRST_TIMESTAMP_MS + index * 1_000,
      })
    }
  }
  await producer.close()
}

async function commitOffsets(groupId: string, offset: number, topic = 'orders'): Promise<void> {
  const offsets = [0, 1].map((partition) => ({ topic, partition, offset, metadata: `m${partition}` }))
  await client.admin.alterGroupOffsets(groupId, offsets)
}

const readCommittedOffsets = (groupId: string) => committedOffsets(client, groupId)

const planReset = (groupId: string, strategy: ResetStrategy, options = {}) =>
  service.plan(
    { connectionId, groupId, strategy, topics: [], selected: null, moved: [], ...options },
    callContext(),
  )

async function applyPlan(groupId: string, strategy: ResetStrategy, options = {}): Promise<OffsetsResult> {
  const { partitions } = await planReset(groupId, strategy, options)
  const offsets = partitions.flatMap(({ topic, partition, committedOffset, newOffset }) =>
    newOffset === null ? [] : [{ topic, partition, expectedOffset: committedOffset, offset: newOffset }],
  )
  return fixture.reset({ connectionId, groupId, offsets, reason: strategy.type }, callContext())
}

describe('an offset reset plan', () => {
  const planNewOffsets = async (strategy: ResetStrategy) =>
    (await planReset('planned', strategy)).partitions.map(({ newOffset, note }) =>
      note === null ? newOffset : `${newOffset} ${note}`,
    )
  beforeAll(() => commitOffsets('planned', 4))

  it.each<[ResetStrategy, (number | string)[]]>([
    [{ type: 'earliest' }, [0, 0]],
    [{ type: 'latest' }, [10, 10]],
    [{ type: 'offset', offset: 7 }, [7, 7]],
    [{ type: 'offset', offset: 99 }, ['10 log-end', '10 log-end']],
    [{ type: 'shift', by: 3 }, [7, 7]],
    [{ type: 'shift', by: -9 }, ['0 log-start', '0 log-start']],
    [{ type: 'time', timestampMs: FIRST_TIMESTAMP_MS + 2_500 }, [3, 3]],
    [{ type: 'time', timestampMs: FIRST_TIMESTAMP_MS + 3_600_000 }, ['10 log-end', '10 log-end']],
    [{ type: 'ago', durationMs: 1_000 }, ['10 log-end', '10 log-end']],
    [{ type: 'file', offsets: [{ topic: 'orders', partition: 1, offset: 2 }] }, ['null not-in-source', 2]],
    [{ type: 'match', filters: [createSearchFilter('VALUE 6')], predicate: '', fromMs: null }, [6, 6]],
    [{ type: 'match', filters: [], predicate: 'offset > 3 && value.endsWith("5")', fromMs: null }, [5, 5]],
    [
      { type: 'match', filters: [createSearchFilter('missing')], predicate: '', fromMs: null },
      ['null no-match', 'null no-match'],
    ],
  ])('computes the new offsets for the strategy %j', async (strategy, expected) => {
    expect(await planNewOffsets(strategy)).toEqual(expected)
  })

  it('copies the offsets of another group', async () => {
    await commitOffsets('other', 8)
    expect(await planNewOffsets({ type: 'group', groupId: 'other' })).toEqual([8, 8])
  })

  it('counts the records that would be reprocessed or skipped', async () => {
    const moved = [{ topic: 'orders', partition: 1, offset: 9 }]
    const { partitions } = await planReset('planned', { type: 'earliest' }, { moved })
    expect(partitions).toMatchObject([
      { readAgain: { kind: 'exact', value: 4 }, skipped: { kind: 'exact', value: 0 } },
      { readAgain: { kind: 'exact', value: 0 }, skipped: { kind: 'exact', value: 5 } },
    ])
  })

  it('does not change partitions that are not selected', async () => {
    const selected = [{ topic: 'orders', partition: 1 }]
    const { partitions, command } = await planReset('planned', { type: 'earliest' }, { selected })
    expect(partitions.map(({ isSelected, newOffset }) => [isSelected, newOffset])).toEqual([
      [false, null],
      [true, 0],
    ])
    expect(command).toBe(
      `kafka-consumer-groups.sh --bootstrap-server ${fixture.cluster.bootstrap} --group planned --reset-offsets --topic orders:1 --to-earliest --execute`,
    )
  })

  it('uses a CSV file if no command-line option can express the offsets', async () => {
    const moved = [{ topic: 'orders', partition: 1, offset: 9 }]
    const { command, file } = await planReset('planned', { type: 'earliest' }, { moved })
    expect(command).toContain('--from-file offsets.csv')
    expect(file).toBe('orders,0,0\norders,1,9\n')
  })
})

describe('applying a plan', () => {
  it('changes only the selected partitions, and `restore` commits the previous offsets and their metadata again', async () => {
    await commitOffsets('restored', 4)
    await commitOffsets('restored', 5, 'payments')
    const offsetsBefore = await readCommittedOffsets('restored')
    const selected = [{ topic: 'orders', partition: 0 }]
    const applyResult = await applyPlan('restored', { type: 'latest' }, { selected })
    expect(applyResult.partitions).toEqual([
      { topic: 'orders', partition: 0, previousOffset: 4, committedOffset: 10, error: null },
    ])
    expect(await readCommittedOffsets('restored')).toEqual({ ...offsetsBefore, 'orders-0': 10 })
    const { snapshotId } = applyResult
    await service.restore({ connectionId, groupId: 'restored', snapshotId }, callContext())
    expect(await readCommittedOffsets('restored')).toEqual(offsetsBefore)
  })

  it('creates a new group, and undo removes its offsets', async () => {
    const topics = ['orders']
    const { snapshotId } = await applyPlan('created', { type: 'offset', offset: 3 }, { topics })
    expect(await readCommittedOffsets('created')).toEqual({ 'orders-0': 3, 'orders-1': 3 })
    const undoResult = await service.restore({ connectionId, groupId: 'created', snapshotId }, callContext())
    expect(undoResult.partitions.map(({ error }) => error)).toEqual([null, null])
    expect(await readCommittedOffsets('created')).toEqual({})
  })

  it('is refused while the group has members, but `applyWhenEmpty` waits until they have left', async () => {
    const consumer = client.consumer({ groupId: 'active', autoOffsetReset: 'earliest' })
    await consumer.subscribe(['orders'])
    expect(await consumer.poll({ maxWaitMs: 30_000 })).not.toEqual([])
    await expect(applyPlan('active', { type: 'offset', offset: 6 })).rejects.toMatchObject({
      message: expect.stringContaining('Group active has 1 member.'),
    })
    const input = {
      connectionId,
      groupId: 'active',
      topics: [],
      selected: null,
      moved: [],
      reason: 'Offset 6',
    }
    await service.applyWhenEmpty({ ...input, strategy: { type: 'offset', offset: 6 } }, callContext())
    const states: string[] = []
    const whenApplied = (async () => {
      for await (const { state, memberCount } of service.waiting(
        { connectionId, groupId: 'active' },
        callContext(),
      )) {
        states.push(state)
        if (state === 'waiting' && memberCount === 1) await consumer.close()
        if (state === 'applied') return
      }
    })()
    await whenApplied
    expect(states).toContain('waiting')
    expect(await readCommittedOffsets('active')).toEqual({ 'orders-0': 6, 'orders-1': 6 })
  })
})

describe('a group member', () => {
  it('can be removed from its group', async () => {
    const groupId = 'crowded'
    const consumer = client.consumer({ groupId, autoOffsetReset: 'earliest' })
    await consumer.subscribe(['orders'])
    expect(await consumer.poll({ maxWaitMs: 30_000 })).not.toEqual([])
    const readMemberIds = async () =>
      (await client.admin.describeGroups([groupId]))[0]?.members.map(({ memberId }) => memberId) ?? []
    const [memberId = ''] = await readMemberIds()
    await service.removeMember({ connectionId, groupId, memberId, instanceId: null }, callContext())
    expect(await readMemberIds()).not.toContain(memberId)
    expect(fixture.activity.at(-1)).toMatchObject({ action: 'Remove member', before: memberId })
    await consumer.close()
  })
})

describe('snapshots', () => {
  it('are stored in the database, and a group can be reset to their offsets', async () => {
    await commitOffsets('kept', 4)
    const savedSnapshot = await service.saveSnapshot(
      { connectionId, groupId: 'kept', reason: 'nightly' },
      callContext(),
    )
    await commitOffsets('kept', 9)
    const snapshotStore = new SnapshotStore({
      database: fixture.database,
      clock: systemRuntime.clock,
      logger: silentLogger,
    })
    expect(await snapshotStore.list({ connectionId, groupId: 'kept' })).toEqual({
      snapshots: [savedSnapshot],
      problem: null,
    })
    const { partitions } = await planReset('kept', { type: 'snapshot', snapshotId: savedSnapshot.id })
    expect(partitions.map(({ newOffset }) => newOffset)).toEqual([4, 4])
  })
})

describe('offsets over time', () => {
  it('are read at evenly spaced times', async () => {
    const input = {
      connectionId,
      partitions: [{ topic: 'orders', partition: 0 }],
      fromMs: FIRST_TIMESTAMP_MS,
      toMs: FIRST_TIMESTAMP_MS + 10_000,
      bucketCount: 5,
    }
    const { timelines } = await service.timelines(input, callContext())
    expect(timelines).toMatchObject([
      {
        startOffset: 0,
        endOffset: 10,
        startMs: FIRST_TIMESTAMP_MS,
        offsets: [0, 2, 4, 6, 8, 10],
        error: null,
      },
    ])
    const fullRangeResult = await service.timelines({ ...input, fromMs: null, toMs: null }, callContext())
    expect(fullRangeResult.fromMs).toBe(FIRST_TIMESTAMP_MS)
  })
})
