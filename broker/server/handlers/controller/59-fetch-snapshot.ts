import {
  type FetchSnapshotRequestPartition,
  type FetchSnapshotResponsePartitionInput,
  fetchSnapshot,
} from '../../../protocol/generated/fetch-snapshot.ts'
import { type ErrorName, errorCode, KafkaError } from '../../../protocol/index.ts'
import type { QuorumDriver } from '../../controller/quorum-driver.ts'
import { METADATA_TOPIC } from '../../metadata/metadata-batches.ts'
import { findLeadershipError } from './01-fetch.ts'
import { controllerHandler } from './services.ts'

const NO_BYTES = Buffer.alloc(0)

/**
 * FetchSnapshot (key 59) on the controller's listener, v0-v1: returns one chunk of a snapshot. Voters and
 * brokers load a snapshot if their fetch offset is below the start offset of the leader's metadata log.
 */
export const fetchSnapshotHandler = controllerHandler({
  api: fetchSnapshot,
  versions: { min: 0, max: 1 },
  handle(request, { services: { controller } }) {
    const { quorum, settings } = controller
    if (request.clusterId !== null && request.clusterId !== settings.clusterId) {
      throw new KafkaError('INCONSISTENT_CLUSTER_ID')
    }
    const topic = request.topics.find(({ name }) => name === METADATA_TOPIC)
    const requestedPartition = topic?.partitions.find(({ partition }) => partition === 0)
    if (requestedPartition === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    if (quorum.isLeader) quorum.onSnapshotFetch(request.replicaId)
    const response = readChunk(quorum, requestedPartition, request.maxBytes)
    return { errorCode: 0, topics: [{ name: METADATA_TOPIC, partitions: [response] }] }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})

function readChunk(
  quorum: QuorumDriver,
  requestedPartition: FetchSnapshotRequestPartition,
  maxBytes: number,
): FetchSnapshotResponsePartitionInput {
  const { snapshotId, position } = requestedPartition
  const buildResponse = (error: ErrorName, sizeBytes = 0, bytes: Buffer = NO_BYTES) => ({
    index: 0,
    errorCode: errorCode(error),
    snapshotId,
    currentLeader: { leaderId: quorum.leaderId ?? -1, leaderEpoch: quorum.epoch },
    size: sizeBytes,
    position,
    unalignedRecords: bytes,
  })
  const leadershipError = findLeadershipError(quorum, requestedPartition.currentLeaderEpoch)
  if (leadershipError !== null) return buildResponse(leadershipError)
  try {
    const { sizeBytes, bytes } = quorum.snapshotStore.read(snapshotId, { position, maxBytes })
    return buildResponse('NONE', sizeBytes, bytes)
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return buildResponse(error.errorName)
  }
}
