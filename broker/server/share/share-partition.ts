/**
 * A share partition on the partition leader. It loads the stored state, acquires records for members, releases records
 * whose locks have expired, and confirms acknowledgements after the share coordinator has stored them. It closes when
 * this broker stops being the leader, or when the share coordinator fences this broker. The next leader then loads the
 * stored state.
 */

import { type CancelTimer, type Clock, describeError, type Logger } from '../../base/index.ts'
import { type Allocate, type ErrorName, KafkaError } from '../../protocol/index.ts'
import type { ReadResult } from '../log/log-types.ts'
import type { Partition } from '../replication/partition.ts'
import { findAbortedRanges } from './aborted-batches.ts'
import type { AcknowledgementBatch } from './acknowledgements.ts'
import { findBatchSpans, sliceAcquiredBatches, subtractSpans } from './acquired-batches.ts'
import { type DeadLetterWriter } from './dead-letter-writer.ts'
import type { ShareGroupConfig } from './group-config.ts'
import { InFlightRecords, type Transition } from './in-flight.ts'
import { asLeaderError } from './leader-errors.ts'
import { MAX_QUEUED_STATE_CHANGES } from './limits.ts'
import { resolveStartOffset } from './offset-reset.ts'
import type { AcquiredRange } from './ranges.ts'
import type { StateBatch } from './state-batches.ts'
import { NO_START_OFFSET, type SharePartitionKey, type ShareStateStore } from './state-store.ts'

/** Dependencies of a share partition. */
export interface SharePartitionOptions {
  readonly key: SharePartitionKey
  readonly partition: Partition
  readonly store: ShareStateStore
  readonly deadLetters: Pick<DeadLetterWriter, 'write'>
  readonly clock: Clock
  readonly logger: Logger
  readonly config: () => ShareGroupConfig
  /** Called when more records may be available. */
  readonly onChange: () => void
  /** Called once when the share partition closes. */
  readonly onClosed: (closedPartition: SharePartition) => void
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** A member's request to acquire records. */
export interface AcquireRequest {
  readonly memberId: string
  readonly maxBytes: number
  readonly minOneMessage: boolean
  readonly maxRecords: number
  readonly batchSize: number
  readonly isRecordLimitMode: boolean
  readonly allocate?: Allocate
}

/** The record batches that were read from the log, and the offset ranges that the member has acquired in them. */
export interface AcquiredRecords {
  readonly records: Buffer
  readonly acquiredRanges: readonly AcquiredRange[]
}

type Phase = 'loading' | 'active' | 'closed'

/** State changes that wait until the current write to the share coordinator has completed. */
interface QueuedChange {
  readonly changes: readonly StateBatch[]
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

/** The result of a read without records. */
export const NO_RECORDS: AcquiredRecords = { records: Buffer.alloc(0), acquiredRanges: [] }

/** Errors after which this leader can no longer change the state. */
const FENCING_ERRORS: ReadonlySet<ErrorName> = new Set([
  'FENCED_STATE_EPOCH',
  'FENCED_LEADER_EPOCH',
  'GROUP_ID_NOT_FOUND',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'INVALID_REQUEST',
  'NOT_LEADER_OR_FOLLOWER',
])

/** One share partition. */
export class SharePartition {
  readonly key: SharePartitionKey
  readonly partition: Partition
  readonly leaderEpoch: number
  readonly #options: SharePartitionOptions
  #phase: Phase = 'loading'
  #inFlight: InFlightRecords | null = null
  #stateEpoch = 0
  readonly #queuedChanges: QueuedChange[] = []
  #isStoring = false
  #cancelLockExpiry: CancelTimer = () => {}
  #lockExpiryAtMs: number | null = null
  /** The error that closed the share partition. */
  #failure: KafkaError | null = null

  constructor(options: SharePartitionOptions) {
    this.key = options.key
    this.partition = options.partition
    this.leaderEpoch = options.partition.leaderEpoch
    this.#options = options
    this.#load().catch((error: unknown) => options.onFatal(error))
  }

  get isLoading(): boolean {
    return this.#phase === 'loading'
  }

  /** The error that closed the share partition, or null while it is open. All later requests fail with this error. */
  get failure(): KafkaError | null {
    return this.#failure
  }

  /** The in-flight records, or null before they are loaded. Only tests use this property. */
  get inFlight(): InFlightRecords | null {
    return this.#inFlight
  }

  /** True if a read can return records. */
  get canAcquire(): boolean {
    const offset = this.#nextOffset()
    if (offset === null || !this.partition.log.tiers.isRemote(offset)) return offset !== null
    try {
      return this.readableSizeBytes(1) > 0 // 0 while the records load
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return false // the client receives the error when its wait ends
    }
  }

  /**
   * Returns the size of the records that can be acquired now. The result exceeds `maxBytes` only if the first batch
   * does.
   */
  readableSizeBytes(maxBytes: number): number {
    const offset = this.#nextOffset()
    return offset === null ? 0 : this.#readAt(offset, { maxBytes, minOneMessage: true }).records.length
  }

  /** Reads and acquires records. The result is empty if all of them were aborted. @throws KafkaError. */
  acquire(request: AcquireRequest): AcquiredRecords {
    const offset = this.#nextOffset()
    if (offset === null) return NO_RECORDS
    const inFlight = this.#activeInFlight
    const readResult = this.#readAt(offset, request)
    const { records } = readResult
    const spans = findBatchSpans(records, offset)
    if (spans.length === 0) return NO_RECORDS
    const { clock, config } = this.#options
    const acquiredRanges = inFlight.acquire({
      memberId: request.memberId,
      maxRecords: request.maxRecords,
      batchSize: request.batchSize,
      isRecordLimitMode: request.isRecordLimitMode,
      lockUntilMs: clock.monotonicMs() + config().recordLockDurationMs,
      spans,
    })
    const visibleRanges = this.#excludeAbortedRecords(readResult, offset, acquiredRanges)
    this.#scheduleLockExpiry()
    return { records: sliceAcquiredBatches(records, visibleRanges), acquiredRanges: visibleRanges }
  }

  /** Applies acknowledgements, and resolves when they are stored. On failure, rejects with KafkaError. */
  async acknowledge(memberId: string, batches: readonly AcknowledgementBatch[]): Promise<void> {
    const { clock, config } = this.#options
    const renewedLockUntilMs = clock.monotonicMs() + config().recordLockDurationMs
    const transition = this.#activeInFlight.acknowledge(memberId, batches, renewedLockUntilMs)
    this.#scheduleLockExpiry()
    await this.#storeTransition(transition)
  }

  /** Releases all records of a member. Rejects with KafkaError when the change cannot be stored. */
  async release(memberId: string): Promise<void> {
    if (this.#phase !== 'active') return
    await this.#storeTransition(this.#activeInFlight.releaseMemberRecords(memberId))
  }

  /** Closes the share partition. All later requests fail with `reason`. */
  close(reason: KafkaError = new KafkaError('NOT_LEADER_OR_FOLLOWER')): void {
    if (this.#phase === 'closed') return
    this.#phase = 'closed'
    this.#failure = reason
    this.#cancelLockExpiry()
    this.#options.onClosed(this)
    this.#options.onChange()
  }

  get #hasDeadLetterTopic(): boolean {
    return this.#options.config().deadLetterTopic !== ''
  }

  get #isolation(): 'readCommitted' | 'readUncommitted' {
    return this.#options.config().isReadCommitted ? 'readCommitted' : 'readUncommitted'
  }

  /** The in-flight records. @throws KafkaError while the share partition is loading or after it has closed. */
  get #activeInFlight(): InFlightRecords {
    if (this.#failure !== null) throw this.#failure
    if (this.#inFlight === null)
      throw new KafkaError('NOT_LEADER_OR_FOLLOWER', 'The share partition is loading')
    return this.#inFlight
  }

  /**
   * Returns the next offset to acquire, or null if no record is available. Skips records below the log start offset.
   */
  #nextOffset(): number | null {
    if (this.#phase !== 'active' || this.#inFlight === null) return null
    this.#inFlight.advanceToLogStartOffset(this.partition.log.logStartOffset)
    const offset = this.#inFlight.nextFetchOffset()
    return offset !== null && offset < this.partition.visibleEndOffset(this.#isolation) ? offset : null
  }

  async #load(): Promise<void> {
    try {
      const state = await this.#options.store.read(this.key, this.leaderEpoch)
      if (this.#phase !== 'loading') return
      const { log } = this.partition
      const { config, clock } = this.#options
      this.#stateEpoch = state.stateEpoch
      const initialOffset =
        state.startOffset === NO_START_OFFSET
          ? await resolveStartOffset(config().autoOffsetReset, this.partition, {
              isolation: this.#isolation,
              nowMs: clock.nowMs(),
            })
          : state.startOffset
      if (this.#phase !== 'loading') return
      // After an unclean leader election, the log may end before the stored start offset.
      const startOffset = Math.min(initialOffset, log.logEndOffset)
      const batches = state.batches.filter(({ lastOffset }) => lastOffset < log.logEndOffset)
      this.#inFlight = new InFlightRecords(startOffset, batches, config)
      this.#inFlight.advanceToLogStartOffset(log.logStartOffset)
      this.#phase = 'active'
      this.#options.onChange()
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#options.logger.info('cannot load share partition', {
        ...this.key,
        error: describeError(error),
      })
      this.close(asLeaderError(error))
    }
  }

  #readAt(
    fetchOffset: number,
    request: Pick<AcquireRequest, 'maxBytes' | 'minOneMessage' | 'allocate'>,
  ): ReadResult {
    return this.partition.read({
      fetchOffset,
      maxBytes: request.maxBytes,
      minOneMessage: request.minOneMessage,
      isolation: this.#isolation,
      ...(request.allocate === undefined ? {} : { allocate: request.allocate }),
    })
  }

  /** With `read_committed`, archives aborted records and returns the acquired ranges without them. */
  #excludeAbortedRecords(
    { records, abortedTransactions }: ReadResult,
    fetchOffset: number,
    acquiredRanges: readonly AcquiredRange[],
  ): readonly AcquiredRange[] {
    const { log } = this.partition
    if (this.#isolation !== 'readCommitted') return acquiredRanges
    if (abortedTransactions === undefined && !log.hasAbortedTransactions) return acquiredRanges
    const abortedSpans = findAbortedRanges(
      records,
      (end) => abortedTransactions ?? log.abortedTransactions(fetchOffset, end),
    )
    if (abortedSpans.length === 0) return acquiredRanges
    const inFlight = this.#activeInFlight
    for (const { first, last } of abortedSpans) inFlight.archive(first, last)
    return acquiredRanges.flatMap((range) => subtractSpans(range, abortedSpans))
  }

  async #storeTransition(transition: Transition): Promise<void> {
    if (transition.changes.length === 0) {
      this.#options.onChange()
      return
    }
    try {
      if (transition.failures.length > 0 && this.#hasDeadLetterTopic) await this.#writeDeadLetters(transition)
      await this.#store(transition.changes)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#inFlight?.rollBack(transition.id)
      this.#handleStoreFailure(error)
      this.#scheduleLockExpiry()
      throw asLeaderError(error)
    }
    if (this.#phase === 'closed') return
    this.#activeInFlight.commit(transition.id)
    this.#scheduleLockExpiry()
    this.#options.onChange()
  }

  /**
   * Stores changes at the share coordinator. Sends only one request at a time, to keep the changes in order.
   * The next request contains all changes that have arrived in the meantime.
   */
  #store(changes: readonly StateBatch[]): Promise<void> {
    if (this.#queuedChanges.length >= MAX_QUEUED_STATE_CHANGES) {
      return Promise.reject(new KafkaError('COORDINATOR_NOT_AVAILABLE', 'Too many pending changes'))
    }
    return new Promise((resolve, reject) => {
      this.#queuedChanges.push({ changes, resolve, reject })
      if (!this.#isStoring) void this.#storeQueuedChanges()
    })
  }

  async #storeQueuedChanges(): Promise<void> {
    this.#isStoring = true
    while (this.#queuedChanges.length > 0) {
      const queuedChanges = this.#queuedChanges.splice(0)
      try {
        const inFlight = this.#activeInFlight
        await this.#options.store.write(this.key, {
          stateEpoch: this.#stateEpoch,
          leaderEpoch: this.leaderEpoch,
          startOffset: inFlight.startOffset,
          deliveryCompleteCount: inFlight.deliveryCompleteCount,
          batches: queuedChanges.flatMap(({ changes }) => changes),
        })
        for (const { resolve } of queuedChanges) resolve()
      } catch (error) {
        for (const { reject } of queuedChanges) reject(error)
      }
    }
    this.#isStoring = false
  }

  #handleStoreFailure(error: KafkaError): void {
    this.#options.logger.info('cannot store the state of a share partition', {
      ...this.key,
      error: describeError(error),
    })
    if (FENCING_ERRORS.has(error.errorName)) this.close(asLeaderError(error))
  }

  #scheduleLockExpiry(): void {
    if (this.#phase !== 'active') return
    const nextExpiryMs = this.#activeInFlight.nextLockExpiryMs()
    if (nextExpiryMs === this.#lockExpiryAtMs) return
    this.#cancelLockExpiry()
    this.#lockExpiryAtMs = nextExpiryMs
    if (nextExpiryMs === null) {
      this.#cancelLockExpiry = () => {}
      return
    }
    const { clock } = this.#options
    this.#cancelLockExpiry = clock.after(Math.max(0, nextExpiryMs - clock.monotonicMs()), () =>
      this.#expireLocks(),
    )
  }

  #expireLocks(): void {
    this.#lockExpiryAtMs = null
    if (this.#phase !== 'active') return
    const nowMs = this.#options.clock.monotonicMs()
    if (this.#hasDeadLetterTopic)
      this.#archiveExpired(this.#activeInFlight.expireLastLocks(nowMs)).catch(this.#options.onFatal)
    this.#storeExpiry(this.#activeInFlight.expireLocks(nowMs))
  }

  async #archiveExpired(transition: Transition): Promise<void> {
    if (transition.failures.length === 0) return
    try {
      await this.#writeDeadLetters(transition)
      this.#activeInFlight.commit(transition.id)
      this.#storeExpiry(transition.changes)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      // The locks are still expired, so the timer tries again.
      this.#inFlight?.rollBack(transition.id)
      this.#scheduleLockExpiry()
    }
  }

  #writeDeadLetters({ failures }: Transition): Promise<void> {
    const { deadLetters, key, partition, config } = this.#options
    return deadLetters.write(
      { groupId: key.groupId, partition, config: config(), isClosed: () => this.#phase === 'closed' },
      failures,
    )
  }

  #storeExpiry(changes: readonly StateBatch[]): void {
    this.#scheduleLockExpiry()
    if (changes.length === 0) return
    this.#options.onChange()
    // No client waits for this change. If the change cannot be stored, the next leader loads a delivery count that is
    // too low by 1.
    this.#store(changes).catch((error: unknown) => {
      if (error instanceof KafkaError) this.#handleStoreFailure(error)
      else this.#options.onFatal(error)
    })
  }
}
