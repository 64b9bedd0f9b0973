import { describe, expect, it } from 'vitest'
import { parseEnd, parseStart, rangeLabel } from './range.ts'

const context = { timeZone: 'utc', nowMs: Date.UTC(2026, 2, 1, 12) } as const

describe('a range that the user enters', () => {
  it('starts at a time, an offset, the committed offsets of a group, or the beginning of the log', () => {
    expect(parseStart('', context)).toEqual({ type: 'earliest' })
    expect(parseStart('2 h ago', context)).toEqual({
      type: 'timestamp',
      timestampMs: Date.UTC(2026, 2, 1, 10),
    })
    expect(parseStart('offset 1200', context)).toEqual({ type: 'offset', offset: 1_200 })
    expect(parseStart('group my group', context)).toEqual({ type: 'group', groupId: 'my group' })
  })

  it('ends at a time, an offset, or the end of the log', () => {
    expect(parseEnd('', context)).toEqual({ type: 'latest' })
    expect(parseEnd('today', context)).toEqual({ type: 'timestamp', timestampMs: Date.UTC(2026, 2, 1) })
    expect(parseEnd('group a', context)).toContain('is not a time')
  })

  it('includes its end offset', () => {
    expect(parseEnd('offset 2', context)).toEqual({ type: 'offset', offset: 3 })
    const offset = Number.MAX_SAFE_INTEGER
    expect(parseEnd(`offset ${offset}`, context)).toEqual({ type: 'offset', offset })
  })

  it.each(['offset x', 'offset 9007199254740993', 'soon'])('explains what is wrong with %s', (text) => {
    expect(parseStart(text, context)).toMatch(/^(Enter an offset|“soon” is not a time)/)
  })

  it.each([
    [{ from: '', to: '' }, 'All time'],
    [{ from: 'yesterday', to: 'today' }, 'Yesterday'],
    [{ from: '3 h ago', to: '' }, 'Since 3 h ago'],
    [{ from: 'offset 12', to: '' }, 'From offset 12'],
    [{ from: '09:00', to: '10:00' }, '09:00 – 10:00'],
  ])('gets a short label for %o', (range, label) => {
    expect(rangeLabel(range)).toBe(label)
  })
})
