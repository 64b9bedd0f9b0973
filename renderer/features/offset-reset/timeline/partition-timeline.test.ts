import { describe, expect, it } from 'vitest'
import { exactFigure } from '#contract/figure'
import {
  describeBlank,
  offsetAt,
  type PartitionTimeline,
  recordRates,
  recordsPerMinuteAt,
  stepChartPath,
  timeAtOffset,
} from './partition-timeline.ts'
import { getMarkerTimes, stepOffset } from './row-markers.ts'

/** A partition with 10 records in the first minute, none in the second, 20 in the third. */
const timeline: PartitionTimeline = {
  fromMs: 0,
  toMs: 180_000,
  startOffset: 100,
  endOffset: 130,
  startMs: 0,
  offsets: [100, 110, 110, 130],
  error: null,
}
const axis = { fromMs: 0, toMs: 180_000, widthPx: 300 }

describe('offsetAt', () => {
  it('interpolates the offset for a time between two samples', () => {
    expect([0, 30_000, 60_000, 90_000, 150_000].map((timeMs) => offsetAt(timeline, timeMs))).toEqual([
      100, 105, 110, 110, 120,
    ])
  })

  it('returns the log start or end offset for a time outside the log', () => {
    expect(offsetAt(timeline, -5)).toBe(100)
    expect(offsetAt(timeline, 500_000)).toBe(130)
  })
})

describe('timeAtOffset', () => {
  it('returns a time that maps back to the same offset', () => {
    for (let offset = 100; offset <= 130; offset += 1)
      expect(offsetAt(timeline, timeAtOffset(timeline, offset))).toBe(offset)
  })

  it('returns the start of the timeline for an offset that was written before the timeline starts', () => {
    expect(timeAtOffset({ ...timeline, startOffset: 0 }, 50)).toBe(0)
  })

  it('returns the end of the timeline for the log end offset', () => {
    expect(timeAtOffset(timeline, 130)).toBe(180_000)
  })
})

describe('the steps in a partition’s rate chart', () => {
  it('show the records per minute in each interval', () => {
    expect(recordRates(timeline)).toEqual([10, 0, 20])
    expect(recordsPerMinuteAt(timeline, 170_000)).toBe(20)
  })

  it('stay at the baseline in periods without records', () => {
    const path = stepChartPath(timeline, axis, { heightPx: 20, maxPerMinute: 20, fromMs: 0, toMs: 180_000 })
    expect(path).toBe('M0 20V10H100V20H200V0H300V20Z')
  })

  it('are drawn only within the given time range', () => {
    const path = stepChartPath(timeline, axis, {
      heightPx: 20,
      maxPerMinute: 20,
      fromMs: 30_000,
      toMs: 90_000,
    })
    expect(path).toBe('M50 20V10H100V20H150V20Z')
  })

  it('are flat in a partition whose records are all outside the timeline', () => {
    const idleTimeline = { ...timeline, offsets: [130, 130, 130, 130] }
    expect(
      stepChartPath(idleTimeline, axis, { heightPx: 20, maxPerMinute: 0, fromMs: 0, toMs: 180_000 }),
    ).not.toContain('NaN')
  })
})

describe('stepOffset', () => {
  it('moves by the number of records in the given period', () => {
    expect(stepOffset(timeline, 120, -60_000)).toBe(110)
  })

  it('moves by at least one record if the given period has no records', () => {
    expect(stepOffset(timeline, 110, -1)).toBe(109)
    expect(stepOffset(timeline, 109, 1)).toBe(110)
  })

  it('stops at the log start and end offsets', () => {
    expect(stepOffset(timeline, 100, -60_000)).toBe(100)
    expect(stepOffset(timeline, 130, 60_000)).toBe(130)
  })
})

describe('getMarkerTimes', () => {
  const partitionPlan = {
    topic: 'orders',
    partition: 0,
    isSelected: true,
    committedOffset: 120,
    startOffset: 100,
    endOffset: 130,
    newOffset: 110,
    readAgain: exactFigure(10, 0),
    skipped: exactFigure(0, 0),
    note: null,
    deletedCount: 0,
    error: null,
  } as const
  const input = {
    plannedOffset: partitionPlan,
    isSelected: true,
    manualOffsets: [],
    commonTimeMs: 30_000,
    isApplied: false,
  }

  it('shows the new offset at the dragged time until the plan has loaded', () => {
    expect(getMarkerTimes(timeline, input)).toEqual({
      committedMs: 150_000,
      newMs: 30_000,
      commonTimeMs: 30_000,
    })
  })

  it('shows the new offset at the log start if the dragged time is earlier', () => {
    expect(getMarkerTimes({ ...timeline, startMs: 45_000 }, input).newMs).toBe(45_000)
  })

  it('shows a manually set offset at its own position', () => {
    const manualOffsets = [{ topic: 'orders', partition: 0, offset: 105 }]
    expect(getMarkerTimes(timeline, { ...input, manualOffsets }).newMs).toBe(30_000)
  })

  it('shows no new offset for a partition that is not selected', () => {
    expect(getMarkerTimes(timeline, { ...input, isSelected: false }).newMs).toBeNull()
  })
})

it('does not call a partition empty if it could not be read', () => {
  const blank = { startOffset: 0, endOffset: 0 }
  expect(describeBlank({ ...blank, error: null })).toBe('No records')
  expect(describeBlank({ ...blank, error: 'Broker 2 does not answer.' })).toBe('Could not be read')
})
