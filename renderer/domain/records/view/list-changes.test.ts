import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listChanges } from './list-changes.ts'

const recordOf = (value: string | null) => ({ key: 'k', value, headers: [] })
const listDifferences = (before: string | null, after: string | null) =>
  listChanges(recordOf(before), recordOf(after)).filter(({ change }) => change !== 'same')

it('lists exactly the edits that were made to a record, before its other fields', () => {
  for (let seed = 1; seed <= 200; seed += 1) {
    const random = new SeededRandom(seed)
    const edits: string[] = []
    let count = 0
    const build = (path: string, depth: number): [object, object] => {
      const [before, after]: [Record<string, unknown>, Record<string, unknown>] = [{ id: path }, { id: path }]
      for (let index = random.below(6); index > 0; index -= 1) {
        const name = `f${(count += 1)}`
        const value = [count + 100, `é "${count}"`][random.below(2)]
        const edit = ['same', 'changed', 'added', 'removed', 'moved', 'nested'][
          random.below(depth < 4 ? 6 : 5)
        ]
        if (edit === 'nested') [before[name], after[name]] = build(`${path}${name}.`, depth + 1)
        if (edit === 'nested') continue
        if (edit !== 'added') before[name] = value
        if (edit !== 'removed')
          after[edit === 'moved' ? `${name}x` : name] = edit === 'changed' ? `${value} ` : value
        if (edit !== 'same') edits.push(`${edit} ${path}${name}${edit === 'moved' ? `x ${path}${name}` : ''}`)
      }
      return [before, after]
    }
    const [before, after] = build('', 0)
    const changes = listChanges(
      recordOf(JSON.stringify(before, null, 2).replaceAll('é', '\\u00e9')),
      recordOf(JSON.stringify(after)),
    )
    const texts = changes.map(({ change, name, oldName }) =>
      [change, name, oldName].filter(Boolean).join(' '),
    )
    expect(texts.slice(0, edits.length).sort(), `seed ${seed}`).toEqual(edits.sort())
    expect(
      texts.slice(edits.length).filter((text) => !text.startsWith('same')),
      `seed ${seed}`,
    ).toEqual([])
  }
})

it('keeps every digit, and tells a number from a string and null from an empty one', () => {
  expect(
    listDifferences('{"a":9007199254740993,"b":5,"c":null}', '{"a":9007199254740992,"b":"5","c":""}'),
  ).toMatchObject([
    { before: '9007199254740993', after: '9007199254740992' },
    { before: '5', after: '"5"' },
    { before: 'null', after: '""' },
  ])
})

it('takes an unwrapped field from the new row, and a chance value for no move', () => {
  expect(listDifferences('{"before":{"id":1},"after":{"id":1},"x":null}', '{"id":1,"y":null}')).toMatchObject(
    [
      { name: 'y', change: 'added' },
      { name: 'id', oldName: 'after.id' },
      { name: 'before.id', change: 'removed' },
      { name: 'x', change: 'removed' },
    ],
  )
})

it('compares a tombstone, a broken value and each repetition of a header', () => {
  expect(listDifferences('{"id":', null)).toMatchObject([{ before: '{"id":', after: '(tombstone)' }])
  const withHeaders = (...values: string[]) => ({
    ...recordOf(''),
    headers: values.map((value) => ({ key: 'h', value })),
  })
  expect(listChanges(withHeaders('a', 'b'), withHeaders('c', 'b'))[0]).toMatchObject({
    name: 'Header h',
    before: 'a',
    after: 'c',
  })
})
