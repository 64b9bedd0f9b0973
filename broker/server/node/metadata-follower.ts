/**
 * Keeps the metadata image of a broker up to date. It fetches the metadata log, replays the records and reports
 * the changes. If the next record was already deleted from the log, it loads a snapshot. It reports no changes until
 * the image contains the registration of this broker. In older metadata, a broker that has lost records in a power
 * failure can still be the leader or in the ISR.
 */

import {
  type Clock,
  collectInSlices,
  delay,
  describeError,
  type Logger,
  MIB,
  SECOND_MS,
} from '../../base/index.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { fetchSnapshot } from '../../protocol/generated/fetch-snapshot.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { loadSnapshot } from '../metadata/load-snapshot.ts'
import { iterateMetadataRecords, METADATA_TOPIC, METADATA_TOPIC_ID } from '../metadata/metadata-batches.ts'
import { replay } from '../metadata/replay.ts'
import { buildChunkRequest, downloadSnapshot, extractChunk } from '../metadata/snapshot-download.ts'
import { decodeSnapshot, type SnapshotId } from '../metadata/snapshot-format.ts'

/** Maximum time that the controller waits for new records before it responds to a fetch. */
const MAX_WAIT_MS = 2 * SECOND_MS

/** Timeout for a fetch. After a timeout, the broker sends the fetch to another controller. */
const FETCH_TIMEOUT_MS = MAX_WAIT_MS + 2 * SECOND_MS

const MAX_FETCH_BYTES = 4 * MIB

/** Milliseconds between a failed fetch and the next fetch. */
const RETRY_DELAY_MS = 100

const NOT_LEADER_ERRORS: ReadonlySet<string> = new Set(['NOT_LEADER_OR_FOLLOWER', 'FENCED_LEADER_EPOCH'])

/**
 * The replica id that the broker of a combined node uses in metadata fetches. If the broker sent its node id, the
 * quorum leader would mistake it for the voter on the same node. The leader would then return uncommitted records and
 * count them as replicated.
 */
export const NO_REPLICA_ID = -1

/** Receives the leader id that a standby controller reports. */
export interface LeaderListener {
  /**
   * Called when a standby controller rejects a fetch. `leaderId` is the id of the active controller,
   * or -1 if it is unknown.
   */
  onNotLeader(leaderId: number): void
}

/** Fetches and replays the metadata log of one cluster. */
export class MetadataFollower {
  readonly image = new ClusterImage()
  readonly #clock: Clock
  readonly #channel: ControllerChannel
  readonly #logger: Logger
  readonly #replicaId: number
  readonly #leaderListener: LeaderListener
  readonly #onChange: (changes: ImageChanges) => void
  /** The timestamp of the last applied record, and its age when it was applied. */
  lastApplied = { timestampMs: 0, lagMs: 0 }
  #unreportedChanges = new ImageChanges()
  #registrationOffset = Number.POSITIVE_INFINITY
  #stopAbortController = new AbortController()

  constructor(options: {
    readonly clock: Clock
    readonly channel: ControllerChannel
    readonly logger: Logger
    /** The replica id in fetch requests: the broker id, or `NO_REPLICA_ID` on a node with both roles. */
    readonly replicaId: number
    readonly leader: LeaderListener
    readonly onChange: (changes: ImageChanges) => void
  }) {
    this.#clock = options.clock
    this.#channel = options.channel
    this.#logger = options.logger
    this.#replicaId = options.replicaId
    this.#leaderListener = options.leader
    this.#onChange = options.onChange
  }

  /** True once the image contains the registration of this broker. */
  get isCaughtUp(): boolean {
    return this.image.lastOffset >= this.#registrationOffset
  }

  /** Replays the metadata log until `stop` is called. The promise rejects only because of a bug. */
  async run(registrationOffset: number): Promise<void> {
    this.#registrationOffset = registrationOffset
    while (!this.#stopAbortController.signal.aborted) {
      try {
        await this.#fetchOnce()
      } catch (error) {
        if (this.#stopAbortController.signal.aborted) return
        if (!(error instanceof KafkaError)) throw error
        this.#logger.debug('metadata fetch failed', { error: describeError(error) })
        await delay(this.#clock, RETRY_DELAY_MS, this.#stopAbortController.signal).catch(() => {}) // the delay rejects only when `stop` aborts it
      }
    }
  }

  stop(): void {
    this.#stopAbortController.abort()
  }

  async #fetchOnce(): Promise<void> {
    const fetchOffset = this.image.lastOffset + 1
    const response = await this.#channel.send(
      fetch,
      {
        maxWaitMs: MAX_WAIT_MS,
        minBytes: 1,
        maxBytes: MAX_FETCH_BYTES,
        replicaState: { replicaId: this.#replicaId, replicaEpoch: -1 },
        sessionEpoch: -1,
        topics: [
          {
            topic: METADATA_TOPIC,
            topicId: METADATA_TOPIC_ID,
            partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: MAX_FETCH_BYTES }],
          },
        ],
      },
      { timeoutMs: FETCH_TIMEOUT_MS },
    )
    if (this.#stopAbortController.signal.aborted) return
    const partition = response.responses[0]?.partitions[0]
    const code = partition?.errorCode ?? response.errorCode
    if (partition !== undefined && NOT_LEADER_ERRORS.has(errorNameOf(code))) {
      this.#leaderListener.onNotLeader(partition.currentLeader.leaderId)
    }
    if (code !== 0 || partition === undefined)
      throw new KafkaError(errorNameOf(code), 'Metadata fetch rejected')
    const { snapshotId } = partition
    if (snapshotId.endOffset >= 0) await this.#loadSnapshot(snapshotId)
    const records = await collectInSlices(
      this.#clock,
      iterateMetadataRecords(partition.records ?? Buffer.alloc(0), fetchOffset),
    )
    if (this.#stopAbortController.signal.aborted) return
    // All records are applied before the next request is processed, so no request sees an incomplete topic.
    for (const { offset, epoch, record } of records) {
      replay(this.image, record, this.#unreportedChanges)
      this.image.lastOffset = offset
      this.image.lastEpoch = epoch
    }
    const timestampMs = records.at(-1)?.timestampMs
    if (timestampMs !== undefined)
      this.lastApplied = { timestampMs, lagMs: Math.max(0, this.#clock.nowMs() - timestampMs) }
    if (!this.isCaughtUp) return
    const changes = this.#unreportedChanges
    this.#unreportedChanges = new ImageChanges()
    this.#onChange(changes)
  }

  /** Replaces the image with a snapshot, because the next record was deleted from the log. */
  async #loadSnapshot(snapshotId: SnapshotId): Promise<void> {
    if (snapshotId.endOffset <= this.image.lastOffset) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'The controller offered a snapshot that is older than the metadata image',
      )
    }
    const bytes = await downloadSnapshot(async (position) =>
      extractChunk(
        await this.#channel.send(
          fetchSnapshot,
          buildChunkRequest({
            clusterId: null,
            replicaId: this.#replicaId,
            epoch: -1,
            id: snapshotId,
            position,
          }),
          { timeoutMs: FETCH_TIMEOUT_MS },
        ),
      ),
    )
    if (this.#stopAbortController.signal.aborted) return
    const records = decodeSnapshot(bytes)
    this.#logger.info('metadata snapshot loaded', { ...snapshotId, sizeBytes: bytes.length })
    loadSnapshot(this.image, { records, ...snapshotId }, this.#unreportedChanges)
  }
}
