import type { QuorumDriver } from '../../controller/quorum-driver.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../../metadata/metadata-batches.ts'
import {
  type FetchRequest,
  type FetchRequestPartition,
  type FetchResponseInput,
  type FetchResponsePartitionInput,
  fetch,
} from '../../wire/generated/fetch.ts'
import { errorCode, KafkaError } from '../../wire/kafka-error.ts'
import type { ErrorName } from '../../wire/schema/errors.ts'
import { controllerHandler } from './services.ts'

/** With this leader epoch, the epoch check is skipped. */
const ANY_EPOCH = -1

/**
 * Fetch (key 1) on the controller's listener, v12-v18. It serves only the metadata partition. Voters read up to the end
 * of the leader's log. Brokers are observers and read only committed records. If this voter is not the leader, the
 * response contains the leader id.
 */
export const controllerFetchHandler = controllerHandler({
  api: fetch,
  versions: { min: 12, max: 18 },
  async handle(request, { services, session }) {
    const { quorum } = services.controller
    const requested = request.topics[0]?.partitions[0]
    if (requested === undefined || !isMetadata(request)) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    const replicaId = request.replicaState.replicaId >= 0 ? request.replicaState.replicaId : request.replicaId
    const isVoter = quorum.voters.includes(replicaId)
    const immediate = errorResponse(quorum, requested) ?? divergence(quorum, requested)
    if (immediate !== null) return responseOf(immediate)
    const { epoch } = quorum
    quorum.onFetch(replicaId, requested.fetchOffset)
    const endOf = () => (isVoter ? quorum.log.logEndOffset : quorum.highWatermark)
    if (request.maxWaitMs > 0) {
      await quorum.waitUntil(
        () => endOf() > requested.fetchOffset || quorum.epoch !== epoch || !quorum.isLeader,
        {
          maxWaitMs: request.maxWaitMs,
          signal: session.closed,
        },
      )
    }
    return responseOf(errorResponse(quorum, requested) ?? found(quorum, request, { requested, end: endOf() }))
  },
  fail: (error) => ({ errorCode: error.code, sessionId: 0, responses: [] }),
})

function isMetadata(request: FetchRequest): boolean {
  const topic = request.topics[0]
  return topic?.topic === METADATA_TOPIC || topic?.topicId === METADATA_TOPIC_ID
}

function responseOf(partition: FetchResponsePartitionInput): FetchResponseInput {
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

function errorResponse(
  quorum: QuorumDriver,
  requested: FetchRequestPartition,
): FetchResponsePartitionInput | null {
  const error = errorFor(quorum, requested)
  return error === null ? null : partitionResponse(quorum, { errorCode: errorCode(error) })
}

function errorFor(quorum: QuorumDriver, { currentLeaderEpoch }: FetchRequestPartition): ErrorName | null {
  if (currentLeaderEpoch !== ANY_EPOCH && currentLeaderEpoch < quorum.epoch) return 'FENCED_LEADER_EPOCH'
  if (currentLeaderEpoch > quorum.epoch) return 'UNKNOWN_LEADER_EPOCH'
  return quorum.isLeader ? null : 'NOT_LEADER_OR_FOLLOWER'
}

/**
 * Returns null if the replica can receive records. Otherwise, returns the offset where its log diverges from
 * the leader's log, or the snapshot that it must load.
 */
function divergence(
  quorum: QuorumDriver,
  requested: FetchRequestPartition,
): FetchResponsePartitionInput | null {
  const check = quorum.checkFetchPosition(requested)
  switch (check.type) {
    case 'valid':
      return null
    case 'outOfRange':
      return partitionResponse(quorum, { errorCode: errorCode('OFFSET_OUT_OF_RANGE') })
    case 'diverging':
      return partitionResponse(quorum, {
        divergingEpoch: { epoch: check.epoch, endOffset: check.endOffset },
      })
    case 'snapshot':
      return partitionResponse(quorum, { snapshotId: { epoch: check.epoch, endOffset: check.endOffset } })
  }
}

function found(
  quorum: QuorumDriver,
  request: FetchRequest,
  { requested, end }: { readonly requested: FetchRequestPartition; readonly end: number },
): FetchResponsePartitionInput {
  const { log } = quorum
  // The leader may have truncated its log during the wait.
  const diverged = divergence(quorum, requested)
  if (diverged !== null) return diverged
  const { records } = log.read({
    fetchOffset: requested.fetchOffset,
    maxBytes: Math.min(requested.partitionMaxBytes, request.maxBytes),
    upperBoundOffset: end,
    minOneMessage: true,
  })
  return partitionResponse(quorum, { records })
}
