import { describe, expect, it } from 'vitest'
import { MINUTE_MS } from '#broker/base/units'
import { fitWindow, pxToTime, snapTime, timeToPx, windowForRange } from './time-axis.ts'

const axis = { fromMs: 1_000_000, toMs: 2_000_000, widthPx: 500 }

describe('timeToPx and pxToTime', () => {
  it('convert a pixel position to a time and back', () => {
    for (let px = 0; px <= axis.widthPx; px += 25) expect(timeToPx(pxToTime(px, axis), axis)).toBeCloseTo(px)
  })

  it('clamp positions and times to the axis', () => {
    expect(timeToPx(0, axis)).toBe(0)
    expect(timeToPx(Number.NEGATIVE_INFINITY, axis)).toBe(0)
    expect(timeToPx(Number.POSITIVE_INFINITY, axis)).toBe(500)
    expect(pxToTime(-20, axis)).toBe(1_000_000)
    expect(pxToTime(900, axis)).toBe(2_000_000)
  })

  it('return finite values for an axis without width', () => {
    expect(pxToTime(10, { ...axis, widthPx: 0 })).toBe(2_000_000)
    expect(timeToPx(5, { fromMs: 5, toMs: 5, widthPx: 100 })).toBe(0)
  })
})

describe('snapTime', () => {
  it('returns the nearest snap point within the tolerance', () => {
    expect(snapTime(1_040, [1_000, 1_050], 50)).toBe(1_050)
  })

  it('returns the time itself if all points are too far away', () => {
    expect(snapTime(1_200, [1_000, 1_050], 50)).toBe(1_200)
  })
})

describe('fitWindow', () => {
  const nowMs = 1_000 * MINUTE_MS

  it('includes the first marker and a margin before it', () => {
    const window = fitWindow(null, { firstMs: nowMs - 60 * MINUTE_MS, earliestMs: 0, nowMs })
    expect(window).toEqual({ fromMs: nowMs - 81 * MINUTE_MS, toMs: nowMs })
  })

  it('keeps the current window if it still contains the markers', () => {
    const window = fitWindow(null, { firstMs: nowMs - 60 * MINUTE_MS, earliestMs: 0, nowMs })
    for (const minutes of [30, 60, 80])
      expect(fitWindow(window, { firstMs: nowMs - minutes * MINUTE_MS, earliestMs: 0, nowMs })).toBe(window)
  })

  it('returns a new window if the first marker is before the current window, or if the markers span only a small part of that window', () => {
    const window = fitWindow(null, { firstMs: nowMs - 60 * MINUTE_MS, earliestMs: 0, nowMs })
    for (const minutes of [10, 90]) {
      const nextWindow = fitWindow(window, { firstMs: nowMs - minutes * MINUTE_MS, earliestMs: 0, nowMs })
      expect(nextWindow.fromMs).toBeCloseTo(nowMs - minutes * 1.35 * MINUTE_MS)
    }
  })

  it('returns a new window if the log starts later than was assumed', () => {
    const firstMs = nowMs - 60 * MINUTE_MS
    const window = fitWindow(null, { firstMs, earliestMs: firstMs, nowMs })
    const nextWindow = fitWindow(window, { firstMs, earliestMs: nowMs - 25 * MINUTE_MS, nowMs })
    expect(nextWindow.fromMs).toBe(nowMs - 25.5 * MINUTE_MS)
  })

  it('is stable when it is called with its own result', () => {
    for (const minutes of [0, 1, 5, 60, 999, 5_000]) {
      for (const earliestMs of [0, nowMs - 2 * MINUTE_MS, nowMs]) {
        const input = { firstMs: nowMs - minutes * MINUTE_MS, earliestMs, nowMs }
        const window = fitWindow(null, input)
        expect(fitWindow(window, input)).toBe(window)
      }
    }
  })
})

describe('windowForRange', () => {
  it('returns the last 6 hours for `6h`, and the whole log for `all`', () => {
    const times = { earliestMs: 5 * MINUTE_MS, nowMs: 600 * MINUTE_MS }
    expect(windowForRange('6h', times)).toEqual({ fromMs: 240 * MINUTE_MS, toMs: 600 * MINUTE_MS })
    expect(windowForRange('all', times)).toEqual({ fromMs: 5 * MINUTE_MS, toMs: 600 * MINUTE_MS })
  })
})
