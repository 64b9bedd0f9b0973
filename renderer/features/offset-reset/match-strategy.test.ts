import { describe, expect, it } from 'vitest'
import { type Condition, parseCondition, textCondition } from '../../domain/record-filter/condition.ts'
import { matchProblem, matchStrategy } from './match-strategy.ts'

const context = { timeZone: 'utc', nowMs: Date.UTC(2026, 0, 2, 12) } as const
const conditionOf = (text: string): Condition => parseCondition(text) ?? textCondition(text)
const createMatch = (texts: readonly string[], predicate = '') => ({
  conditions: texts.map(conditionOf),
  isCaseSensitive: false,
  predicate,
})

describe('matchStrategy', () => {
  it('contains one filter per condition, plus the JavaScript predicate', () => {
    expect(matchStrategy(createMatch(['customer = c-1', 'desk'], 'value.total > 5'), context)).toMatchObject({
      filters: [
        { target: { type: 'field', path: ['customer'] }, operator: 'equals', value: 'c-1' },
        { target: { type: 'any' }, operator: 'contains', value: 'desk' },
      ],
      predicate: 'value.total > 5',
      fromMs: null,
    })
  })

  it('starts the search at the latest start time that any condition sets', () => {
    const fromMs = (...texts: string[]) => matchStrategy(createMatch(texts), context)?.fromMs
    expect(fromMs('time >= 2 h ago')).toBe(Date.UTC(2026, 0, 2, 10))
    expect(fromMs('time >= 2 h ago', 'time > 1 h ago')).toBe(Date.UTC(2026, 0, 2, 11))
    expect(fromMs('time <= 2 h ago')).toBeNull()
    expect(fromMs('time != 2 h ago')).toBeNull()
  })

  it('is null if there are no conditions or one is invalid, and `matchProblem` explains the invalid condition', () => {
    expect(matchStrategy(createMatch([]), context)).toBeNull()
    expect(matchStrategy(createMatch(['time > soonish']), context)).toBeNull()
    expect(matchProblem(createMatch(['desk', 'time > soonish']), context)).toContain(
      '“soonish” is not a time',
    )
    expect(matchProblem(createMatch(['desk']), context)).toBeNull()
  })
})
