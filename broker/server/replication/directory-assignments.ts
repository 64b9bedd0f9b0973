/**
 * Reports the log directories of this broker's replicas to the controller. This module does not queue assignments. It
 * compares the local logs with the metadata image and reports the differences. Source: KIP-858.
 */
import { type CancelTimer, type Clock, describeError, type Logger, SECOND_MS } from '../../base/index.ts'
import type {
  AssignReplicasToDirsRequestInput,
  AssignReplicasToDirsResponse,
} from '../../protocol/generated/assign-replicas-to-dirs.ts'
import { errorNameOf, KafkaError, type Uuid } from '../../protocol/index.ts'

/** Maximum number of replicas per request, as in Kafka. */
export const MAX_ASSIGNMENTS_PER_REQUEST = 2_250

/** The delay before a request is sent, so that one request can report several replicas. */
const BATCH_DELAY_MS = 20

/**
 * Delay after a request. Replicas whose directories are still missing from the metadata image are then reported again.
 */
const RETRY_DELAY_MS = SECOND_MS

/** A replica whose log directory is missing or different in the cluster metadata. */
export interface UnreportedReplica {
  readonly topicId: Uuid
  readonly partition: number
  readonly directoryId: Uuid
}

/**
 * The dependencies of `DirectoryAssignments`: the broker's id and epoch, its unreported replicas, and the controller
 * connection.
 */
export interface DirectoryAssignmentsOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly brokerId: number
  readonly brokerEpoch: () => number
  readonly unreportedReplicas: () => Iterable<UnreportedReplica>
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly send: (request: AssignReplicasToDirsRequestInput) => Promise<AssignReplicasToDirsResponse>
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

/** Sends AssignReplicasToDirs requests until the cluster metadata contains the log directory of every local replica. */
export class DirectoryAssignments {
  readonly #options: DirectoryAssignmentsOptions
  #cancelTimer: CancelTimer | null = null
  #isSending = false
  #isStopped = false

  constructor(options: DirectoryAssignmentsOptions) {
    this.#options = options
  }

  /** Schedules a report of any unreported replicas. Call this when the logs or the metadata image may have changed. */
  scheduleReport(delayMs: number = BATCH_DELAY_MS): void {
    if (this.#cancelTimer !== null || this.#isSending || this.#isStopped) return
    this.#cancelTimer = this.#options.clock.after(delayMs, () => {
      this.#cancelTimer = null
      this.#report().catch(this.#options.onFatal)
    })
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTimer?.()
  }

  async #report(): Promise<void> {
    const { brokerId, brokerEpoch, send, logger } = this.#options
    const directories = this.#collectAssignments()
    if (directories.length === 0) return
    this.#isSending = true
    try {
      const response = await send({ brokerId, brokerEpoch: brokerEpoch(), directories })
      if (response.errorCode !== 0) throw new KafkaError(errorNameOf(response.errorCode))
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      logger.warn('reporting log directories failed', { error: describeError(error) })
    } finally {
      this.#isSending = false
    }
    this.scheduleReport(RETRY_DELAY_MS)
  }

  #collectAssignments(): AssignReplicasToDirsRequestInput['directories'] {
    if (this.#options.brokerEpoch() < 0) return []
    const topicsByDirectory = new Map<Uuid, Map<Uuid, { partitionIndex: number }[]>>()
    let replicaCount = 0
    for (const { topicId, partition, directoryId } of this.#options.unreportedReplicas()) {
      if (replicaCount === MAX_ASSIGNMENTS_PER_REQUEST) break
      replicaCount += 1
      const topics = topicsByDirectory.get(directoryId) ?? new Map<Uuid, { partitionIndex: number }[]>()
      topicsByDirectory.set(directoryId, topics)
      topics.set(topicId, [...(topics.get(topicId) ?? []), { partitionIndex: partition }])
    }
    return [...topicsByDirectory].map(([id, topics]) => ({
      id,
      topics: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
    }))
  }
}
