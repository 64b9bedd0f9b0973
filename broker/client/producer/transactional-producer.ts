/**
 * A producer that writes records and commits consumer offsets atomically. It uses a `KafkaProducer` to send records,
 * and a `TransactionSession` to communicate with the coordinator. Calls that are not allowed in the current transaction
 * state are rejected.
 */

import { describeError } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { OffsetToCommit } from '../admin/admin.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions } from '../client-types.ts'
import { KafkaProducer } from './kafka-producer.ts'
import type { PackedRecords } from './packed-records.ts'
import type {
  BatchRecord,
  ProducerRecord,
  SendOptions,
  SentBatch,
  SentRecord,
  TransactionalGroup,
  TransactionalProducer,
  TransactionalProducerOptions,
} from './producer-types.ts'
import { TransactionSession } from './transaction-session.ts'

/** Default time after which the coordinator aborts a transaction, as in Kafka. */
const DEFAULT_TRANSACTION_TIMEOUT_MS = 60_000

/** Default timeout of `init`, `begin`, `commit` and `abort`. */
const DEFAULT_OPERATION_TIMEOUT_MS = 60_000

/** The implementation of `TransactionalProducer`. */
export class KafkaTransactionalProducer implements TransactionalProducer {
  readonly #core: ClientCore
  readonly #session: TransactionSession
  readonly #producer: KafkaProducer
  /** The commit or abort that is in progress, or null. It stays set while the result of a commit is unknown. */
  #pendingEnd: 'commit' | 'abort' | null = null
  #isCallInProgress = false

  /** @throws KafkaError INVALID_REQUEST for an empty transactional id. */
  constructor(core: ClientCore, options: TransactionalProducerOptions, onClose: () => void) {
    const { transactionalId, transactionTimeoutMs, ...producerOptions } = options
    if (transactionalId === '') throw new KafkaError('INVALID_REQUEST', 'The transactional id is empty')
    this.#core = core
    this.#session = new TransactionSession(core, {
      transactionalId,
      timeoutMs: transactionTimeoutMs ?? DEFAULT_TRANSACTION_TIMEOUT_MS,
    })
    this.#producer = new KafkaProducer(
      core,
      { ...producerOptions, acks: -1, identity: this.#session },
      onClose,
    )
  }

  init(options: CallOptions = {}): Promise<void> {
    return this.#runExclusively(() => this.#init(this.#core.scope(options, DEFAULT_OPERATION_TIMEOUT_MS)))
  }

  begin(options: CallOptions = {}): Promise<void> {
    return this.#runExclusively(async () => {
      if (this.#session.isOpen) throw new KafkaError('INVALID_TXN_STATE', 'A transaction is already open')
      const scope = this.#core.scope(options, DEFAULT_OPERATION_TIMEOUT_MS)
      await this.#init(scope)
      if (await this.#session.begin(scope)) this.#producer.restartSequences()
    })
  }

  send(record: ProducerRecord, options: CallOptions = {}): Promise<SentRecord> {
    return this.#sendInTransaction((sendOptions) => this.#producer.send(record, sendOptions), options)
  }

  sendBatch(
    topic: string,
    records: readonly BatchRecord[] | PackedRecords,
    options: SendOptions = {},
  ): Promise<SentBatch> {
    return this.#sendInTransaction(
      (sendOptions) => this.#producer.sendBatch(topic, records, sendOptions),
      options,
    )
  }

  hasBufferSpace(): boolean {
    return this.#producer.hasBufferSpace()
  }

  waitForBufferSpace(options?: CallOptions): Promise<void> {
    return this.#producer.waitForBufferSpace(options)
  }

  #sendInTransaction<Sent>(
    send: (options: CallOptions) => Promise<Sent>,
    options: CallOptions,
  ): Promise<Sent> {
    const stateError = this.#findStateError()
    if (stateError !== null) return Promise.reject(stateError)
    const { signal, ...sendOptions } = options
    if (signal?.aborted) return Promise.reject(signal.reason)
    // An accepted record is part of the transaction. If the caller cancels the send, the whole transaction fails.
    const sendPromise = send(sendOptions).catch((error: unknown) => {
      this.#session.fail(asKafkaError(error))
      this.#producer.sendDueBatches()
      throw error
    })
    if (signal === undefined) return sendPromise
    return new Promise((resolve, reject) => {
      const onAbort = () => {
        this.#session.fail(new KafkaError('TRANSACTION_ABORTABLE', 'Sending a record was cancelled'))
        this.#producer.sendDueBatches()
        reject(signal.reason)
      }
      signal.addEventListener('abort', onAbort, { once: true })
      sendPromise.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort))
    })
  }

  sendOffsets(
    offsets: readonly OffsetToCommit[],
    group: TransactionalGroup,
    options: CallOptions = {},
  ): Promise<void> {
    return this.#runExclusively(async () => {
      const stateError = this.#findStateError()
      if (stateError !== null) throw stateError
      if (offsets.length > 0) await this.#session.sendOffsets(offsets, group, this.#core.scope(options))
    })
  }

  commit(options: CallOptions = {}): Promise<void> {
    return this.#runExclusively(async () => {
      const stateError = this.#findStateError('commit')
      if (stateError !== null) throw stateError
      const scope = this.#core.scope(options, DEFAULT_OPERATION_TIMEOUT_MS)
      await scope.race(this.#producer.flush(), 'Sending the records of the transaction')
      if (this.#session.abortableError !== null) throw this.#session.abortableError
      await this.#endTransaction('commit', options)
    })
  }

  abort(options: CallOptions = {}): Promise<void> {
    return this.#runExclusively(async () => {
      if (this.#pendingEnd === 'commit' && this.#session.isOpen) {
        throw new KafkaError(
          'INVALID_TXN_STATE',
          'The transaction might already be committed: retry the commit',
        )
      }
      if (!this.#session.isOpen) throw new KafkaError('INVALID_TXN_STATE', 'No transaction is open')
      this.#session.fail(new KafkaError('TRANSACTION_ABORTABLE', 'The transaction was aborted'))
      this.#producer.sendDueBatches()
      await this.#producer.flush() // unsent records fail; records in flight succeed, fail or time out
      await this.#endTransaction('abort', options)
    })
  }

  async close(): Promise<void> {
    const canAbort =
      this.#session.isOpen && this.#session.fatalError === null && this.#pendingEnd !== 'commit'
    try {
      if (canAbort) await this.abort()
    } finally {
      this.#session.fail(new KafkaError('NETWORK_EXCEPTION', 'The producer was closed'))
      await this.#producer.close()
    }
  }

  /** Closes the producer immediately. All unfinished records fail with `reason`. */
  abandon(reason: KafkaError): void {
    this.#producer.abort(reason)
  }

  async #endTransaction(kind: 'commit' | 'abort', options: CallOptions): Promise<void> {
    this.#pendingEnd = kind
    const scope = this.#core.scope(options, DEFAULT_OPERATION_TIMEOUT_MS)
    const hasNewEpoch = await this.#session.end(kind === 'commit', scope)
    this.#pendingEnd = null
    if (hasNewEpoch) this.#producer.restartSequences()
  }

  /** Returns an error if the current state does not allow the call. Otherwise, returns null. */
  #findStateError(call?: 'commit'): KafkaError | null {
    if (this.#session.fatalError !== null) return this.#session.fatalError
    if (this.#session.abortableError !== null) return this.#session.abortableError
    if (!this.#session.isOpen) return new KafkaError('INVALID_TXN_STATE', 'No transaction is open')
    const isEnding = this.#pendingEnd !== null && this.#pendingEnd !== call
    return isEnding
      ? new KafkaError('INVALID_TXN_STATE', 'The transaction is being committed or aborted')
      : null
  }

  async #init(scope: CallScope): Promise<void> {
    if (await this.#session.init(scope)) this.#producer.restartSequences()
  }

  async #runExclusively<T>(task: () => Promise<T>): Promise<T> {
    if (this.#isCallInProgress) {
      throw new KafkaError('CONCURRENT_TRANSACTIONS', 'Another call to this producer is still in progress')
    }
    if (this.#session.fatalError !== null) throw this.#session.fatalError
    this.#isCallInProgress = true
    try {
      return await task()
    } finally {
      this.#isCallInProgress = false
    }
  }
}

function asKafkaError(error: unknown): KafkaError {
  if (error instanceof KafkaError) return error
  return new KafkaError('TRANSACTION_ABORTABLE', `A record was not sent: ${describeError(error)}`, {
    cause: error,
  })
}
