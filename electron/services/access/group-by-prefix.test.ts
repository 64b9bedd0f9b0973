import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { caseCount, listSeeds } from '#broker/testing/case-counts'
import { groupByPrefix, type NamedRights } from './group-by-prefix.ts'

it('puts each name in the one row that matches it, with its own rights', () => {
  for (const seed of listSeeds(caseCount(200))) {
    const random = new SeededRandom(seed)
    const drawName = () =>
      Array.from({ length: 1 + random.below(6) }, () => 'ab._-'.charAt(random.below(5))).join('')
    const items = [...new Set(Array.from({ length: 30 }, drawName))].map(
      (name): NamedRights => ({ name, operations: random.below(5) === 0 ? ['DESCRIBE'] : ['READ'] }),
    )
    const rows = groupByPrefix(items)
    for (const { name, operations } of items)
      expect(
        rows.filter((row) => (row.isPrefix ? name.startsWith(row.name) : name === row.name)),
        `seed ${seed}: ${name}`,
      ).toMatchObject([{ operations, names: expect.arrayContaining([name]) }])
  }
})
