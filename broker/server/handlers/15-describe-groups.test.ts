import { describe, expect, it } from 'vitest'
import { describeGroups } from '../../protocol/generated/describe-groups.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { describeGroupsHandler } from './15-describe-groups.ts'

const AUTHORIZED_OPERATIONS_OMITTED = -2_147_483_648

function sendDescribeGroups(fixture: GroupFixture, version: number, includeAuthorizedOperations = false) {
  const request = { groups: ['shop', 'other'], includeAuthorizedOperations }
  return fixture.call(describeGroupsHandler, describeGroups, { version, request })
}

describe('DescribeGroups', () => {
  it.each([0, 1, 2, 3, 4, 5, 6])(
    'describes a group and reports an unknown group as `Dead` in v%i (v6 and later add GROUP_ID_NOT_FOUND)',
    async (version) => {
      const fixture = new GroupFixture()
      const { a, b } = await fixture.createStableGroupOfTwo()
      const { groups } = await sendDescribeGroups(fixture, version)
      expect(groups[0]).toMatchObject({
        errorCode: 0,
        groupState: 'Stable',
        protocolType: 'consumer',
        protocolData: 'range',
        authorizedOperations: AUTHORIZED_OPERATIONS_OMITTED,
        members: [
          { memberId: a, clientId: 'app', clientHost: '/10.0.0.1', memberAssignment: Buffer.from('p0') },
          { memberId: b, memberAssignment: Buffer.from('p1') },
        ],
      })
      expect(groups[1]).toMatchObject({ groupId: 'other', groupState: 'Dead', members: [] })
      expect(errorNameOf(groups[1]?.errorCode ?? 0)).toBe(version < 6 ? 'NONE' : 'GROUP_ID_NOT_FOUND')
      expect(groups[1]?.errorMessage).toBe(version < 6 ? null : 'Group other not found.')
    },
  )

  it('omits the metadata of members during a rebalance, and returns the authorized operations on request', async () => {
    const fixture = new GroupFixture()
    await fixture.createStableGroupOfTwo()
    fixture.join()
    await fixture.settle()
    const { groups } = await sendDescribeGroups(fixture, 6, true)
    expect(groups[0]).toMatchObject({
      groupState: 'PreparingRebalance',
      protocolData: '',
      authorizedOperations: 3_400,
    })
    expect(groups[0]?.members.every(({ memberMetadata }) => memberMetadata.length === 0)).toBe(true)
  })

  it('returns an error for a group that another broker coordinates', async () => {
    const fixture = new GroupFixture()
    fixture.moveCoordinator({ leaderId: 2, leaderEpoch: 1, partitionEpoch: 1 })
    const { groups } = await sendDescribeGroups(fixture, 6)
    expect(groups.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
      'NOT_COORDINATOR',
      'NOT_COORDINATOR',
    ])
  })
})
