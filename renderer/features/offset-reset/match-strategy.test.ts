import { describe, expect, it } from 'vitest'
import { type Condition, parseCondition, textCondition } from '../../domain/record-filter/condition.ts'
import { matchProblem, matchStrategy } from './match-strategy.ts'

const context = { timeZone: 'utc', nowMs: Date.UTC(2026, 0, 2, 12) } as const
const conditionOf = (text: string): Condition => parseCondition(text) ?? textCondition(text)
const matchOf = (texts: readonly string[], predicate = '') => ({
  conditions: texts.map(conditionOf),
  isCaseSensitive: false,
  predicate,
})

describe('matchStrategy', () => {
  it('has a filter for each condition, and the JavaScript condition', () => {
    expect(matchStrategy(matchOf(['customer = c-1', 'desk'], 'value.total > 5'), context)).toMatchObject({
      filters: [
        { target: { type: 'field', path: ['customer'] }, operator: 'equals', value: 'c-1' },
        { target: { type: 'any' }, operator: 'contains', value: 'desk' },
      ],
      predicate: 'value.total > 5',
      fromMs: null,
    })
  })

  it('starts the search at the highest lower time bound of the conditions', () => {
    const fromMs = (...texts: string[]) => matchStrategy(matchOf(texts), context)?.fromMs
    expect(fromMs('time >= 2 h ago')).toBe(Date.UTC(2026, 0, 2, 10))
    expect(fromMs('time >= 2 h ago', 'time > 1 h ago')).toBe(Date.UTC(2026, 0, 2, 11))
    expect(fromMs('time <= 2 h ago')).toBeNull()
    expect(fromMs('time != 2 h ago')).toBeNull()
  })

  it('is null without conditions, and reports why a condition is invalid', () => {
    expect(matchStrategy(matchOf([]), context)).toBeNull()
    expect(matchStrategy(matchOf(['time > soonish']), context)).toBeNull()
    expect(matchProblem(matchOf(['desk', 'time > soonish']), context)).toContain('“soonish” is not a time')
    expect(matchProblem(matchOf(['desk']), context)).toBeNull()
  })
})
