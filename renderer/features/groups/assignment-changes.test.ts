import { describe, expect, it } from 'vitest'
import { assignmentStatuses } from './assignment-changes.ts'

const MEMBER_DEFAULTS = { memberEpoch: 3, isClassic: false, subscribedTopics: ['a'], subscribedRegex: null }

describe('assignmentStatuses', () => {
  it('marks partitions that the target assignment adds or removes', () => {
    const modern = {
      ...MEMBER_DEFAULTS,
      target: [
        { topic: 'b', partitions: [1] },
        { topic: 'a', partitions: [1, 2] },
      ],
    }
    expect(assignmentStatuses({ assignments: [{ topic: 'a', partitions: [0, 1] }], modern })).toEqual([
      {
        topic: 'a',
        partitions: [
          { partition: 0, status: 'revoking' },
          { partition: 1, status: 'assigned' },
          { partition: 2, status: 'pending' },
        ],
      },
      { topic: 'b', partitions: [{ partition: 1, status: 'pending' }] },
    ])
  })

  it('marks all partitions of a classic group as assigned', () => {
    const assignments = [
      { topic: 'a', partitions: [1, 0] },
      { topic: 'b', partitions: [] },
    ]
    expect(assignmentStatuses({ assignments, modern: null })).toEqual([
      {
        topic: 'a',
        partitions: [
          { partition: 0, status: 'assigned' },
          { partition: 1, status: 'assigned' },
        ],
      },
    ])
  })
})
