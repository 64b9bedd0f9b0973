import { describe, expect, it } from 'vitest'
import { lineChanges } from './line-changes.ts'

describe('lineChanges', () => {
  it('returns added and removed lines at their places', () => {
    expect(lineChanges('a\nb\nc\nd', 'a\nx\nc\nd\ne')).toEqual({
      added: [2, 5],
      removed: [{ afterLine: 1, lines: ['b'] }],
    })
  })

  it('returns removed lines before the first line, and a removed end', () => {
    expect(lineChanges('a\nb\nc\nd', 'b')).toEqual({
      added: [],
      removed: [
        { afterLine: 0, lines: ['a'] },
        { afterLine: 1, lines: ['c', 'd'] },
      ],
    })
  })

  it('ignores the trailing comma that is added when a JSON element is appended', () => {
    expect(lineChanges('[\n  1\n]', '[\r\n  1,\r\n  2\r\n]')).toEqual({ added: [3], removed: [] })
  })

  it('finds no changes in the same text', () => {
    expect(lineChanges('a\nb', 'a\nb')).toEqual({ added: [], removed: [] })
  })

  it('treats the whole changed region as replaced if the texts are too long to diff', () => {
    const lines = (prefix: string) => Array.from({ length: 3_000 }, (_, index) => `${prefix}${index}`)
    const { added, removed } = lineChanges(
      ['same', ...lines('a')].join('\n'),
      ['same', ...lines('b')].join('\n'),
    )
    expect(added).toHaveLength(3_000)
    expect(removed).toEqual([{ afterLine: 1, lines: lines('a') }])
  })
})
