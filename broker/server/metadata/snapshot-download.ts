/** Downloads a snapshot from the quorum leader in chunks. Used by both voters and brokers. */
import { MIB } from '../../base/index.ts'
import {
  type FetchSnapshotRequestInput,
  type FetchSnapshotResponse,
} from '../../protocol/generated/fetch-snapshot.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import { METADATA_TOPIC } from './metadata-batches.ts'
import { MAX_SNAPSHOT_BYTES, type SnapshotId } from './snapshot-format.ts'

/** Size of the requested chunks. */
export const SNAPSHOT_CHUNK_BYTES = MIB

/** A part of a snapshot. `sizeBytes` is the size of the whole snapshot. */
export interface SnapshotChunk {
  readonly sizeBytes: number
  readonly position: number
  readonly bytes: Buffer
}

/** Identifies a chunk and the replica that requests it. */
export interface ChunkRequest {
  readonly clusterId: string | null
  readonly replicaId: number
  /** The epoch of the quorum, or -1 for any epoch. */
  readonly epoch: number
  readonly id: SnapshotId
  readonly position: number
}

/** Builds the request for one chunk. */
export function buildChunkRequest(chunk: ChunkRequest): FetchSnapshotRequestInput {
  return {
    clusterId: chunk.clusterId,
    replicaId: chunk.replicaId,
    maxBytes: SNAPSHOT_CHUNK_BYTES,
    topics: [
      {
        name: METADATA_TOPIC,
        partitions: [
          {
            partition: 0,
            currentLeaderEpoch: chunk.epoch,
            snapshotId: chunk.id,
            position: chunk.position,
          },
        ],
      },
    ],
  }
}

/** Extracts the chunk from a FetchSnapshot response. @throws KafkaError with the leader's error code. */
export function extractChunk(response: FetchSnapshotResponse): SnapshotChunk {
  const partition = response.topics[0]?.partitions[0]
  const code = response.errorCode === 0 ? (partition?.errorCode ?? 0) : response.errorCode
  if (code !== 0) throw new KafkaError(errorNameOf(code), 'The leader rejected a FetchSnapshot request')
  if (partition === undefined)
    throw new KafkaError('INVALID_REQUEST', 'The FetchSnapshot response contains no partition')
  return { sizeBytes: partition.size, position: partition.position, bytes: partition.unalignedRecords }
}

/**
 * Downloads a whole snapshot. Rejects with KafkaError if the leader returns an error or an unexpected chunk.
 */
export async function downloadSnapshot(
  fetchChunk: (position: number) => Promise<SnapshotChunk>,
): Promise<Buffer> {
  const chunks: Buffer[] = []
  let receivedBytes = 0
  for (;;) {
    const { sizeBytes, position, bytes } = await fetchChunk(receivedBytes)
    const isExpectedChunk =
      position === receivedBytes && bytes.length > 0 && receivedBytes + bytes.length <= sizeBytes
    if (!isExpectedChunk || sizeBytes > MAX_SNAPSHOT_BYTES) {
      throw new KafkaError('CORRUPT_MESSAGE', 'The leader sent an unexpected chunk of the snapshot')
    }
    chunks.push(bytes)
    receivedBytes += bytes.length
    if (receivedBytes === sizeBytes) return Buffer.concat(chunks)
  }
}
