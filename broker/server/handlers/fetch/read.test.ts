import { describe, expect, it } from 'vitest'
import { errorCode } from '../../../protocol/kafka-error.ts'
import { buildTopicResponses, type PartitionReadResult } from './read.ts'
import type { FetchPlan } from './sessions.ts'

const PLAN: FetchPlan = {
  sessionId: 1,
  isIncremental: true,
  fetchPartitions: [],
  idlePartitions: null,
  moveToEnd: () => {},
}

function createResult(
  topic: string,
  fields: Partial<PartitionReadResult['partitionResponse']> = {},
): PartitionReadResult {
  const request = {
    partition: 0,
    currentLeaderEpoch: -1,
    fetchOffset: 0,
    lastFetchedEpoch: -1,
    logStartOffset: -1,
    partitionMaxBytes: 1,
    replicaDirectoryId: '',
    highWatermark: -1,
  }
  return {
    fetchPartition: {
      topic,
      topicId: '',
      request,
      lastHighWatermark: -1,
      lastLogStartOffset: -1,
      lastErrorCode: 0,
    },
    partition: null,
    sizeBytes: 0,
    partitionResponse: {
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 5,
      logStartOffset: 0,
      records: null,
      ...fields,
    },
  }
}

describe('a fetch response', () => {
  it.each([true, false])(
    'repeats the high watermark after a diverging epoch only to a follower (%s)',
    (isFollower) => {
      const diverging = createResult('t', { divergingEpoch: { epoch: 0, endOffset: 5 } })
      buildTopicResponses(PLAN, [diverging], { isFollower })
      const next = { ...createResult('t'), fetchPartition: diverging.fetchPartition }
      expect(buildTopicResponses(PLAN, [next], { isFollower })).toHaveLength(isFollower ? 1 : 0)
    },
  )

  it('lists refused partitions last', () => {
    const results = [
      createResult('a', { errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION') }),
      createResult('a'),
      createResult('b'),
    ]
    expect(buildTopicResponses(PLAN, results, { isFollower: false }).map(({ topic }) => topic)).toEqual([
      'a',
      'b',
      'a',
    ])
  })
})
