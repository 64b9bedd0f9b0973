import { describe, expect, it } from 'vitest'
import { GroupFixture, responseErrorName } from '../../../testing/group-fixture.ts'

describe('static members', () => {
  async function createStaticGroup(fixture: GroupFixture) {
    const firstJoin = fixture.join({ groupInstanceId: 'till-1' })
    const secondJoin = fixture.join({ groupInstanceId: 'till-2' })
    await fixture.advance(10_000)
    const [a, b] = [firstJoin.value?.memberId ?? '', secondJoin.value?.memberId ?? '']
    const assignments = [
      { memberId: a, assignment: Buffer.from('p0') },
      { memberId: b, assignment: Buffer.from('p1') },
    ]
    fixture.sync({ memberId: a, generationId: 1, groupInstanceId: 'till-1', assignments })
    fixture.sync({ memberId: b, generationId: 1, groupInstanceId: 'till-2' })
    await fixture.settle()
    return { a, b }
  }

  it('get a new member id without a rebalance when they rejoin, and their old member id is fenced', async () => {
    const fixture = new GroupFixture()
    const { a, b } = await createStaticGroup(fixture)
    const rejoin = fixture.join({ groupInstanceId: 'till-2' })
    await fixture.settle()
    expect(rejoin.value).toMatchObject({ errorCode: 0, generationId: 1, leader: a, members: [] })
    expect(rejoin.value?.memberId).not.toBe(b)
    expect(fixture.state()).toBe('Stable')
    expect(fixture.heartbeat(b, 1, 'till-2')).toBe('FENCED_INSTANCE_ID')
    expect(fixture.heartbeat(b, 1)).toBe('UNKNOWN_MEMBER_ID')
    const rejoinedMemberSync = fixture.sync({
      memberId: rejoin.value?.memberId ?? '',
      generationId: 1,
      groupInstanceId: 'till-2',
    })
    await fixture.settle()
    expect(rejoinedMemberSync.value?.assignment).toEqual(Buffer.from('p1'))
  })

  it('receive `skipAssignment` when they rejoin as the group leader with JoinGroup v9 or later', async () => {
    const fixture = new GroupFixture()
    await createStaticGroup(fixture)
    const rejoin = fixture.join({ groupInstanceId: 'till-1' })
    await fixture.settle()
    expect(rejoin.value).toMatchObject({ skipAssignment: true, leader: rejoin.value?.memberId })
    expect(rejoin.value?.members).toHaveLength(2)
  })

  it('receive their old member id as the leader id when they rejoin as the group leader with JoinGroup v8 or earlier', async () => {
    const fixture = new GroupFixture()
    const { a } = await createStaticGroup(fixture)
    const rejoin = fixture.join({ groupInstanceId: 'till-1' }, { canSkipAssignment: false })
    await fixture.settle()
    expect(rejoin.value).toMatchObject({ leader: a, members: [] })
    expect(rejoin.value?.memberId).not.toBe(a)
  })

  it('fence a pending JoinGroup request that has the same instance id', async () => {
    const fixture = new GroupFixture()
    const first = fixture.join({ groupInstanceId: 'till-1' })
    await fixture.settle()
    const second = fixture.join({ groupInstanceId: 'till-1' })
    await fixture.advance(10_000)
    expect(responseErrorName(first.value)).toBe('FENCED_INSTANCE_ID')
    expect(second.value).toMatchObject({ errorCode: 0 })
  })

  it('trigger a rebalance when they rejoin before the assignment is stored', async () => {
    const fixture = new GroupFixture()
    const first = fixture.join({ groupInstanceId: 'till-1' })
    const second = fixture.join({ groupInstanceId: 'till-2' })
    await fixture.advance(10_000)
    fixture.sync({ memberId: first.value?.memberId ?? '', generationId: 1 })
    fixture.join({ groupInstanceId: 'till-2' })
    await fixture.settle()
    expect(fixture.state()).toBe('PreparingRebalance')
    expect(fixture.heartbeat(second.value?.memberId ?? '', 1, 'till-2')).toBe('FENCED_INSTANCE_ID')
  })

  it('remain in the group if they do not rejoin during a rebalance', async () => {
    const fixture = new GroupFixture()
    const { a, b } = await createStaticGroup(fixture)
    const leaderJoin = fixture.join({ memberId: a, groupInstanceId: 'till-1' })
    await fixture.settle()
    // The second member sends heartbeats, but it does not rejoin before the rebalance timeout.
    for (let second = 0; second < 600 && leaderJoin.value === null; second += 1) {
      expect(fixture.heartbeat(b, 1, 'till-2')).toBe('REBALANCE_IN_PROGRESS')
      await fixture.advance(1_000)
    }
    expect(leaderJoin.value).toMatchObject({ errorCode: 0, generationId: 2 })
    expect(leaderJoin.value?.members?.map(({ memberId }) => memberId)).toEqual([a, b])
  })

  it('can be removed by a LeaveGroup request that contains only their instance id', async () => {
    const fixture = new GroupFixture()
    const { a, b } = await createStaticGroup(fixture)
    const rejoin = fixture.join({ memberId: a, groupInstanceId: 'till-1', rebalanceTimeoutMs: 7_000 })
    fixture.join({ memberId: b, groupInstanceId: 'till-2', rebalanceTimeoutMs: 7_000 })
    await fixture.settle()
    expect(rejoin.value?.generationId).toBe(2)
    expect(fixture.leave([{ memberId: '', groupInstanceId: 'till-2' }])).toEqual(['NONE'])
    expect(fixture.leave([{ memberId: '', groupInstanceId: 'till-2' }])).toEqual(['UNKNOWN_MEMBER_ID'])
    expect(fixture.leave([{ memberId: b, groupInstanceId: 'till-1' }])).toEqual(['FENCED_INSTANCE_ID'])
    expect(fixture.leave([{ memberId: '' }])).toEqual(['UNKNOWN_MEMBER_ID'])
  })
})
