/**
 * Tests how the admin client handles share groups. The tests use a real broker with an in-memory network and disk, and
 * a fake broker that imitates an older Kafka version.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { alterShareGroupOffsets } from '../../protocol/generated/alter-share-group-offsets.ts'
import { consumerGroupDescribe } from '../../protocol/generated/consumer-group-describe.ts'
import { describeGroups } from '../../protocol/generated/describe-groups.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { shareGroupHeartbeat } from '../../protocol/generated/share-group-heartbeat.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { FakeBroker } from '../../testing/fake-broker.ts'
import { KafkaClient } from '../kafka-client.ts'
import { createTestClient, serveMetadata } from '../testing/client-fixture.ts'

describe('administration of share groups', () => {
  let cluster: ClusterFixture
  let client: KafkaClient

  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    client = new KafkaClient({
      bootstrapServers: [`127.0.0.1:${cluster.portOf(1)}`],
      clientId: 'admin',
      runtime: { clock: systemClock, network: cluster.network, random: new SeededRandom(1) },
    })
    await cluster.topic('jobs', { partitions: 1 })
    // The first FindCoordinator request creates the offsets topic.
    await client.admin.alterGroupOffsets('first', [{ topic: 'jobs', partition: 0, offset: 0 }])
  })
  afterAll(async () => {
    await client.close()
    await cluster.stop()
  })

  const sendHeartbeat = (memberId: string, memberEpoch: number) =>
    cluster.call(
      shareGroupHeartbeat,
      {
        groupId: 'workers',
        memberId,
        memberEpoch,
        subscribedTopicNames: memberEpoch === 0 ? ['jobs'] : null,
      },
      { version: 1 },
    )
  const expectedMember = (memberId: string, memberEpoch: number) => ({
    memberId,
    instanceId: null,
    assignment: [{ topic: 'jobs', partitions: [0] }],
    modern: {
      memberEpoch,
      targetAssignment: [{ topic: 'jobs', partitions: [0] }],
      isClassic: false,
      subscribedTopics: ['jobs'],
      subscribedRegex: null,
    },
  })

  it('describes a share group and a classic group in one call, including two members that are assigned the same partition', async () => {
    const epochs = { a: 0, b: 0 }
    await cluster.until(async () => {
      epochs.a = (await sendHeartbeat('a', epochs.a)).memberEpoch
      epochs.b = (await sendHeartbeat('b', epochs.b)).memberEpoch
      const [shareGroup] = await client.admin.describeGroups(['workers'])
      return (
        shareGroup?.members.length === 2 &&
        shareGroup.members.every(({ assignment }) => assignment.length > 0)
      )
    })
    const [classicGroup, shareGroup, unknownGroup] = await client.admin.describeGroups([
      'first',
      'workers',
      'gone',
    ])
    expect(classicGroup).toMatchObject({ error: null, kind: 'classic', state: 'Empty' })
    expect(unknownGroup?.error?.errorName ?? unknownGroup?.state).toMatch(/GROUP_ID_NOT_FOUND|Dead/)
    expect(shareGroup).toMatchObject({
      error: null,
      kind: 'share',
      state: 'Stable',
      protocolType: 'share',
      protocolName: 'simple',
      coordinatorId: 1,
      members: [expectedMember('a', epochs.a), expectedMember('b', epochs.b)],
    })
    expect(shareGroup?.epochs?.groupEpoch).toBe(shareGroup?.epochs?.assignmentEpoch)
  })

  it('returns a null start offset before the first fetch, and deletes only empty groups', async () => {
    const fetchOffsets = async () => (await client.admin.listShareGroupOffsets(['workers', 'gone']))[0]
    expect(await fetchOffsets()).toMatchObject({
      error: null,
      partitions: [{ topic: 'jobs', partition: 0, startOffset: null, lagRecords: null, error: null }],
    })
    const [rejectedDeletion] = await client.admin.deleteGroups(['workers'])
    expect(rejectedDeletion?.error?.errorName).toBe('NON_EMPTY_GROUP')
    await sendHeartbeat('a', -1)
    await sendHeartbeat('b', -1)
    await cluster.call(
      alterShareGroupOffsets,
      {
        groupId: 'workers',
        topics: [{ topicName: 'jobs', partitions: [{ partitionIndex: 0, startOffset: 0 }] }],
      },
      { version: 0 },
    )
    expect((await fetchOffsets())?.partitions).toMatchObject([{ startOffset: 0 }])
    const [deletion] = await client.admin.deleteGroups(['workers'])
    expect(deletion?.error).toBeNull()
    const { groups } = await client.admin.listGroups()
    expect(groups.map(({ groupId }) => groupId)).not.toContain('workers')
  })
})

describe('the admin client with a broker that cannot describe share groups', () => {
  const GROUP_ID_NOT_FOUND = errorCode('GROUP_ID_NOT_FOUND')
  const createOlderBroker = () => {
    const broker = new FakeBroker({
      brokerId: 1,
      versionRanges: {
        ApiVersions: [0, 4],
        Metadata: [0, 12],
        FindCoordinator: [0, 6],
        DescribeGroups: [0, 6],
        ListGroups: [0, 5],
        ConsumerGroupDescribe: [0, 1],
        ShareGroupDescribe: [0, 0], // the early access version in Kafka 4.0
      },
    })
    serveMetadata([broker], {})
    const groupNotFoundEntry = (groupId: string) => ({
      groupId,
      errorCode: GROUP_ID_NOT_FOUND,
      groupState: '',
      members: [],
    })
    broker.on(describeGroups, ({ groups }) => ({
      groups: groups.map((groupId) => ({
        ...groupNotFoundEntry(groupId),
        protocolType: '',
        protocolData: '',
      })),
    }))
    broker.on(consumerGroupDescribe, ({ groupIds }) => ({
      groups: groupIds.map((groupId) => ({
        ...groupNotFoundEntry(groupId),
        groupEpoch: 0,
        assignmentEpoch: 0,
        assignorName: '',
      })),
    }))
    broker.on(listGroups, () => ({
      errorCode: 0,
      groups: [
        { groupId: 'workers', protocolType: 'share', groupState: 'Stable', groupType: 'Share' },
        { groupId: 'flows', protocolType: 'streams', groupState: 'Stable', groupType: 'streams' },
      ],
    }))
    return broker
  }

  it('returns UNSUPPORTED_VERSION for existing groups, and GROUP_ID_NOT_FOUND for missing groups', async () => {
    const { client, runWithClock } = createTestClient([createOlderBroker()])
    const groups = await runWithClock(client.admin.describeGroups(['workers', 'flows', 'gone']))
    expect(groups.map(({ error }) => error?.errorName)).toEqual([
      'UNSUPPORTED_VERSION',
      'UNSUPPORTED_VERSION',
      'GROUP_ID_NOT_FOUND',
    ])
    expect(groups[0]?.error?.message).toContain('share group')
    expect(groups[1]?.error?.message).toContain('streams')
    await client.close()
  })

  it('returns UNSUPPORTED_VERSION for the offsets of share groups', async () => {
    const { client, runWithClock } = createTestClient([createOlderBroker()])
    const [shareGroup] = await runWithClock(client.admin.listShareGroupOffsets(['workers']))
    expect(shareGroup?.error?.errorName).toBe('UNSUPPORTED_VERSION')
    await client.close()
  })
})
