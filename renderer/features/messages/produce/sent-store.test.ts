import { describe, expect, it } from 'vitest'
import { type SentEntry, storedEntries } from './sent-store.ts'

const entry = (id: number, text: string): SentEntry => ({
  id,
  atMs: 1_000 + id,
  keyText: 'k',
  isTombstone: false,
  sizeBytes: text.length,
  record: {
    partition: null,
    key: { type: 'text', text: 'k' },
    value: { type: 'text', text },
    headers: [],
    timestampMs: null,
    compression: 'none',
  },
  stored: { partition: 0, offset: id, timestampMs: 1_000, sizeBytes: text.length, elapsedMs: 3 },
  problem: null,
  draft: null,
})

describe('the stored list of sent messages', () => {
  it('keeps entries of large records without their content', () => {
    const small = entry(2, 'small')
    const large = entry(1, 'x'.repeat(600_000))
    expect(storedEntries(new Map([['local/orders', [small, large]]]))).toEqual([
      ['local/orders', [small, { ...large, record: null }]],
    ])
  })

  it('keeps the content of the newest entries for the most recent topic', () => {
    const entries = Array.from({ length: 5 }, (_, at) => entry(9 - at, 'x'.repeat(200_000)))
    const stored = new Map(
      storedEntries(
        new Map([
          ['local/old', entries],
          ['local/new', entries],
        ]),
      ),
    )
    const withContent = (name: string) => stored.get(name)?.filter(({ record }) => record !== null).length
    expect({ old: withContent('local/old'), new: withContent('local/new') }).toEqual({ old: 0, new: 2 })
    expect(stored.get('local/old')).toHaveLength(5)
  })
})
