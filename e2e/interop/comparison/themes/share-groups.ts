/** A share group (KIP-932): membership, sessions, acquiring and acknowledging records, and its offsets. */
import { setTimeout as sleep } from 'node:timers/promises'
import { alterShareGroupOffsets } from '#broker/protocol/generated/alter-share-group-offsets'
import { deleteShareGroupOffsets } from '#broker/protocol/generated/delete-share-group-offsets'
import { describeShareGroupOffsets } from '#broker/protocol/generated/describe-share-group-offsets'
import { incrementalAlterConfigs } from '#broker/protocol/generated/incremental-alter-configs'
import { shareAcknowledge } from '#broker/protocol/generated/share-acknowledge'
import { shareFetch } from '#broker/protocol/generated/share-fetch'
import { shareGroupHeartbeat } from '#broker/protocol/generated/share-group-heartbeat'
import { createTopic, fillTopic, PARTITION_COUNT, writeTransaction } from '../fixtures.ts'
import { waitUntil } from '../peer.ts'
import { MAX_INT32 } from '../request-shapes.ts'
import type { Action, Sequence, Theme, Topic } from '../sequence.ts'
import { createGroupActions } from './group-actions.ts'

interface ShareResponse {
  readonly errorCode: number
  readonly responses: readonly {
    readonly partitions: readonly {
      readonly partitionIndex: number
      readonly acquiredRecords?: readonly { readonly firstOffset: number; readonly lastOffset: number }[]
    }[]
  }[]
}

/** A share session accepts only a UUID as its member id. */
const CONSUMER_IDS = ['Y29uc3VtZXItbnVtYmVyMQ', 'Y29uc3VtZXItbnVtYmVyMg']
const MAX_WAIT_MS = 100
const RELEASE_WAIT_MS = 1_000
const [ACCEPT, RELEASE, REJECT, RENEW] = [1, 2, 3, 4]

/** A sequence either consumes or administers, because Kafka applies changed offsets to its leaders in the background. */
export const shareGroups: Theme = async (s) => {
  const topics = [await createTopic(s, 'a'), await createTopic(s, 'b')] as const
  const groupId = s.name('group')
  const configs = Object.entries({
    'share.auto.offset.reset': 'earliest',
    'share.record.lock.duration.ms': '60000',
    'share.delivery.count.limit': s.pick(['2', '3', '5']),
    'share.isolation.level': s.pick(['read_committed', 'read_uncommitted']),
  })
  await s.call(incrementalAlterConfigs, {
    resources: [
      { resourceType: 32, resourceName: groupId, configs: configs.map(([name, value]) => ({ name, value })) },
    ],
  })
  await fillTopic(s, topics[0], 2)
  const hasTransaction = s.chance(0.5)
  if (hasTransaction) await writeTransaction(s, topics[0], s.chance(0.3))
  await fillTopic(s, topics[0], 4)
  await s.settle()
  let memberEpoch = 0
  const subscribedTopicNames = [topics[0].name]
  const member = { groupId, memberId: 'm1' }
  const joinQuietly = async () => {
    memberEpoch = 0
    await waitUntil('the member has its partitions', async () => {
      const response = await s.call(shareGroupHeartbeat, { ...member, memberEpoch, subscribedTopicNames })
      memberEpoch = response.memberEpoch
      return response.assignment?.topicPartitions.length === 1
    })
  }
  await joinQuietly()
  const beat = async () => {
    const draft = s.pick([
      { memberEpoch },
      { memberEpoch, subscribedTopicNames, rackId: 'rack' },
      { memberEpoch: s.pick([-1, -1, -2, 1_000]) },
      { memberEpoch: 0, subscribedTopicNames: s.mostly(subscribedTopicNames, [], null) },
    ])
    const keep = ['groupId', 'memberId', 'memberEpoch', 'subscribedTopicNames']
    const { response } = await s.ask(
      shareGroupHeartbeat,
      { ...member, ...(s.chance(0.1) && { memberId: s.pick(['', 'x'.repeat(37)]) }), ...draft },
      { keep },
    )
    if (response?.errorCode === 0 && response.memberEpoch > 0) memberEpoch = response.memberEpoch
  }
  const heartbeatAction = { api: shareGroupHeartbeat, weight: 3, run: beat }
  const [describeOffsets, ...changeOffsets] = createOffsetActions(s, topics)
  const consume = await createConsumerActions(s, topics[0], hasTransaction)
  const administer = [
    ...changeOffsets,
    ...createGroupActions(s, topics, () => ({ memberId: 'm1', epoch: 1_000 })),
  ]
  if (s.isSweep) return [...consume, heartbeatAction, describeOffsets, ...changeOffsets]
  if (s.chance(0.65)) return [...consume, heartbeatAction, describeOffsets]
  await s.call(shareGroupHeartbeat, { ...member, memberEpoch: -1 })
  return [describeOffsets, ...administer]
}

async function createConsumerActions(
  s: Sequence,
  { topicId }: Topic,
  hasTransaction: boolean,
): Promise<Action[]> {
  const groupId = s.name('group')
  const options = {
    brokerId: s.leaderOf(0),
    keep: ['groupId', 'memberId', 'topics', 'maxBytes', 'batchSize', 'shareAcquireMode'],
  }
  const limits = { maxWaitMs: MAX_WAIT_MS, minBytes: 1, maxBytes: MAX_INT32 }
  const consumers = CONSUMER_IDS.map((memberId) => ({
    memberId,
    epoch: 0,
    ranges: [{ firstOffset: 0, lastOffset: 2 }],
  }))
  // While a group has a session, both brokers keep its share partitions loaded.
  await s.call(shareFetch, { groupId, memberId: 'idle' }, { ...options, channel: 'idle' })
  // The first fetch loads the share partition, which takes an unknown time.
  await waitUntil('the share partition is loaded', async () => {
    const topics = [{ topicId, partitions: [{ partitionIndex: 0 }] }]
    const request = { groupId, memberId: CONSUMER_IDS[0], ...limits, maxRecords: 1, batchSize: 1, topics }
    const { responses } = await s.call(shareFetch, request, { ...options, channel: CONSUMER_IDS[0] ?? '' })
    return (responses[0]?.partitions[0]?.acquiredRecords.length ?? 0) > 0
  })
  for (const consumer of consumers.slice(0, 1)) consumer.epoch = 1

  type Consumer = (typeof consumers)[number]
  const pickBatches = ({ ranges }: Consumer, types: readonly number[]) => {
    const range = (s.chance(0.8) ? ranges.shift() : undefined) ?? {
      firstOffset: s.below(9),
      lastOffset: 8 + s.below(3),
    }
    const firstOffset = range.firstOffset + s.mostly(0, 1)
    const lastOffset = range.lastOffset + s.mostly(0, -1, 1)
    const count = s.mostly(
      1,
      Math.max(0, lastOffset - firstOffset + 1),
      Math.max(0, lastOffset - firstOffset + 1),
      2,
    )
    const batch = {
      firstOffset,
      lastOffset,
      acknowledgeTypes: Array.from({ length: count }, () => s.pick(types)),
    }
    return s.chance(0.95) ? [batch] : [batch, batch]
  }
  const send = async (
    api: typeof shareFetch | typeof shareAcknowledge,
    consumer: Consumer,
    draft: object,
  ) => {
    const shareSessionEpoch = s.chance(0.88) ? consumer.epoch : s.pick([consumer.epoch + 2, 0, -1])
    const request = { groupId, memberId: consumer.memberId, shareSessionEpoch, ...draft }
    const keep = [...options.keep, 'shareSessionEpoch', 'forgottenTopicsData']
    const { response } = await s.ask<unknown, ShareResponse>(api, request, {
      ...options,
      keep,
      channel: consumer.memberId,
    })
    if (response?.errorCode !== 0) return
    consumer.epoch = shareSessionEpoch + 1
    // Kafka releases the records of a closed session in the background, and nothing shows when it has finished.
    if (shareSessionEpoch === -1) await sleep(RELEASE_WAIT_MS)
    for (const { firstOffset, lastOffset } of response.responses.flatMap(({ partitions }) =>
      partitions.flatMap((each) => each.acquiredRecords ?? []),
    ))
      consumer.ranges.push({ firstOffset, lastOffset })
  }
  const acquire = () => {
    const consumer = s.pick(consumers)
    // Whether a fetch sees the records that the same request releases depends on timing.
    const acknowledgementBatches = s.chance(0.35) ? pickBatches(consumer, [ACCEPT, REJECT]) : []
    return send(shareFetch, consumer, {
      ...limits,
      maxRecords: s.pick([1, 2, 3, 4, 7]),
      batchSize: s.pick([1, 3, 500]),
      // The brokers archive an aborted batch at different times if only a part of it is acquired.
      shareAcquireMode: hasTransaction ? 0 : s.below(2),
      forgottenTopicsData: s.chance(0.15) ? [{ topicId, partitions: [s.mostly(PARTITION_COUNT, 0)] }] : [],
      topics:
        consumer.epoch > 0 && s.chance(0.2)
          ? []
          : [
              {
                topicId,
                partitions: [
                  { partitionIndex: 0, acknowledgementBatches },
                  ...(s.chance(0.05) ? [{ partitionIndex: PARTITION_COUNT }] : []),
                ],
              },
            ],
    })
  }
  const acknowledge = () => {
    const consumer = s.pick(consumers)
    const isRenewAck = s.chance(0.15)
    const types = isRenewAck
      ? [RENEW, RENEW, ACCEPT]
      : s.mostly([ACCEPT, RELEASE, RELEASE, REJECT], [0], [RENEW], [5])
    const partitions = [
      {
        partitionIndex: s.chance(0.9) ? 0 : PARTITION_COUNT,
        acknowledgementBatches: pickBatches(consumer, types),
      },
    ]
    return send(shareAcknowledge, consumer, { isRenewAck, topics: [{ topicId, partitions }] })
  }
  return [
    { api: shareFetch, weight: 8, run: acquire },
    { api: shareAcknowledge, weight: 10, run: acknowledge },
  ]
}

function createOffsetActions(s: Sequence, topics: readonly [Topic, Topic]): [Action, ...Action[]] {
  const pickGroup = () => s.name(s.mostly('group', 'other-group'))
  const pickTopic = () => s.mostly(...topics).name
  const pickPartition = () => s.mostly(0, 1, 1, PARTITION_COUNT)
  return [
    {
      api: describeShareGroupOffsets,
      weight: 3,
      run: () => {
        const topics = s.chance(0.4)
          ? null
          : [{ topicName: pickTopic(), partitions: [s.below(PARTITION_COUNT)] }]
        return s.ask(
          describeShareGroupOffsets,
          { groups: [{ groupId: pickGroup(), topics }] },
          { keep: ['partitions'] },
        )
      },
    },
    {
      api: alterShareGroupOffsets,
      weight: 4,
      run: () => {
        const partitions = [{ partitionIndex: pickPartition(), startOffset: s.below(20) }]
        return s.ask(
          alterShareGroupOffsets,
          {
            groupId: pickGroup(),
            topics: [{ topicName: pickTopic(), partitions }],
          },
          { keep: ['partitions[]'] },
        )
      },
    },
    {
      api: deleteShareGroupOffsets,
      weight: 2,
      run: () =>
        s.ask(deleteShareGroupOffsets, {
          groupId: pickGroup(),
          topics: s.some(() => ({ topicName: pickTopic() })),
        }),
    },
  ]
}
