/**
 * Tests offset resets that race with other changes in the cluster. The result of each reset must report what was
 * changed, and undo must work.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { KafkaError } from '#broker/protocol'
import type { OffsetsResult, PlannedOffset, ResetStrategy } from '#contract/kafka/offsets'
import type { ConnectionId } from '#contract/values'
import {
  callContext,
  committedOffsets,
  type OffsetsFixture,
  startOffsetsFixture,
} from '../../electron/testing/offsets-fixture.ts'

const FIRST_TIMESTAMP_MS = 1_700_000_000_000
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

/** Creates a new topic for each test, and a group whose committed offset is 4 in both partitions. */
beforeEach(async () => {
  testCount += 1
  topic = `orders${testCount}`
  groupId = `billing${testCount}`
  await createTopic(topic)
  await commitOffsets(topic, 4)
})

async function createTopic(
  name: string,
  getTimestampMs = (index: number) => FIRST_TIMESTAMP_MS + index * 1_000,
) {
  const { admin } = fixture.client
  const configs = new Map([['retention.ms', '-1']]) // the test records have old timestamps, so retention would delete them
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
          timestampMs: getTimestampMs(index),
        }),
      ),
    ),
  )
  await producer.close()
}

async function commitOffsets(topicName: string, offset: number): Promise<void> {
  const readStartOffsets = [0, 1].map((partition) => ({
    topic: topicName,
    partition,
    offset,
    metadata: `m${partition}`,
  }))
  await fixture.client.admin.alterGroupOffsets(groupId, readStartOffsets)
}

const readCommittedOffsets = () => committedOffsets(fixture.client, groupId)

async function planReset(strategy: ResetStrategy): Promise<readonly PlannedOffset[]> {
  const input = { connectionId, groupId, strategy, topics: [], selected: null, moved: [] }
  return (await fixture.service.plan(input, callContext())).partitions
}

type ApplyInput = Parameters<OffsetsFixture['reset']>[0]

function toApplyInput(partitions: readonly PlannedOffset[], overrides: Partial<ApplyInput> = {}): ApplyInput {
  const readStartOffsets = partitions.flatMap((row) =>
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
  return { connectionId, groupId, offsets: readStartOffsets, reason: 'Earliest', ...overrides }
}

const apply = (partitions: readonly PlannedOffset[]) => fixture.reset(toApplyInput(partitions), callContext())

const undo = ({ snapshotId }: OffsetsResult) =>
  fixture.service.restore({ connectionId, groupId, snapshotId }, callContext())

describe('write protection', () => {
  it('refuses all offset changes on a read-only connection', async () => {
    const group = { connectionId: await fixture.connect('readOnly'), groupId }
    const { service } = fixture
    const input = toApplyInput(await planReset({ type: 'earliest' }), group)
    const strategy = { type: 'earliest' } as const
    const snapshot = await service.saveSnapshot({ ...group, reason: 'allowed' }, callContext())
    const changes = [
      fixture.reset(input, callContext()),
      service.applyWhenEmpty(
        { ...group, strategy, topics: [], selected: null, moved: [], reason: 'Earliest' },
        callContext(),
      ),
      service.restore({ ...group, snapshotId: snapshot.id }, callContext()),
      service.deleteTopicOffsets({ ...group, topic }, callContext()),
      service.removeMember({ ...group, memberId: 'm', instanceId: null }, callContext()),
    ]
    for (const result of await Promise.allSettled(changes))
      expect(result).toMatchObject({ status: 'rejected', reason: { code: 'read-only' } })
    expect(await readCommittedOffsets()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: '4 m1' })
  })

  it('accepts a change only after the user has typed the group id', async () => {
    const typedGuardConnection = { connectionId: await fixture.connect('typed') }
    const partitions = await planReset({ type: 'earliest' })
    const applyWithConfirmation = (confirmation?: string) =>
      fixture.reset(
        toApplyInput(partitions, {
          ...typedGuardConnection,
          ...(confirmation === undefined ? {} : { confirmation }),
        }),
        callContext(),
      )
    await expect(applyWithConfirmation()).rejects.toMatchObject({ code: 'confirmation-required' })
    await expect(applyWithConfirmation('billing')).rejects.toMatchObject({ code: 'confirmation-required' })
    expect((await applyWithConfirmation(groupId)).partitions.map(({ error }) => error)).toEqual([null, null])
  })
})

describe('a change that is only partly applied', () => {
  it('reports an error for deleted partitions, and undo restores the other partitions', async () => {
    const deletedTopic = `${topic}-deleted`
    await createTopic(deletedTopic)
    await commitOffsets(deletedTopic, 6)
    const partitions = await planReset({ type: 'earliest' })
    await fixture.client.admin.deleteTopics([deletedTopic])
    const result = await apply(partitions)
    expect(result.partitions.map((row) => [row.topic, row.error])).toEqual([
      [topic, null],
      [topic, null],
      [deletedTopic, expect.stringContaining('deleted')],
      [deletedTopic, expect.stringContaining('deleted')],
    ])
    expect(fixture.activity.at(-1)?.error).toContain('2 of 4 partitions failed')
    expect(await readCommittedOffsets()).toMatchObject({ [`${topic}-0`]: 0, [`${topic}-1`]: 0 })
    const undoResult = await undo(result)
    expect(undoResult.partitions.map(({ committedOffset, error }) => [committedOffset, error])).toEqual([
      [4, null],
      [4, null],
    ])
    expect(await readCommittedOffsets()).toMatchObject({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: '4 m1' })
  })
})

describe('two app windows that reset the same group', () => {
  it('do not overwrite each other', async () => {
    const firstPlan = await planReset({ type: 'earliest' })
    const secondPlan = await planReset({ type: 'latest' })
    await apply(firstPlan)
    await expect(apply(secondPlan)).rejects.toMatchObject({
      message: expect.stringContaining('Nothing was changed.'),
    })
    expect(await readCommittedOffsets()).toEqual({ [`${topic}-0`]: 0, [`${topic}-1`]: 0 })
  })

  it('cannot apply their plans at the same time', async () => {
    const partitions = await planReset({ type: 'earliest' })
    const results = await Promise.allSettled([apply(partitions), apply(partitions)])
    expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected'])
    expect(results[1]).toMatchObject({ reason: { message: expect.stringContaining('Another change') } })
  })
})

describe('an outdated reset plan', () => {
  it('changes no partition if another client has committed an offset', async () => {
    const partitions = await planReset({ type: 'earliest' })
    await fixture.client.admin.alterGroupOffsets(groupId, [{ topic, partition: 1, offset: 9 }])
    await expect(apply(partitions)).rejects.toMatchObject({
      code: 'broker-error',
      message: expect.stringMatching(`${topic}-1 .* 9`),
    })
    expect(await readCommittedOffsets()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: 9 })
  })

  it('is refused if a consumer has joined', async () => {
    const partitions = await planReset({ type: 'earliest' })
    const consumer = fixture.client.consumer({ groupId, autoOffsetReset: 'earliest' })
    await consumer.subscribe([topic])
    expect(await consumer.poll({ maxWaitMs: 30_000 })).not.toEqual([])
    await expect(apply(partitions)).rejects.toMatchObject({
      code: 'broker-error',
      message: expect.stringContaining(`Group ${groupId} has 1 member.`),
    })
    await consumer.close()
  })

  it('ignores partitions that were added later, unlike `applyWhenEmpty`, which computes a new plan', async () => {
    const partitions = await planReset({ type: 'earliest' })
    await fixture.client.admin.createPartitions(topic, 3)
    await apply(partitions)
    expect(Object.keys(await readCommittedOffsets())).toEqual([`${topic}-0`, `${topic}-1`])
    const group = { connectionId, groupId }
    const strategy = { type: 'latest' } as const
    const options = { topics: [], selected: null, moved: [], reason: 'Latest' }
    await fixture.service.applyWhenEmpty({ ...group, strategy, ...options }, callContext())
    for await (const { state } of fixture.service.waiting(group, callContext()))
      if (state === 'applied') break
    expect(await readCommittedOffsets()).toEqual({
      [`${topic}-0`]: 10,
      [`${topic}-1`]: 10,
      [`${topic}-2`]: 0,
    })
  })

  it('changes no partition after the wait for an empty group if a selected partition cannot be read', async () => {
    const group = { connectionId: fixture.connectionId, groupId }
    const selected = [0, 7].map((partition) => ({ topic, partition }))
    const strategy = { type: 'time', timestampMs: 0 } as const
    await fixture.service.applyWhenEmpty(
      { ...group, strategy, topics: [], selected, moved: [], reason: 'Replay' },
      callContext(),
    )
    for await (const { state, error } of fixture.service.waiting(group, callContext())) {
      if (state === 'waiting') continue
      expect(error).toContain(`${topic}-7: `)
      break
    }
    expect(await readCommittedOffsets()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: '4 m1' })
  })

  it('uses the new log start offset if records were deleted after planning', async () => {
    const partitions = await planReset({ type: 'earliest' })
    await fixture.client.admin.deleteRecords(topic, [{ partition: 0, offset: 3 }])
    expect((await apply(partitions)).partitions.map(({ committedOffset }) => committedOffset)).toEqual([3, 0])
  })
})

describe('offset resets on unusual partition logs', () => {
  it('count only existing records if the committed offset is below the log start offset', async () => {
    await fixture.client.admin.deleteRecords(topic, [{ partition: 0, offset: 7 }])
    const [earliestRow] = await planReset({ type: 'earliest' })
    expect(earliestRow).toMatchObject({
      committedOffset: 4,
      newOffset: 7,
      readAgain: { kind: 'exact', value: 0 },
      skipped: { kind: 'exact', value: 0 },
    })
    const [shiftedRow] = await planReset({ type: 'shift', by: -1 })
    expect(shiftedRow).toMatchObject({ newOffset: 7, note: 'log-start', deletedCount: 4 })
    const [latestRow] = await planReset({ type: 'latest' })
    expect(latestRow).toMatchObject({ newOffset: 10, skipped: { kind: 'exact', value: 3 } })
  })

  it('skip partitions without record timestamps when they reset to a timestamp', async () => {
    const topicWithoutTimestamps = `${topic}-timeless`
    await createTopic(topicWithoutTimestamps, () => NO_TIMESTAMP)
    await commitOffsets(topicWithoutTimestamps, 4)
    const input = { connectionId, groupId, topics: [], selected: null, moved: [] }
    const strategy = { type: 'time', timestampMs: FIRST_TIMESTAMP_MS + 2_000 } as const
    const { partitions, command, file } = await fixture.service.plan({ ...input, strategy }, callContext())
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
    expect(await client.admin.alterShareGroupOffsets(group.groupId, startOffsets)).toMatchObject([
      { error: null },
      { error: null },
    ])
    const readStartOffsets = async () =>
      (await client.admin.listShareGroupOffsets([group.groupId]))[0]?.partitions.map((row) => row.startOffset)
    const { snapshotId, partitions } = await service.deleteTopicOffsets({ ...group, topic }, callContext())
    expect(partitions.map(({ error }) => error)).toEqual([null, null])
    expect(await readStartOffsets()).toEqual([])
    expect(activity.at(-1)?.command).toMatch(/^kafka-share-groups\.sh .* --delete-offsets --topic /)
    await service.restore({ ...group, snapshotId }, callContext())
    expect(await readStartOffsets()).toEqual([3, 3])
    expect(activity.slice(-2).map(({ action }) => action)).toEqual(['Delete offsets', 'Restore offsets'])
    const input = { ...group, topics: [], selected: null, moved: [] }
    const plannedCommand = async (strategy: ResetStrategy) =>
      (await service.plan({ ...input, strategy }, callContext())).command
    expect(await plannedCommand({ type: 'ago', durationMs: 1_000 })).toMatch(
      /--to-datetime [\dT:.-]+Z --execute$/,
    )
    expect(await plannedCommand({ type: 'shift', by: 1 })).toBeNull()
  })
})

describe('a cluster without OffsetDelete, such as Azure Event Hubs', () => {
  it('restores the offsets that existed before a reset, and names the partitions whose offsets remain', async () => {
    const { client, service } = fixture
    const error = new KafkaError('UNSUPPORTED_VERSION', 'The broker does not support OffsetDelete')
    const deleteOffsets = vi.spyOn(client.admin, 'deleteGroupOffsets').mockRejectedValue(error)
    onTestFinished(() => deleteOffsets.mockRestore())
    groupId = 'half-committed'
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 4, metadata: 'm0' }])
    const offsets = [4, null].map((expectedOffset, partition) => ({
      topic,
      partition,
      expectedOffset,
      offset: 9,
    }))
    const { snapshotId, partitions: expected } = await fixture.reset(
      toApplyInput([], { offsets }),
      callContext(),
    )
    const { partitions } = await service.restore(
      { connectionId, groupId, snapshotId, expected },
      callContext(),
    )
    expect(partitions).toMatchObject([
      { partition: 0, committedOffset: 4, error: null },
      { partition: 1, committedOffset: 9, error: expect.stringContaining('cannot delete offsets') },
    ])
    expect(await readCommittedOffsets()).toEqual({ [`${topic}-0`]: '4 m0', [`${topic}-1`]: 9 })
  })
})

it('saves a snapshot before a change that has no reason, such as that of an assistant', async () => {
  const { connectionId, changes, service } = fixture
  const offsets = [{ topic, partition: 0, offset: 3, metadata: 'm', expectedOffset: 4 }]
  const change = { type: 'groupOffsets', groupId, offsets } as const
  expect(await changes.apply({ connectionId, changes: [{ change }] }, callContext())).toMatchObject([
    { state: 'done' },
  ])
  expect(await readCommittedOffsets()).toMatchObject({ [`${topic}-0`]: '3 m' })
  expect((await service.snapshots({ connectionId, groupId }, callContext())).snapshots).toMatchObject([
    { reason: 'Before: Set offsets' },
  ])
})
