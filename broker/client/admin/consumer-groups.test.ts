/**
 * Tests the admin client against groups that use the consumer protocol (KIP-848). The tests run a real broker with an
 * in-memory network and disk.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { KafkaClient } from '../kafka-client.ts'

describe('administration of consumer groups', () => {
  let cluster: ClusterFixture
  let client: KafkaClient
  let topicId = ''

  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    client = new KafkaClient({
      bootstrapServers: [`127.0.0.1:${cluster.portOf(1)}`],
      clientId: 'admin',
      runtime: { clock: systemClock, network: cluster.network, random: new SeededRandom(1) },
    })
    const [topic] = await client.admin.createTopics([
      { name: 'orders', partitionCount: 4, replicationFactor: 1 },
    ])
    topicId = topic?.topicId ?? ''
    // The first FindCoordinator request creates the offsets topic.
    await client.admin.alterGroupOffsets('first', [{ topic: 'orders', partition: 0, offset: 0 }])
  })
  afterAll(async () => {
    await client.close()
    await cluster.stop()
  })

  const sendHeartbeat = (memberId: string, memberEpoch: number, ownedPartitions: readonly number[] = []) =>
    cluster.call(
      consumerGroupHeartbeat,
      {
        groupId: 'shop',
        memberId,
        memberEpoch,
        ...(memberEpoch === 0
          ? { rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['orders'], topicPartitions: [] }
          : { topicPartitions: [{ topicId, partitions: ownedPartitions }] }),
      },
      { version: 1 },
    )

  it('lists consumer groups and classic groups, and describes current and target assignments', async () => {
    await sendHeartbeat('a', 0)
    await sendHeartbeat('b', 0)
    await sendHeartbeat('a', 2, [0, 1, 2, 3])
    const { groups } = await client.admin.listGroups()
    expect(groups.map(({ groupId, groupType, state }) => [groupId, groupType, state])).toEqual(
      expect.arrayContaining([
        ['shop', 'consumer', 'Reconciling'],
        ['first', 'classic', 'Empty'],
      ]),
    )
    const [classicGroup, consumerGroup, unknownGroup] = await client.admin.describeGroups([
      'first',
      'shop',
      'gone',
    ])
    expect(classicGroup).toMatchObject({ error: null, state: 'Empty', epochs: null })
    expect(unknownGroup?.error?.errorName ?? unknownGroup?.state).toMatch(/GROUP_ID_NOT_FOUND|Dead/)
    expect(consumerGroup).toMatchObject({
      error: null,
      state: 'Reconciling',
      protocolType: 'consumer',
      protocolName: 'uniform',
      coordinatorId: 1,
      epochs: { groupEpoch: 3, assignmentEpoch: 3 },
      members: [
        {
          memberId: 'a',
          // The member owns partitions until it has revoked them.
          assignment: [{ topic: 'orders', partitions: [0, 1, 2, 3] }],
          modern: {
            memberEpoch: 2,
            targetAssignment: [{ topic: 'orders', partitions: [0, 1] }],
            isClassic: false,
            subscribedTopics: ['orders'],
            subscribedRegex: null,
          },
        },
        {
          memberId: 'b',
          assignment: [],
          modern: { memberEpoch: 3, targetAssignment: [{ topic: 'orders', partitions: [2, 3] }] },
        },
      ],
    })
  })

  it('rejects an offset change while a group has members, and allows offset changes and deletion once it is empty', async () => {
    const offsets = [{ topic: 'orders', partition: 1, offset: 0 }]
    const [rejectedChange] = await client.admin.alterGroupOffsets('shop', offsets)
    expect(rejectedChange?.error?.errorName).toBe('UNKNOWN_MEMBER_ID')
    await sendHeartbeat('a', -1)
    await sendHeartbeat('b', -1)
    const [acceptedChange] = await client.admin.alterGroupOffsets('shop', offsets)
    expect(acceptedChange?.error).toBeNull()
    const [{ partitions } = { partitions: [] }] = await client.admin.listGroupOffsets(['shop'])
    expect(partitions).toMatchObject([{ topic: 'orders', partition: 1, offset: 0 }])
    const [deletion] = await client.admin.deleteGroups(['shop'])
    expect(deletion?.error).toBeNull()
    const { groups } = await client.admin.listGroups()
    expect(groups.map(({ groupId }) => groupId)).not.toContain('shop')
  })
})
