import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { alterShareGroupOffsets } from '../../protocol/generated/alter-share-group-offsets.ts'
import { deleteGroups } from '../../protocol/generated/delete-groups.ts'
import { deleteShareGroupOffsets } from '../../protocol/generated/delete-share-group-offsets.ts'
import { describeShareGroupOffsets } from '../../protocol/generated/describe-share-group-offsets.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { shareGroupDescribe } from '../../protocol/generated/share-group-describe.ts'
import {
  type ShareGroupHeartbeatRequestInput,
  shareGroupHeartbeat,
} from '../../protocol/generated/share-group-heartbeat.ts'
import { updateFeatures } from '../../protocol/generated/update-features.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

let cluster: ClusterFixture
let topicId: string

beforeAll(async () => {
  cluster = await ClusterFixture.start()
  topicId = await cluster.topic('jobs', { partitions: 2 })
  await cluster.until(async () => {
    const { coordinators } = await cluster.call(
      findCoordinator,
      { keyType: 0, coordinatorKeys: ['any'] },
      { version: 6 },
    )
    return coordinators[0]?.errorCode === 0
  })
})
afterAll(() => cluster.stop())

const sendHeartbeat = (groupId: string, request: Partial<ShareGroupHeartbeatRequestInput> = {}) =>
  cluster.call(
    shareGroupHeartbeat,
    {
      groupId,
      memberId: 'a',
      memberEpoch: 0,
      subscribedTopicNames: request.memberEpoch === undefined ? ['jobs'] : null,
      ...request,
    },
    { version: 1 },
  )

/** Creates a group with one member, waits until the member has an assignment, and returns the member epoch. */
async function createStableGroup(groupId: string): Promise<number> {
  let epoch = 0
  await cluster.until(async () => {
    const response = await sendHeartbeat(groupId, epoch === 0 ? {} : { memberEpoch: epoch })
    epoch = response.memberEpoch
    return (response.assignment?.topicPartitions.length ?? 0) > 0
  })
  return epoch
}

const describeGroup = async (groupId: string) => {
  const { groups } = await cluster.call(
    shareGroupDescribe,
    { groupIds: [groupId], includeAuthorizedOperations: true },
    { version: 1 },
  )
  return groups[0]
}

const describeOffsets = async (groupId: string, version = 1) => {
  const { groups } = await cluster.call(
    describeShareGroupOffsets,
    { groups: [{ groupId, topics: null }] },
    { version },
  )
  return groups[0]
}

describe('ShareGroupHeartbeat', () => {
  it.each([
    ['an empty group id', { groupId: ' ' }, 'INVALID_REQUEST'],
    ['an empty member id', { memberId: '' }, 'INVALID_REQUEST'],
    ['an empty rack', { rackId: '' }, 'INVALID_REQUEST'],
    ['a negative epoch', { memberEpoch: -2 }, 'INVALID_REQUEST'],
    ['a first heartbeat without topics', { subscribedTopicNames: null }, 'INVALID_REQUEST'],
    ['a first heartbeat with an empty topic list', { subscribedTopicNames: [] }, 'INVALID_REQUEST'],
    ['a member of a missing group', { memberEpoch: 1 }, 'GROUP_ID_NOT_FOUND'],
    ['a member that leaves a missing group', { memberEpoch: -1 }, 'GROUP_ID_NOT_FOUND'],
  ] as const)('rejects %s', async (_, request, error) => {
    const response = await sendHeartbeat('refused', request)
    expect(errorNameOf(response.errorCode)).toBe(error)
    expect(response.memberId).toBeNull()
  })

  it('assigns partitions to a member', async () => {
    const epoch = await createStableGroup('joined')
    expect(await describeGroup('joined')).toMatchObject({
      errorCode: 0,
      groupState: 'Stable',
      groupEpoch: epoch,
      assignmentEpoch: epoch,
      assignorName: 'simple',
      members: [
        {
          memberId: 'a',
          memberEpoch: epoch,
          clientId: 'test',
          subscribedTopicNames: ['jobs'],
          assignment: { topicPartitions: [{ topicId, topicName: 'jobs', partitions: [0, 1] }] },
        },
      ],
    })
    const { groups } = await cluster.call(
      listGroups,
      { statesFilter: [], typesFilter: ['share'] },
      { version: 5 },
    )
    expect(groups).toContainEqual({
      groupId: 'joined',
      protocolType: 'share',
      groupState: 'Stable',
      groupType: 'share',
    })
  })
})

describe('ShareGroupDescribe', () => {
  it('returns an error for a missing group', async () => {
    const group = await describeGroup('missing')
    expect(errorNameOf(group?.errorCode ?? 0)).toBe('GROUP_ID_NOT_FOUND')
    expect(group?.errorMessage).toBe('Group missing not found.')
  })
})

describe('share group offset APIs', () => {
  it('alter, describe and delete the start offsets of an empty group, and DeleteGroups then deletes the group', async () => {
    const groupId = 'moved'
    await createStableGroup(groupId)
    const alterOffsets = () =>
      cluster.call(
        alterShareGroupOffsets,
        {
          groupId,
          topics: [
            {
              topicName: 'jobs',
              partitions: [
                { partitionIndex: 0, startOffset: 3 },
                { partitionIndex: 9, startOffset: 3 },
              ],
            },
          ],
        },
        { version: 0 },
      )
    expect(errorNameOf((await alterOffsets()).errorCode)).toBe('NON_EMPTY_GROUP')
    await sendHeartbeat(groupId, { memberEpoch: -1 })
    const { responses } = await alterOffsets()
    expect(responses).toMatchObject([{ topicName: 'jobs', topicId }])
    expect(responses[0]?.partitions.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
      'NONE',
      'UNKNOWN_TOPIC_OR_PARTITION',
    ])
    expect(await describeOffsets(groupId)).toMatchObject({
      errorCode: 0,
      topics: [
        {
          topicName: 'jobs',
          partitions: [
            { partitionIndex: 0, startOffset: 3, lag: 0, errorCode: 0 },
            { partitionIndex: 1, startOffset: -1, lag: -1, errorCode: 0 },
          ],
        },
      ],
    })
    const deleteTopicOffsets = async (topicName: string) => {
      const response = await cluster.call(
        deleteShareGroupOffsets,
        { groupId, topics: [{ topicName }] },
        { version: 0 },
      )
      return response.responses.map(({ errorCode }) => errorNameOf(errorCode))
    }
    expect(await deleteTopicOffsets('jobs')).toEqual(['NONE'])
    expect(await deleteTopicOffsets('jobs')).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
    expect(await deleteTopicOffsets('nowhere')).toEqual(['UNKNOWN_TOPIC_OR_PARTITION'])
    expect((await describeOffsets(groupId))?.topics).toEqual([])
    const { results } = await cluster.call(deleteGroups, { groupsNames: [groupId] }, { version: 2 })
    expect(results).toEqual([{ groupId, errorCode: 0, errorMessage: null }])
    expect(errorNameOf((await describeGroup(groupId))?.errorCode ?? 0)).toBe('GROUP_ID_NOT_FOUND')
  })

  it('return start offset -1 and no error for a missing group', async () => {
    expect(await describeOffsets('missing')).toMatchObject({ errorCode: 0, topics: [] })
    const topics = [{ topicName: 'nowhere', partitions: [0] }]
    const { groups } = await cluster.call(
      describeShareGroupOffsets,
      { groups: [{ groupId: 'missing', topics }] },
      { version: 0 },
    )
    expect(groups[0]?.topics).toMatchObject([
      { topicName: 'nowhere', topicId: ZERO_UUID, partitions: [{ startOffset: -1, errorCode: 0 }] },
    ])
  })

  it('reject an empty group id', async () => {
    const alterResponse = await cluster.call(
      alterShareGroupOffsets,
      { groupId: '', topics: [] },
      { version: 0 },
    )
    expect(errorNameOf(alterResponse.errorCode)).toBe('INVALID_GROUP_ID')
    const deleteResponse = await cluster.call(
      deleteShareGroupOffsets,
      { groupId: '', topics: [] },
      { version: 0 },
    )
    expect(errorNameOf(deleteResponse.errorCode)).toBe('INVALID_GROUP_ID')
  })
})

describe('share.version at level 0', () => {
  it('rejects all requests for share groups', async () => {
    const setShareVersion = async (maxVersionLevel: number) => {
      const { errorCode } = await cluster.call(
        updateFeatures,
        {
          featureUpdates: [
            { feature: 'share.version', maxVersionLevel, upgradeType: maxVersionLevel === 0 ? 2 : 1 },
          ],
        },
        { version: 1 },
      )
      expect(errorCode).toBe(0)
    }
    await setShareVersion(0)
    await cluster.until(
      async () => errorNameOf((await describeGroup('off'))?.errorCode ?? 0) === 'UNSUPPORTED_VERSION',
    )
    expect(errorNameOf((await sendHeartbeat('off')).errorCode)).toBe('UNSUPPORTED_VERSION')
    expect(errorNameOf((await describeOffsets('off'))?.errorCode ?? 0)).toBe('UNSUPPORTED_VERSION')
    await setShareVersion(1)
  })
})
