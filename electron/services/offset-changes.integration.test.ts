/**
 * Tests offset resets that race with other changes in the cluster. Each result must say what was changed, and undo must
 * work.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { AppServices } from '#contract'
import type { OffsetsResult, PlannedOffset, ResetStrategy } from '#contract/offsets'
import type { ConnectionId } from '#contract/values'
import {
  committedOffsets,
  context,
  type OffsetsFixture,
  startOffsetsFixture,
} from '../testing/offsets-fixture.ts'

const FIRST_MS = 1_700_000_000_000
const RECORD_COUNT = 10
const NO_TIMESTAMP = -1

let fixture: OffsetsFixture
let connectionId: ConnectionId
let groupId = ''
let topic = ''
let testCount = 0

beforeAll(async () => {
  fixture = await startOffsetsFixture()
  connectionId = fixture.connectionId
})
afterAll(() => fixture.stop())

/** Each test has its own topic, and a group that has read half of both partitions. */
beforeEach(async () => {
  testCount += 1
  topic = `orders${testCount}`
  groupId = `billing${testCount}`
  await createTopic(topic)
  await commit(topic, 4)
})

async function createTopic(name: string, timestampOf = (index: number) => FIRST_MS + index * 1_000) {
  const { admin } = fixture.client
  const configs = new Map([['retention.ms', '-1']]) // retention would delete these old timestamps
  await admin.createTopics([{ name, partitionCount: 2, replicationFactor: 1, configs }])
  const producer = fixture.client.producer()
  await Promise.all(
    [0, 1].flatMap((partition) =>
      Array.from({ length: RECORD_COUNT }, (_, index) =>
        producer.send({
          topic: name,
          partition,
          key: null,
          value: Buffer.from(`value ${index}`),
          timestampMs: timestampOf(index),
        }),
      ),
    ),
  )
  await producer.close()
}

async function commit(name: string, offset: number): Promise<void> {
  const rows = [0, 1].map((partition) => ({ topic: name, partition, offset, metadata: `m${partition}` }))
  await fixture.client.admin.alterGroupOffsets(groupId, rows)
}

const committed = () => committedOffsets(fixture.client, groupId)

async function plan(strategy: ResetStrategy): Promise<readonly PlannedOffset[]> {
  const input = { connectionId, groupId, strategy, topics: [], selected: null, moved: [] }
  return (await fixture.service.plan(input, context())).partitions
}

type ApplyInput = Parameters<AppServices['offsets']['apply']>[0]

function changeOf(partitions: readonly PlannedOffset[], change: Partial<ApplyInput> = {}): ApplyInput {
  const offsets = partitions.flatMap((row) =>
    row.newOffset === null
      ? []
      : [
          {
            topic: row.topic,
            partition: row.partition,
            expectedOffset: row.committedOffset,
            offset: row.newOffset,
          },
        ],
  )
  return { connectionId, groupId, offsets, reason: 'Earliest', ...change }
}

const apply = (partitions: readonly PlannedOffset[]) => fixture.service.apply(changeOf(partitions), context())

const undo = ({ snapshotId }: OffsetsResult) =>
  fixture.service.restore({ connectionId, groupId, snapshotId }, context())

describe('write protection', () => {
  it('refuses each change of a read-only connection', async () => {
    const group = { connectionId: await fixture.connect('readOnly'), groupId }
    const { service } = fixture
    const input = changeOf(await plan({ type: 'earliest' }), group)
    const strategy = { type: 'earliest' } as const
    const snapshot = await service.saveSnapshot({ ...group, reason: 'allowed' }, context())
    const changes = [
      service.apply(input, context()),
      service.applyWhenEmpty(
        { ...group, strategy, topics: [], selected: null, moved: [], reason: 'Earliest' },
        context(),
      ),
      service.restore({ ...group, snapshotId: snapshot.id }, context()),
      service.deleteTopicOffsets({ ...group, topic }, context()),
      service.removeMember({ ...group, memberId: 'm', instanceId: null }, context()),
    ]
    for (const result of await Promise.allSettled(changes))
      expect(result).toMatchObject({ status: 'rejected', reason: { code: 'read-only' } })
    expect(await committed()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: '4 m1' })
  })

  it('accepts a change only after the user has typed the group id', async () => {
    const typed = { connectionId: await fixture.connect('typed') }
    const partitions = await plan({ type: 'earliest' })
    const applyTyped = (confirmation?: string) =>
      fixture.service.apply(
        changeOf(partitions, { ...typed, ...(confirmation === undefined ? {} : { confirmation }) }),
        context(),
      )
    await expect(applyTyped()).rejects.toMatchObject({ code: 'confirmation-required' })
    await expect(applyTyped('billing')).rejects.toMatchObject({ code: 'confirmation-required' })
    expect((await applyTyped(groupId)).partitions.map(({ error }) => error)).toEqual([null, null])
  })
})

describe('a change that is only partly applied', () => {
  it('names the deleted partitions, and undo restores the others', async () => {
    const deleted = `${topic}-deleted`
    await createTopic(deleted)
    await commit(deleted, 6)
    const partitions = await plan({ type: 'earliest' })
    await fixture.client.admin.deleteTopics([deleted])
    const result = await apply(partitions)
    expect(result.partitions.map((row) => [row.topic, row.error])).toEqual([
      [topic, null],
      [topic, null],
      [deleted, 'Not changed: the partition was deleted after the plan was made.'],
      [deleted, 'Not changed: the partition was deleted after the plan was made.'],
    ])
    expect(fixture.activity.at(-1)?.error).toContain('2 of 4 partitions failed')
    expect(await committed()).toMatchObject({ [`${topic}-0`]: 0, [`${topic}-1`]: 0 })
    const undone = await undo(result)
    expect(undone.partitions.map(({ committedOffset, error }) => [committedOffset, error])).toEqual([
      [4, null],
      [4, null],
    ])
    expect(await committed()).toMatchObject({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: '4 m1' })
  })

  it('does not change offsets that another client has committed', async () => {
    const partitions = await plan({ type: 'earliest' })
    await fixture.client.admin.alterGroupOffsets(groupId, [{ topic, partition: 1, offset: 9 }])
    const result = await apply(partitions)
    expect(result.partitions).toMatchObject([
      { partition: 0, committedOffset: 0, error: null },
      {
        partition: 1,
        previousOffset: 9,
        committedOffset: 9,
        error: 'Not changed: the committed offset changed to 9 after the plan was made.',
      },
    ])
    await undo(result)
    expect(await committed()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: 9 })
  })
})

describe('two windows that reset the same group', () => {
  it('do not overwrite each other', async () => {
    const first = await plan({ type: 'earliest' })
    const second = await plan({ type: 'latest' })
    await apply(first)
    await expect(apply(second)).rejects.toMatchObject({
      message: expect.stringContaining('Nothing was changed.'),
    })
    expect(await committed()).toEqual({ [`${topic}-0`]: 0, [`${topic}-1`]: 0 })
  })

  it('cannot apply their plans at the same time', async () => {
    const partitions = await plan({ type: 'earliest' })
    const results = await Promise.allSettled([apply(partitions), apply(partitions)])
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
    expect(results[1]).toMatchObject({ reason: { message: expect.stringContaining('Another change') } })
  })
})

describe('a plan that is no longer current', () => {
  it('is refused if a consumer has joined', async () => {
    const partitions = await plan({ type: 'earliest' })
    const consumer = fixture.client.consumer({ groupId, autoOffsetReset: 'earliest' })
    await consumer.subscribe([topic])
    expect(await consumer.poll({ maxWaitMs: 30_000 })).not.toEqual([])
    await expect(apply(partitions)).rejects.toMatchObject({
      detail: { kafkaError: 'NON_EMPTY_GROUP' },
      message: expect.stringContaining(`Group ${groupId} has 1 member.`),
    })
    await consumer.close()
  })

  it('ignores partitions that were added later, unlike "apply when empty", which plans again', async () => {
    const partitions = await plan({ type: 'earliest' })
    await fixture.client.admin.createPartitions(topic, 3)
    await apply(partitions)
    expect(Object.keys(await committed())).toEqual([`${topic}-0`, `${topic}-1`])
    const group = { connectionId, groupId }
    const strategy = { type: 'latest' } as const
    const options = { topics: [], selected: null, moved: [], reason: 'Latest' }
    await fixture.service.applyWhenEmpty({ ...group, strategy, ...options }, context())
    for await (const { state } of fixture.service.waiting(group, context())) if (state === 'applied') break
    expect(await committed()).toEqual({ [`${topic}-0`]: 10, [`${topic}-1`]: 10, [`${topic}-2`]: 0 })
  })

  it('uses the log start if older records were deleted', async () => {
    const partitions = await plan({ type: 'earliest' })
    await fixture.client.admin.deleteRecords(topic, [{ partition: 0, offset: 3 }])
    expect((await apply(partitions)).partitions.map(({ committedOffset }) => committedOffset)).toEqual([3, 0])
  })
})

describe('resets on unusual logs', () => {
  it('count only existing records if the committed offset is below the log start', async () => {
    await fixture.client.admin.deleteRecords(topic, [{ partition: 0, offset: 7 }])
    const [earliest] = await plan({ type: 'earliest' })
    expect(earliest).toMatchObject({ committedOffset: 4, newOffset: 7, readAgainCount: 0, skippedCount: 0 })
    const [shifted] = await plan({ type: 'shift', by: -1 })
    expect(shifted).toMatchObject({ newOffset: 7, note: 'log-start', deletedCount: 4 })
    const [latest] = await plan({ type: 'latest' })
    expect(latest).toMatchObject({ newOffset: 10, skippedCount: 3 })
  })

  it('to a time skip partitions whose records have no timestamps', async () => {
    const topicWithoutTimestamps = `${topic}-timeless`
    await createTopic(topicWithoutTimestamps, () => NO_TIMESTAMP)
    await commit(topicWithoutTimestamps, 4)
    const input = { connectionId, groupId, topics: [], selected: null, moved: [] }
    const strategy = { type: 'time', timestampMs: FIRST_MS + 2_000 } as const
    const { partitions, command, file } = await fixture.service.plan({ ...input, strategy }, context())
    expect(partitions.map((row) => [row.topic, row.newOffset, row.note])).toEqual([
      [topic, 2, null],
      [topic, 2, null],
      [topicWithoutTimestamps, null, 'no-timestamps'],
      [topicWithoutTimestamps, null, 'no-timestamps'],
    ])
    expect(command).toContain('--from-file')
    expect(file).toBe(`${topic},0,2\n${topic},1,2\n`)
  })
})

describe('a share group', () => {
  it('deletes and restores the offsets of a topic, and logs a kafka-share-groups.sh command', async () => {
    const { client, service, activity } = fixture
    const group = { connectionId, groupId: `workers${testCount}` }
    const startOffsets = [0, 1].map((partition) => ({ topic, partition, offset: 3 }))
    // Retry, because the first request has to create the share coordinator's state topic.
    await expect
      .poll(() =>
        client.admin.alterShareGroupOffsets(group.groupId, startOffsets).then(
          (rows) => rows.every(({ error }) => error === null),
          () => false,
        ),
      )
      .toBe(true)
    const offsets = async () =>
      (await client.admin.listShareGroupOffsets([group.groupId]))[0]?.partitions.map((row) => row.startOffset)
    const { snapshotId, partitions } = await service.deleteTopicOffsets({ ...group, topic }, context())
    expect(partitions.map(({ error }) => error)).toEqual([null, null])
    expect(await offsets()).toEqual([])
    expect(activity.at(-1)?.command).toMatch(/^kafka-share-groups\.sh .* --delete-offsets --topic /)
    await service.restore({ ...group, snapshotId }, context())
    expect(await offsets()).toEqual([3, 3])
    expect(activity.slice(-2).map(({ action }) => action)).toEqual(['Delete offsets', 'Restore offsets'])
    const input = { ...group, topics: [], selected: null, moved: [] }
    const commandOf = async (strategy: ResetStrategy) =>
      (await service.plan({ ...input, strategy }, context())).command
    expect(await commandOf({ type: 'ago', durationMs: 1_000 })).toMatch(/--to-datetime [\dT:.-]+Z --execute$/)
    expect(await commandOf({ type: 'shift', by: 1 })).toBeNull()
  })
})
