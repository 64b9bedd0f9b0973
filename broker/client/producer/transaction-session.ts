/**
 * The transaction state of one producer: the producer id and epoch, and the partitions of the open
 * transaction. The `Sender` sends the batches of a partition only after the partition was added
 * to the transaction.
 *
 * Invariants: at most one transaction is open; after a failure, nothing is sent until the transaction is
 * aborted; a fenced producer remains fenced. Source: KIP-98, KIP-360, KIP-890.
 */
import { assert, partitionKey } from '../../base/index.ts'
import { addOffsetsToTxn } from '../../protocol/generated/add-offsets-to-txn.ts'
import { addPartitionsToTxn } from '../../protocol/generated/add-partitions-to-txn.ts'
import { endTxn } from '../../protocol/generated/end-txn.ts'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { txnOffsetCommit } from '../../protocol/generated/txn-offset-commit.ts'
import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import type { OffsetToCommit } from '../admin/admin.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { SHARED_CONNECTION } from '../connection-pool.ts'
import { toCommitTopics } from '../consumer/commit-offsets.ts'
import { throwIfError } from '../failures.ts'
import { groupByTopic } from '../send-items.ts'
import type { ProducerIdentity } from './partition-queue.ts'
import type { ProducerIdSource } from './producer-id.ts'
import type { TransactionalGroup } from './producer-types.ts'

/**
 * If `transaction.version` is at this level or higher, brokers add partitions to the transaction automatically and
 * bump the producer epoch after each transaction.
 */
const TRANSACTION_V2 = 2
/** The highest API versions to use when `transaction.version` is below 2. */
const MAX_VERSIONS_FOR_TRANSACTION_V1 = {
  produce: 11,
  addPartitions: 3,
  endTxn: 4,
  txnOffsetCommit: 4,
} as const

/** Later versions of TxnOffsetCommit need topic ids. */
const LAST_COMMIT_VERSION_WITH_NAMES = 5

/** Errors after which this producer can no longer use the transactional id. */
const FATAL_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_EPOCH',
  'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  'INVALID_TRANSACTION_TIMEOUT',
  'UNSUPPORTED_VERSION',
])

/** Tracks the transaction state of one producer, and sends its requests to the transaction coordinator. */
export class TransactionSession implements ProducerIdSource {
  readonly transactionalId: string
  readonly #core: ClientCore
  readonly #transactionTimeoutMs: number
  #identity: ProducerIdentity | null = null
  #needsInit = true
  #usesTransactionV2 = false
  #isOpen = false
  #abortableError: KafkaError | null = null
  #fatalError: KafkaError | null = null
  /** Partitions that the coordinator has added to the transaction. */
  #addedPartitions = new Set<string>()
  #partitionsToAdd = new Map<string, TopicPartition>()
  #hasOffsets = false
  /** True if a transaction has ended without an epoch bump. Its markers may still be on their way. */
  #isEpochUsed = false
  #isAddingPartitions = false

  constructor(core: ClientCore, options: { readonly transactionalId: string; readonly timeoutMs: number }) {
    this.#core = core
    this.transactionalId = options.transactionalId
    this.#transactionTimeoutMs = options.timeoutMs
  }

  get current(): ProducerIdentity | null {
    return this.#isOpen && this.#abortableError === null ? this.#identity : null
  }

  get maxProduceVersion(): number | undefined {
    return this.#usesTransactionV2 ? undefined : MAX_VERSIONS_FOR_TRANSACTION_V1.produce
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** An abortable error, or null. After such an error, the transaction can only be aborted. */
  get abortableError(): KafkaError | null {
    return this.#abortableError
  }

  /** A fatal error, or null. After such an error, the producer can only be closed. */
  get fatalError(): KafkaError | null {
    return this.#fatalError
  }

  /** True if the transaction has no partitions and no committed offsets. */
  get isEmpty(): boolean {
    return this.#addedPartitions.size === 0 && !this.#hasOffsets
  }

  canSendTo(partition: TopicPartition, onChange: () => void): boolean {
    if (this.current === null) return true // the result is irrelevant: no batch is sent without a producer id
    const key = partitionKey(partition)
    if (this.#addedPartitions.has(key)) return true
    if (this.#usesTransactionV2) {
      this.#addedPartitions.add(key)
      return true
    }
    this.#partitionsToAdd.set(key, partition)
    if (!this.#isAddingPartitions) this.#startAddingPartitions(onChange)
    return false
  }

  reset(cause: Error | null): void {
    const message = `A batch of the transaction was not written${cause === null ? '' : `: ${cause.message}`}`
    this.fail(new KafkaError('TRANSACTION_ABORTABLE', message, { cause: cause ?? undefined }))
  }

  requestProducerId(listener: {
    readonly onRequestFinished: () => void
    readonly onFatal: (error: Error) => void
  }): number {
    listener.onFatal(this.#abortableError ?? new KafkaError('INVALID_TXN_STATE', 'No transaction is open'))
    return Number.POSITIVE_INFINITY
  }

  /** Marks the open transaction as failed. Stores only the first reason. */
  fail(reason: KafkaError): void {
    if (!this.#isOpen) return
    this.#abortableError ??= reason
    if (reason.errorName === 'PRODUCER_FENCED') this.#fatalError ??= reason
  }

  /**
   * Sends InitProducerId if necessary. Returns true if it sent the request; the caller must then restart the sequence
   * numbers. On failure, rejects with KafkaError.
   */
  async init(scope: CallScope): Promise<boolean> {
    const needsInit = this.#needsInit
    if (needsInit) await this.#sendInitProducerId(scope)
    return needsInit
  }

  /** Begins a transaction, after `init`. Returns true if the epoch has changed. On failure, rejects with KafkaError. */
  async begin(scope: CallScope): Promise<boolean> {
    assert(!this.#isOpen, 'one transaction is open at a time')
    assert(!this.#needsInit, 'the producer id is initialized')
    this.#usesTransactionV2 = await this.#sendToCoordinator(scope, async (broker) => {
      const { versions } = await this.#core.open(broker, SHARED_CONNECTION, scope)
      // A broker that is still starting knows no features yet.
      if (versions.features.size === 0) return this.#usesTransactionV2
      return (versions.features.get('transaction.version') ?? 0) >= TRANSACTION_V2
    })
    // With version 2, records do not wait for those markers, and would join the previous transaction.
    if (this.#usesTransactionV2 && this.#isEpochUsed) this.#needsInit = true
    const hasNewEpoch = await this.init(scope)
    this.#addedPartitions = new Set()
    this.#partitionsToAdd = new Map()
    this.#hasOffsets = false
    this.#abortableError = null
    this.#isOpen = true
    return hasNewEpoch
  }

  /** Adds offsets of a group to the transaction. If this call rejects, the transaction can only be aborted. */
  async sendOffsets(
    offsets: readonly OffsetToCommit[],
    group: TransactionalGroup,
    scope: CallScope,
  ): Promise<void> {
    const { producerId, producerEpoch } = this.#requireIdentity()
    const { transactionalId } = this
    const { groupId, member } = group
    try {
      if (!this.#usesTransactionV2) {
        await this.#sendToCoordinator(scope, async (broker) => {
          const request = { transactionalId, producerId, producerEpoch, groupId }
          const response = await this.#core.request(addOffsetsToTxn, () => request, { broker, scope })
          throwIfError(response.errorCode)
        })
      }
      this.#hasOffsets = true
      await this.#core.coordinators.withFailover(groupId, scope, async (broker) => {
        const options = {
          broker,
          scope,
          maxVersion: this.#usesTransactionV2
            ? LAST_COMMIT_VERSION_WITH_NAMES
            : MAX_VERSIONS_FOR_TRANSACTION_V1.txnOffsetCommit,
        }
        const createRequest = (version: number) => ({
          transactionalId,
          groupId,
          producerId,
          producerEpoch,
          ...(version >= FIRST_TXN_OFFSET_COMMIT_VERSION_WITH_MEMBER
            ? {
                generationId: member?.generationId ?? -1,
                memberId: member?.memberId ?? '',
                groupInstanceId: member?.groupInstanceId ?? null,
              }
            : {}),
          topics: toCommitTopics(offsets),
        })
        const response = await this.#core.request(txnOffsetCommit, createRequest, options)
        for (const { partitions } of response.topics)
          for (const { errorCode } of partitions) throwIfError(errorCode)
      })
    } catch (error) {
      this.#handleError(error)
      throw error
    }
  }

  /**
   * Commits or aborts the transaction. Call this method only when no batch is in flight. Returns true if the epoch has
   * changed; the caller must then restart the sequence numbers. On failure, rejects with KafkaError. The caller can
   * retry after a temporary error.
   */
  async end(isCommit: boolean, scope: CallScope): Promise<boolean> {
    assert(this.#isOpen, 'a transaction is open')
    assert(!isCommit || this.#abortableError === null, 'the transaction has not failed')
    const hadFailed = this.#abortableError !== null
    let hasNewEpoch = false
    if (!this.isEmpty) {
      try {
        hasNewEpoch = await this.#sendToCoordinator(scope, (broker) =>
          this.#sendEndTxn(isCommit, broker, scope),
        )
      } catch (error) {
        this.#handleCoordinatorError(error)
        throw error
      }
    }
    this.#isOpen = false
    this.#abortableError = null
    if (!this.isEmpty) this.#isEpochUsed = !hasNewEpoch
    // A failed batch could still reach the broker, so bump the epoch before the next transaction.
    if (hadFailed && !hasNewEpoch) this.#needsInit = true
    return hasNewEpoch
  }

  async #sendEndTxn(isCommit: boolean, broker: number, scope: CallScope): Promise<boolean> {
    const identity = this.#identity
    assert(identity !== null, 'the producer id is initialized')
    const { producerId, producerEpoch } = identity
    const response = await this.#core.request(
      endTxn,
      () => ({
        transactionalId: this.transactionalId,
        producerId,
        producerEpoch,
        committed: isCommit,
      }),
      {
        broker,
        scope,
        ...(this.#usesTransactionV2 ? {} : { maxVersion: MAX_VERSIONS_FOR_TRANSACTION_V1.endTxn }),
      },
    )
    throwIfError(response.errorCode)
    if (!this.#usesTransactionV2 || response.producerId < 0) return false
    const nextIdentity = { producerId: response.producerId, producerEpoch: response.producerEpoch }
    this.#identity = { ...nextIdentity, isTransactional: true }
    return true
  }

  async #sendInitProducerId(scope: CallScope): Promise<void> {
    const identity = this.#identity
    try {
      await this.#sendToCoordinator(scope, async (broker) => {
        const response = await this.#core.request(
          initProducerId,
          (version) => ({
            transactionalId: this.transactionalId,
            transactionTimeoutMs: this.#transactionTimeoutMs,
            ...(version >= FIRST_INIT_VERSION_WITH_PRODUCER_ID && identity !== null
              ? { producerId: identity.producerId, producerEpoch: identity.producerEpoch }
              : {}),
          }),
          { broker, scope },
        )
        throwIfError(response.errorCode)
        const { producerId, producerEpoch } = response
        this.#identity = { producerId, producerEpoch, isTransactional: true }
      })
    } catch (error) {
      this.#handleCoordinatorError(error)
      throw error
    }
    this.#needsInit = false
    this.#isEpochUsed = false
  }

  #startAddingPartitions(onChange: () => void): void {
    this.#isAddingPartitions = true
    this.#addPartitions()
      .catch((error: unknown) => this.#handleError(error))
      .finally(() => {
        this.#isAddingPartitions = false
        onChange()
      })
  }

  /**
   * Sends AddPartitionsToTxn for the pending partitions. With `transaction.version` below 2, a partition must be added
   * before its first batch is sent.
   */
  async #addPartitions(): Promise<void> {
    const scope = this.#core.scope()
    while (this.#partitionsToAdd.size > 0) {
      const partitions = this.#partitionsToAdd
      this.#partitionsToAdd = new Map()
      const { producerId, producerEpoch } = this.#requireIdentity()
      await this.#sendToCoordinator(scope, async (broker) => {
        const response = await this.#core.request(
          addPartitionsToTxn,
          () => ({
            v3AndBelowTransactionalId: this.transactionalId,
            v3AndBelowProducerId: producerId,
            v3AndBelowProducerEpoch: producerEpoch,
            v3AndBelowTopics: groupByTopic([...partitions.values()]).map(([name, items]) => ({
              name,
              partitions: items.map(({ partition }) => partition),
            })),
          }),
          { broker, scope, maxVersion: MAX_VERSIONS_FOR_TRANSACTION_V1.addPartitions },
        )
        throwIfError(response.errorCode)
        for (const { resultsByPartition } of response.resultsByTopicV3AndBelow)
          for (const { partitionErrorCode } of resultsByPartition) throwIfError(partitionErrorCode)
      })
      for (const key of partitions.keys()) this.#addedPartitions.add(key)
    }
  }

  #requireIdentity(): ProducerIdentity {
    if (this.#abortableError !== null) throw this.#abortableError
    const { current } = this
    if (current === null) throw new KafkaError('INVALID_TXN_STATE', 'No transaction is open')
    return current
  }

  #sendToCoordinator<T>(scope: CallScope, attempt: (broker: number) => Promise<T>): Promise<T> {
    const coordinators = this.#core.transactionCoordinators
    // A coordinator that has never answered can have a wrong address, and the user must learn that at once.
    return this.#identity === null
      ? coordinators.withCoordinator(this.transactionalId, scope, attempt)
      : coordinators.withFailover(this.transactionalId, scope, attempt)
  }

  #handleError(error: unknown): void {
    this.#handleCoordinatorError(error)
    this.fail(
      error instanceof KafkaError
        ? error
        : new KafkaError('TRANSACTION_ABORTABLE', 'The transaction was interrupted', { cause: error }),
    )
  }

  #handleCoordinatorError(error: unknown): void {
    if (!(error instanceof KafkaError)) return
    if (FATAL_ERRORS.has(error.errorName)) this.#fatalError ??= error
    // The coordinator no longer maps the transactional id to this producer id, so the next transaction must request a
    // new producer id.
    if (error.errorName === 'INVALID_PRODUCER_ID_MAPPING') {
      this.#identity = null
      this.#needsInit = true
      this.#isOpen = false
    }
  }
}

/** First TxnOffsetCommit version with the member id and generation (KIP-447). */
const FIRST_TXN_OFFSET_COMMIT_VERSION_WITH_MEMBER = 3
/** First InitProducerId version with the current producer id and epoch (KIP-360). */
const FIRST_INIT_VERSION_WITH_PRODUCER_ID = 3
