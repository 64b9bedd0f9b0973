import { describe, expect, it } from 'vitest'
import { offsetCommit } from '../../protocol/generated/offset-commit.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { GroupFixture, testTopicId } from '../../testing/group-fixture.ts'
import { offsetCommitHandler } from './08-offset-commit.ts'

const VERSIONS = [2, 3, 4, 5, 6, 7, 8, 9, 10]

function createRequest(version: number, partitions: readonly number[], name = 'orders') {
  return {
    groupId: 'shop',
    memberId: '',
    topics: [
      {
        ...(version >= 10 ? { topicId: testTopicId(name) } : { name }),
        partitions: partitions.map((partitionIndex) => ({
          partitionIndex,
          committedOffset: 10 + partitionIndex,
          committedMetadata: null,
        })),
      },
    ],
  }
}

describe('OffsetCommit', () => {
  it.each(VERSIONS)(
    'commits offsets and returns an error for each unknown partition in v%i',
    async (version) => {
      const fixture = new GroupFixture()
      const response = await fixture.call(offsetCommitHandler, offsetCommit, {
        version,
        request: createRequest(version, [0, 7, 2]),
      })
      expect(response.topics[0]?.partitions.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
        'NONE',
        'UNKNOWN_TOPIC_OR_PARTITION',
        'NONE',
      ])
      expect(await fixture.committedOffset(2)).toBe(12)
    },
  )

  it('returns different errors for unknown topic names and unknown topic ids', async () => {
    const fixture = new GroupFixture()
    for (const [version, errorName] of [
      [9, 'UNKNOWN_TOPIC_OR_PARTITION'],
      [10, 'UNKNOWN_TOPIC_ID'],
    ] as const) {
      const call = { version, request: createRequest(version, [0], 'missing') }
      const response = await fixture.call(offsetCommitHandler, offsetCommit, call)
      expect(errorNameOf(response.topics[0]?.partitions[0]?.errorCode ?? 0)).toBe(errorName)
    }
    expect(fixture.coordinator.listGroups()).toEqual([])
  })

  it.each([
    [8, 'ILLEGAL_GENERATION'],
    [9, 'GROUP_ID_NOT_FOUND'],
  ])('repeats a group-level error for each partition in v%i', async (version, errorName) => {
    const fixture = new GroupFixture()
    const response = await fixture.call(offsetCommitHandler, offsetCommit, {
      version,
      request: { ...createRequest(version, [0, 9, 1]), generationIdOrMemberEpoch: 4, memberId: 'a' },
    })
    expect(response.topics[0]?.partitions.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
      errorName,
      'UNKNOWN_TOPIC_OR_PARTITION',
      errorName,
    ])
  })
})
