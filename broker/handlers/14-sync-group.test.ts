import { describe, expect, it } from 'vitest'
import { GroupFixture } from '../testing/group-fixture.ts'
import { syncGroup } from '../wire/generated/sync-group.ts'
import { errorNameOf } from '../wire/kafka-error.ts'
import { syncGroupHandler } from './14-sync-group.ts'

describe('SyncGroup', () => {
  it.each([0, 1, 2, 3, 4, 5])(
    'returns the assignment and rejects an old generation in v%i',
    async (version) => {
      const fixture = new GroupFixture()
      const { b, generation } = await fixture.createStableGroupOfTwo()
      const sync = (generationId: number) =>
        fixture.call(syncGroupHandler, syncGroup, {
          version,
          request: { groupId: 'shop', generationId, memberId: b, assignments: [] },
        })
      const response = await sync(generation)
      expect(response.assignment.toString()).toBe('p1')
      expect(response.protocolName).toBe(version < 5 ? null : 'range')
      const oldGenerationResponse = await sync(generation - 1)
      expect([errorNameOf(oldGenerationResponse.errorCode), oldGenerationResponse.assignment.length]).toEqual(
        ['ILLEGAL_GENERATION', 0],
      )
    },
  )
})
