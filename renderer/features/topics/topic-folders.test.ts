import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { foldTopics, isFolder, listRowKey, toSelectedNames, withSelectedFolders } from './topic-folders.ts'
import type { TopicRow } from './topic-row.ts'

const rowsOf = (names: readonly string[]) => names.map((name) => ({ topic: { name } }) as TopicRow) // only the name is read

it('skips levels with one folder, and selects the topics of a closed folder', () => {
  const rows = foldTopics(
    rowsOf(['__a', '__b', 'shop', 'shop.eu.a', 'shop.eu.b-1', 'shop.eu.b-2']),
    (prefix) => prefix === 'shop.eu.',
  )
  expect(rows.map(listRowKey)).toEqual(['__a', '__b', 'shop', 'shop.eu.*', 'shop.eu.a', 'shop.eu.b-*'])
  const names = toSelectedNames(rows, new Set(), new Set(['shop.eu.b-*']))
  expect(names).toEqual(['shop.eu.b-1', 'shop.eu.b-2'])
  expect(toSelectedNames(rows, withSelectedFolders(rows, new Set(names)), new Set(names))).toEqual([])
})

it('shows each topic once, in a row or in a closed folder', () => {
  const random = new SeededRandom(65)
  for (let round = 0; round < 200; round += 1) {
    const randomName = () =>
      Array.from({ length: 1 + random.below(7) }, () => 'ab._-'[random.below(5)]).join('')
    const names = [...new Set(Array.from({ length: 30 }, randomName))]
    const rows = foldTopics(rowsOf(names), () => random.below(3) > 0)
    const shown = rows.flatMap((row) => (isFolder(row) ? (row.isOpen ? [] : row.topics) : [row]))
    expect(shown.map(listRowKey).sort()).toEqual(names.sort())
    expect(new Set(rows.map(listRowKey)).size).toBe(rows.length)
  }
})
