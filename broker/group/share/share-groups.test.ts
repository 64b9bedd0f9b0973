import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { errorOf, GroupFixture, topicIdOf } from '../../testing/group-fixture.ts'
import type { ShareGroupHeartbeatRequest } from '../../wire/generated/share-group-heartbeat.ts'
import { KafkaError } from '../../wire/kafka-error.ts'

const GROUP = 'readers'
const ORDERS = topicIdOf('orders')

let fixture: GroupFixture

beforeEach(() => {
  fixture = new GroupFixture()
})
afterEach(() => fixture.stop())

async function heartbeat(request: Partial<ShareGroupHeartbeatRequest>) {
  const response = fixture.coordinator.shareHeartbeat(
    {
      groupId: GROUP,
      memberId: 'a',
      memberEpoch: 0,
      rackId: null,
      subscribedTopicNames: request.memberEpoch === undefined ? ['orders'] : null,
      ...request,
    },
    { clientId: 'app', clientHost: '/10.0.0.1' },
  )
  await fixture.settle()
  return response
}

const rejectionOf = async (task: Promise<unknown>): Promise<string> =>
  task.then(
    () => 'NONE',
    (error: unknown) => (error instanceof KafkaError ? error.errorName : 'a bug'),
  )

const assignedPartitionsOf = (response: Awaited<ReturnType<typeof heartbeat>>) =>
  response.assignment?.topicPartitions.flatMap(({ partitions }) => [...partitions]) ?? null

describe('share groups', () => {
  it('assign partitions after their share state is initialized', async () => {
    const firstResponse = await heartbeat({})
    expect([firstResponse.memberEpoch, assignedPartitionsOf(firstResponse)]).toEqual([1, []])
    expect(fixture.shareStates.has({ groupId: GROUP, topicId: ORDERS, partition: 2 })).toBe(true)
    const secondResponse = await heartbeat({ memberEpoch: 1 })
    expect([secondResponse.memberEpoch, assignedPartitionsOf(secondResponse)]).toEqual([2, [0, 1, 2]])
    expect(assignedPartitionsOf(await heartbeat({ memberEpoch: 2 }))).toBeNull()
  })

  it('redistribute partitions when a member joins, and return the new assignment in each member’s next heartbeat response', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: 1 })
    const second = await heartbeat({ memberId: 'b' })
    expect(assignedPartitionsOf(second)).toHaveLength(1)
    const first = await heartbeat({ memberEpoch: 2 })
    expect([first.memberEpoch, assignedPartitionsOf(first)?.length]).toEqual([3, 2])
  })

  it('retry a failed initialization of the share state after a backoff', async () => {
    fixture.shareStates.failure = new KafkaError('COORDINATOR_NOT_AVAILABLE')
    await heartbeat({})
    fixture.shareStates.failure = null
    await heartbeat({ memberEpoch: 1 })
    expect(
      assignedPartitionsOf(await heartbeat({ memberEpoch: 1, subscribedTopicNames: ['orders'] })),
    ).toEqual([])
    await fixture.advance(30_000)
    await heartbeat({ memberEpoch: 1 })
    expect(assignedPartitionsOf(await heartbeat({ memberEpoch: 1 }))).toEqual([0, 1, 2])
  })

  it('initialize partitions that are added to a topic', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: 1 })
    fixture.putTopic('orders', 4)
    await heartbeat({ memberEpoch: 2 })
    expect(assignedPartitionsOf(await heartbeat({ memberEpoch: 3 }))).toEqual([0, 1, 2, 3])
  })

  it('remove a member whose session expires', async () => {
    await heartbeat({})
    await fixture.advance(44_000)
    expect(fixture.coordinator.listGroups()[0]).toMatchObject({ groupState: 'Stable', groupType: 'share' })
    await fixture.advance(2_000)
    expect(fixture.coordinator.listGroups()[0]).toMatchObject({ groupState: 'Empty' })
    expect(await rejectionOf(heartbeat({ memberEpoch: 1 }))).toBe('UNKNOWN_MEMBER_ID')
  })

  it('accept the previous member epoch after a lost response', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: 1 })
    expect((await heartbeat({ memberEpoch: 1 })).memberEpoch).toBe(2)
    expect(await rejectionOf(heartbeat({ memberEpoch: 7 }))).toBe('FENCED_MEMBER_EPOCH')
  })

  it('are restored after a restart of the coordinator', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: 1 })
    await heartbeat({ memberId: 'b' })
    const previousDescription = await fixture.coordinator.describeShareGroup(GROUP)
    fixture = await fixture.restart()
    expect(await fixture.coordinator.describeShareGroup(GROUP)).toEqual(previousDescription)
    await fixture.advance(46_000)
    expect((await fixture.coordinator.describeShareGroup(GROUP)).members).toEqual([])
  })

  it('can be deleted only when empty, which removes their records and their share state', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: 1 })
    expect(await rejectionOf(fixture.coordinator.deleteGroup(GROUP))).toBe('NON_EMPTY_GROUP')
    await heartbeat({ memberEpoch: -1 })
    expect(await rejectionOf(fixture.coordinator.deleteGroup(GROUP))).toBe('NONE')
    expect(fixture.shareStates.has({ groupId: GROUP, topicId: ORDERS, partition: 0 })).toBe(false)
    expect(fixture.coordinator.listGroups()).toEqual([])
    fixture = await fixture.restart()
    expect(fixture.coordinator.listGroups()).toEqual([])
  })

  it('are not deleted if their share state cannot be deleted', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: -1 })
    fixture.shareStates.failure = new KafkaError('COORDINATOR_NOT_AVAILABLE')
    expect(await rejectionOf(fixture.coordinator.deleteGroup(GROUP))).toBe('COORDINATOR_NOT_AVAILABLE')
    expect(fixture.coordinator.listGroups()).toHaveLength(1)
  })

  it('reject new members when the group is full', async () => {
    fixture.settings = { ...fixture.settings, share: { ...fixture.settings.share, maxSize: 1 } }
    await heartbeat({})
    expect(await rejectionOf(heartbeat({ memberId: 'b' }))).toBe('GROUP_MAX_SIZE_REACHED')
  })

  it('reject offset commits and members that use another group protocol', async () => {
    await heartbeat({})
    const commit = {
      groupId: GROUP,
      memberId: '',
      groupInstanceId: null,
      generationId: -1,
      isTransactional: false,
      supportsGroupErrorCodes: true,
      retentionTimeMs: -1,
    }
    const offsets = [{ topic: 'orders', partition: 0, offset: 1, leaderEpoch: -1, metadata: '' }]
    expect(await rejectionOf(fixture.coordinator.commitOffsets(commit, offsets))).toBe('GROUP_ID_NOT_FOUND')
    expect(await rejectionOf(fixture.coordinator.describeConsumerGroup(GROUP))).toBe('GROUP_ID_NOT_FOUND')
    const joinResponse = fixture.join({ groupId: GROUP })
    await fixture.settle()
    expect(errorOf(joinResponse.value)).toBe('INCONSISTENT_GROUP_PROTOCOL')
  })

  it('cannot use the id of a group of another type', async () => {
    await fixture.coordinator.commitOffsets(
      {
        groupId: GROUP,
        memberId: '',
        groupInstanceId: null,
        generationId: -1,
        isTransactional: false,
        supportsGroupErrorCodes: true,
        retentionTimeMs: -1,
      },
      [{ topic: 'orders', partition: 0, offset: 1, leaderEpoch: -1, metadata: '' }],
    )
    expect(await rejectionOf(heartbeat({}))).toBe('GROUP_ID_NOT_FOUND')
  })
})

describe('start offsets of share groups', () => {
  const shareRequests = () => fixture.coordinator.shareRequestsOf(GROUP)
  const startOffsetsFor = (partition: number, startOffset: number) => [
    { topicName: 'orders', partition, startOffset },
  ]

  it('can be set if the group is empty or does not exist yet', async () => {
    expect((await shareRequests().setStartOffsets(GROUP, startOffsetsFor(1, 7)))[0]?.error).toBeNull()
    const key = { groupId: GROUP, topicId: ORDERS, partition: 1 }
    expect(await fixture.shareStates.summarize(key)).toMatchObject({ startOffset: 7 })
    expect(shareRequests().partitionsToDescribe(GROUP, null)).toMatchObject([
      { topicName: 'orders', partition: 1 },
    ])
    expect(fixture.coordinator.listGroups()).toMatchObject([{ groupId: GROUP, groupState: 'Empty' }])
  })

  it('cannot be set while the group has members', async () => {
    await heartbeat({})
    expect(await rejectionOf(shareRequests().setStartOffsets(GROUP, startOffsetsFor(0, 1)))).toBe(
      'NON_EMPTY_GROUP',
    )
    expect(await rejectionOf(shareRequests().deleteStartOffsets(GROUP, ['orders']))).toBe('NON_EMPTY_GROUP')
  })

  it('cannot be set for unknown partitions', async () => {
    const [outcome] = await shareRequests().setStartOffsets(GROUP, startOffsetsFor(3, 1))
    expect(outcome?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('are deleted together with the share state of their partitions', async () => {
    await heartbeat({})
    await heartbeat({ memberEpoch: -1 })
    const [first] = await shareRequests().deleteStartOffsets(GROUP, ['orders'])
    expect(first?.error).toBeNull()
    expect(fixture.shareStates.has({ groupId: GROUP, topicId: ORDERS, partition: 0 })).toBe(false)
    const [repeatedDeletion] = await shareRequests().deleteStartOffsets(GROUP, ['orders'])
    expect(repeatedDeletion?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    // A member that rejoins initializes the state again.
    await heartbeat({})
    expect(fixture.shareStates.has({ groupId: GROUP, topicId: ORDERS, partition: 0 })).toBe(true)
  })

  it('cannot be deleted from an unknown group', async () => {
    expect(await rejectionOf(shareRequests().deleteStartOffsets(GROUP, ['orders']))).toBe(
      'GROUP_ID_NOT_FOUND',
    )
  })
})
