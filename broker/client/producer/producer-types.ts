import type { CompressionName, Int64 } from '../../protocol/index.ts'
import type { OffsetToCommit } from '../admin/admin.ts'
import type { CallOptions } from '../client-types.ts'
import type { CommittingMember } from '../consumer/commit-offsets.ts'
import type { PackedRecords } from './packed-records.ts'

/** Options of a producer. */
export interface ProducerOptions {
  /**
   * When it aborts, the producer starts no further request. Unsent records fail with `WithdrawnError`. Sent records can
   * still be acknowledged for two seconds, and then fail with REQUEST_TIMED_OUT.
   */
  readonly stopSignal?: AbortSignal
  /**
   * Required acknowledgements: -1 waits for all in-sync replicas (default), 1 waits for the leader only, and 0 does not
   * wait.
   */
  readonly acks?: -1 | 0 | 1
  /**
   * If true, brokers detect duplicate batches, so retries keep the order and create no duplicates. Requires acks -1.
   * By default, a producer with acks -1 is idempotent where the cluster, the user's ACLs and the topic's message format
   * allow it. Elsewhere, it avoids duplicates by not resending a batch that the broker may have appended.
   */
  readonly isIdempotent?: boolean
  readonly compression?: CompressionName
  /** Time that a batch waits for more records; default 5 ms. */
  readonly lingerMs?: number
  /** Size at which a batch is sent; default 64 KiB. A larger record is sent in a separate batch. */
  readonly batchBytes?: number
  /** Maximum size of all buffered records; default 32 MiB. When the buffer is full, `send` waits. */
  readonly maxBufferedBytes?: number
  /** Maximum time between `send` and the acknowledgement of the record; default 120,000 ms. */
  readonly deliveryTimeoutMs?: number
  /** If false, a record for a missing topic fails, even if the broker creates topics automatically. Default: true. */
  readonly allowAutoTopicCreation?: boolean
  /**
   * Receives the producer id of a batch, or -1 for a batch without one, before each attempt to send the batch. If it
   * throws, the batch fails.
   */
  readonly onProducerId?: (producerId: number) => void
}

/**
 * A record to send. If `partition` is not set, the key determines the partition. Records without a key use the sticky
 * partitioner.
 */
export interface ProducerRecord {
  readonly topic: string
  readonly partition?: number | null
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly headers?: readonly { readonly key: string; readonly value: Buffer | null }[]
  /** Default: the time at which `send` is called. */
  readonly timestampMs?: Int64
}

/**
 * The partition, offset and timestamp of a sent record. The offset is -1 with acks 0, and for a duplicate that the
 * broker detected.
 */
export interface SentRecord {
  readonly topic: string
  readonly partition: number
  readonly offset: number
  readonly timestampMs: Int64
}

/** A record of a `sendBatch` call. */
export type BatchRecord = Omit<ProducerRecord, 'topic'>

/** The result of `sendBatch`. The lists have one entry per record, in the order of the call. See `SentRecord`. */
export interface SentBatch {
  readonly topic: string
  readonly partitions: readonly number[]
  readonly offsets: readonly number[]
}

/** Sends many records with one call, and reports whether the buffer can take more. */
export interface BulkProducer {
  /**
   * Sends records to one topic, and resolves when all are acknowledged. The records of a partition keep their order,
   * also across `send` and `sendBatch` calls. If a record is invalid or names a missing partition, no record is sent.
   * If delivery fails for some records, rejects with `BatchSendError`. Timeouts and cancellation work as in `send`.
   * Records that exceed `maxBufferedBytes` together wait until the buffer is empty.
   */
  sendBatch(
    topic: string,
    records: readonly BatchRecord[] | PackedRecords,
    options?: SendOptions,
  ): Promise<SentBatch>
  /** Returns false if the buffer is full, so that further records would have to wait. */
  hasBufferSpace(): boolean
  /** Resolves when `hasBufferSpace` is true. Rejects with REQUEST_TIMED_OUT after `timeoutMs` (default 60,000). */
  waitForBufferSpace(options?: CallOptions): Promise<void>
}

/** Options of one `send` or `sendBatch`. */
export interface SendOptions extends CallOptions {
  /**
   * Reports whether the broker may have written the record. Called with true when the record is sent, and with false
   * when it is certain that the broker did not write it. The initial state is false. For a batch, it is true while
   * the broker may have written any record.
   */
  readonly onWriteStateChange?: (mayBeWritten: boolean) => void
}

/** Sends records. Do not change the buffers of a record before `send` resolves or rejects. */
export interface Producer extends BulkProducer {
  /**
   * Resolves when the record is acknowledged. Rejects with REQUEST_TIMED_OUT if there is no buffer space
   * or metadata within `timeoutMs` (default 60,000). If delivery fails, rejects with the error of the last attempt. If
   * the caller aborts, the call rejects immediately and the record is not sent again. The broker may still write a
   * record that was already sent.
   */
  send(record: ProducerRecord, options?: SendOptions): Promise<SentRecord>
  /** Sends all buffered records immediately. Resolves when all records are acknowledged or have failed. */
  flush(): Promise<void>
  /** Flushes, then closes the producer. */
  close(): Promise<void>
}

/** Options of a transactional producer. Such a producer is always idempotent and uses acks -1. */
export interface TransactionalProducerOptions
  extends Omit<ProducerOptions, 'acks' | 'isIdempotent' | 'stopSignal'> {
  /** Identifies the producer across restarts. A new producer with the same id fences the previous one. */
  readonly transactionalId: string
  /** Time after which the coordinator aborts an open transaction; default 60,000 ms. */
  readonly transactionTimeoutMs?: number
}

/** The group whose offsets a transaction commits. */
export interface TransactionalGroup {
  readonly groupId: string
  /** Null if the consumer is not a member of the group. */
  readonly member: CommittingMember | null
}

/**
 * Writes records and commits consumer offsets atomically. After a failed `send`, `sendBatch` or `sendOffsets`, the
 * transaction can only be aborted. After PRODUCER_FENCED, the producer can only be closed.
 */
export interface TransactionalProducer extends BulkProducer {
  /**
   * Fences earlier producers of the transactional id and ends their open transactions. `begin` does this automatically
   * if `init` has not been called. In a consume-transform-produce job, call `init` before you poll, because committed
   * offsets cannot be fetched while an earlier transaction is open.
   */
  init(options?: CallOptions): Promise<void>
  /** Begins a transaction. On failure, rejects with KafkaError. */
  begin(options?: CallOptions): Promise<void>
  /**
   * Sends a record in the current transaction, like `Producer.send`. Consumers with `read_committed` see the record
   * after `commit` has resolved.
   */
  send(record: ProducerRecord, options?: CallOptions): Promise<SentRecord>
  /** Commits the offsets of a group as part of the transaction. */
  sendOffsets(
    offsets: readonly OffsetToCommit[],
    group: TransactionalGroup,
    options?: CallOptions,
  ): Promise<void>
  /**
   * Sends all buffered records and commits the transaction. If the call rejects with a temporary error such as
   * REQUEST_TIMED_OUT, the result is unknown, and `commit` can be called again.
   */
  commit(options?: CallOptions): Promise<void>
  /** Aborts the transaction. Drops the records that were not sent yet. */
  abort(options?: CallOptions): Promise<void>
  /** Aborts the open transaction, if any, then closes the producer. */
  close(): Promise<void>
}
