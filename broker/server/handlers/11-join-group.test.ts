import { describe, expect, it } from 'vitest'
import { joinGroup } from '../../protocol/generated/join-group.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { encodeSubscription, GroupFixture, track } from '../../testing/group-fixture.ts'
import { joinGroupHandler } from './11-join-group.ts'

const VERSIONS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]

function createRequest(memberId = '') {
  return {
    groupId: 'shop',
    sessionTimeoutMs: 10_000,
    memberId,
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: encodeSubscription(['orders']) }],
  }
}

describe('JoinGroup', () => {
  it.each(VERSIONS)(
    'adds a member in v%i (v4 and later require a second join with the assigned member id)',
    async (version) => {
      const fixture = new GroupFixture()
      const firstJoin = track(
        fixture.call(joinGroupHandler, joinGroup, { version, request: createRequest() }),
      )
      await fixture.advance(version < 4 ? 3_000 : 0)
      if (version < 4) {
        expect(firstJoin.value).toMatchObject({ errorCode: 0, generationId: 1, protocolName: 'range' })
        return
      }
      expect(errorNameOf(firstJoin.value?.errorCode ?? 0)).toBe('MEMBER_ID_REQUIRED')
      expect(firstJoin.value?.protocolName).toBe(version < 7 ? '' : null)
      const memberId = firstJoin.value?.memberId ?? ''
      const secondJoin = track(
        fixture.call(joinGroupHandler, joinGroup, { version, request: createRequest(memberId) }),
      )
      await fixture.advance(3_000)
      expect(secondJoin.value).toMatchObject({ errorCode: 0, leader: memberId, memberId })
      expect(secondJoin.value?.protocolType).toBe(version < 7 ? null : 'consumer')
      expect(fixture.coordinator.describeGroup('shop')?.members[0]?.clientHost).toBe('/10.0.0.1')
    },
  )

  it.each(VERSIONS)('returns a top-level error for an invalid session timeout in v%i', async (version) => {
    const fixture = new GroupFixture()
    const call = { version, request: { ...createRequest('a'), sessionTimeoutMs: 1 } }
    const response = await fixture.call(joinGroupHandler, joinGroup, call)
    expect(errorNameOf(response.errorCode)).toBe('INVALID_SESSION_TIMEOUT')
    expect(response).toMatchObject({ generationId: -1, memberId: 'a', members: [] })
  })
})
