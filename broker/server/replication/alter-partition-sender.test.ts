import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { openTestLog } from '../../testing/log-fixture.ts'
import { standaloneServices } from '../../testing/replica-fixture.ts'
import { AlterPartitionSender } from './alter-partition-sender.ts'
import { Partition } from './partition.ts'

const PROPOSAL = { leaderEpoch: 0, partitionEpoch: 0, inSyncReplicas: [] }

/** Creates a fake partition with only the members that `AlterPartitionSender` uses. */
const fakePartition = (partition: number) =>
  ({
    topicId: 'id',
    partition,
    isPendingProposal: () => true,
    handleRejectedIsrProposal: () => {},
  }) as unknown as Partition

describe('AlterPartitionSender', () => {
  it.each([
    ['INVALID_UPDATE_VERSION', [1, 2]],
    ['INELIGIBLE_REPLICA', [1]],
  ] as const)('after %s, the high watermark waits for the replicas %j', async (error, replicas) => {
    const { log, clock } = openTestLog()
    const sender = new AlterPartitionSender({
      brokerId: 1,
      brokerEpoch: () => 1,
      clock,
      logger: silentLogger,
      onFatal: () => expect.unreachable(),
      send: async () =>
        ({
          errorCode: 0,
          topics: [{ topicId: 'id', partitions: [{ partitionIndex: 0, errorCode: errorCode(error) }] }],
        }) as never,
    })
    const partition = new Partition({
      topic: 'orders',
      topicId: 'id',
      brokerId: 1,
      log,
      image: { ...PROPOSAL, partition: 0, leaderId: 1, replicas: [1, 2], inSyncReplicas: [1] } as never,
      settings: { minInSyncReplicas: 1, isThrottledAsLeader: false, isThrottledAsFollower: false },
      services: {
        ...standaloneServices(clock),
        getBroker: () => ({ isFenced: false, brokerEpoch: 1 }) as never,
        proposeIsr: (...args) => sender.propose(...args),
      },
    })
    partition.handleFollowerFetch({ brokerId: 2, brokerEpoch: 1, fetchOffset: 0, logStartOffset: 0 })
    await nextTurn()
    expect(partition.maximalInSyncReplicas).toEqual(replicas)
  })

  it.each([0, 1, 2, 3, 4, 5, 6, 7, 8])(
    'sends both proposals if the second is made %i microtasks after the first',
    async (microtaskCount) => {
      const sentPartitions: number[] = []
      const sender = new AlterPartitionSender({
        brokerId: 1,
        brokerEpoch: () => 1,
        clock: new ManualClock(),
        logger: silentLogger,
        onFatal: () => expect.unreachable(),
        send: async ({ topics }) => {
          for (const { partitions } of topics)
            sentPartitions.push(...partitions.map((partitionRequest) => partitionRequest.partitionIndex))
          return { throttleTimeMs: 0, errorCode: 0, topics: [] }
        },
      })
      sender.propose(fakePartition(0), PROPOSAL)
      for (let index = 0; index < microtaskCount; index += 1) await Promise.resolve()
      sender.propose(fakePartition(1), PROPOSAL)
      await nextTurn()
      expect(sentPartitions).toEqual([0, 1])
    },
  )
})
