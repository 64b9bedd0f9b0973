import { describe, expect, it } from 'vitest'
import { DAY_MS } from '../../base/units.ts'
import type { Int64 } from '../../protocol/values/int64.ts'
import { GroupFixture, responseErrorName } from '../../testing/group-fixture.ts'
import { OFFSETS_TOPIC } from './offsets-topic.ts'

describe('committed offsets', () => {
  it('can be committed with metadata by a client that is not a member', async () => {
    const fixture = new GroupFixture()
    const response = fixture.commit({ partition: 1, offset: 42, metadata: 'here' })
    await fixture.settle()
    expect(response.value).toEqual(['NONE'])
    expect(await fixture.coordinator.fetchOffsets('shop', null)).toEqual([
      {
        name: 'orders',
        partitions: [
          { partitionIndex: 1, committedOffset: 42, committedLeaderEpoch: 0, metadata: 'here', errorCode: 0 },
        ],
      },
    ])
    expect(await fixture.committedOffset(2)).toBe(-1)
    expect(fixture.coordinator.listGroups()).toEqual([
      { groupId: 'shop', groupType: 'classic', protocolType: '', groupState: 'Empty' },
    ])
  })

  it('are rejected per partition if the commit metadata exceeds `offset.metadata.max.bytes`', async () => {
    const fixture = new GroupFixture()
    const validCommit = fixture.commit({ metadata: 'x'.repeat(4_096) })
    const invalidCommit = fixture.commit({ partition: 1, metadata: 'x'.repeat(4_097) })
    await fixture.settle()
    expect([validCommit.value, invalidCommit.value]).toEqual([['NONE'], ['OFFSET_METADATA_TOO_LARGE']])
    expect(await fixture.committedOffset(1)).toBe(-1)
  })

  it('are only accepted from members of the current generation', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    const commits = [
      fixture.commit({ memberId: a, generationId: generation }),
      fixture.commit({ memberId: a, generationId: generation - 1 }),
      fixture.commit({ memberId: 'unknown', generationId: generation }),
      fixture.commit({}),
      fixture.commit({ memberId: a, generationId: generation, groupInstanceId: 'till-1' }),
    ]
    await fixture.settle()
    expect(commits.map(({ value, error }) => error ?? value?.[0])).toEqual([
      'NONE',
      'ILLEGAL_GENERATION',
      'UNKNOWN_MEMBER_ID',
      'UNKNOWN_MEMBER_ID',
      'UNKNOWN_MEMBER_ID',
    ])
    fixture.join({ memberId: a })
    const commitWhilePreparing = fixture.commit({ memberId: b, generationId: generation, offset: 7 })
    await fixture.settle()
    expect(commitWhilePreparing.value).toEqual(['NONE'])
    fixture.join({ memberId: b })
    await fixture.settle()
    const commitWhileCompleting = fixture.commit({ memberId: b, generationId: generation + 1 })
    await fixture.settle()
    expect(commitWhileCompleting.error).toBe('REBALANCE_IN_PROGRESS')
  })

  it('are rejected with a version-specific error if the commit has a generation but the group does not exist', async () => {
    const fixture = new GroupFixture()
    const oldClientCommit = fixture.commit({ generationId: 3, memberId: 'a' })
    const newClientCommit = fixture.commit({ generationId: 3, memberId: 'a', supportsGroupErrorCodes: true })
    await fixture.settle()
    expect([oldClientCommit.error, newClientCommit.error]).toEqual([
      'ILLEGAL_GENERATION',
      'GROUP_ID_NOT_FOUND',
    ])
  })

  it('renew the session of the member that commits them', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    for (let count = 0; count < 4; count += 1) {
      await fixture.advance(6_000)
      fixture.commit({ memberId: a, generationId: generation })
      fixture.heartbeat(b, generation)
    }
    expect(fixture.heartbeat(a, generation)).toBe('NONE')
  })

  it('expire when the group has been empty for the retention time', async () => {
    const offsetsRetentionMs = 3_600_000
    const fixture = new GroupFixture({ coordinatorSettings: { offsetsRetentionMs } })
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation, offset: 5 })
    await fixture.settle()
    fixture.leave([{ memberId: a }, { memberId: b }])
    await fixture.advance(offsetsRetentionMs - 1_000)
    expect(await fixture.committedOffset()).toBe(5)
    await fixture.advance(601_000)
    expect(await fixture.committedOffset()).toBe(-1)
    expect(fixture.coordinator.listGroups()).toEqual([])
    expect(fixture.storedRecords().at(-1)).toEqual({ type: 'group', group: 'shop', value: null })
  })

  it('of a group with members expire only for topics that the group does not subscribe to', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation, offset: 5 })
    fixture.commit({ memberId: a, generationId: generation, offset: 6, topic: 'clicks' })
    for (let elapsedMs = 0; elapsedMs < 7 * DAY_MS + 600_000; elapsedMs += 1_800_000) {
      // Send heartbeats, so that the sessions of the members do not expire.
      for (let step = 0; step < 300; step += 1) {
        fixture.heartbeat(a, generation)
        fixture.heartbeat(b, generation)
        fixture.clock.advance(6_000)
      }
      await fixture.settle()
    }
    expect(await fixture.committedOffset()).toBe(5)
    expect(await fixture.committedOffset(0, 'clicks')).toBe(-1)
  })

  it('expire after the retention time that the OffsetCommit request specifies, even after a restart', async () => {
    const fixture = new GroupFixture()
    fixture.commit({ retentionTimeMs: 3_600_000, offset: 9 })
    await fixture.settle()
    const restartedFixture = await fixture.restart()
    await restartedFixture.advance(3_000_000)
    expect(await restartedFixture.committedOffset()).toBe(9)
    await restartedFixture.advance(1_200_000)
    expect(await restartedFixture.committedOffset()).toBe(-1)
  })

  it.each([Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER])(
    'accept any retention time (%i)',
    async (retentionTimeMs) => {
      const fixture = new GroupFixture()
      const response = fixture.commit({ retentionTimeMs })
      await fixture.settle()
      expect(response.value).toEqual(['NONE'])
      await fixture.advance(600_000)
      expect(await fixture.committedOffset()).toBe(retentionTimeMs > 0 ? 1 : -1)
    },
  )

  it('are removed if their topic is deleted, even if a topic with the same name is created immediately', async () => {
    const fixture = new GroupFixture()
    fixture.commit({ offset: 5 })
    fixture.commit({ offset: 6, topic: 'clicks' })
    await fixture.advance(1_000)
    fixture.removeTopic('orders')
    await fixture.advance(1_000)
    fixture.putTopic('orders', 3)
    expect(await fixture.committedOffset()).toBe(-1)
    fixture.putTopic('clicks', 2, 'B')
    expect(await fixture.committedOffset(0, 'clicks')).toBe(-1)
  })

  it('are kept after a restart if their topic is not in the metadata image yet', async () => {
    const fixture = new GroupFixture()
    fixture.commit({ offset: 5 })
    await fixture.settle()
    await fixture.stop()
    const newFixture = new GroupFixture({ disk: fixture.disk, clock: fixture.clock })
    newFixture.removeTopic('orders')
    await newFixture.advance(60_000)
    newFixture.putTopic('orders', 3)
    expect(await newFixture.committedOffset()).toBe(5)
  })
})

describe('a group coordinator', () => {
  it('deletes an empty group and refuses to delete a group with members', async () => {
    const fixture = new GroupFixture()
    await expect(fixture.coordinator.deleteGroup('shop')).rejects.toMatchObject({
      errorName: 'GROUP_ID_NOT_FOUND',
    })
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation })
    await fixture.settle()
    await expect(fixture.coordinator.deleteGroup('shop')).rejects.toMatchObject({
      errorName: 'NON_EMPTY_GROUP',
    })
    fixture.leave([{ memberId: a }, { memberId: b }])
    await fixture.coordinator.deleteGroup('shop')
    expect(fixture.coordinator.describeGroup('shop')).toBeNull()
    expect(await fixture.committedOffset()).toBe(-1)
    const restartedFixture = await fixture.restart()
    expect(restartedFixture.coordinator.listGroups()).toEqual([])
  })

  it('rejects deleting committed offsets of subscribed topics', async () => {
    const fixture = new GroupFixture()
    const { a, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation, offset: 5 })
    fixture.commit({ memberId: a, generationId: generation, offset: 6, topic: 'clicks' })
    await fixture.settle()
    const outcomes = await fixture.coordinator.deleteOffsets('shop', [
      { topic: 'orders', partition: 0 },
      { topic: 'clicks', partition: 0 },
      { topic: 'clicks', partition: 1 },
    ])
    expect(outcomes).toEqual(['GROUP_SUBSCRIBED_TO_TOPIC', 'NONE', 'NONE'])
    expect([await fixture.committedOffset(), await fixture.committedOffset(0, 'clicks')]).toEqual([5, -1])
    await expect(fixture.coordinator.deleteOffsets('other', [])).rejects.toMatchObject({
      errorName: 'GROUP_ID_NOT_FOUND',
    })
  })

  it('deletes an empty group at the next retention check after its last committed offset was deleted', async () => {
    const fixture = new GroupFixture()
    fixture.commit({ offset: 5 })
    await fixture.settle()
    await fixture.coordinator.deleteOffsets('shop', [{ topic: 'orders', partition: 0 }])
    expect(fixture.state()).toBe('Empty')
    const restartedFixture = await fixture.restart()
    expect(restartedFixture.state()).toBe('Empty')
    await restartedFixture.advance(600_000)
    expect(restartedFixture.coordinator.listGroups()).toEqual([])
    const twiceRestartedFixture = await restartedFixture.restart()
    expect(twiceRestartedFixture.coordinator.listGroups()).toEqual([])
  })

  it('deletes an empty group at the next retention check after the only topic for which it has committed offsets was deleted', async () => {
    const fixture = new GroupFixture()
    fixture.commit({ offset: 5 })
    await fixture.advance(1_000)
    fixture.removeTopic('orders')
    await fixture.advance(60_000)
    expect([await fixture.committedOffset(), fixture.state()]).toEqual([-1, 'Empty'])
    await fixture.advance(600_000)
    expect(fixture.coordinator.listGroups()).toEqual([])
  })

  it('does not restore a deleted consumer group after a restart', async () => {
    const fixture = new GroupFixture()
    const joinResponse = fixture.consumerHeartbeat({ memberId: 'm' })
    await fixture.settle()
    fixture.commit({ memberId: 'm', generationId: joinResponse.value?.memberEpoch ?? 0, offset: 5 })
    await fixture.settle()
    fixture.consumerHeartbeat({ memberId: 'm', memberEpoch: -1 })
    await fixture.settle()
    await fixture.coordinator.deleteGroup('shop')
    expect(fixture.coordinator.listGroups()).toEqual([])
    expect((await fixture.restart()).coordinator.listGroups()).toEqual([])
  })

  it('rejects deleting committed offsets if the subscriptions of the members are unknown', async () => {
    const fixture = new GroupFixture()
    fixture.join({ protocolType: 'connect', protocols: [{ name: 'default', metadata: Buffer.from('x') }] })
    await fixture.advance(3_000)
    await expect(fixture.coordinator.deleteOffsets('shop', [])).rejects.toMatchObject({
      errorName: 'NON_EMPTY_GROUP',
    })
  })
})

describe('a restarted group coordinator', () => {
  it('restores groups, members, assignments and committed offsets', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    fixture.commit({ memberId: a, generationId: generation, offset: 5, metadata: 'm' })
    fixture.commit({ groupId: 'simple', offset: 8 })
    await fixture.settle()
    const previousState = {
      group: fixture.coordinator.describeGroup('shop'),
      groups: fixture.coordinator.listGroups(),
      offsets: await fixture.coordinator.fetchOffsets('shop', null),
    }
    const restartedFixture = await fixture.restart()
    expect({
      group: restartedFixture.coordinator.describeGroup('shop'),
      groups: restartedFixture.coordinator.listGroups(),
      offsets: await restartedFixture.coordinator.fetchOffsets('shop', null),
    }).toEqual(previousState)
    expect(restartedFixture.heartbeat(a, generation)).toBe('NONE')
    expect(restartedFixture.heartbeat(b, generation)).toBe('NONE')
    await restartedFixture.advance(10_000)
    expect(restartedFixture.state()).toBe('Empty')
  })

  it('keeps the assignment of a static member that rejoins after a restart', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join({ groupInstanceId: 'till-1' })
    await fixture.advance(3_000)
    const memberId = firstJoin.value?.memberId ?? ''
    const assignments = [{ memberId, assignment: Buffer.from('p0') }]
    fixture.sync({ memberId, generationId: 1, groupInstanceId: 'till-1', assignments })
    await fixture.settle()
    const restartedFixture = await fixture.restart()
    const rejoinResponse = restartedFixture.join({ groupInstanceId: 'till-1' })
    await restartedFixture.settle()
    expect(rejoinResponse.value).toMatchObject({ generationId: 1, skipAssignment: true })
    const twiceRestartedFixture = await restartedFixture.restart()
    expect(twiceRestartedFixture.coordinator.describeGroup('shop')?.members).toMatchObject([
      {
        memberId: rejoinResponse.value?.memberId,
        groupInstanceId: 'till-1',
        memberAssignment: Buffer.from('p0'),
      },
    ])
  })

  it('returns COORDINATOR_LOAD_IN_PROGRESS until the log is replayed', async () => {
    const fixture = new GroupFixture()
    for (let partition = 0; partition < 3; partition += 1) fixture.commit({ partition, offset: partition })
    await fixture.settle()
    await fixture.stop()
    const newFixture = new GroupFixture({ disk: fixture.disk, clock: fixture.clock })
    expect(newFixture.heartbeat('a', 1)).toBe('COORDINATOR_LOAD_IN_PROGRESS')
    expect(() => newFixture.coordinator.listGroups()).toThrow(
      expect.objectContaining({ errorName: 'COORDINATOR_LOAD_IN_PROGRESS' }),
    )
    const rejection = newFixture.commit({})
    await newFixture.settle()
    expect(rejection.error).toBe('COORDINATOR_LOAD_IN_PROGRESS')
    await newFixture.advance(0)
    expect(await newFixture.committedOffset(2)).toBe(2)
  })
})

describe('a leader change of the offsets partition', () => {
  it('makes the old leader fail pending and new requests with NOT_COORDINATOR', async () => {
    const fixture = new GroupFixture()
    const { a, generation } = await fixture.createStableGroupOfTwo()
    const pendingJoin = fixture.join()
    await fixture.settle()
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    await fixture.settle()
    expect(responseErrorName(pendingJoin.value)).toBe('NOT_COORDINATOR')
    expect(fixture.heartbeat(a, generation)).toBe('NOT_COORDINATOR')
    expect(fixture.coordinator.listGroups()).toEqual([])
    fixture.moveCoordinator({ leaderEpoch: 2, partitionEpoch: 2 })
    await fixture.advance(0)
    expect(fixture.heartbeat(a, generation)).toBe('NONE')
  })

  it('does not affect members if this broker remains the leader in a new leader epoch', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    await fixture.settle()
    fixture.moveCoordinator({ leaderEpoch: 1, partitionEpoch: 1 })
    await fixture.advance(3_000)
    expect(firstJoin.value).toMatchObject({ errorCode: 0, generationId: 1 })
  })

  it('causes NOT_COORDINATOR errors on a broker that no longer hosts the offsets partition', async () => {
    const fixture = new GroupFixture()
    fixture.removeTopic(OFFSETS_TOPIC)
    const rejection = fixture.join()
    await fixture.settle()
    expect(rejection.error).toBe('NOT_COORDINATOR')
  })
})

describe('a replicated offsets partition', () => {
  it('completes offset commits and offset fetches only after the high watermark has advanced', async () => {
    const fixture = new GroupFixture({ inSyncReplicas: [1, 2] })
    const response = fixture.commit({ offset: 5 })
    let fetchedOffset: Int64 | null = null
    void fixture.committedOffset().then((value) => (fetchedOffset = value))
    await fixture.advance(1_000)
    expect([response.value, fetchedOffset]).toEqual([null, null])
    fixture.moveCoordinator({ inSyncReplicas: [1], partitionEpoch: 1 })
    // Without the follower in the ISR, the next append advances the high watermark.
    fixture.commit({ offset: 6 })
    await fixture.settle()
    expect([response.value, fetchedOffset]).toEqual([['NONE'], 5])
  })

  it('fails a pending offset commit with COORDINATOR_NOT_AVAILABLE after a timeout, and with NOT_COORDINATOR when another broker becomes the leader', async () => {
    const fixture = new GroupFixture({ inSyncReplicas: [1, 2] })
    const pendingCommit = fixture.commit({ offset: 5 })
    await fixture.advance(5_000)
    expect(pendingCommit.error).toBe('COORDINATOR_NOT_AVAILABLE')
    const rejectedCommit = fixture.commit({ offset: 6 })
    await fixture.settle()
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    await fixture.settle()
    expect(rejectedCommit.error).toBe('NOT_COORDINATOR')
  })

  it('rejects an offset commit and stores nothing when the disk is full', async () => {
    const fixture = new GroupFixture()
    fixture.disk.freeBytes = 0
    const rejection = fixture.commit({ offset: 5 })
    await fixture.settle()
    expect(rejection.error).toBe('NOT_COORDINATOR')
    fixture.disk.freeBytes = Number.POSITIVE_INFINITY
    expect(await fixture.committedOffset()).toBe(-1)
  })
})
