import { expect, it } from 'vitest'
import { exactFigure, unknownFigure } from '#contract/figure'
import { findUnreadStartMs, pickGroupTopics, sumWritten } from './written-model.ts'

const written = {
  fromMs: 0,
  toMs: 3,
  topics: [
    { topic: 'a', counts: [1, 2, 3], partialBarCount: 1, problem: null },
    { topic: 'b', counts: [10, 0, 30], partialBarCount: 0, problem: null },
    { topic: 'c', counts: [], partialBarCount: 0, problem: 'No leader.' },
  ],
}

it('adds the topics of a group, and says why one is left out', () => {
  expect(sumWritten(written, ['a', 'b', 'c'])).toEqual({
    counts: [11, 2, 33],
    partialBarCount: 1,
    topicCount: 2,
    problem: 'No leader.',
  })
  expect(sumWritten(written, ['c'])).toMatchObject({ counts: [], problem: 'No leader.' })
  expect(sumWritten(written, ['d'])).toBeNull()
})

it('marks unread records only if a delay is known', () => {
  expect(findUnreadStartMs(exactFigure(60, 100_000))).toBe(40_000)
  expect(findUnreadStartMs(exactFigure(0, 100_000))).toBeNull()
  expect(findUnreadStartMs(unknownFigure('No leader.', 100_000))).toBeNull()
})

it('keeps the worst topic of a group that has many', () => {
  const picked = pickGroupTopics('a b c d e f g h i j k'.split(' '), 'k')
  expect(picked.join('')).toBe('kabcdefg')
})
