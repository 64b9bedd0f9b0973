import { expect, it } from 'vitest'
import { DEFAULT_VIEW } from '#contract/app/views'
import { parseTime } from '../filter/parse-time.ts'
import { parseViewFile, toSavedSearch } from './view-file.ts'

it('gives a date its offset, so that it is the same instant in another zone, and leaves relative times alone', () => {
  const context = { timeZone: 'America/St_Johns', nowMs: 0 }
  const search = toSavedSearch(
    { ...DEFAULT_VIEW, range: { from: '2026-07-01', to: '2 h ago' } },
    context.timeZone,
  )
  expect(search.range).toEqual({ from: '2026-07-01-02:30', to: '2 h ago' })
  expect(parseTime(search.range.from, { ...context, timeZone: 'utc' })).toBe(parseTime('2026-07-01', context))
  expect(toSavedSearch({ ...search, isLive: false }, 'utc')).toEqual(search)
})

it.each([
  ['[]', 'not a view'],
  ['{"loupeView":2}', 'newer version'],
  ['{"loupeView":1,"name":" "}', 'name is not valid'],
  ['{"loupeView":1', 'not valid JSON'],
])('refuses %s', (text, message) => {
  expect(() => parseViewFile(text)).toThrow(message)
})
