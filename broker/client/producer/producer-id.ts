import { initProducerId } from '../../wire/generated/init-producer-id.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorOf, throwIfError } from '../failures.ts'
import { backoffMs } from '../retry.ts'
import type { ProducerIdentity } from './partition-queue.ts'

/** The protocol requires this timeout, but it has no effect without transactions. */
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
   * Returns true if batches of the partition can be sent. Otherwise, returns false and later calls `onChange` once. The
   * caller must then check again.
   */
  canSendTo(partition: TopicPartition, onChange: () => void): boolean
  /** Removes the producer id after a gap in its sequence numbers. */
  reset(): void
  /** Requests a new producer id if no request is pending. After a failure, returns the time of the next attempt. */
  requestProducerId(listener: {
    readonly onReady: () => void
    readonly onFatal: (error: Error) => void
  }): number
}

/** The producer id of an idempotent producer. It is requested on first use, and again after `reset`. */
export class ProducerId implements ProducerIdSource {
  readonly transactionalId = null
  readonly maxProduceVersion = undefined
  readonly #core: ClientCore
  #current: ProducerIdentity | null = null
  #isPending = false
  #attempt = 0
  #notBeforeMs = 0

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
    readonly onReady: () => void
    readonly onFatal: (error: Error) => void
  }): number {
    const { clock, random } = this.#core.runtime
    if (this.#isPending) return Number.POSITIVE_INFINITY
    if (clock.monotonicMs() < this.#notBeforeMs) return this.#notBeforeMs
    this.#isPending = true
    void this.#send()
      .then(
        (identity) => {
          this.#current = identity
          this.#attempt = 0
        },
        (error: unknown) => {
          const failure = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
          if (!isTemporary(failure)) listener.onFatal(failure)
          this.#notBeforeMs = clock.monotonicMs() + backoffMs(this.#attempt, random)
          this.#attempt += 1
        },
      )
      .finally(() => {
        this.#isPending = false
        listener.onReady()
      })
    return Number.POSITIVE_INFINITY
  }

  async #send(): Promise<ProducerIdentity> {
    const response = await this.#core.request(
      initProducerId,
      () => ({ transactionalId: null, transactionTimeoutMs: UNUSED_TRANSACTION_TIMEOUT_MS }),
      { broker: 'any', scope: this.#core.scope({}, this.#core.requestTimeoutMs) },
    )
    // Write permission on any topic is enough to get a producer id (KIP-679), so the message names both permissions.
    if (errorOf(response.errorCode)?.errorName === 'CLUSTER_AUTHORIZATION_FAILED')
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
