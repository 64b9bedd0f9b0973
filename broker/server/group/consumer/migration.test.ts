import { describe, expect, it } from 'vitest'
import { decodeConsumerAssignment, encodeConsumerAssignment } from '../../../protocol/consumer-protocol.ts'
import {
  encodeSubscription,
  GroupFixture,
  responseErrorName,
  testTopicId,
} from '../../../testing/group-fixture.ts'

const ALL_ORDERS_PARTITIONS = { topic: 'orders', partitions: [0, 1, 2] }

function encodeOrdersAssignment(userData: Buffer | null = null): Buffer {
  return encodeConsumerAssignment({ assignedPartitions: [ALL_ORDERS_PARTITIONS], userData }, 1)
}

/** Creates a classic group with one member that consumes `orders`, and returns the member id. */
async function createClassicGroup(
  fixture: GroupFixture,
  assignment: Buffer = encodeOrdersAssignment(),
): Promise<string> {
  const firstJoin = fixture.join()
  await fixture.advance(10_000)
  const memberId = firstJoin.value?.memberId ?? ''
  fixture.sync({ memberId, generationId: 1, assignments: [{ memberId, assignment }] })
  await fixture.settle()
  expect(fixture.state()).toBe('Stable')
  return memberId
}

function getGroupType(fixture: GroupFixture): string | undefined {
  return fixture.coordinator.listGroups().find(({ groupId }) => groupId === 'shop')?.groupType
}

function setMigrationPolicy(
  fixture: GroupFixture,
  migrationPolicy: 'upgrade' | 'downgrade' | 'disabled',
): void {
  const { coordinatorSettings } = fixture
  fixture.coordinatorSettings = {
    ...coordinatorSettings,
    consumer: { ...coordinatorSettings.consumer, migrationPolicy },
  }
}

async function sendHeartbeatAndGetError(fixture: GroupFixture, memberId = 'n'): Promise<string | null> {
  const response = fixture.consumerHeartbeat({ memberId })
  await fixture.settle()
  return response.error
}

async function rejoin(fixture: GroupFixture, memberId: string) {
  const nextJoin = fixture.join({ memberId })
  await fixture.settle()
  return nextJoin.value
}

describe('a classic group, when a consumer protocol member joins', () => {
  it('becomes a consumer group whose members keep their partitions until the next rebalance', async () => {
    const fixture = new GroupFixture()
    const classicMemberId = await createClassicGroup(fixture)
    const response = fixture.consumerHeartbeat({ memberId: 'n' })
    await fixture.settle()
    expect(response.value).toMatchObject({ memberEpoch: 2, assignment: { topicPartitions: [] } })
    expect(getGroupType(fixture)).toBe('consumer')
    expect(fixture.heartbeat(classicMemberId, 1)).toBe('REBALANCE_IN_PROGRESS')
    const secondJoin = await rejoin(fixture, classicMemberId)
    expect(secondJoin).toMatchObject({
      errorCode: 0,
      generationId: 2,
      leader: '',
      members: [],
      protocolName: 'range',
    })
    const syncResponse = fixture.sync({ memberId: classicMemberId, generationId: 2 })
    await fixture.settle()
    expect(
      decodeConsumerAssignment(Buffer.from(syncResponse.value?.assignment ?? [])).assignedPartitions,
    ).toEqual([{ topic: 'orders', partitions: [0, 1] }])
    expect(fixture.heartbeat(classicMemberId, 2)).toBe('NONE')
    const heartbeatResponse = fixture.consumerHeartbeat({ memberId: 'n', memberEpoch: 2 })
    await fixture.settle()
    expect(heartbeatResponse.value?.assignment?.topicPartitions).toEqual([
      { topicId: testTopicId('orders'), partitions: [2] },
    ])
  })

  it('completes pending JoinGroup requests with REBALANCE_IN_PROGRESS', async () => {
    const fixture = new GroupFixture()
    const pendingJoin = fixture.join()
    await fixture.settle()
    expect(await sendHeartbeatAndGetError(fixture)).toBeNull()
    expect(responseErrorName(pendingJoin.value)).toBe('REBALANCE_IN_PROGRESS')
    const secondJoin = await rejoin(fixture, pendingJoin.value?.memberId ?? '')
    expect(secondJoin).toMatchObject({ errorCode: 0, generationId: 1 })
  })

  it('keeps the committed offsets and remains a consumer group after a restart', async () => {
    const fixture = new GroupFixture()
    const classicMemberId = await createClassicGroup(fixture)
    fixture.commit({ memberId: classicMemberId, generationId: 1, offset: 7 })
    await fixture.settle()
    expect(await sendHeartbeatAndGetError(fixture)).toBeNull()
    const restartedFixture = await fixture.restart()
    expect(getGroupType(restartedFixture)).toBe('consumer')
    expect(await restartedFixture.committedOffset()).toBe(7)
    expect(await rejoin(restartedFixture, classicMemberId)).toMatchObject({ errorCode: 0 })
  })

  it('remains a classic group if the migration policy, the protocol type, the group size or a custom assignor prevents the upgrade', async () => {
    for (const preventUpgrade of [
      (fixture: GroupFixture) => setMigrationPolicy(fixture, 'disabled'),
      (fixture: GroupFixture) => setMigrationPolicy(fixture, 'downgrade'),
      (fixture: GroupFixture) => {
        fixture.coordinatorSettings = {
          ...fixture.coordinatorSettings,
          consumer: { ...fixture.coordinatorSettings.consumer, maxSize: 0 },
        }
      },
    ]) {
      const fixture = new GroupFixture()
      await createClassicGroup(fixture)
      preventUpgrade(fixture)
      expect(await sendHeartbeatAndGetError(fixture)).toBe('GROUP_ID_NOT_FOUND')
      expect(getGroupType(fixture)).toBe('classic')
    }
    for (const assignment of [encodeOrdersAssignment(Buffer.from('mine')), Buffer.from([0])]) {
      const fixture = new GroupFixture()
      await createClassicGroup(fixture, assignment)
      expect(await sendHeartbeatAndGetError(fixture)).toBe('GROUP_ID_NOT_FOUND')
    }
    const connectFixture = new GroupFixture()
    connectFixture.join({
      protocolType: 'connect',
      protocols: [{ name: 'default', metadata: Buffer.alloc(0) }],
    })
    await connectFixture.advance(10_000)
    expect(await sendHeartbeatAndGetError(connectFixture)).toBe('GROUP_ID_NOT_FOUND')
  })

  it('becomes a consumer group if it is empty, regardless of the migration policy', async () => {
    const fixture = new GroupFixture()
    const classicMemberId = await createClassicGroup(fixture)
    fixture.leave([{ memberId: classicMemberId }])
    await fixture.settle()
    setMigrationPolicy(fixture, 'disabled')
    expect(await sendHeartbeatAndGetError(fixture)).toBeNull()
    expect(getGroupType(fixture)).toBe('consumer')
    expect(getGroupType(await fixture.restart())).toBe('consumer')
  })
})

describe('a consumer group, when classic members join', () => {
  async function createMixedGroup(): Promise<{
    readonly fixture: GroupFixture
    readonly classicMemberId: string
  }> {
    const fixture = new GroupFixture()
    fixture.consumerHeartbeat({ memberId: 'n' })
    await fixture.settle()
    const memberIdResponse = fixture.join({}, { requiresKnownMemberId: true })
    await fixture.settle()
    expect(responseErrorName(memberIdResponse.value)).toBe('MEMBER_ID_REQUIRED')
    const classicMemberId = memberIdResponse.value?.memberId ?? ''
    expect(await rejoin(fixture, classicMemberId)).toMatchObject({ errorCode: 0, generationId: 3 })
    return { fixture, classicMemberId }
  }

  it('validates the generation and protocol of a classic member, and reports the type of each member in ConsumerGroupDescribe', async () => {
    const { fixture, classicMemberId } = await createMixedGroup()
    expect(fixture.heartbeat(classicMemberId, 3)).toBe('NONE')
    expect(fixture.heartbeat(classicMemberId, 2)).toBe('ILLEGAL_GENERATION')
    expect(fixture.heartbeat('n', 3)).toBe('UNKNOWN_MEMBER_ID')
    const invalidSync = fixture.sync({ memberId: classicMemberId, generationId: 3, protocolName: 'sticky' })
    await fixture.settle()
    expect(invalidSync.error).toBe('INCONSISTENT_GROUP_PROTOCOL')
    const { members } = await fixture.coordinator.describeConsumerGroup('shop')
    expect(members?.map(({ memberType }) => memberType)).toEqual([1, 0])
  })

  it('rejects a classic member whose protocols or protocol type are incompatible with the group', async () => {
    const { fixture } = await createMixedGroup()
    const metadata = encodeSubscription(['orders'])
    for (const request of [
      { protocols: [{ name: 'sticky', metadata }] },
      { protocolType: 'connect' },
      { protocols: [{ name: 'range', metadata: Buffer.alloc(0) }] },
    ]) {
      const rejectedJoin = fixture.join({ memberId: 'k', ...request })
      await fixture.settle()
      expect(['INCONSISTENT_GROUP_PROTOCOL', 'INVALID_REQUEST']).toContain(
        responseErrorName(rejectedJoin.value),
      )
    }
  })

  it('removes a classic member that does not send SyncGroup or JoinGroup within the rebalance timeout', async () => {
    const { fixture, classicMemberId } = await createMixedGroup()
    await fixture.advance(9_000)
    fixture.heartbeat(classicMemberId, 3)
    await fixture.advance(1_500)
    expect(fixture.heartbeat(classicMemberId, 3)).toBe('NONE')
    for (let elapsedSeconds = 0; elapsedSeconds < 60; elapsedSeconds += 5) {
      fixture.consumerHeartbeat({ memberId: 'n', memberEpoch: 2 })
      fixture.heartbeat(classicMemberId, 3)
      await fixture.advance(5_000)
    }
    expect(fixture.heartbeat(classicMemberId, 3)).toBe('UNKNOWN_MEMBER_ID')
  })

  it('becomes a classic group and rebalances when the last consumer protocol member leaves', async () => {
    const { fixture, classicMemberId } = await createMixedGroup()
    fixture.consumerHeartbeat({ memberId: 'n', memberEpoch: -1 })
    await fixture.settle()
    expect(fixture.coordinator.listGroups()).toMatchObject([
      { groupType: 'classic', groupState: 'PreparingRebalance' },
    ])
    expect(await rejoin(fixture, classicMemberId)).toMatchObject({
      errorCode: 0,
      generationId: 4,
      leader: classicMemberId,
    })
    const restartedFixture = await fixture.restart()
    expect(getGroupType(restartedFixture)).toBe('classic')
    await expect(restartedFixture.coordinator.describeConsumerGroup('shop')).rejects.toMatchObject({
      errorName: 'GROUP_ID_NOT_FOUND',
      message: 'Group shop is not a consumer group.',
    })
  })

  it('becomes a classic group when the session of the last consumer protocol member expires', async () => {
    const { fixture, classicMemberId } = await createMixedGroup()
    for (let elapsedSeconds = 0; elapsedSeconds < 50; elapsedSeconds += 5) {
      fixture.sync({ memberId: classicMemberId, generationId: 3 })
      await fixture.settle()
      await fixture.advance(5_000)
    }
    expect(getGroupType(fixture)).toBe('classic')
  })

  it('remains a consumer group with classic members if the migration policy forbids the downgrade', async () => {
    const { fixture } = await createMixedGroup()
    setMigrationPolicy(fixture, 'upgrade')
    fixture.consumerHeartbeat({ memberId: 'n', memberEpoch: -1 })
    await fixture.settle()
    expect(getGroupType(fixture)).toBe('consumer')
  })

  it('allows a static member to switch protocols in both directions', async () => {
    const fixture = new GroupFixture()
    fixture.consumerHeartbeat({ memberId: 'n', instanceId: 'till-1' })
    await fixture.settle()
    const firstJoin = fixture.join({ groupInstanceId: 'till-1' })
    await fixture.settle()
    expect(firstJoin.value).toMatchObject({ errorCode: 0, generationId: 2 })
    expect(fixture.coordinator.listGroups()).toMatchObject([{ groupType: 'classic', groupState: 'Stable' }])
    const memberId = firstJoin.value?.memberId ?? ''
    const syncResponse = fixture.sync({ memberId, generationId: 2, groupInstanceId: 'till-1' })
    await fixture.settle()
    expect(
      decodeConsumerAssignment(Buffer.from(syncResponse.value?.assignment ?? [])).assignedPartitions,
    ).toEqual([ALL_ORDERS_PARTITIONS])
    const heartbeatResponse = fixture.consumerHeartbeat({ memberId: 'n2', instanceId: 'till-1' })
    await fixture.settle()
    expect(heartbeatResponse.value?.assignment?.topicPartitions).toEqual([
      { topicId: testTopicId('orders'), partitions: [0, 1, 2] },
    ])
    expect(fixture.heartbeat(memberId, 2, 'till-1')).toBe('FENCED_INSTANCE_ID')
  })

  it('removes members of both protocols when it receives a LeaveGroup request', async () => {
    const { fixture, classicMemberId } = await createMixedGroup()
    const leavingMembers = [classicMemberId, 'n', 'x'].map((memberId) => ({
      memberId,
      groupInstanceId: null,
    }))
    const outcomes = await fixture.coordinator.leaveGroup('shop', leavingMembers)
    expect(outcomes.map(responseErrorName)).toEqual(['NONE', 'NONE', 'UNKNOWN_MEMBER_ID'])
    expect(fixture.state()).toBe('Empty')
  })
})

describe('an empty consumer group', () => {
  it('becomes a classic group when a classic member joins, and keeps its committed offsets', async () => {
    const fixture = new GroupFixture()
    fixture.consumerHeartbeat({ memberId: 'n' })
    fixture.commit({ memberId: 'n', generationId: 2, supportsGroupErrorCodes: true, offset: 4 })
    fixture.consumerHeartbeat({ memberId: 'n', memberEpoch: -1 })
    await fixture.settle()
    expect(responseErrorName(await rejoin(fixture, 'k'))).toBe('UNKNOWN_MEMBER_ID')
    expect(getGroupType(fixture)).toBe('consumer')
    await createClassicGroup(fixture)
    expect(getGroupType(fixture)).toBe('classic')
    expect(await fixture.committedOffset()).toBe(4)
    const restartedFixture = await fixture.restart()
    expect(getGroupType(restartedFixture)).toBe('classic')
  })
})
