import { describe, expect, it } from 'vitest'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../../../protocol/generated/consumer-group-heartbeat.ts'
import { KafkaError } from '../../../protocol/kafka-error.ts'
import { GroupFixture, type TrackedPromise, testTopicId } from '../../../testing/group-fixture.ts'
import { checkHeartbeat } from './heartbeat.ts'

type HeartbeatFields = Partial<ConsumerGroupHeartbeatRequest> & { readonly memberId: string }

/**
 * A summary of a heartbeat response: the error name, the member epoch, and the assigned partitions of the topic
 * `orders` (null if the response has no assignment).
 */
interface HeartbeatResult {
  readonly error: string | null
  readonly epoch: number | undefined
  readonly orders: readonly number[] | null
}

function toHeartbeatResult(response: TrackedPromise<ConsumerGroupHeartbeatResponseInput>): HeartbeatResult {
  const { assignment } = response.value ?? {}
  const orders = assignment?.topicPartitions?.find(({ topicId }) => topicId === testTopicId('orders'))
  return {
    error: response.error,
    epoch: response.value?.memberEpoch,
    orders: assignment === null || assignment === undefined ? null : (orders?.partitions ?? []),
  }
}

async function sendHeartbeat(fixture: GroupFixture, request: HeartbeatFields): Promise<HeartbeatResult> {
  const response = fixture.consumerHeartbeat(request)
  await fixture.settle()
  return toHeartbeatResult(response)
}

/** Returns the `topicPartitions` field of a heartbeat from a member that owns the given partitions of `orders`. */
function withOwnedPartitions(...partitions: readonly number[]) {
  return { topicPartitions: [{ topicId: testTopicId('orders'), partitions }] }
}

async function sendHeartbeatAndGetError(
  fixture: GroupFixture,
  request: HeartbeatFields,
): Promise<string | null> {
  return (await sendHeartbeat(fixture, request)).error
}

/** Creates a stable group with two members: `a` owns partitions 0 and 1 of `orders`, and `b` owns partition 2. */
async function createStableGroupOfTwo(fixture: GroupFixture): Promise<void> {
  await sendHeartbeat(fixture, { memberId: 'a' })
  await sendHeartbeat(fixture, { memberId: 'b' })
  await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })
  await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, ...withOwnedPartitions(0, 1) })
  await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })
  expect(fixture.state()).toBe('Stable')
}

describe('a consumer group', () => {
  it('computes no target assignment until the assignment interval has passed', async () => {
    const fixture = new GroupFixture()
    fixture.perGroupSettings = {
      ...fixture.perGroupSettings,
      assignmentIntervalMs: { consumer: 1_000, share: 0, streams: 0 },
    }
    await sendHeartbeat(fixture, { memberId: 'a' })
    await fixture.advance(999)
    expect(await sendHeartbeat(fixture, { memberId: 'b' })).toEqual({ error: null, epoch: 2, orders: [] })
    expect(fixture.state()).toBe('Assigning')
    await fixture.advance(1)
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })).toMatchObject({ orders: [0, 1] })
  })

  it('gets a new epoch when its members choose another assignor', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    expect(
      (await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, serverAssignor: 'uniform' })).epoch,
    ).toBe(2)
    expect(
      (await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, serverAssignor: 'range' })).epoch,
    ).toBe(3)
  })

  it('assigns all partitions to the first member immediately', async () => {
    const fixture = new GroupFixture()
    expect(await sendHeartbeat(fixture, { memberId: 'a' })).toEqual({
      error: null,
      epoch: 2,
      orders: [0, 1, 2],
    })
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })).toEqual({
      error: null,
      epoch: 2,
      orders: null,
    })
    expect(fixture.coordinator.listGroups()).toEqual([
      { groupId: 'shop', groupType: 'consumer', protocolType: 'consumer', groupState: 'Stable' },
    ])
  })

  it('assigns a partition only after the previous owner has revoked it', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    expect(await sendHeartbeat(fixture, { memberId: 'b' })).toEqual({ error: null, epoch: 3, orders: [] })
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })).toEqual({
      error: null,
      epoch: 2,
      orders: [0, 1],
    })
    expect(await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({ orders: null })
    // If a member does not report its partitions, the coordinator assumes that the member still owns all of them.
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })).toMatchObject({ epoch: 2 })
    expect(
      await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, ...withOwnedPartitions(0, 1, 2) }),
    ).toMatchObject({
      epoch: 2,
    })
    expect(
      await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, ...withOwnedPartitions(0, 1) }),
    ).toMatchObject({
      epoch: 3,
    })
    expect(await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({ orders: [2] })
    expect(fixture.state()).toBe('Stable')
  })

  it('accepts the previous member epoch if the member owns only assigned partitions', async () => {
    const fixture = new GroupFixture()
    await createStableGroupOfTwo(fixture)
    expect(
      await sendHeartbeatAndGetError(fixture, {
        memberId: 'a',
        memberEpoch: 2,
        ...withOwnedPartitions(0, 1),
      }),
    ).toBeNull()
    expect(
      await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2, ...withOwnedPartitions(2) }),
    ).toBe('FENCED_MEMBER_EPOCH')
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2 })).toBe(
      'FENCED_MEMBER_EPOCH',
    )
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 4 })).toBe(
      'FENCED_MEMBER_EPOCH',
    )
  })

  it('rejects unknown members and unknown groups', async () => {
    const fixture = new GroupFixture()
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 4 })).toBe(
      'GROUP_ID_NOT_FOUND',
    )
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: -1 })).toBe(
      'GROUP_ID_NOT_FOUND',
    )
    await sendHeartbeat(fixture, { memberId: 'a' })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'b', memberEpoch: 2 })).toBe(
      'UNKNOWN_MEMBER_ID',
    )
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'b', memberEpoch: -1 })).toBe(
      'UNKNOWN_MEMBER_ID',
    )
  })

  it('reassigns the partitions of a member that leaves', async () => {
    const fixture = new GroupFixture()
    await createStableGroupOfTwo(fixture)
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: -1 })).toMatchObject({
      error: null,
      epoch: -1,
    })
    expect(fixture.state()).toBe('Assigning')
    expect(await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({
      epoch: 4,
      orders: [0, 1, 2],
    })
    await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: -1 })
    expect(fixture.state()).toBe('Empty')
  })

  it('removes a member whose session expires', async () => {
    const fixture = new GroupFixture()
    await createStableGroupOfTwo(fixture)
    await fixture.advance(30_000)
    await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })
    await fixture.advance(20_000)
    expect(await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({
      orders: [0, 1, 2],
    })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 3 })).toBe(
      'UNKNOWN_MEMBER_ID',
    )
  })

  it('removes a member that does not revoke partitions within the rebalance timeout', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', rebalanceTimeoutMs: 20_000 })
    await sendHeartbeat(fixture, { memberId: 'b' })
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })
    for (let elapsedSeconds = 0; elapsedSeconds < 25; elapsedSeconds += 5) {
      await fixture.advance(5_000)
      await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2, ...withOwnedPartitions(0, 1, 2) })
      await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: 3 })
    }
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2 })).toBe(
      'UNKNOWN_MEMBER_ID',
    )
  })

  it('rejects new members when the group is full, and accepts existing members', async () => {
    const fixture = new GroupFixture()
    fixture.coordinatorSettings = {
      ...fixture.coordinatorSettings,
      consumer: { ...fixture.coordinatorSettings.consumer, maxSize: 1 },
    }
    await sendHeartbeat(fixture, { memberId: 'a' })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'b' })).toBe('GROUP_MAX_SIZE_REACHED')
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a' })).toBeNull()
  })

  it('rejects a new member if the total size of the member metadata would exceed the limit', async () => {
    const fixture = new GroupFixture()
    const subscribedTopicNames = Array.from({ length: 125 }, (_, index) => `${index}`.padEnd(8_000, 't'))
    const errors = []
    for (let index = 0; index < 18; index += 1) {
      errors.push(await sendHeartbeatAndGetError(fixture, { memberId: `m${index}`, subscribedTopicNames }))
    }
    expect(errors.filter((error) => error === null)).toHaveLength(16)
    expect(errors.at(-1)).toBe('GROUP_MAX_SIZE_REACHED')
  })

  it('generates a member id if the client sends an empty member id', async () => {
    const fixture = new GroupFixture()
    const response = fixture.consumerHeartbeat({ memberId: '' })
    await fixture.settle()
    expect(response.value?.memberId).toMatch(/^[\w-]{22}$/)
  })

  it('uses the server assignor that the members request', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', serverAssignor: 'range' })
    const description = await fixture.coordinator.describeConsumerGroup('shop')
    expect(description.assignorName).toBe('range')
  })

  it('uses the heartbeat interval and the session timeout from the group configs', async () => {
    const fixture = new GroupFixture()
    fixture.perGroupSettings = {
      ...fixture.perGroupSettings,
      consumerSessionTimeoutMs: 6_000,
      consumerHeartbeatIntervalMs: 2_000,
    }
    const response = fixture.consumerHeartbeat({ memberId: 'a' })
    await fixture.settle()
    expect(response.value?.heartbeatIntervalMs).toBe(2_000)
    await fixture.advance(6_001)
    expect(fixture.state()).toBe('Empty')
  })
})

describe('topics of a consumer group', () => {
  it('are assigned when they are created or get new partitions, and revoked when they are deleted', async () => {
    const fixture = new GroupFixture()
    const subscription = { memberId: 'a', subscribedTopicNames: ['orders', 'late'] }
    expect(await sendHeartbeat(fixture, subscription)).toMatchObject({ epoch: 2 })
    fixture.putTopic('late', 1)
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })).toMatchObject({
      epoch: 3,
      orders: [0, 1, 2],
    })
    fixture.putTopic('orders', 4)
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 3 })).toMatchObject({
      epoch: 4,
      orders: [0, 1, 2, 3],
    })
    fixture.removeTopic('late')
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 4 })
    expect(
      await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 4, ...withOwnedPartitions(0, 1, 2, 3) }),
    ).toMatchObject({
      epoch: 5,
    })
  })

  it('are replaced when the subscription changes, and the partitions of unsubscribed topics are revoked immediately', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    const response = await sendHeartbeat(fixture, {
      memberId: 'a',
      memberEpoch: 2,
      subscribedTopicNames: ['clicks'],
    })
    expect(response).toEqual({ error: null, epoch: 2, orders: [] })
    const revocationAckResponse = fixture.consumerHeartbeat({
      memberId: 'a',
      memberEpoch: 2,
      topicPartitions: [],
    })
    await fixture.settle()
    expect(revocationAckResponse.value?.assignment?.topicPartitions).toEqual([
      { topicId: testTopicId('clicks'), partitions: [0, 1] },
    ])
  })

  it('can be selected by a regular expression, which the coordinator periodically resolves again in the background', async () => {
    const fixture = new GroupFixture()
    const regexSubscription = { subscribedTopicNames: null, subscribedTopicRegex: 'or.*' }
    expect(await sendHeartbeat(fixture, { memberId: 'a', ...regexSubscription })).toMatchObject({
      epoch: 1,
      orders: [],
    })
    await fixture.advance(1)
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 1 })).toMatchObject({
      epoch: 2,
      orders: [0, 1, 2],
    })
    fixture.putTopic('organs', 1)
    await fixture.advance(10_001)
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })
    await fixture.advance(1)
    const response = fixture.consumerHeartbeat({ memberId: 'a', memberEpoch: 2 })
    await fixture.settle()
    expect(response.value?.assignment?.topicPartitions).toHaveLength(2)
    expect(
      await sendHeartbeatAndGetError(fixture, {
        memberId: 'b',
        ...regexSubscription,
        subscribedTopicRegex: '(',
      }),
    ).toBe('INVALID_REGULAR_EXPRESSION')
  })

  it('are no longer stored for a regular expression after its last subscriber has left', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', subscribedTopicNames: null, subscribedTopicRegex: 'or.*' })
    await sendHeartbeat(fixture, { memberId: 'b' })
    await fixture.advance(1)
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: -1 })
    const regexRecords = fixture.storedRecords().filter(({ type }) => type === 'consumerRegex')
    expect(regexRecords.map(({ value }) => value !== null)).toEqual([true, false])
  })
})

describe('static members of a consumer group', () => {
  it('keep their partitions when they leave temporarily with member epoch -2', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', instanceId: 'till-1' })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'b', instanceId: 'till-1' })).toBe(
      'UNRELEASED_INSTANCE_ID',
    )
    expect(
      await sendHeartbeatAndGetError(fixture, { memberId: 'b', instanceId: 'till-1', memberEpoch: 2 }),
    ).toBe('FENCED_INSTANCE_ID')
    expect(
      await sendHeartbeatAndGetError(fixture, { memberId: 'b', instanceId: 'till-2', memberEpoch: 2 }),
    ).toBe('UNKNOWN_MEMBER_ID')
    expect(
      await sendHeartbeat(fixture, { memberId: 'a', instanceId: 'till-1', memberEpoch: -2 }),
    ).toMatchObject({
      epoch: -2,
    })
    expect(await sendHeartbeat(fixture, { memberId: 'b', instanceId: 'till-1' })).toEqual({
      error: null,
      epoch: 2,
      orders: [0, 1, 2],
    })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2 })).toBe(
      'UNKNOWN_MEMBER_ID',
    )
  })

  it('lose their partitions when the session expires or when they leave permanently', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', instanceId: 'till-1' })
    await sendHeartbeat(fixture, { memberId: 'a', instanceId: 'till-1', memberEpoch: -2 })
    await fixture.advance(45_001)
    expect(fixture.state()).toBe('Empty')
    await sendHeartbeat(fixture, { memberId: 'b', instanceId: 'till-1' })
    await sendHeartbeat(fixture, { memberId: 'b', instanceId: 'till-1', memberEpoch: -1 })
    expect(fixture.state()).toBe('Empty')
  })
})

describe('committed offsets of a consumer group', () => {
  it('can be committed with an older epoch if the member has owned the partition since then', async () => {
    let fixture = new GroupFixture()
    await createStableGroupOfTwo(fixture)
    await sendHeartbeat(fixture, { memberId: 'b', memberEpoch: -1 })
    expect(await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 3 })).toMatchObject({
      epoch: 4,
      orders: [0, 1, 2],
    })
    fixture = await fixture.restart()
    const commit = async (partition: number, generationId: number) => {
      const response = fixture.commit({
        supportsGroupErrorCodes: true,
        memberId: 'a',
        partition,
        generationId,
      })
      await fixture.settle()
      return response.error
    }
    expect([await commit(0, 2), await commit(0, 1)]).toEqual([null, 'STALE_MEMBER_EPOCH'])
    expect([await commit(2, 4), await commit(2, 3)]).toEqual([null, 'STALE_MEMBER_EPOCH'])
  })

  it('can be committed and fetched only with the current member epoch', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    const commit = async (options: Parameters<GroupFixture['commit']>[0]) => {
      const response = fixture.commit({ supportsGroupErrorCodes: true, ...options })
      await fixture.settle()
      return response.error ?? response.value?.[0]
    }
    expect(await commit({ memberId: 'a', generationId: 2 })).toBe('NONE')
    expect(await commit({ memberId: 'a', generationId: 3 })).toBe('STALE_MEMBER_EPOCH')
    expect(await commit({ memberId: 'x', generationId: 2 })).toBe('UNKNOWN_MEMBER_ID')
    expect(await commit({})).toBe('UNKNOWN_MEMBER_ID')
    expect(await commit({ memberId: 'a', generationId: 2, supportsGroupErrorCodes: false })).toBe(
      'UNSUPPORTED_VERSION',
    )
    const fetchOffsets = (memberId: string, memberEpoch: number) =>
      fixture.coordinator.fetchOffsets('shop', null, {
        requireStable: false,
        fetcher: { memberId, memberEpoch },
      })
    await expect(fetchOffsets('a', 2)).resolves.toHaveLength(1)
    await expect(fetchOffsets('a', 0)).rejects.toMatchObject({ errorName: 'STALE_MEMBER_EPOCH' })
    await expect(fetchOffsets('x', 1)).rejects.toMatchObject({ errorName: 'UNKNOWN_MEMBER_ID' })
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: -1 })
    expect(await commit({ offset: 9 })).toBe('NONE')
    expect(await fixture.committedOffset()).toBe(9)
  })

  it('cannot be deleted for subscribed topics, and are deleted with the group', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    fixture.commit({ memberId: 'a', generationId: 2, supportsGroupErrorCodes: true })
    await fixture.settle()
    const offsets = [{ topic: 'orders', partition: 0 }]
    expect(await fixture.coordinator.deleteOffsets('shop', offsets)).toEqual(['GROUP_SUBSCRIBED_TO_TOPIC'])
    await expect(fixture.coordinator.deleteGroup('shop')).rejects.toMatchObject({
      errorName: 'NON_EMPTY_GROUP',
    })
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: -1 })
    await fixture.coordinator.deleteGroup('shop')
    expect(fixture.coordinator.listGroups()).toEqual([])
    expect(await fixture.committedOffset()).toBe(-1)
    const restartedFixture = await fixture.restart()
    expect(restartedFixture.coordinator.listGroups()).toEqual([])
  })

  it('expire, and the empty group is deleted when its last offset expires', async () => {
    const fixture = new GroupFixture({ coordinatorSettings: { offsetsRetentionMs: 3_600_000 } })
    await sendHeartbeat(fixture, { memberId: 'a' })
    fixture.commit({ memberId: 'a', generationId: 2, supportsGroupErrorCodes: true })
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: -1 })
    await fixture.advance(2 * 3_600_000)
    expect(fixture.coordinator.listGroups()).toEqual([])
  })
})

describe('a consumer group after a coordinator change', () => {
  it('is restored, and its members get new sessions', async () => {
    const fixture = new GroupFixture()
    await createStableGroupOfTwo(fixture)
    await sendHeartbeat(fixture, { memberId: 'c', instanceId: 'till-1', subscribedTopicRegex: 'cl.*' })
    await fixture.advance(1)
    const previousDescription = await fixture.coordinator.describeConsumerGroup('shop')
    const restartedFixture = await fixture.restart()
    expect(await restartedFixture.coordinator.describeConsumerGroup('shop')).toEqual(previousDescription)
    await restartedFixture.advance(44_000)
    expect(
      (await sendHeartbeat(restartedFixture, { memberId: 'a', memberEpoch: 3, ...withOwnedPartitions(0, 1) }))
        .error,
    ).toBeNull()
    await restartedFixture.advance(2_000)
    const { members } = await restartedFixture.coordinator.describeConsumerGroup('shop')
    expect(members?.map(({ memberId }) => memberId)).toEqual(['a'])
  })

  it('continues an ongoing rebalance and restarts the rebalance timeout', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a', rebalanceTimeoutMs: 10_000 })
    await sendHeartbeat(fixture, { memberId: 'b' })
    await sendHeartbeat(fixture, { memberId: 'a', memberEpoch: 2 })
    const restartedFixture = await fixture.restart()
    expect(await sendHeartbeat(restartedFixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({
      orders: null,
    })
    await restartedFixture.advance(10_001)
    expect(await sendHeartbeat(restartedFixture, { memberId: 'b', memberEpoch: 3 })).toMatchObject({
      orders: [0, 1, 2],
    })
  })

  it('rejects heartbeats with NOT_COORDINATOR after another broker has become the leader of the offsets partition', async () => {
    const fixture = new GroupFixture()
    await sendHeartbeat(fixture, { memberId: 'a' })
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2 })).toBe('NOT_COORDINATOR')
    fixture.moveCoordinator({ leaderEpoch: 2, partitionEpoch: 2 })
    await fixture.advance(0)
    expect(await sendHeartbeatAndGetError(fixture, { memberId: 'a', memberEpoch: 2 })).toBeNull()
    await fixture.stop()
    expect(fixture.clock.pendingCount).toBe(0)
  })
})

describe('a heartbeat', () => {
  const joinRequest = {
    groupId: 'shop',
    memberId: 'a',
    memberEpoch: 0,
    instanceId: null,
    rackId: null,
    rebalanceTimeoutMs: 1_000,
    subscribedTopicNames: ['orders'],
    subscribedTopicRegex: null,
    serverAssignor: null,
    topicPartitions: [],
  }

  function getValidationError(request: Partial<ConsumerGroupHeartbeatRequest>, version = 1): string | null {
    try {
      checkHeartbeat({ ...joinRequest, ...request }, { version, assignors: ['uniform'] })
      return null
    } catch (error) {
      if (error instanceof KafkaError) return error.errorName
      throw error
    }
  }

  it.each([
    [{ memberId: ' ' }],
    [{ groupId: '' }],
    [{ instanceId: '' }],
    [{ rackId: '' }],
    [{ rebalanceTimeoutMs: -1 }],
    [{ topicPartitions: null }],
    [withOwnedPartitions(0)],
    [{ subscribedTopicNames: null }],
    [{ memberEpoch: -2 }],
    [{ memberEpoch: -3 }],
    [{ memberId: 'm'.repeat(8_001) }],
    [{ subscribedTopicNames: Array.from({ length: 200 }, () => 't'.repeat(8_000)) }],
  ])('is rejected if it contains %o', (request) => {
    expect(getValidationError(request)).toBe('INVALID_REQUEST')
  })

  it('must name a known assignor, and can have an empty member id only in version 0', () => {
    expect(getValidationError({ serverAssignor: 'none' })).toBe('UNSUPPORTED_ASSIGNOR')
    expect(getValidationError({ serverAssignor: 'uniform' })).toBeNull()
    expect(getValidationError({ memberId: '' })).toBe('INVALID_REQUEST')
    expect(getValidationError({ memberId: '' }, 0)).toBeNull()
    expect(getValidationError({ memberId: '', memberEpoch: -1 }, 0)).toBe('INVALID_REQUEST')
  })
})
