import { describe, expect, it } from 'vitest'
import type { Condition } from '#contract/types/condition'
import { parseCondition, textCondition } from '#logic/filter/condition'
import { buildMatchStrategy, validateMatchConditions } from './match-strategy.ts'

const context = { timeZone: 'utc', nowMs: Date.UTC(2026, 0, 2, 12) } as const
const toCondition = (text: string): Condition => parseCondition(text) ?? textCondition(text)
const createMatch = (texts: readonly string[], predicate = '') => ({
  conditions: texts.map(toCondition),
  isCaseSensitive: false,
  predicate,
})

describe('buildMatchStrategy', () => {
  it('returns a strategy with one filter per condition, plus the JavaScript predicate', () => {
    expect(
      buildMatchStrategy(createMatch(['customer = c-1', 'desk'], 'value.total > 5'), context),
    ).toMatchObject({
      filters: [
        { target: { type: 'field', path: ['customer'] }, operator: 'equals', value: 'c-1' },
        { target: { type: 'any' }, operator: 'contains', value: 'desk' },
      ],
      predicate: 'value.total > 5',
      fromMs: null,
    })
  })

  it('starts the search at the latest start time that any condition sets', () => {
    const searchStartMs = (...texts: string[]) => buildMatchStrategy(createMatch(texts), context)?.fromMs
    expect(searchStartMs('time >= 2 h ago')).toBe(Date.UTC(2026, 0, 2, 10))
    expect(searchStartMs('time >= 2 h ago', 'time > 1 h ago')).toBe(Date.UTC(2026, 0, 2, 11))
    expect(searchStartMs('time <= 2 h ago')).toBeNull()
    expect(searchStartMs('time != 2 h ago')).toBeNull()
  })

  it('returns null if there are no conditions or a condition is invalid, and `validateMatchConditions` explains the invalid condition', () => {
    expect(buildMatchStrategy(createMatch([]), context)).toBeNull()
    expect(buildMatchStrategy(createMatch(['time > soonish']), context)).toBeNull()
    expect(validateMatchConditions(createMatch(['desk', 'time > soonish']), context)).toContain(
      '“soonish” is not a time',
    )
    expect(validateMatchConditions(createMatch(['desk']), context)).toBeNull()
  })
})
