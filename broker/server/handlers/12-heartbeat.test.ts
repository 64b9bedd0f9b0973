import { describe, expect, it } from 'vitest'
import { heartbeat } from '../../protocol/generated/heartbeat.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { heartbeatHandler } from './12-heartbeat.ts'

describe('Heartbeat', () => {
  it.each([0, 1, 2, 3, 4])(
    'accepts a heartbeat from a member and rejects an unknown member in v%i',
    async (version) => {
      const fixture = new GroupFixture()
      const { a, generation } = await fixture.createStableGroupOfTwo()
      const sendHeartbeat = async (memberId: string) => {
        const request = { groupId: 'shop', generationId: generation, memberId }
        return errorNameOf((await fixture.call(heartbeatHandler, heartbeat, { version, request })).errorCode)
      }
      expect([await sendHeartbeat(a), await sendHeartbeat('stranger')]).toEqual(['NONE', 'UNKNOWN_MEMBER_ID'])
    },
  )

  it('succeeds while the coordinator loads its groups', async () => {
    const fixture = new GroupFixture()
    const { a, generation } = await fixture.createStableGroupOfTwo()
    await fixture.stop()
    const restarted = new GroupFixture({ disk: fixture.disk, clock: fixture.clock })
    expect(restarted.heartbeat(a, generation)).toBe('COORDINATOR_LOAD_IN_PROGRESS')
    const request = { groupId: 'shop', generationId: generation, memberId: a }
    expect(await restarted.call(heartbeatHandler, heartbeat, { version: 4, request })).toMatchObject({
      errorCode: 0,
    })
  })
})
