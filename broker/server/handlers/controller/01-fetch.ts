import {
  type FetchRequest,
  type FetchRequestPartition,
  type FetchResponseInput,
  type FetchResponsePartitionInput,
  fetch,
} from '../../../protocol/generated/fetch.ts'
import { type ErrorName, errorCode, KafkaError } from '../../../protocol/index.ts'
import type { QuorumDriver } from '../../controller/quorum-driver.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../../metadata/metadata-batches.ts'
import { controllerHandler } from './services.ts'

/** If the leader epoch in a request has this value, the epoch is not checked. */
const ANY_EPOCH = -1

/**
 * Fetch (key 1) on the controller's listener, v12-v18. It serves only the metadata partition. Voters read up to the end
 * of the leader's log. Brokers are observers and read only committed records. If this controller is not the quorum
 * leader, it returns an error with the id of the current leader, if known.
 */
export const controllerFetchHandler = controllerHandler({
  api: fetch,
  versions: { min: 12, max: 18 },
  async handle(request, { services, session }) {
    const { quorum } = services.controller
    const requestedPartition = request.topics[0]?.partitions[0]
    if (requestedPartition === undefined || !isMetadataFetch(request))
      throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    const replicaId = request.replicaState.replicaId >= 0 ? request.replicaState.replicaId : request.replicaId
    const isVoter = quorum.voters.includes(replicaId)
    const immediateResponse =
      leadershipErrorResponse(quorum, requestedPartition) ??
      invalidPositionResponse(quorum, requestedPartition)
    if (immediateResponse !== null) return wrapInFetchResponse(immediateResponse)
    const { epoch } = quorum
    quorum.onFetch(replicaId, requestedPartition.fetchOffset)
    const readableEndOffset = () => (isVoter ? quorum.log.logEndOffset : quorum.highWatermark)
    if (request.maxWaitMs > 0) {
      await quorum.waitUntil(
        () =>
          readableEndOffset() > requestedPartition.fetchOffset || quorum.epoch !== epoch || !quorum.isLeader,
        {
          maxWaitMs: request.maxWaitMs,
          signal: session.closed,
        },
      )
    }
    return wrapInFetchResponse(
      leadershipErrorResponse(quorum, requestedPartition) ??
        readMetadataRecords(quorum, request, { requestedPartition, endOffset: readableEndOffset() }),
    )
  },
  fail: (error) => ({ errorCode: error.code, sessionId: 0, responses: [] }),
})

function isMetadataFetch(request: FetchRequest): boolean {
  const topic = request.topics[0]
  return topic?.topic === METADATA_TOPIC || topic?.topicId === METADATA_TOPIC_ID
}

function wrapInFetchResponse(partition: FetchResponsePartitionInput): FetchResponseInput {
  return {
    errorCode: 0,
    sessionId: 0,
    responses: [{ topic: METADATA_TOPIC, topicId: METADATA_TOPIC_ID, partitions: [partition] }],
  }
}

function partitionResponse(
  quorum: QuorumDriver,
  fields: Partial<FetchResponsePartitionInput>,
): FetchResponsePartitionInput {
  return {
    partitionIndex: 0,
    errorCode: 0,
    highWatermark: quorum.highWatermark,
    lastStableOffset: quorum.highWatermark,
    logStartOffset: quorum.log.logStartOffset,
    abortedTransactions: null,
    records: NO_RECORDS,
    currentLeader: { leaderId: quorum.leaderId ?? -1, leaderEpoch: quorum.epoch },
    ...fields,
  }
}

const NO_RECORDS = Buffer.alloc(0)

function leadershipErrorResponse(
  quorum: QuorumDriver,
  requestedPartition: FetchRequestPartition,
): FetchResponsePartitionInput | null {
  const error = findLeadershipError(quorum, requestedPartition.currentLeaderEpoch)
  return error === null ? null : partitionResponse(quorum, { errorCode: errorCode(error) })
}

/** Returns the error for a request of another epoch, or for a controller that is not the leader. */
export function findLeadershipError(quorum: QuorumDriver, epoch: number): ErrorName | null {
  if (epoch !== ANY_EPOCH && epoch < quorum.epoch) return 'FENCED_LEADER_EPOCH'
  if (epoch > quorum.epoch) return 'UNKNOWN_LEADER_EPOCH'
  return quorum.isLeader ? null : 'NOT_LEADER_OR_FOLLOWER'
}

/**
 * Returns null if the fetch position is valid. Otherwise, returns a response with one of the following: the
 * offset where the replica's log diverges from the leader's log, the id of the snapshot that the replica must load, or
 * the error OFFSET_OUT_OF_RANGE.
 */
function invalidPositionResponse(
  quorum: QuorumDriver,
  requestedPartition: FetchRequestPartition,
): FetchResponsePartitionInput | null {
  const positionCheck = quorum.checkFetchPosition(requestedPartition)
  switch (positionCheck.type) {
    case 'valid':
      return null
    case 'outOfRange':
      return partitionResponse(quorum, { errorCode: errorCode('OFFSET_OUT_OF_RANGE') })
    case 'diverging':
      return partitionResponse(quorum, {
        divergingEpoch: { epoch: positionCheck.epoch, endOffset: positionCheck.endOffset },
      })
    case 'snapshot':
      return partitionResponse(quorum, {
        snapshotId: { epoch: positionCheck.epoch, endOffset: positionCheck.endOffset },
      })
  }
}

function readMetadataRecords(
  quorum: QuorumDriver,
  request: FetchRequest,
  {
    requestedPartition,
    endOffset,
  }: { readonly requestedPartition: FetchRequestPartition; readonly endOffset: number },
): FetchResponsePartitionInput {
  const { log } = quorum
  // The leader may have truncated its log during the wait.
  const positionResponse = invalidPositionResponse(quorum, requestedPartition)
  if (positionResponse !== null) return positionResponse
  const { records } = log.read({
    fetchOffset: requestedPartition.fetchOffset,
    maxBytes: Math.min(requestedPartition.partitionMaxBytes, request.maxBytes),
    upperBoundOffset: endOffset,
    minOneMessage: true,
  })
  return partitionResponse(quorum, { records })
}
