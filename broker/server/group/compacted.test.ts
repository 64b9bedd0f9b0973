import { describe, expect, it } from 'vitest'
import { compactNow } from '../../testing/compaction-fixture.ts'
import { GroupFixture } from '../../testing/group-fixture.ts'
import { OFFSETS_TOPIC } from './offsets-topic.ts'

/** The log config for `__consumer_offsets`: compacted, with small segments. */
const COMPACTED_LOG_CONFIG = { segmentBytes: 4_096, cleanupPolicy: { isDelete: false, isCompact: true } }

describe('a compacted offsets partition', () => {
  it('deletes outdated records and restores the same state after a restart', async () => {
    const fixture = new GroupFixture({ logConfig: COMPACTED_LOG_CONFIG })
    await fixture.createStableGroupOfTwo()
    for (let offset = 1; offset <= 300; offset += 1) {
      fixture.commit({ groupId: 'other', partition: offset % 3, offset })
      await fixture.settle()
    }
    const previousOffsets = await fixture.coordinator.fetchOffsets('other', null)
    const previousGroups = fixture.coordinator.listGroups()
    const log = fixture.replicas.find(OFFSETS_TOPIC, 0)?.log
    const bytesBeforeCompaction = log?.sizeBytes ?? 0
    if (log !== undefined) await compactNow(log, { nowMs: fixture.clock.nowMs() })
    expect(log?.sizeBytes).toBeLessThan(bytesBeforeCompaction / 3)
    expect(log?.logStartOffset).toBe(0)
    const restartedFixture = await fixture.restart()
    expect(await restartedFixture.coordinator.fetchOffsets('other', null)).toEqual(previousOffsets)
    expect(restartedFixture.coordinator.listGroups()).toEqual(previousGroups)
    await restartedFixture.stop()
  })
})
