import {
  type WriteTxnMarkersRequestMarker,
  writeTxnMarkers,
} from '../../protocol/generated/write-txn-markers.ts'
import { type ErrorName, encodeMarkerBatch, errorCode, KafkaError } from '../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import { TRANSACTION_V2 } from '../transaction/transaction.ts'
import { OFFSETS_TOPIC } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** Maximum time to wait until a marker is replicated to the ISR. */
const COMMIT_TIMEOUT_MS = 15_000

/**
 * WriteTxnMarkers (key 27), v1-v2: writes transaction markers to partitions. Transaction coordinators send this
 * request. Operators also use it to abort a hanging transaction. The response is sent when all in-sync replicas have
 * the markers.
 */
export const writeTxnMarkersHandler = brokerHandler({
  api: writeTxnMarkers,
  versions: { min: 1, max: 2 },
  async handle({ markers }, { services, session }) {
    const canAlterCluster = session.authorize('ALTER', 'CLUSTER', CLUSTER_RESOURCE_NAME)
    if (!canAlterCluster) session.requireCluster('CLUSTER_ACTION')
    const responses = markers.map(async (marker) => ({
      producerId: marker.producerId,
      topics: await Promise.all(
        marker.topics.map(async ({ name, partitionIndexes }) => ({
          name,
          partitions: await Promise.all(
            partitionIndexes.map(async (partitionIndex) => ({
              partitionIndex,
              errorCode: errorCode(
                await writeMarker(services, marker, { topic: name, partition: partitionIndex }),
              ),
            })),
          ),
        })),
      ),
    }))
    return { markers: await Promise.all(responses) } // concurrency is bounded by the request size
  },
  fail: (error, { markers }) => ({
    markers: markers.map(({ producerId, topics }) => ({
      producerId,
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode: error.code })),
      })),
    })),
  }),
})

async function writeMarker(
  services: BrokerServices,
  marker: WriteTxnMarkersRequestMarker,
  topicPartition: { readonly topic: string; readonly partition: number },
): Promise<ErrorName> {
  try {
    const isOffsetsTopic = topicPartition.topic === OFFSETS_TOPIC
    const partition = services.replicas.get(topicPartition.topic, topicPartition.partition)
    if (
      isOffsetsTopic &&
      partition.isLeader &&
      !services.groups.canEndTransaction(topicPartition.partition)
    ) {
      return 'COORDINATOR_LOAD_IN_PROGRESS'
    }
    if (marker.transactionVersion >= TRANSACTION_V2) partition.log.producers.rejectLateMarker(marker)
    const batch = encodeMarkerBatch({
      producerId: marker.producerId,
      producerEpoch: marker.producerEpoch,
      isCommit: marker.transactionResult,
      coordinatorEpoch: marker.coordinatorEpoch,
      timestampMs: services.runtime.clock.nowMs(),
    })
    const appendResult = services.replicas.append(partition, batch, { acks: -1, origin: 'coordinator' })
    if (isOffsetsTopic)
      services.groups.endTransaction(topicPartition.partition, marker.producerId, marker.transactionResult)
    const pendingCommit = {
      partition,
      leaderEpoch: partition.leaderEpoch,
      lastOffset: appendResult.lastOffset,
    }
    return await new Promise<ErrorName>((resolve) => {
      const finish = () => {
        const state = services.replicas.commitState(pendingCommit)
        resolve(
          state === 'committed'
            ? 'NONE'
            : state === 'notLeader'
              ? 'NOT_LEADER_OR_FOLLOWER'
              : state === 'notSynced'
                ? 'KAFKA_STORAGE_ERROR'
                : 'REQUEST_TIMED_OUT',
        )
      }
      if (services.replicas.commitState(pendingCommit) !== 'waiting') finish()
      else {
        services.replicas.wait(
          { canComplete: () => services.replicas.commitState(pendingCommit) !== 'waiting', complete: finish },
          { partitions: [partition], maxWaitMs: COMMIT_TIMEOUT_MS },
        )
      }
    })
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return error.errorName
  }
}
