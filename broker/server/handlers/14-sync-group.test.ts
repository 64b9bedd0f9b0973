import { describe, expect, it } from 'vitest'
import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { syncGroupHandler } from './14-sync-group.ts'

describe('SyncGroup', () => {
  it.each([0, 1, 2, 3, 4, 5])(
    'returns the assignment and rejects an old generation in v%i',
    async (version) => {
      const fixture = new GroupFixture()
      const { b, generation } = await fixture.createStableGroupOfTwo()
      const sync = (generationId: number, protocolName: string | null = 'range') =>
        fixture.call(syncGroupHandler, syncGroup, {
          version,
          request: {
            groupId: 'shop',
            generationId,
            memberId: b,
            assignments: [],
            protocolType: 'consumer',
            protocolName,
          },
        })
      const response = await sync(generation)
      expect(response.assignment.toString()).toBe('p1')
      expect(response.protocolName).toBe(version < 5 ? null : 'range')
      expect(errorNameOf((await sync(generation, null)).errorCode)).toBe(
        version < 5 ? 'NONE' : 'INCONSISTENT_GROUP_PROTOCOL',
      )
      const oldGenerationResponse = await sync(generation - 1)
      expect([errorNameOf(oldGenerationResponse.errorCode), oldGenerationResponse.assignment.length]).toEqual(
        ['ILLEGAL_GENERATION', 0],
      )
    },
  )
})
