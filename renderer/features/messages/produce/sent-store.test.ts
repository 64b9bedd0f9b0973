import { describe, expect, it } from 'vitest'
import { type SentEntry, selectEntriesToPersist } from './sent-store.ts'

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

describe('the stored list of sent records', () => {
  it('stores the entry for a large record but omits the record’s content', () => {
    const smallEntry = entry(2, 'small')
    const largeEntry = entry(1, 'x'.repeat(600_000))
    expect(selectEntriesToPersist(new Map([['local/orders', [smallEntry, largeEntry]]]))).toEqual([
      ['local/orders', [smallEntry, { ...largeEntry, record: null }]],
    ])
  })

  it('stores content only for the newest entries of the most recently used topic if the size limit is reached', () => {
    const entries = Array.from({ length: 5 }, (_, index) => entry(9 - index, 'x'.repeat(200_000)))
    const entriesByTopic = new Map(
      selectEntriesToPersist(
        new Map([
          ['local/old', entries],
          ['local/new', entries],
        ]),
      ),
    )
    const countWithContent = (name: string) =>
      entriesByTopic.get(name)?.filter(({ record }) => record !== null).length
    expect({ old: countWithContent('local/old'), new: countWithContent('local/new') }).toEqual({
      old: 0,
      new: 2,
    })
    expect(entriesByTopic.get('local/old')).toHaveLength(5)
  })
})
