import { expect, it } from 'vitest'
import { countTiers } from './tier-counts.ts'

it.each([
  [40, 69, { remote: 30, both: 30, local: 30 }],
  [10, -1, { remote: 0, both: 0, local: 90 }],
  [40, null, { remote: 30, both: 0, local: 60 }],
  [0, 500, { remote: 0, both: 90, local: 0 }],
  [null, 69, null],
])(
  'splits the offsets 10 to 99 at the local start %s and the last copy %s',
  (localStartOffset, lastCopiedOffset, counts) => {
    expect(
      countTiers({
        startOffset: 10,
        endOffset: 100,
        tiers: { localStartOffset, lastCopiedOffset, error: null },
      }),
    ).toEqual(counts)
  },
)
