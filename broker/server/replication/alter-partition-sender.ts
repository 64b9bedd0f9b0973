/**
 * Sends the ISR proposals of partition leaders to the controller. One AlterPartition request contains the
 * proposals of many partitions. At most one request is in flight. After a failure, proposals that are still valid
 * are sent again.
 */
import { type Clock, delay, describeError, type Logger } from '../../base/index.ts'
import type {
  AlterPartitionRequestInput,
  AlterPartitionRequestPartitionInput,
  AlterPartitionResponse,
} from '../../protocol/generated/alter-partition.ts'
import { type ErrorName, errorNameOf, KafkaError, type Uuid } from '../../protocol/index.ts'
import type { IsrProposal, Partition } from './partition.ts'

/** Backoff after a failed request. */
const RETRY_DELAY_MS = 100

/** Maximum number of partitions per request. The remaining partitions are sent in the next request. */
const MAX_PARTITIONS_PER_REQUEST = 1_000

/** The partition has changed since the proposal. INVALID_REQUEST means that it has another leader. */
const OUTDATED_ERRORS: ReadonlySet<ErrorName> = new Set([
  'INVALID_UPDATE_VERSION',
  'FENCED_LEADER_EPOCH',
  'INVALID_REQUEST',
])

interface PendingProposal {
  readonly partition: Partition
  readonly proposal: IsrProposal
}

/** The dependencies of `AlterPartitionSender`: the broker's id and epoch, and the controller connection. */
export interface AlterPartitionSenderOptions {
  readonly brokerId: number
  readonly brokerEpoch: () => number
  readonly clock: Clock
  readonly logger: Logger
  /** Rejects with KafkaError if the controller cannot be reached. */
  readonly send: (request: AlterPartitionRequestInput) => Promise<AlterPartitionResponse>
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

/** Sends AlterPartition requests, one at a time. */
export class AlterPartitionSender {
  readonly #options: AlterPartitionSenderOptions
  /**
   * The proposals to send. A partition has at most one proposal. The leader waits for the outcome of a proposal before
   * it proposes another change.
   */
  readonly #unsentProposals = new Map<Partition, IsrProposal>()
  readonly #stopController = new AbortController()
  #isSending = false

  constructor(options: AlterPartitionSenderOptions) {
    this.#options = options
  }

  propose(partition: Partition, proposal: IsrProposal): void {
    this.#unsentProposals.set(partition, proposal)
    if (this.#isSending || this.#stopController.signal.aborted) return
    this.#isSending = true
    // Waits until the current tick ends. Partitions that change in the same tick then share one request.
    Promise.resolve()
      .then(() => this.#sendAll())
      .catch(this.#options.onFatal)
  }

  stop(): void {
    this.#stopController.abort()
    this.#unsentProposals.clear()
  }

  async #sendAll(): Promise<void> {
    while (!this.#stopController.signal.aborted) {
      const batch = this.#takeBatch()
      if (batch.length === 0) break
      try {
        this.#applyResults(batch, await this.#options.send(this.#buildRequest(batch)))
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        this.#options.logger.warn('changing the in-sync replicas failed', { error: describeError(error) })
        for (const { partition, proposal } of batch) {
          if (partition.isPendingProposal(proposal)) this.#unsentProposals.set(partition, proposal)
        }
        await delay(this.#options.clock, RETRY_DELAY_MS, this.#stopController.signal).catch(() => {}) // rejects if `stop` aborts the delay
      }
    }
    // Clear `#isSending` synchronously, so that a proposal in the next microtask starts a new request.
    this.#isSending = false
  }

  #takeBatch(): PendingProposal[] {
    const batch: PendingProposal[] = []
    for (const [partition, proposal] of this.#unsentProposals) {
      if (batch.length === MAX_PARTITIONS_PER_REQUEST) break
      this.#unsentProposals.delete(partition)
      if (partition.isPendingProposal(proposal)) batch.push({ partition, proposal })
    }
    return batch
  }

  #buildRequest(batch: readonly PendingProposal[]): AlterPartitionRequestInput {
    const topics = new Map<Uuid, AlterPartitionRequestPartitionInput[]>()
    for (const { partition, proposal } of batch) {
      const partitions = topics.get(partition.topicId) ?? []
      partitions.push({
        partitionIndex: partition.partition,
        leaderEpoch: proposal.leaderEpoch,
        partitionEpoch: proposal.partitionEpoch,
        newIsrWithEpochs: proposal.inSyncReplicas.map((brokerId) => ({
          brokerId,
          brokerEpoch: partition.brokerEpochOf(brokerId),
        })),
      })
      topics.set(partition.topicId, partitions)
    }
    return {
      brokerId: this.#options.brokerId,
      brokerEpoch: this.#options.brokerEpoch(),
      topics: [...topics].map(([topicId, partitions]) => ({ topicId, partitions })),
    }
  }

  /** @throws KafkaError if the controller rejected the whole request. */
  #applyResults(batch: readonly PendingProposal[], response: AlterPartitionResponse): void {
    if (response.errorCode !== 0) {
      throw new KafkaError(
        errorNameOf(response.errorCode),
        'The controller rejected the AlterPartition request',
      )
    }
    const errorCodeByPartition = new Map<string, number>()
    for (const topic of response.topics) {
      for (const result of topic.partitions) {
        errorCodeByPartition.set(`${topic.topicId}/${result.partitionIndex}`, result.errorCode)
      }
    }
    for (const { partition, proposal } of batch) {
      const errorCode = errorCodeByPartition.get(`${partition.topicId}/${partition.partition}`)
      if (errorCode === 0) continue
      const error = errorCode === undefined ? 'UNKNOWN_SERVER_ERROR' : errorNameOf(errorCode)
      this.#options.logger.info('the controller rejected the ISR change', {
        topic: partition.topic,
        partition: partition.partition,
        error,
      })
      partition.handleRejectedIsrProposal(proposal, { isOutdated: OUTDATED_ERRORS.has(error) })
    }
  }
}
