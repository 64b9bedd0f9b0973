import { describe, expect, it } from 'vitest'
import { encodeSubscription, GroupFixture, responseErrorName } from '../../testing/group-fixture.ts'

const NONEXISTENT_MEMBER_ID = 'app-00000000-0000-4000-8000-000000000000'

describe('joining', () => {
  it.each([{ protocols: [] }, { protocolType: '' }])(
    'rejects %j, and leaves an empty group',
    async (request) => {
      const fixture = new GroupFixture()
      const rejection = fixture.join(request)
      await fixture.settle()
      expect(responseErrorName(rejection.value)).toBe('INCONSISTENT_GROUP_PROTOCOL')
      expect(fixture.state()).toBe('Empty')
    },
  )

  it('puts two members into the first generation after the initial rebalance delay', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    await fixture.advance(1_000)
    const secondJoin = fixture.join()
    await fixture.advance(1_999)
    expect(firstJoin.value).toBeNull()
    await fixture.advance(3_001) // Another member has joined in the meantime, which extends the delay once.
    expect(firstJoin.value).toMatchObject({ errorCode: 0, generationId: 1, protocolName: 'range' })
    expect(firstJoin.value?.members).toHaveLength(2)
    expect(firstJoin.value?.leader).toBe(firstJoin.value?.memberId)
    expect(secondJoin.value).toMatchObject({
      generationId: 1,
      leader: firstJoin.value?.memberId,
      members: [],
    })
    expect(fixture.state()).toBe('CompletingRebalance')
  })

  it('does not extend the initial rebalance delay beyond the rebalance timeout', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join({ rebalanceTimeoutMs: 7_000 })
    for (let count = 0; count < 6; count += 1) {
      await fixture.advance(1_500)
      fixture.join({ rebalanceTimeoutMs: 7_000 })
    }
    expect(firstJoin.value?.generationId).toBe(1)
  })

  it('creates a member id by appending a UUID to the client id or the instance id', async () => {
    const fixture = new GroupFixture()
    const dynamicJoin = fixture.join({}, { requiresKnownMemberId: true })
    await fixture.settle()
    expect(responseErrorName(dynamicJoin.value)).toBe('MEMBER_ID_REQUIRED')
    expect(dynamicJoin.value?.memberId).toMatch(
      /^app-[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/,
    )
    const staticJoin = fixture.join({ groupInstanceId: 'till-1' }, { requiresKnownMemberId: true })
    await fixture.advance(10_000)
    expect(staticJoin.value).toMatchObject({ errorCode: 0 })
    expect(staticJoin.value?.memberId).toMatch(/^till-1-/)
  })

  it('accepts a member that rejoins with the member id from the MEMBER_ID_REQUIRED response', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join({}, { requiresKnownMemberId: true })
    await fixture.settle()
    const rejoin = fixture.join(
      { memberId: firstJoin.value?.memberId ?? '' },
      { requiresKnownMemberId: true },
    )
    await fixture.advance(3_000)
    expect(rejoin.value).toMatchObject({ errorCode: 0, memberId: firstJoin.value?.memberId, generationId: 1 })
  })

  it('removes a pending member id if no client joins with it before the session timeout, and deletes the empty group', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join({}, { requiresKnownMemberId: true })
    await fixture.advance(10_000)
    expect(fixture.coordinator.listGroups()).toEqual([])
    const lateJoin = fixture.join({ memberId: firstJoin.value?.memberId ?? '' })
    await fixture.settle()
    expect(responseErrorName(lateJoin.value)).toBe('UNKNOWN_MEMBER_ID')
  })

  it.each([
    ['a session timeout below the minimum', { sessionTimeoutMs: 5_999 }, 'INVALID_SESSION_TIMEOUT'],
    ['a session timeout above the maximum', { sessionTimeoutMs: 1_800_001 }, 'INVALID_SESSION_TIMEOUT'],
    ['an empty group id', { groupId: '' }, 'INVALID_GROUP_ID'],
    ['a group id that is too long', { groupId: 'g'.repeat(8_001) }, 'INVALID_GROUP_ID'],
    ['a group instance id that is too long', { groupInstanceId: 'i'.repeat(8_001) }, 'INVALID_REQUEST'],
    ['an unknown member id', { memberId: NONEXISTENT_MEMBER_ID }, 'UNKNOWN_MEMBER_ID'],
    [
      'too many protocols',
      {
        protocols: Array.from({ length: 101 }, (_, index) => ({
          name: `p${index}`,
          metadata: Buffer.alloc(0),
        })),
      },
      'INVALID_REQUEST',
    ],
    [
      'more metadata than allowed',
      { protocols: [{ name: 'range', metadata: Buffer.alloc(1024 * 1024 + 1) }] },
      'INVALID_REQUEST',
    ],
  ])('rejects %s and does not create a group', async (_what, request, errorName) => {
    const fixture = new GroupFixture()
    const rejection = fixture.join(request)
    await fixture.settle()
    expect(rejection.error ?? responseErrorName(rejection.value)).toBe(errorName)
    expect(fixture.coordinator.listGroups()).toEqual([])
  })

  it.each([
    ['another protocol type', { protocolType: 'connect' }],
    ['no protocol in common', { protocols: [{ name: 'sticky', metadata: Buffer.alloc(0) }] }],
  ])('rejects a member with %s', async (_what, request) => {
    const fixture = new GroupFixture()
    await fixture.createStableGroupOfTwo()
    const rejection = fixture.join(request)
    await fixture.settle()
    expect(responseErrorName(rejection.value)).toBe('INCONSISTENT_GROUP_PROTOCOL')
    expect(fixture.state()).toBe('Stable')
  })

  it('rejects new members when the group has reached `group.max.size`', async () => {
    const fixture = new GroupFixture({ coordinatorSettings: { maxSize: 2 } })
    await fixture.createStableGroupOfTwo()
    const thirdJoin = fixture.join()
    await fixture.settle()
    expect(responseErrorName(thirdJoin.value)).toBe('GROUP_MAX_SIZE_REACHED')
  })

  it('selects the most preferred protocol that all members support', async () => {
    const fixture = new GroupFixture()
    const createProtocols = (...names: string[]) =>
      names.map((name) => ({ name, metadata: Buffer.from(name) }))
    const firstJoin = fixture.join({ protocols: createProtocols('sticky', 'range', 'only-mine') })
    fixture.join({ protocols: createProtocols('range', 'sticky') })
    fixture.join({ protocols: createProtocols('range', 'sticky') })
    await fixture.advance(10_000)
    expect(firstJoin.value?.protocolName).toBe('range')
    expect(firstJoin.value?.members?.map(({ metadata }) => metadata.toString())).toEqual([
      'range',
      'range',
      'range',
    ])
  })

  it('returns the current generation for a retried JoinGroup request, and rebalances if the member’s subscription metadata has changed', async () => {
    const fixture = new GroupFixture()
    const { b, generation } = await fixture.createStableGroupOfTwo()
    const repeatedJoin = fixture.join({ memberId: b })
    await fixture.settle()
    expect(repeatedJoin.value).toMatchObject({ generationId: generation, memberId: b, members: [] })
    expect(fixture.state()).toBe('Stable')
    const changedJoin = fixture.join({
      memberId: b,
      protocols: [{ name: 'range', metadata: encodeSubscription(['clicks']) }],
    })
    await fixture.settle()
    expect(changedJoin.value).toBeNull()
    expect(fixture.state()).toBe('PreparingRebalance')
  })
})

describe('rebalancing', () => {
  it('returns REBALANCE_IN_PROGRESS in heartbeat responses and starts the next generation when all members have rejoined', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    const thirdJoin = fixture.join()
    await fixture.settle()
    expect(fixture.heartbeat(a, generation)).toBe('REBALANCE_IN_PROGRESS')
    expect(fixture.heartbeat(b, generation)).toBe('REBALANCE_IN_PROGRESS')
    const rejoins = [fixture.join({ memberId: a }), fixture.join({ memberId: b })]
    await fixture.settle()
    expect(thirdJoin.value).toMatchObject({ generationId: generation + 1, leader: a })
    expect(rejoins[0]?.value?.members).toHaveLength(3)
  })

  it('removes members that have not rejoined within the rebalance timeout', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    const rejoin = fixture.join({ memberId: a })
    for (let elapsedMs = 0; elapsedMs < 60_000; elapsedMs += 5_000) {
      expect(rejoin.value).toBeNull()
      fixture.heartbeat(b, generation)
      await fixture.advance(5_000)
    }
    expect(rejoin.value).toMatchObject({ generationId: generation + 1 })
    expect(rejoin.value?.members).toHaveLength(1)
    expect(fixture.heartbeat(b, generation + 1)).toBe('UNKNOWN_MEMBER_ID')
  })

  it('elects a new group leader when the current leader leaves', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    expect(fixture.leave([{ memberId: a }])).toEqual(['NONE'])
    const rejoin = fixture.join({ memberId: b })
    await fixture.settle()
    expect(rejoin.value).toMatchObject({ leader: b, memberId: b, generationId: generation + 1 })
  })

  it('removes a member whose session expires, and rebalances the other members', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    await fixture.advance(9_000)
    expect(fixture.heartbeat(a, generation)).toBe('NONE')
    await fixture.advance(1_000)
    expect(fixture.state()).toBe('PreparingRebalance')
    expect(fixture.heartbeat(b, generation)).toBe('UNKNOWN_MEMBER_ID')
    const rejoin = fixture.join({ memberId: a })
    await fixture.settle()
    expect(rejoin.value?.members).toHaveLength(1)
  })

  it('starts a new generation without members when the last member leaves', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    expect(fixture.leave([{ memberId: a }, { memberId: b }, { memberId: NONEXISTENT_MEMBER_ID }])).toEqual([
      'NONE',
      'NONE',
      'UNKNOWN_MEMBER_ID',
    ])
    expect(fixture.state()).toBe('Empty')
    expect(fixture.storedRecords().at(-1)).toMatchObject({
      value: { generation: generation + 1, members: [] },
    })
  })

  it('removes a new member whose JoinGroup request has been pending for five minutes', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    const thirdJoin = fixture.join({ rebalanceTimeoutMs: 1_800_000 })
    for (let elapsedMs = 0; elapsedMs < 300_000; elapsedMs += 5_000) {
      fixture.heartbeat(a, generation)
      fixture.heartbeat(b, generation)
      await fixture.advance(5_000)
    }
    expect(responseErrorName(thirdJoin.value)).toBe('UNKNOWN_MEMBER_ID')
  })

  it('removes a disconnected member when its session expires', async () => {
    const fixture = new GroupFixture()
    const { a, b, generation } = await fixture.createStableGroupOfTwo()
    const connection = new AbortController()
    fixture.join({}, { closed: connection.signal })
    await fixture.settle()
    connection.abort()
    const rejoins = [fixture.join({ memberId: a })]
    await fixture.advance(5_000)
    fixture.heartbeat(b, generation)
    await fixture.advance(5_000)
    rejoins.push(fixture.join({ memberId: b }))
    await fixture.settle()
    expect(rejoins[0]?.value?.members).toHaveLength(2)
  })
})

describe('syncing', () => {
  it('delays the SyncGroup responses of the followers until the group leader has sent the assignment', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    const secondJoin = fixture.join()
    await fixture.advance(10_000)
    const leader = firstJoin.value?.memberId ?? ''
    const follower = secondJoin.value?.memberId ?? ''
    const followerSync = fixture.sync({ memberId: follower, generationId: 1 })
    await fixture.settle()
    expect(followerSync.value).toBeNull()
    const leaderSync = fixture.sync({
      memberId: leader,
      generationId: 1,
      assignments: [{ memberId: follower, assignment: Buffer.from('all') }],
    })
    await fixture.settle()
    expect(followerSync.value?.assignment).toEqual(Buffer.from('all'))
    expect(leaderSync.value?.assignment).toHaveLength(0)
    expect(fixture.state()).toBe('Stable')
    const lateSync = fixture.sync({
      memberId: follower,
      generationId: 1,
      protocolType: 'consumer',
      protocolName: 'range',
    })
    await fixture.settle()
    expect(lateSync.value?.assignment).toEqual(Buffer.from('all'))
  })

  it('fails pending SyncGroup requests with REBALANCE_IN_PROGRESS when another member joins', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    const secondJoin = fixture.join()
    await fixture.advance(10_000)
    const pendingSync = fixture.sync({ memberId: secondJoin.value?.memberId ?? '', generationId: 1 })
    fixture.join()
    await fixture.settle()
    expect(responseErrorName(pendingSync.value)).toBe('REBALANCE_IN_PROGRESS')
    const lateSync = fixture.sync({ memberId: firstJoin.value?.memberId ?? '', generationId: 1 })
    await fixture.settle()
    expect(lateSync.error).toBe('REBALANCE_IN_PROGRESS')
  })

  it('removes members that do not send SyncGroup within the rebalance timeout', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join({ rebalanceTimeoutMs: 20_000 })
    const secondJoin = fixture.join({ rebalanceTimeoutMs: 20_000 })
    await fixture.advance(10_000)
    const [a, b] = [firstJoin.value?.memberId ?? '', secondJoin.value?.memberId ?? '']
    fixture.sync({ memberId: a, generationId: 1 })
    for (let elapsedMs = 0; elapsedMs < 20_000; elapsedMs += 5_000) {
      await fixture.advance(5_000)
      fixture.heartbeat(b, 1)
      fixture.heartbeat(a, 1)
    }
    expect(fixture.heartbeat(b, 1)).toBe('UNKNOWN_MEMBER_ID')
  })

  it.each([
    ['an unknown member', { memberId: NONEXISTENT_MEMBER_ID, generationId: 1 }, 'UNKNOWN_MEMBER_ID'],
    ['an old generation', { generationId: 0 }, 'ILLEGAL_GENERATION'],
    ['another protocol', { generationId: 1, protocolName: 'sticky' }, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['another protocol type', { generationId: 1, protocolType: 'connect' }, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['an unknown group', { groupId: 'other', generationId: 1 }, 'UNKNOWN_MEMBER_ID'],
    ['an empty group id', { groupId: '', generationId: 1 }, 'INVALID_GROUP_ID'],
    ['an unknown group instance id', { generationId: 1, groupInstanceId: 'till-9' }, 'UNKNOWN_MEMBER_ID'],
  ])('rejects %s', async (_what, request, errorName) => {
    const fixture = new GroupFixture()
    const { a } = await fixture.createStableGroupOfTwo()
    const rejection = fixture.sync({ memberId: a, ...request })
    await fixture.settle()
    expect(rejection.error).toBe(errorName)
  })

  it('rebalances again when the assignment cannot be stored', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    await fixture.advance(3_000)
    const rejection = fixture.sync({
      memberId: firstJoin.value?.memberId ?? '',
      generationId: 1,
      assignments: [
        { memberId: firstJoin.value?.memberId ?? '', assignment: Buffer.alloc(17 * 1024 * 1024) },
      ],
    })
    await fixture.settle()
    expect(responseErrorName(rejection.value)).toBe('UNKNOWN_SERVER_ERROR')
    expect(fixture.state()).toBe('PreparingRebalance')
  })
})

describe('heartbeats', () => {
  it('are accepted while members wait for the assignment', async () => {
    const fixture = new GroupFixture()
    const firstJoin = fixture.join()
    await fixture.advance(3_000)
    expect(fixture.heartbeat(firstJoin.value?.memberId ?? '', 1)).toBe('NONE')
  })

  it('are rejected for unknown members, groups and generations', async () => {
    const fixture = new GroupFixture()
    expect(fixture.heartbeat(NONEXISTENT_MEMBER_ID, 1)).toBe('UNKNOWN_MEMBER_ID')
    const { a, generation } = await fixture.createStableGroupOfTwo()
    expect(fixture.heartbeat(NONEXISTENT_MEMBER_ID, generation)).toBe('UNKNOWN_MEMBER_ID')
    expect(fixture.heartbeat(a, generation + 1)).toBe('ILLEGAL_GENERATION')
  })
})

describe('size limits', () => {
  it('reject a new member if the total size of the member metadata would exceed the limit', async () => {
    const fixture = new GroupFixture()
    const largeProtocols = [{ name: 'range', metadata: Buffer.alloc(1024 * 1024) }]
    for (let count = 0; count < 16; count += 1) fixture.join({ protocols: largeProtocols })
    const rejectedJoin = fixture.join({ protocols: largeProtocols })
    await fixture.settle()
    expect(responseErrorName(rejectedJoin.value)).toBe('GROUP_MAX_SIZE_REACHED')
  })
})

describe('stopping', () => {
  it('cancels all timers and fails pending requests with NOT_COORDINATOR', async () => {
    const fixture = new GroupFixture()
    await fixture.createStableGroupOfTwo()
    const pendingJoin = fixture.join()
    const memberIdResponse = fixture.join({ groupId: 'other' }, { requiresKnownMemberId: true })
    await fixture.settle()
    expect(memberIdResponse.value).not.toBeNull()
    await fixture.stop()
    await fixture.settle()
    expect(responseErrorName(pendingJoin.value)).toBe('NOT_COORDINATOR')
    expect(fixture.clock.pendingCount).toBe(0)
  })
})

describe('offsets in an open transaction', () => {
  const commitInTransaction = async (fixture: GroupFixture, producerId: number, offset: number) => {
    const request = {
      groupId: 'shop',
      memberId: '',
      groupInstanceId: null,
      generationId: -1,
      retentionTimeMs: -1,
      isTransactional: true,
      supportsGroupErrorCodes: true,
    }
    const offsets = [{ topic: 'orders', partition: 0, offset, leaderEpoch: -1, metadata: '' }]
    await fixture.coordinator.commitInTransaction(request, { producerId, producerEpoch: 0 }, offsets)
  }

  it('create their group, and do not overwrite an offset that was committed later', async () => {
    const fixture = new GroupFixture()
    await commitInTransaction(fixture, 1, 5)
    expect(fixture.state()).toBe('Empty')
    fixture.commit({ offset: 9 })
    await commitInTransaction(fixture, 2, 12)
    fixture.coordinator.endTransaction(0, 1, true)
    expect(await fixture.committedOffset()).toBe(9)
    fixture.coordinator.endTransaction(0, 2, true)
    expect(await fixture.committedOffset()).toBe(12)
  })

  it('are deleted with their group', async () => {
    const fixture = new GroupFixture()
    await commitInTransaction(fixture, 1, 5)
    await fixture.coordinator.deleteGroup('shop')
    fixture.coordinator.endTransaction(0, 1, true)
    expect(await fixture.committedOffset()).toBe(-1)
  })
})
