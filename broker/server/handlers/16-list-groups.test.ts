import { describe, expect, it } from 'vitest'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { listGroupsHandler } from './16-list-groups.ts'

async function fixtureWithTwoGroups(): Promise<GroupFixture> {
  const fixture = new GroupFixture()
  await fixture.createStableGroupOfTwo()
  fixture.commit({ groupId: 'simple' })
  await fixture.settle()
  return fixture
}

async function listGroupIds(fixture: GroupFixture, version: number, filters: object = {}): Promise<string[]> {
  const request = { statesFilter: [], typesFilter: [], ...filters }
  const { groups } = await fixture.call(listGroupsHandler, listGroups, { version, request })
  return groups.map(({ groupId }) => groupId)
}

describe('ListGroups', () => {
  it.each([0, 1, 2, 3, 4, 5])(
    'lists groups with members and groups that have only committed offsets in v%i',
    async (version) => {
      const fixture = await fixtureWithTwoGroups()
      const request = { statesFilter: [], typesFilter: [] }
      const { groups } = await fixture.call(listGroupsHandler, listGroups, { version, request })
      expect(groups).toEqual([
        {
          groupId: 'shop',
          protocolType: 'consumer',
          groupState: version < 4 ? '' : 'Stable',
          groupType: version < 5 ? '' : 'classic',
        },
        expect.objectContaining({ groupId: 'simple', protocolType: '' }),
      ])
    },
  )

  it('filters by state and by type, case-insensitively', async () => {
    const fixture = await fixtureWithTwoGroups()
    expect(await listGroupIds(fixture, 4, { statesFilter: ['stable'] })).toEqual(['shop'])
    expect(await listGroupIds(fixture, 5, { statesFilter: ['Empty', 'Dead'] })).toEqual(['simple'])
    expect(await listGroupIds(fixture, 5, { typesFilter: ['Classic'] })).toEqual(['shop', 'simple'])
    expect(await listGroupIds(fixture, 5, { typesFilter: ['consumer', 'share'] })).toEqual([])
  })

  it('returns an error while the coordinator loads groups', async () => {
    const fixture = await fixtureWithTwoGroups()
    await fixture.stop()
    const restartedFixture = new GroupFixture({ disk: fixture.disk, clock: fixture.clock })
    const request = { statesFilter: [], typesFilter: [] }
    const { errorCode, groups } = await restartedFixture.call(listGroupsHandler, listGroups, {
      version: 5,
      request,
    })
    expect([errorNameOf(errorCode), groups]).toEqual(['COORDINATOR_LOAD_IN_PROGRESS', []])
  })
})
