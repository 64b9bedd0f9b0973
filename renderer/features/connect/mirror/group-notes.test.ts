import { expect, it } from 'vitest'
import { describeExcludedGroups, explainNoGroups } from './group-notes.ts'

it.each([
  [[], true, 'No group has offsets in these topics'],
  [['connect-warehouse'], true, 'No mirrored group has offsets in these topics'],
  [[], false, 'Loupe could not read all groups of the source'],
])('explains an empty table with the excluded groups %j', (excludedGroupIds, hasReadAllGroups, text) => {
  expect(explainNoGroups({ excludedGroupIds, hasReadAllGroups })).toBe(text)
})

it('names the first excluded groups, and counts the others', () => {
  expect(describeExcludedGroups('_query console-consumer-1 a b c d e'.split(' '))).toContain(
    'the offsets of a, b, c, d, e and 2 more.',
  )
})
