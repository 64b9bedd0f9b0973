import { describe, expect, it } from 'vitest'
import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { leaveGroupHandler } from './13-leave-group.ts'

describe('LeaveGroup', () => {
  it.each([0, 1, 2])('removes one member in v%i', async (version) => {
    const fixture = new GroupFixture()
    const { a } = await fixture.createStableGroupOfTwo()
    const leave = async () => {
      const call = { version, request: { groupId: 'shop', memberId: a } }
      return errorNameOf((await fixture.call(leaveGroupHandler, leaveGroup, call)).errorCode)
    }
    expect([await leave(), await leave()]).toEqual(['NONE', 'UNKNOWN_MEMBER_ID'])
  })

  it.each([3, 4, 5])(
    'removes several members and returns a result for each member in v%i',
    async (version) => {
      const fixture = new GroupFixture()
      const { a, b } = await fixture.createStableGroupOfTwo()
      const members = [a, 'stranger', b].map((memberId) => ({ memberId }))
      const response = await fixture.call(leaveGroupHandler, leaveGroup, {
        version,
        request: { groupId: 'shop', members },
      })
      expect(response.errorCode).toBe(0)
      expect(response.members.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
        'NONE',
        'UNKNOWN_MEMBER_ID',
        'NONE',
      ])
      expect(fixture.state()).toBe('Empty')
    },
  )

  it('returns an error for a missing group and for a group that another broker coordinates', async () => {
    const fixture = new GroupFixture()
    const call = { version: 5, request: { groupId: 'shop', members: [{ memberId: 'a' }] } }
    const missingGroupResponse = await fixture.call(leaveGroupHandler, leaveGroup, call)
    expect(errorNameOf(missingGroupResponse.members[0]?.errorCode ?? 0)).toBe('UNKNOWN_MEMBER_ID')
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    const wrongCoordinatorResponse = await fixture.call(leaveGroupHandler, leaveGroup, call)
    expect([errorNameOf(wrongCoordinatorResponse.errorCode), wrongCoordinatorResponse.members]).toEqual([
      'NOT_COORDINATOR',
      [],
    ])
  })
})
