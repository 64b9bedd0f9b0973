/**
 * The log of one coordinator shard. A shard corresponds to one partition of an internal topic, such as
 * `__consumer_offsets`, and exists on the broker that leads this partition. This class loads the stored records,
 * appends new records and reports when they are committed. The shard serves requests only while the log is loaded and
 * not closed.
 */
import { assert, type CancelTimer, type Clock, describeError, type Logger } from '../../base/index.ts'
import { type ErrorName, KafkaError } from '../../protocol/index.ts'
import type { Partition } from '../replication/partition.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import { loadLog, type RecordVisitor } from './log-loader.ts'

/** The methods of the replica manager that coordinators use. */
export type CoordinatorReplicas = Pick<ReplicaManager, 'append' | 'wait' | 'find'>

/** The dependencies of a `ShardLog`. */
export interface ShardLogOptions {
  readonly partition: Partition
  readonly replicas: CoordinatorReplicas
  readonly clock: Clock
  readonly logger: Logger
  /** Maximum time to wait for appended records to be replicated to the ISR. */
  readonly commitTimeoutMs: () => number
}

type ShardLogPhase = 'loading' | 'active' | 'failed' | 'closed'

/** The log of one shard. The instance is closed when another broker becomes the partition leader. */
export class ShardLog {
  readonly partition: Partition
  /** The leader epoch in which this broker coordinates the partition. Updated if the shard survives a re-election. */
  leaderEpoch: number
  readonly #options: ShardLogOptions
  readonly #closeController = new AbortController()
  #cancelLoading: CancelTimer = () => {}
  #phase: ShardLogPhase = 'loading'
  #lastAppendedOffset: number

  constructor(options: ShardLogOptions) {
    this.#options = options
    this.partition = options.partition
    this.leaderEpoch = options.partition.leaderEpoch
    // The last records of the previous leader are loaded too, but the next election can still discard them.
    this.#lastAppendedOffset = options.partition.log.logEndOffset - 1
  }

  /** Aborts when this broker no longer coordinates the partition. */
  get closeSignal(): AbortSignal {
    return this.#closeController.signal
  }

  get isActive(): boolean {
    return this.#phase === 'active'
  }

  get isLoading(): boolean {
    return this.#phase === 'loading'
  }

  /**
   * @throws KafkaError COORDINATOR_LOAD_IN_PROGRESS while the log is loading, or NOT_COORDINATOR if it is closed or
   * failed to load.
   */
  requireActive(): void {
    if (this.#phase === 'loading') throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS')
    if (this.#phase !== 'active') throw new KafkaError('NOT_COORDINATOR')
  }

  /**
   * Replays the stored records in the background. If the log is empty, `onLoaded` is called before this
   * method returns.
   */
  load(visitor: RecordVisitor, onLoaded: (recordCount: number) => void): void {
    const { partition, clock, logger } = this.#options
    this.#cancelLoading = loadLog({
      partition,
      clock,
      logger,
      visitor,
      onLoaded: (recordCount) => {
        assert(this.#phase === 'loading', 'a shard is loaded once')
        this.#phase = 'active'
        onLoaded(recordCount)
      },
      onFailed: (error) => {
        this.#phase = 'failed'
        logger.error('cannot load a coordinator partition', {
          topic: partition.topic,
          partition: partition.partition,
          error: describeError(error),
        })
      },
    })
  }

  /**
   * Appends batches. Returns after the records are written to the local log, without waiting for replication (see
   * `waitForCommit`). @throws KafkaError if the append fails.
   */
  append(records: Buffer): void {
    try {
      const options = { acks: -1, origin: 'coordinator' } as const
      this.#lastAppendedOffset = this.#options.replicas.append(this.partition, records, options).lastOffset
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      throw asCoordinatorError(error)
    }
  }

  /** True when all appended records are committed. */
  get isCommitted(): boolean {
    return this.partition.highWatermark > this.#lastAppendedOffset
  }

  /**
   * Resolves when all previously appended records are committed. Rejects with NOT_COORDINATOR if this broker loses
   * leadership, or with COORDINATOR_NOT_AVAILABLE if the commit fails or times out.
   */
  waitForCommit(): Promise<void> {
    if (this.isCommitted) return Promise.resolve()
    const { partition } = this
    const lastOffset = this.#lastAppendedOffset
    // Check against the current leader epoch, not the epoch of the append: if this broker is re-elected, the epoch
    // increases but no records are truncated, so the append can still be committed. If another broker becomes the
    // leader, `closeSignal` is aborted instead.
    const readCommitState = () => partition.commitState(partition.leaderEpoch, lastOffset)
    return new Promise((resolve, reject) => {
      this.#options.replicas.wait(
        {
          canComplete: () => readCommitState() !== 'waiting',
          complete: () => {
            if (this.closeSignal.aborted || readCommitState() === 'notLeader')
              reject(new KafkaError('NOT_COORDINATOR'))
            else if (readCommitState() === 'committed') resolve()
            else reject(new KafkaError('COORDINATOR_NOT_AVAILABLE'))
          },
        },
        { partitions: [partition], maxWaitMs: this.#options.commitTimeoutMs(), signal: this.closeSignal },
      )
    })
  }

  /** Cancels loading and rejects waiting requests with NOT_COORDINATOR. */
  close(): void {
    assert(this.#phase !== 'closed', 'a shard is closed once')
    this.#phase = 'closed'
    this.#cancelLoading()
    this.#closeController.abort(new KafkaError('NOT_COORDINATOR'))
  }
}

/**
 * Converts an append error to the error that the client receives. Source: Kafka's coordinator error mapping.
 */
function asCoordinatorError(error: KafkaError): KafkaError {
  const name = CLIENT_ERROR_BY_APPEND_ERROR[error.errorName]
  return name === undefined ? error : new KafkaError(name, undefined, { cause: error })
}

const CLIENT_ERROR_BY_APPEND_ERROR: Partial<Record<ErrorName, ErrorName>> = {
  UNKNOWN_TOPIC_OR_PARTITION: 'COORDINATOR_NOT_AVAILABLE',
  NOT_ENOUGH_REPLICAS: 'COORDINATOR_NOT_AVAILABLE',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: 'COORDINATOR_NOT_AVAILABLE',
  REQUEST_TIMED_OUT: 'COORDINATOR_NOT_AVAILABLE',
  NOT_LEADER_OR_FOLLOWER: 'NOT_COORDINATOR',
  KAFKA_STORAGE_ERROR: 'NOT_COORDINATOR',
  MESSAGE_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
  RECORD_LIST_TOO_LARGE: 'UNKNOWN_SERVER_ERROR',
}
