/** Sends the quorum's requests to the other voters. */
import { SECOND_MS } from '../../base/index.ts'
import { beginQuorumEpoch } from '../../protocol/generated/begin-quorum-epoch.ts'
import { endQuorumEpoch } from '../../protocol/generated/end-quorum-epoch.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { fetchSnapshot } from '../../protocol/generated/fetch-snapshot.ts'
import { vote } from '../../protocol/generated/vote.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../metadata/metadata-batches.ts'
import { buildChunkRequest, extractChunk, type SnapshotChunk } from '../metadata/snapshot-download.ts'
import type { SnapshotId } from '../metadata/snapshot-format.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import type { VoteRequest, VoteResponse } from '../raft/raft.ts'

/** Timeout for a request to another voter, like `controller.quorum.request.timeout.ms`. */
const REQUEST_TIMEOUT_MS = 2 * SECOND_MS

const MAX_FETCH_BYTES = 8 * 1024 * 1024

/** The leader's response to a voter's fetch. */
export type QuorumFetchResult =
  | { readonly type: 'records'; readonly records: Buffer; readonly highWatermark: number }
  | { readonly type: 'diverging'; readonly epoch: number; readonly endOffset: number }
  | { readonly type: 'snapshot'; readonly id: SnapshotId }
  | { readonly type: 'notLeader'; readonly epoch: number; readonly leaderId: number | null }

/**
 * A client for the requests to the other voters. Every method rejects with KafkaError if the voter cannot be reached.
 */
export interface QuorumPeers {
  vote(voterId: number, request: VoteRequest): Promise<VoteResponse>
  beginQuorumEpoch(voterId: number, epoch: number): Promise<void>
  endQuorumEpoch(voterId: number, epoch: number): Promise<void>
  fetch(
    leaderId: number,
    request: {
      readonly epoch: number
      readonly fetchOffset: number
      readonly lastFetchedEpoch: number
      readonly maxWaitMs: number
    },
  ): Promise<QuorumFetchResult>
  /** Fetches one chunk of a snapshot from the leader. */
  fetchSnapshot(
    leaderId: number,
    request: { readonly epoch: number; readonly id: SnapshotId; readonly position: number },
  ): Promise<SnapshotChunk>
}

/** The ids of this node and its cluster, and the connections to the other voters. */
export interface TcpQuorumPeersOptions {
  readonly nodeId: number
  readonly clusterId: string
  /** Connections for requests that are answered immediately. */
  readonly channels: BrokerChannels
  /** Connections for fetches. The leader can delay its response to a fetch (long poll). */
  readonly fetchChannels: BrokerChannels
}

/** Sends requests to the other voters over TCP. */
export class TcpQuorumPeers implements QuorumPeers {
  readonly #options: TcpQuorumPeersOptions

  constructor(options: TcpQuorumPeersOptions) {
    this.#options = options
  }

  async vote(voterId: number, request: VoteRequest): Promise<VoteResponse> {
    const response = await this.#options.channels.send(voterId, vote, {
      version: 2,
      timeoutMs: REQUEST_TIMEOUT_MS,
      body: {
        clusterId: this.#options.clusterId,
        voterId,
        topics: [
          {
            topicName: METADATA_TOPIC,
            partitions: [
              {
                partitionIndex: 0,
                replicaEpoch: request.epoch,
                replicaId: request.candidateId,
                replicaDirectoryId: METADATA_TOPIC_ID,
                voterDirectoryId: METADATA_TOPIC_ID,
                lastOffsetEpoch: request.logEnd.lastEpoch,
                lastOffset: request.logEnd.endOffset,
                preVote: request.isPreVote,
              },
            ],
          },
        ],
      },
    })
    const partition = response.topics[0]?.partitions[0]
    throwOnErrorCode(response.errorCode)
    if (partition === undefined)
      throw new KafkaError('INVALID_REQUEST', 'The Vote response contains no partition')
    throwOnErrorCode(partition.errorCode)
    return {
      epoch: partition.leaderEpoch,
      leaderId: partition.leaderId < 0 ? null : partition.leaderId,
      isGranted: partition.voteGranted,
    }
  }

  async beginQuorumEpoch(voterId: number, epoch: number): Promise<void> {
    const { nodeId, clusterId, channels } = this.#options
    const response = await channels.send(voterId, beginQuorumEpoch, {
      version: 0,
      timeoutMs: REQUEST_TIMEOUT_MS,
      body: {
        clusterId,
        topics: [
          {
            topicName: METADATA_TOPIC,
            partitions: [{ partitionIndex: 0, leaderId: nodeId, leaderEpoch: epoch }],
          },
        ],
      },
    })
    throwOnErrorCode(response.errorCode)
  }

  async endQuorumEpoch(voterId: number, epoch: number): Promise<void> {
    const { nodeId, clusterId, channels } = this.#options
    await channels.send(voterId, endQuorumEpoch, {
      version: 0,
      timeoutMs: REQUEST_TIMEOUT_MS,
      body: {
        clusterId,
        topics: [
          {
            topicName: METADATA_TOPIC,
            partitions: [
              { partitionIndex: 0, leaderId: nodeId, leaderEpoch: epoch, preferredSuccessors: [] },
            ],
          },
        ],
      },
    })
  }

  async fetch(leaderId: number, request: Parameters<QuorumPeers['fetch']>[1]): Promise<QuorumFetchResult> {
    const { nodeId, clusterId, fetchChannels } = this.#options
    const response = await fetchChannels.send(leaderId, fetch, {
      version: 17,
      timeoutMs: request.maxWaitMs + REQUEST_TIMEOUT_MS,
      body: {
        clusterId,
        maxWaitMs: request.maxWaitMs,
        minBytes: 1,
        maxBytes: MAX_FETCH_BYTES,
        sessionEpoch: -1,
        replicaState: { replicaId: nodeId, replicaEpoch: -1 },
        topics: [
          {
            topicId: METADATA_TOPIC_ID,
            partitions: [
              {
                partition: 0,
                currentLeaderEpoch: request.epoch,
                fetchOffset: request.fetchOffset,
                lastFetchedEpoch: request.lastFetchedEpoch,
                partitionMaxBytes: MAX_FETCH_BYTES,
              },
            ],
          },
        ],
      },
    })
    throwOnErrorCode(response.errorCode)
    const partition = response.responses[0]?.partitions[0]
    if (partition === undefined)
      throw new KafkaError('INVALID_REQUEST', 'The Fetch response contains no partition')
    const { currentLeader, divergingEpoch, snapshotId } = partition
    const error = errorNameOf(partition.errorCode)
    if (NOT_LEADER_ERRORS.has(error)) {
      const currentLeaderId = currentLeader.leaderId < 0 ? null : currentLeader.leaderId
      return { type: 'notLeader', epoch: currentLeader.leaderEpoch, leaderId: currentLeaderId }
    }
    throwOnErrorCode(partition.errorCode)
    if (snapshotId.endOffset >= 0) return { type: 'snapshot', id: snapshotId }
    if (divergingEpoch.endOffset >= 0) {
      return { type: 'diverging', epoch: divergingEpoch.epoch, endOffset: divergingEpoch.endOffset }
    }
    return {
      type: 'records',
      records: partition.records ?? Buffer.alloc(0),
      highWatermark: partition.highWatermark,
    }
  }

  async fetchSnapshot(
    leaderId: number,
    request: Parameters<QuorumPeers['fetchSnapshot']>[1],
  ): Promise<SnapshotChunk> {
    const { nodeId, clusterId, fetchChannels } = this.#options
    const response = await fetchChannels.send(leaderId, fetchSnapshot, {
      version: 1,
      timeoutMs: REQUEST_TIMEOUT_MS,
      body: buildChunkRequest({ clusterId, replicaId: nodeId, ...request }),
    })
    return extractChunk(response)
  }
}

const NOT_LEADER_ERRORS: ReadonlySet<string> = new Set([
  'NOT_LEADER_OR_FOLLOWER',
  'FENCED_LEADER_EPOCH',
  'UNKNOWN_LEADER_EPOCH',
])

/** @throws KafkaError if `code` is not 0 (NONE). */
function throwOnErrorCode(code: number): void {
  if (code !== 0) throw new KafkaError(errorNameOf(code))
}
