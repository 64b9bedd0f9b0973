import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { ShareGroupHeartbeatRequest } from '../../../protocol/generated/share-group-heartbeat.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { GroupFixture, responseErrorName, testTopicId } from '../../../testing/group-fixture.ts'

const GROUP_ID = 'readers'
const ORDERS_TOPIC_ID = testTopicId('orders')

let fixture: GroupFixture

beforeEach(() => {
  fixture = new GroupFixture()
})
afterEach(() => fixture.stop())

async function sendHeartbeat(request: Partial<ShareGroupHeartbeatRequest>) {
  const response = fixture.coordinator.shareHeartbeat(
    {
      groupId: GROUP_ID,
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

const getErrorName = async (task: Promise<unknown>): Promise<string> =>
  task.then(
    () => 'NONE',
    (error: unknown) => (error instanceof KafkaError ? error.errorName : 'a bug'),
  )

const getAssignedPartitions = (response: Awaited<ReturnType<typeof sendHeartbeat>>) =>
  response.assignment?.topicPartitions.flatMap(({ partitions }) => [...partitions]) ?? null

describe('share groups', () => {
  it('assign a partition only after its share state is initialized', async () => {
    const firstResponse = await sendHeartbeat({})
    expect([firstResponse.memberEpoch, getAssignedPartitions(firstResponse)]).toEqual([2, []])
    expect(fixture.shareStates.has({ groupId: GROUP_ID, topicId: ORDERS_TOPIC_ID, partition: 2 })).toBe(true)
    const secondResponse = await sendHeartbeat({ memberEpoch: 2 })
    expect([secondResponse.memberEpoch, getAssignedPartitions(secondResponse)]).toEqual([3, [0, 1, 2]])
    expect(getAssignedPartitions(await sendHeartbeat({ memberEpoch: 3 }))).toBeNull()
  })

  it('redistribute partitions when a member joins, and return the new assignment in each member’s next heartbeat response', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: 2 })
    const second = await sendHeartbeat({ memberId: 'b' })
    expect(getAssignedPartitions(second)).toHaveLength(1)
    const first = await sendHeartbeat({ memberEpoch: 3 })
    expect([first.memberEpoch, getAssignedPartitions(first)?.length]).toEqual([4, 2])
  })

  it('retry a failed initialization of the share state after a backoff', async () => {
    fixture.shareStates.failure = new KafkaError('COORDINATOR_NOT_AVAILABLE')
    await sendHeartbeat({})
    fixture.shareStates.failure = null
    await sendHeartbeat({ memberEpoch: 2 })
    expect(
      getAssignedPartitions(await sendHeartbeat({ memberEpoch: 2, subscribedTopicNames: ['orders'] })),
    ).toEqual([])
    await fixture.advance(30_000)
    await sendHeartbeat({ memberEpoch: 2 })
    expect(getAssignedPartitions(await sendHeartbeat({ memberEpoch: 2 }))).toEqual([0, 1, 2])
  })

  it('initialize partitions that are added to a topic', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: 2 })
    fixture.putTopic('orders', 4)
    await sendHeartbeat({ memberEpoch: 3 })
    expect(getAssignedPartitions(await sendHeartbeat({ memberEpoch: 4 }))).toEqual([0, 1, 2, 3])
  })

  it('remove a member whose session expires', async () => {
    await sendHeartbeat({})
    await fixture.advance(44_000)
    expect(fixture.coordinator.listGroups()[0]).toMatchObject({ groupState: 'Stable', groupType: 'share' })
    await fixture.advance(2_000)
    expect(fixture.coordinator.listGroups()[0]).toMatchObject({ groupState: 'Empty' })
    expect(await getErrorName(sendHeartbeat({ memberEpoch: 2 }))).toBe('UNKNOWN_MEMBER_ID')
  })

  it('accept the previous member epoch after a lost response', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: 2 })
    expect((await sendHeartbeat({ memberEpoch: 2 })).memberEpoch).toBe(3)
    expect(await getErrorName(sendHeartbeat({ memberEpoch: 8 }))).toBe('FENCED_MEMBER_EPOCH')
  })

  it('are restored after a restart of the coordinator', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: 2 })
    await sendHeartbeat({ memberId: 'b' })
    const previousDescription = await fixture.coordinator.describeShareGroup(GROUP_ID)
    fixture = await fixture.restart()
    expect(await fixture.coordinator.describeShareGroup(GROUP_ID)).toEqual(previousDescription)
    await fixture.advance(46_000)
    expect((await fixture.coordinator.describeShareGroup(GROUP_ID)).members).toEqual([])
  })

  it('can be deleted only when empty, which removes their records and their share state', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: 2 })
    expect(await getErrorName(fixture.coordinator.deleteGroup(GROUP_ID))).toBe('NON_EMPTY_GROUP')
    await sendHeartbeat({ memberEpoch: -1 })
    expect(await getErrorName(fixture.coordinator.deleteGroup(GROUP_ID))).toBe('NONE')
    expect(fixture.shareStates.has({ groupId: GROUP_ID, topicId: ORDERS_TOPIC_ID, partition: 0 })).toBe(false)
    expect(fixture.coordinator.listGroups()).toEqual([])
    fixture = await fixture.restart()
    expect(fixture.coordinator.listGroups()).toEqual([])
  })

  it('are not deleted if their share state cannot be deleted', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: -1 })
    fixture.shareStates.failure = new KafkaError('COORDINATOR_NOT_AVAILABLE')
    expect(await getErrorName(fixture.coordinator.deleteGroup(GROUP_ID))).toBe('COORDINATOR_NOT_AVAILABLE')
    expect(fixture.coordinator.listGroups()).toHaveLength(1)
  })

  it('reject new members when the group is full', async () => {
    fixture.coordinatorSettings = {
      ...fixture.coordinatorSettings,
      share: { ...fixture.coordinatorSettings.share, maxSize: 1 },
    }
    await sendHeartbeat({})
    expect(await getErrorName(sendHeartbeat({ memberId: 'b' }))).toBe('GROUP_MAX_SIZE_REACHED')
  })

  it('reject offset commits, ConsumerGroupDescribe requests and classic members', async () => {
    await sendHeartbeat({})
    const commitOptions = {
      groupId: GROUP_ID,
      memberId: '',
      groupInstanceId: null,
      generationId: -1,
      isTransactional: false,
      supportsGroupErrorCodes: true,
      retentionTimeMs: -1,
    }
    const offsets = [{ topic: 'orders', partition: 0, offset: 1, leaderEpoch: -1, metadata: '' }]
    expect(await getErrorName(fixture.coordinator.commitOffsets(commitOptions, offsets))).toBe(
      'GROUP_ID_NOT_FOUND',
    )
    expect(await getErrorName(fixture.coordinator.describeConsumerGroup(GROUP_ID))).toBe('GROUP_ID_NOT_FOUND')
    const joinResponse = fixture.join({ groupId: GROUP_ID })
    await fixture.settle()
    expect(responseErrorName(joinResponse.value)).toBe('INCONSISTENT_GROUP_PROTOCOL')
  })

  it('cannot use the id of a group of another type', async () => {
    await fixture.coordinator.commitOffsets(
      {
        groupId: GROUP_ID,
        memberId: '',
        groupInstanceId: null,
        generationId: -1,
        isTransactional: false,
        supportsGroupErrorCodes: true,
        retentionTimeMs: -1,
      },
      [{ topic: 'orders', partition: 0, offset: 1, leaderEpoch: -1, metadata: '' }],
    )
    expect(await getErrorName(sendHeartbeat({}))).toBe('GROUP_ID_NOT_FOUND')
  })
})

describe('start offsets of share groups', () => {
  const getRequestHandler = () => fixture.coordinator.shareRequestHandlerOf(GROUP_ID)
  const createStartOffsets = (partition: number, startOffset: number) => [
    { topicName: 'orders', partition, startOffset },
  ]

  it('can be set if the group is empty or does not exist yet', async () => {
    expect(
      (await getRequestHandler().setStartOffsets(GROUP_ID, createStartOffsets(1, 7)))[0]?.error,
    ).toBeNull()
    const key = { groupId: GROUP_ID, topicId: ORDERS_TOPIC_ID, partition: 1 }
    expect(await fixture.shareStates.summarize(key)).toMatchObject({ startOffset: 7 })
    expect(getRequestHandler().partitionsToDescribe(GROUP_ID, null)).toMatchObject([
      { topicName: 'orders', partition: 1 },
    ])
    expect(fixture.coordinator.listGroups()).toMatchObject([{ groupId: GROUP_ID, groupState: 'Empty' }])
  })

  it('cannot be set while the group has members', async () => {
    await sendHeartbeat({})
    expect(await getErrorName(getRequestHandler().setStartOffsets(GROUP_ID, createStartOffsets(0, 1)))).toBe(
      'NON_EMPTY_GROUP',
    )
    expect(await getErrorName(getRequestHandler().deleteStartOffsets(GROUP_ID, ['orders']))).toBe(
      'NON_EMPTY_GROUP',
    )
  })

  it('cannot be set for unknown partitions', async () => {
    const [outcome] = await getRequestHandler().setStartOffsets(GROUP_ID, createStartOffsets(3, 1))
    expect(outcome?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('are deleted together with the share state of their partitions', async () => {
    await sendHeartbeat({})
    await sendHeartbeat({ memberEpoch: -1 })
    const [first] = await getRequestHandler().deleteStartOffsets(GROUP_ID, ['orders'])
    expect(first?.error).toBeNull()
    expect(fixture.shareStates.has({ groupId: GROUP_ID, topicId: ORDERS_TOPIC_ID, partition: 0 })).toBe(false)
    const [repeatedDeletion] = await getRequestHandler().deleteStartOffsets(GROUP_ID, ['orders'])
    expect(repeatedDeletion?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
    // When a member rejoins, the coordinator initializes the share state again.
    await sendHeartbeat({})
    expect(fixture.shareStates.has({ groupId: GROUP_ID, topicId: ORDERS_TOPIC_ID, partition: 0 })).toBe(true)
  })

  it('cannot be deleted from an unknown group', async () => {
    expect(await getErrorName(getRequestHandler().deleteStartOffsets(GROUP_ID, ['orders']))).toBe(
      'GROUP_ID_NOT_FOUND',
    )
  })
})
