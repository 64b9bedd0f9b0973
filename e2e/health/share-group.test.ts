/** Tests how the services report a share group: its partition assignment, its start offset and its lag. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { alterShareGroupOffsets } from '#broker/protocol/generated/alter-share-group-offsets'
import { shareFetch } from '#broker/protocol/generated/share-fetch'
import { shareGroupHeartbeat } from '#broker/protocol/generated/share-group-heartbeat'
import { systemRuntime } from '#broker/system'
import { COORDINATOR_NOT_READY, retryOn } from '#broker/testing/retry-on'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { ConnectionId } from '#contract/values'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { createGroupsService } from '../../electron/services/groups/groups-service.ts'
import { createTopicsService } from '../../electron/services/topics/topics-service.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const { clock } = systemRuntime
const context = () => ({ signal: new AbortController().signal })
const dataDirectory = createTemporaryFolder()

const GROUP = 'workers'
const TOPIC = 'jobs'
const ACKNOWLEDGE_TYPE_ACCEPT = 1

describe('a share group', () => {
  let cluster: RunningCluster
  let connections: Connections
  let connectionId: ConnectionId
  let topicId = ''
  const client = () => connections.client(connectionId)
  const groupsService = () => createGroupsService(connections, clock)

  beforeAll(async () => {
    cluster = await startTestCluster({ brokers: 1 })
    connections = createConnections(dataDirectory)
    connectionId = await saveConnection(connections, cluster.bootstrap)
    const [creationResult] = await client().admin.createTopics([
      { name: TOPIC, partitionCount: 1, replicationFactor: 1 },
    ])
    topicId = creationResult?.topicId ?? ''
    // The group coordinator and the share coordinator create their internal topics on first use.
    await client().admin.alterGroupOffsets('first', [{ topic: TOPIC, partition: 0, offset: 0 }])
    const producer = client().producer()
    for (const value of ['a', 'b', 'c', 'd']) {
      await producer.send({ topic: TOPIC, partition: 0, key: null, value: Buffer.from(value) })
    }
    await producer.close()
  })
  afterAll(async () => {
    await connections.dispose()
    await cluster.stop()
  })

  const setStartOffsetToZero = () =>
    client().send(
      alterShareGroupOffsets,
      { groupId: GROUP, topics: [{ topicName: TOPIC, partitions: [{ partitionIndex: 0, startOffset: 0 }] }] },
      { broker: 1 },
    )
  const sendHeartbeat = (memberId: string, memberEpoch: number) =>
    client().send(
      shareGroupHeartbeat,
      {
        groupId: GROUP,
        memberId,
        memberEpoch,
        subscribedTopicNames: memberEpoch === 0 ? [TOPIC] : null,
      },
      { broker: 1 },
    )
  const sendShareFetch = (memberId: string, shareSessionEpoch: number, acceptedOffsets: readonly number[]) =>
    client().send(
      shareFetch,
      {
        groupId: GROUP,
        memberId,
        shareSessionEpoch,
        maxWaitMs: 500,
        minBytes: 1,
        maxBytes: 1_000_000,
        maxRecords: 10,
        batchSize: 10,
        topics: [
          {
            topicId,
            partitions: [
              {
                partitionIndex: 0,
                acknowledgementBatches: acceptedOffsets.map((offset) => ({
                  firstOffset: offset,
                  lastOffset: offset,
                  acknowledgeTypes: [ACKNOWLEDGE_TYPE_ACCEPT],
                })),
              },
            ],
          },
        ],
        forgottenTopicsData: [],
      },
      { broker: 1 },
    )

  it('assigns one partition to several members, and its lag excludes all acknowledged records', async () => {
    expect(
      await retryOn(COORDINATOR_NOT_READY, async () => {
        const { errorCode, responses } = await setStartOffsetToZero()
        return errorCode || responses[0]?.partitions[0]?.errorCode
      }),
    ).toBe('NONE')
    const memberEpochs = { a: 0, b: 0 }
    await expect
      .poll(async () => {
        memberEpochs.a = (await sendHeartbeat('a', memberEpochs.a)).memberEpoch
        memberEpochs.b = (await sendHeartbeat('b', memberEpochs.b)).memberEpoch
        return (await groupsService().get({ connectionId, groupId: GROUP }, context())).partitions[0]
          ?.memberIds
      })
      .toEqual(['a', 'b'])
    await expect
      .poll(async () => {
        const { responses } = await sendShareFetch('a', 0, [])
        return responses[0]?.partitions[0]?.acquiredRecords.length ?? 0
      })
      .toBeGreaterThan(0)
    const { responses } = await sendShareFetch('a', 1, [2])
    expect(responses[0]?.partitions[0]?.acknowledgeErrorCode).toBe(0)

    const detail = await groupsService().get({ connectionId, groupId: GROUP }, context())
    expect(detail).toMatchObject({
      kind: 'share',
      state: 'Stable',
      protocolType: 'share',
      protocolName: 'simple',
      lag: { kind: 'exact', value: 3 },
      partitions: [
        { topic: TOPIC, committedOffset: 0, startOffset: 0, endOffset: 4, lagRecords: 3, error: null },
      ],
    })
    expect(detail.members.map(({ memberId, modern }) => [memberId, modern?.memberEpoch])).toEqual([
      ['a', memberEpochs.a],
      ['b', memberEpochs.b],
    ])
    const summaries = await groupsService().summaries({ connectionId, groupIds: ['first', GROUP] }, context())
    expect(summaries).toMatchObject([
      { groupId: 'first', memberCount: 0, lag: { kind: 'exact', value: 4 }, error: null },
      { groupId: GROUP, memberCount: 2, topics: [TOPIC], lag: { kind: 'exact', value: 3 }, error: null },
    ])
    const consumers = await createTopicsService(connections, clock).consumers(
      { connectionId, name: TOPIC },
      context(),
    )
    expect(consumers.groups).toMatchObject([
      { groupId: 'first', lag: { kind: 'exact', value: 4 } },
      { groupId: GROUP, lag: { kind: 'exact', value: 3 }, memberCount: 2 },
    ])
  })

  it('can be deleted only after its members have left', async () => {
    const deleteGroup = () =>
      groupsService().delete({ connectionId, groupId: GROUP, confirmation: GROUP }, context())
    await expect(deleteGroup()).rejects.toMatchObject({ detail: { kafkaError: 'NON_EMPTY_GROUP' } })
    await sendHeartbeat('a', -1)
    await sendHeartbeat('b', -1)
    await deleteGroup()
    await expect(groupsService().get({ connectionId, groupId: GROUP }, context())).rejects.toMatchObject({
      code: 'not-found',
    })
  })
})
