import { describe, expect, it } from 'vitest'
import { diffLines } from './line-changes.ts'

describe('diffLines', () => {
  it('returns the positions of added and removed lines', () => {
    expect(diffLines('a\nb\nc\nd', 'a\nx\nc\nd\ne')).toEqual({
      addedLineNumbers: [2, 5],
      removedBlocks: [{ afterLine: 1, lines: ['b'] }],
    })
  })

  it('returns lines that were removed from the start and from the end of the text', () => {
    expect(diffLines('a\nb\nc\nd', 'b')).toEqual({
      addedLineNumbers: [],
      removedBlocks: [
        { afterLine: 0, lines: ['a'] },
        { afterLine: 1, lines: ['c', 'd'] },
      ],
    })
  })

  it('ignores the trailing comma that is added when a JSON element is appended', () => {
    expect(diffLines('[\n  1\n]', '[\r\n  1,\r\n  2\r\n]')).toEqual({
      addedLineNumbers: [3],
      removedBlocks: [],
    })
  })

  it('finds no changes if the texts are equal', () => {
    expect(diffLines('a\nb', 'a\nb')).toEqual({ addedLineNumbers: [], removedBlocks: [] })
  })

  it('treats the whole changed region as replaced if the texts are too long to diff', () => {
    const lines = (prefix: string) => Array.from({ length: 3_000 }, (_, index) => `${prefix}${index}`)
    const { addedLineNumbers, removedBlocks } = diffLines(
      ['same', ...lines('a')].join('\n'),
      ['same', ...lines('b')].join('\n'),
    )
    expect(addedLineNumbers).toHaveLength(3_000)
    expect(removedBlocks).toEqual([{ afterLine: 1, lines: lines('a') }])
  })
})

it('marks only the new field of a schema with another layout', () => {
  const before = '{\n  "fields": [\n    { "name": "id", "doc": "a b" }\n  ]\n}'
  const withTabs = (fields: readonly object[]) => JSON.stringify({ fields }, null, '\t')
  const id = { name: 'id', doc: 'a b' }
  const noChanges = { addedLineNumbers: [], removedBlocks: [] }
  expect(diffLines(before, withTabs([id]))).toEqual(noChanges)
  expect(diffLines(before, JSON.stringify({ fields: [id] }))).toEqual(noChanges)
  expect(diffLines(before, withTabs([id, { name: 'total' }]))).toEqual({
    ...noChanges,
    addedLineNumbers: [7, 8, 9],
  })
  expect(diffLines(before, before.replace('a b', 'ab')).addedLineNumbers).toEqual([3])
})

it('marks only the changed lines of a long text', () => {
  const lines = Array.from({ length: 30_000 }, (_, index) => (index % 3 === 0 ? `field${index}` : 'type int'))
  const changed = lines.with(3, 'first').with(29_001, 'last')
  expect(diffLines(lines.join('\n'), changed.join('\n'))).toEqual({
    addedLineNumbers: [4, 29_002],
    removedBlocks: [
      { afterLine: 3, lines: ['field3'] },
      { afterLine: 29_001, lines: ['field29001'] },
    ],
  })
})
