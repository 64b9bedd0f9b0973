/**
 * Sends ISR proposals of leaders to the controller. One AlterPartition request contains the proposals of many
 * partitions. There is only one request at a time. After a failure, proposals that are still valid are sent
 * again.
 */
import { type Clock, delay } from '../base/clock.ts'
import { describeError, type Logger } from '../base/logger.ts'
import type {
  AlterPartitionRequestInput,
  AlterPartitionRequestPartitionInput,
  AlterPartitionResponse,
} from '../wire/generated/alter-partition.ts'
import { errorNameOf, KafkaError } from '../wire/kafka-error.ts'
import type { Uuid } from '../wire/reader.ts'
import type { IsrProposal, Partition } from './partition.ts'

/** Backoff before the next request after a failure. */
const RETRY_DELAY_MS = 100

/** Maximum number of partitions per request. The next request contains the other partitions. */
const MAX_PARTITIONS_PER_REQUEST = 1_000

interface PendingProposal {
  readonly partition: Partition
  readonly proposal: IsrProposal
}

/** The broker's ids and the connection to the controller. */
export interface IsrChangesOptions {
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
export class IsrChanges {
  readonly #options: IsrChangesOptions
  /**
   * The proposals to send. A partition has at most one proposal. The leader waits for its result before it proposes
   * another change.
   */
  readonly #waiting = new Map<Partition, IsrProposal>()
  readonly #stopped = new AbortController()
  #isSending = false

  constructor(options: IsrChangesOptions) {
    this.#options = options
  }

  propose(partition: Partition, proposal: IsrProposal): void {
    this.#waiting.set(partition, proposal)
    if (this.#isSending || this.#stopped.signal.aborted) return
    this.#isSending = true
    // Waits until the current tick ends. Partitions that change in the same tick then share one request.
    Promise.resolve()
      .then(() => this.#sendAll())
      .catch(this.#options.onFatal)
  }

  stop(): void {
    this.#stopped.abort()
    this.#waiting.clear()
  }

  async #sendAll(): Promise<void> {
    while (!this.#stopped.signal.aborted) {
      const batch = this.#takeBatch()
      if (batch.length === 0) break
      try {
        this.#applyResults(batch, await this.#options.send(this.#requestOf(batch)))
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        this.#options.logger.warn('changing the in-sync replicas failed', { error: describeError(error) })
        for (const { partition, proposal } of batch) {
          if (partition.isPendingProposal(proposal)) this.#waiting.set(partition, proposal)
        }
        await delay(this.#options.clock, RETRY_DELAY_MS, this.#stopped.signal).catch(() => {}) // `stop` has ended the delay
      }
    }
    // A proposal in a later microtask must start another request.
    this.#isSending = false
  }

  #takeBatch(): PendingProposal[] {
    const batch: PendingProposal[] = []
    for (const [partition, proposal] of this.#waiting) {
      if (batch.length === MAX_PARTITIONS_PER_REQUEST) break
      this.#waiting.delete(partition)
      if (partition.isPendingProposal(proposal)) batch.push({ partition, proposal })
    }
    return batch
  }

  #requestOf(batch: readonly PendingProposal[]): AlterPartitionRequestInput {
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
    const codes = new Map<string, number>()
    for (const topic of response.topics) {
      for (const result of topic.partitions) {
        codes.set(`${topic.topicId}/${result.partitionIndex}`, result.errorCode)
      }
    }
    for (const { partition, proposal } of batch) {
      const code = codes.get(`${partition.topicId}/${partition.partition}`)
      if (code === 0) continue
      const error = code === undefined ? 'UNKNOWN_SERVER_ERROR' : errorNameOf(code)
      this.#options.logger.info('the controller rejected the in-sync replicas', {
        topic: partition.topic,
        partition: partition.partition,
        error,
      })
      partition.rejectIsr(proposal)
    }
  }
}
