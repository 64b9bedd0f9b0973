import { expect, it } from 'vitest'
import { FlinkChangelog } from './flink-changelog.ts'

it('keeps the key of an updated row, and takes back one of two equal rows', () => {
  const changelog = new FlinkChangelog()
  const apply = (...changes: string[]) =>
    changelog
      .apply(changes.map((change) => ({ kind: change.slice(0, -2), cells: [change.slice(-1)] })))
      .map(({ key, cells, isDeleted }) => `${key} ${isDeleted ? '-' : '+'}${cells.join()}`)
  expect(apply('INSERT a', 'INSERT a', 'UPDATE_BEFORE a', 'UPDATE_AFTER b')).toEqual([
    '0 0 +a',
    '0 1 +a',
    '0 0 +b',
  ])
  expect(apply('UPDATE_BEFORE b')).toEqual(['0 0 -b'])
  expect(apply('DELETE a', 'DELETE a')).toEqual(['0 1 -a', '0 2 -a'])
})
