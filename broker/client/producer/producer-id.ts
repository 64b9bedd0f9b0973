import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { backoffMs } from '../retry.ts'
import type { ProducerIdentity } from './partition-queue.ts'

/** InitProducerId requires a transaction timeout. The value has no effect on a non-transactional producer. */
const UNUSED_TRANSACTION_TIMEOUT_MS = 60_000

/** Provides the producer id and epoch that the sender writes into batches. */
export interface ProducerIdSource {
  /** Null before the first producer id is known, and after `reset`. */
  readonly current: ProducerIdentity | null
  /** The transactional id in Produce requests; null without transactions. */
  readonly transactionalId: string | null
  /** Highest Produce version for batches of this producer, or undefined if there is no limit. */
  readonly maxProduceVersion: number | undefined
  /**
   * Returns true if batches of the partition can be sent. After it returns false, it calls `onChange` once, when the
   * caller should check again.
   */
  canSendTo(partition: TopicPartition, onChange: () => void): boolean
  /** Discards the current producer id. Called after a failed batch has left a gap in the sequence numbers. */
  reset(cause: Error | null): void
  /**
   * Requests a new producer id, unless a request is already pending. During the backoff after a failed request, returns
   * the time of the next attempt; otherwise returns `Infinity`.
   */
  requestProducerId(listener: {
    readonly onRequestFinished: () => void
    readonly onFatal: (error: Error) => void
  }): number
}

/** Provides the producer id of an idempotent producer. Requests an id on first use, and again after `reset`. */
export class IdempotentProducerIdSource implements ProducerIdSource {
  readonly transactionalId = null
  readonly maxProduceVersion = undefined
  readonly #core: ClientCore
  #current: ProducerIdentity | null = null
  #isRequestPending = false
  #failedAttemptCount = 0
  #backoffEndMs = 0

  constructor(core: ClientCore) {
    this.#core = core
  }

  get current(): ProducerIdentity | null {
    return this.#current
  }

  canSendTo(): boolean {
    return true
  }

  reset(): void {
    this.#current = null
  }

  requestProducerId(listener: {
    readonly onRequestFinished: () => void
    readonly onFatal: (error: Error) => void
  }): number {
    const { clock, random } = this.#core.runtime
    if (this.#isRequestPending) return Number.POSITIVE_INFINITY
    if (clock.monotonicMs() < this.#backoffEndMs) return this.#backoffEndMs
    this.#isRequestPending = true
    void this.#sendInitProducerId()
      .then(
        (identity) => {
          this.#current = identity
          this.#failedAttemptCount = 0
        },
        (error: unknown) => {
          const failure = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
          if (!isTemporary(failure)) listener.onFatal(failure)
          this.#backoffEndMs = clock.monotonicMs() + backoffMs(this.#failedAttemptCount, random)
          this.#failedAttemptCount += 1
        },
      )
      .finally(() => {
        this.#isRequestPending = false
        listener.onRequestFinished()
      })
    return Number.POSITIVE_INFINITY
  }

  async #sendInitProducerId(): Promise<ProducerIdentity> {
    const response = await this.#core.request(
      initProducerId,
      () => ({ transactionalId: null, transactionTimeoutMs: UNUSED_TRANSACTION_TIMEOUT_MS }),
      { broker: 'any', scope: this.#core.scope({}, this.#core.requestTimeoutMs) },
    )
    // Write permission on any topic is enough to get a producer id (KIP-679), so the error message names this
    // permission as an alternative to IdempotentWrite.
    if (errorFromCode(response.errorCode)?.errorName === 'CLUSTER_AUTHORIZATION_FAILED')
      throw new KafkaError(
        'CLUSTER_AUTHORIZATION_FAILED',
        'The user of this connection needs the operation Write on the topic, or IdempotentWrite on the cluster.',
      )
    throwIfError(response.errorCode)
    return {
      producerId: response.producerId,
      producerEpoch: response.producerEpoch,
      isTransactional: false,
    }
  }
}

function isTemporary(error: Error): boolean {
  return error instanceof KafkaError && (error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE')
}
