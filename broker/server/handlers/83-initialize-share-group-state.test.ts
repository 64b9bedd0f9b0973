import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { deleteShareGroupState } from '../../protocol/generated/delete-share-group-state.ts'
import { readShareGroupState } from '../../protocol/generated/read-share-group-state.ts'
import { readShareGroupStateSummary } from '../../protocol/generated/read-share-group-state-summary.ts'
import { writeShareGroupState } from '../../protocol/generated/write-share-group-state.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { initializeShareState, readStoredState } from '../../testing/share-fixture.ts'

const GROUP_ID = 'g'
const stateBatch = { firstOffset: 0, lastOffset: 4, deliveryState: 2, deliveryCount: 1 }

let cluster: ClusterFixture
let topicId: string

beforeAll(async () => {
  cluster = await ClusterFixture.start()
  topicId = await cluster.topic('t', { partitions: 3 })
  await initializeShareState(cluster, { groupId: GROUP_ID, topicId, partition: 2 })
})
afterAll(() => cluster.stop())

const readState = async (partition: number, leaderEpoch = 0, groupId = GROUP_ID) => {
  const { results } = await cluster.call(
    readShareGroupState,
    { groupId, topics: [{ topicId, partitions: [{ partition, leaderEpoch }] }] },
    { version: 0 },
  )
  return errorNameOf(results[0]?.partitions[0]?.errorCode ?? -1)
}

const writeState = async (
  partition: number,
  overrides: { leaderEpoch?: number; stateEpoch?: number } = {},
) => {
  const { results } = await cluster.call(
    writeShareGroupState,
    {
      groupId: GROUP_ID,
      topics: [
        {
          topicId,
          partitions: [
            {
              partition,
              stateEpoch: 0,
              leaderEpoch: 0,
              startOffset: 0,
              deliveryCompleteCount: 5,
              stateBatches: [stateBatch],
              ...overrides,
            },
          ],
        },
      ],
    },
    { version: 1 },
  )
  return errorNameOf(results[0]?.partitions[0]?.errorCode ?? -1)
}

describe('share group state APIs', () => {
  it('reject reads and writes before the state is initialized', async () => {
    expect(await readState(0)).toBe('INVALID_REQUEST')
    expect(await writeState(0)).toBe('INVALID_REQUEST')
  })

  it('write, read and delete a state, and read its summary', async () => {
    const key = { groupId: GROUP_ID, topicId, partition: 0 }
    await initializeShareState(cluster, key)
    expect(await writeState(0)).toBe('NONE')
    expect(await readStoredState(cluster, key)).toMatchObject({
      stateEpoch: 0,
      startOffset: 0,
      stateBatches: [stateBatch],
    })
    const { results } = await cluster.call(
      readShareGroupStateSummary,
      { groupId: GROUP_ID, topics: [{ topicId, partitions: [{ partition: 0, leaderEpoch: 0 }] }] },
      { version: 1 },
    )
    expect(results[0]?.partitions[0]).toMatchObject({
      startOffset: 0,
      deliveryCompleteCount: 5,
      errorCode: 0,
    })
    const deleteState = () =>
      cluster.call(
        deleteShareGroupState,
        { groupId: GROUP_ID, topics: [{ topicId, partitions: [{ partition: 0 }] }] },
        { version: 0 },
      )
    expect((await deleteState()).results[0]?.partitions[0]?.errorCode).toBe(0)
    expect(await readState(0)).toBe('INVALID_REQUEST')
    expect((await deleteState()).results[0]?.partitions[0]?.errorCode).toBe(0)
  })

  it('reject an older leader epoch and an older state epoch', async () => {
    const key = { groupId: GROUP_ID, topicId, partition: 1 }
    await initializeShareState(cluster, key, { stateEpoch: 4 })
    expect(await readState(1, 3)).toBe('NONE')
    expect(await readState(1, 2)).toBe('FENCED_LEADER_EPOCH')
    expect(await writeState(1, { leaderEpoch: 2, stateEpoch: 4 })).toBe('FENCED_LEADER_EPOCH')
    expect(await writeState(1, { leaderEpoch: 3, stateEpoch: 3 })).toBe('FENCED_STATE_EPOCH')
    expect(await writeState(1, { leaderEpoch: 3, stateEpoch: 4 })).toBe('NONE')
  })

  it('reject a negative partition index and an empty group id', async () => {
    expect(await readState(-1)).toBe('INVALID_REQUEST')
    expect(await readState(0, 0, '')).toBe('UNKNOWN_SERVER_ERROR') // The response has no results, so `readState` falls back to error code -1.
  })
})
