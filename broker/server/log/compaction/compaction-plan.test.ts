import { describe, expect, it } from 'vitest'
import type { LogConfig } from '../../config/log-config.ts'
import { DEFAULT_LOG_CONFIG } from '../log-types.ts'
import {
  groupSegments,
  isCompactionDue,
  type PlanInput,
  type PlannedSegment,
  planCompaction,
} from './compaction-plan.ts'

const NOW_MS = 1_700_000_000_000
const COMPACT_POLICY = { isDelete: false, isCompact: true }

function createSegment(
  baseOffset: number,
  options: Partial<PlannedSegment> & { readonly firstMs?: number | null } = {},
): PlannedSegment {
  const { firstMs = NOW_MS - 10_000, ...overrides } = options
  return {
    baseOffset,
    nextOffset: baseOffset + 10,
    sizeBytes: 100,
    maxTimestampMs: NOW_MS - 5_000,
    createdMs: NOW_MS - 5_000,
    firstTimestampMs: () => firstMs,
    ...overrides,
  }
}

function createPlan(input: Partial<PlanInput<PlannedSegment>> = {}, config: Partial<LogConfig> = {}) {
  return planCompaction({
    closedSegments: [createSegment(0), createSegment(10), createSegment(20)],
    config: { ...DEFAULT_LOG_CONFIG, cleanupPolicy: COMPACT_POLICY, ...config },
    nowMs: NOW_MS,
    cleanedOffset: 0,
    logStartOffset: 0,
    stableOffset: 1_000,
    ...input,
  })
}

const getBaseOffsets = (compactionPlan: ReturnType<typeof createPlan>) =>
  compactionPlan?.segments.map(({ baseOffset }) => baseOffset)

describe('planCompaction', () => {
  it('returns null for a topic that is not compacted, and for a log without closed segments', () => {
    expect(createPlan({}, { cleanupPolicy: { isDelete: true, isCompact: false } })).toBeNull()
    expect(createPlan({ closedSegments: [] })).toBeNull()
  })

  it('starts at the offset where the last compaction pass ended, and calculates the dirty ratio from that offset', () => {
    expect(createPlan({ cleanedOffset: 10 })).toMatchObject({ firstDirtyOffset: 10, dirtyRatio: 2 / 3 })
    expect(createPlan({ cleanedOffset: 30 })).toBeNull()
    expect(createPlan({ cleanedOffset: 5, logStartOffset: 12 })).toMatchObject({
      firstDirtyOffset: 12,
      dirtyRatio: 2 / 3,
    })
  })

  it('stops before the first segment with records above the last stable offset', () => {
    expect(getBaseOffsets(createPlan({ stableOffset: 29 }))).toEqual([0, 10])
    expect(getBaseOffsets(createPlan({ stableOffset: 30 }))).toEqual([0, 10, 20])
    expect(createPlan({ stableOffset: 9 })).toBeNull()
  })

  it('stops before the first segment that is younger than `min.compaction.lag.ms`', () => {
    const youngSegment = createSegment(10, { maxTimestampMs: NOW_MS - 100 })
    const segmentWithoutTimestamp = createSegment(10, { maxTimestampMs: -1, createdMs: NOW_MS - 100 })
    for (const candidate of [youngSegment, segmentWithoutTimestamp]) {
      expect(
        getBaseOffsets(
          createPlan(
            { closedSegments: [createSegment(0), candidate, createSegment(20)] },
            { minCompactionLagMs: 1_000 },
          ),
        ),
      ).toEqual([0])
    }
  })

  it('requires compaction when the dirty ratio reaches `min.cleanable.dirty.ratio`', () => {
    const config = { ...DEFAULT_LOG_CONFIG, cleanupPolicy: COMPACT_POLICY }
    const compactionPlan = createPlan({ cleanedOffset: 20 })
    expect(compactionPlan?.dirtyRatio).toBeCloseTo(1 / 3)
    expect(
      compactionPlan !== null && isCompactionDue(compactionPlan, { ...config, minCleanableDirtyRatio: 0.5 }),
    ).toBe(false)
    expect(
      compactionPlan !== null && isCompactionDue(compactionPlan, { ...config, minCleanableDirtyRatio: 0.3 }),
    ).toBe(true)
  })

  it('requires compaction when an uncompacted record is older than `max.compaction.lag.ms`', () => {
    const closedSegments = [
      createSegment(0, { firstMs: NOW_MS - 90_000 }),
      createSegment(10, { firstMs: NOW_MS - 50_000 }),
      createSegment(20),
    ]
    expect(createPlan({ closedSegments, cleanedOffset: 10 }, { maxCompactionLagMs: 49_999 })?.isOverdue).toBe(
      true,
    )
    expect(createPlan({ closedSegments, cleanedOffset: 10 }, { maxCompactionLagMs: 50_000 })?.isOverdue).toBe(
      false,
    )
    expect(
      createPlan({ closedSegments: [createSegment(0, { firstMs: null })] }, { maxCompactionLagMs: 1 })
        ?.isOverdue,
    ).toBe(false)
  })
})

describe('groupSegments', () => {
  const segmentsPerGroup = (groups: readonly (readonly PlannedSegment[])[]) =>
    groups.map((group) => group.length)
  const config = { ...DEFAULT_LOG_CONFIG, segmentBytes: 250 }

  it('merges adjacent segments that fit into one segment', () => {
    expect(
      segmentsPerGroup(
        groupSegments(
          [0, 10, 20, 30, 40].map((base) => createSegment(base)),
          config,
        ),
      ),
    ).toEqual([2, 2, 1])
  })

  it('does not merge segments when the size, the index or the offset range would be too large', () => {
    const largeSegment = createSegment(10, { sizeBytes: 1_000 })
    expect(
      segmentsPerGroup(groupSegments([createSegment(0), largeSegment, createSegment(20)], config)),
    ).toEqual([1, 1, 1])
    const smallIndexConfig = { ...config, segmentIndexBytes: 24, indexIntervalBytes: 50 }
    expect(segmentsPerGroup(groupSegments([createSegment(0), createSegment(10)], smallIndexConfig))).toEqual([
      1, 1,
    ])
    const distantSegment = createSegment(3_000_000_000)
    expect(segmentsPerGroup(groupSegments([createSegment(0), distantSegment], config))).toEqual([1, 1])
  })
})
