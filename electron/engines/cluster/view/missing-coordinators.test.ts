import { describe, expect, it } from 'vitest'
import type { ClusterMetadata } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { addOfflineCoordinators, OFFSETS_TOPIC } from './missing-coordinators.ts'

const metadata = (
  onlineBrokerIds: readonly number[],
  partitions: readonly { leaderId: number; replicas: number[] }[],
): ClusterMetadata => ({
  clusterId: null,
  controllerId: 1,
  brokers: onlineBrokerIds.map((brokerId) => ({ brokerId, host: 'h', port: 1, rack: null })),
  topics: new Map([
    [
      OFFSETS_TOPIC,
      {
        name: OFFSETS_TOPIC,
        topicId: null,
        isInternal: true,
        error: null,
        partitions: partitions.map(({ leaderId, replicas }, partition) => ({
          partition,
          leaderId,
          leaderEpoch: 1,
          replicas,
          inSyncReplicas: replicas,
          offlineReplicas: replicas.filter((id) => !onlineBrokerIds.includes(id)),
          error: null,
        })),
      },
    ],
  ]),
})

function listFailedIds(brokerIds: readonly number[], clusterMetadata: ClusterMetadata): number[] {
  const failedBrokers = brokerIds.map((brokerId) => ({
    brokerId,
    error: new KafkaError('REQUEST_TIMED_OUT'),
  }))
  const listing = addOfflineCoordinators({ failedBrokers }, clusterMetadata, OFFSETS_TOPIC)
  return listing.failedBrokers.map(({ brokerId }) => brokerId)
}

describe('addOfflineCoordinators', () => {
  it('returns no broker if all brokers respond', () => {
    expect(listFailedIds([], metadata([1, 2], [{ leaderId: 1, replicas: [1] }]))).toEqual([])
  })

  it('returns the brokers that did not respond', () => {
    expect(listFailedIds([2], metadata([1, 2], [{ leaderId: 2, replicas: [2] }]))).toEqual([2])
  })

  it('returns a broker that is down if it hosts a leaderless `__consumer_offsets` partition', () => {
    const clusterMetadata = metadata(
      [1, 2],
      [
        { leaderId: -1, replicas: [3] },
        { leaderId: -1, replicas: [3] },
        { leaderId: 1, replicas: [1] },
      ],
    )
    expect(listFailedIds([], clusterMetadata)).toEqual([3])
  })

  it('does not return an offline broker whose `__consumer_offsets` partitions have new leaders', () => {
    expect(listFailedIds([], metadata([1, 2], [{ leaderId: 1, replicas: [3, 1] }]))).toEqual([])
  })

  it('returns no broker if the metadata does not contain `__consumer_offsets`', () => {
    expect(listFailedIds([], { ...metadata([1], []), topics: new Map() })).toEqual([])
  })
})
