/** Transactions of a cluster and the producers of its partitions. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import {
  BrokerId,
  Confirmation,
  ConnectionId,
  Int64,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  TimestampMs,
} from '../values.ts'

/**
 * Maximum number of partitions for which Loupe sends DescribeProducers. Further partitions are skipped and counted in
 * `unreadCount`.
 */
export const MAX_PRODUCER_PARTITIONS = 10_000

/** The state of the current or latest transaction of a transactional id. */
export const Transaction = z.object({
  transactionalId: z.string(),
  /** Kafka's state name: Ongoing, PrepareCommit, CompleteAbort, Empty and so on. */
  state: z.string(),
  coordinatorId: BrokerId,
  producerId: Int64,
  producerEpoch: z.number().int(),
  timeoutMs: z.number(),
  /** Null if no transaction is open. */
  startedAtMs: TimestampMs.nullable(),
  partitions: z.array(z.object({ topic: z.string(), partition: PartitionIndex })),
  /** True when the transaction is still open although it should have timed out. */
  isOverdue: z.boolean(),
})
export type Transaction = z.infer<typeof Transaction>

/** A producer that has written to a partition. */
export const Producer = z.object({
  topic: z.string(),
  partition: PartitionIndex,
  producerId: Int64,
  producerEpoch: z.number().int(),
  coordinatorEpoch: z.number().int(),
  lastSequence: z.number().int(),
  lastWriteMs: RecordTimestamp.nullable(),
  /** First offset of the producer's open transaction in this partition; null without an open transaction. */
  openSinceOffset: Offset.nullable(),
  /** The transactional id, if a coordinator reports it; otherwise null. */
  transactionalId: z.string().nullable(),
  /**
   * True if the producer has a hanging transaction. Such a transaction is open in the partition, but it will never end,
   * because no transaction coordinator tracks it. Null if a transaction is open, and its coordinator may be one that Loupe cannot ask.
   */
  isHanging: z.boolean().nullable(),
})
export type Producer = z.infer<typeof Producer>

/** All transactions and producers of a cluster. */
export const TransactionOverview = z.object({
  /** Sorted by transactional id. */
  transactions: z.array(Transaction),
  /** Sorted by topic and partition. */
  producers: z.array(Producer),
  /** Null if none was found, but some producers or coordinators are unknown, as on Kafka before 3.0. */
  hangingCount: z.number().int().nullable(),
  caveats: Caveats,
})
export type TransactionOverview = z.infer<typeof TransactionOverview>

/** The `transactions` service. */
export const transactions = {
  overview: query({
    doc: 'All transactions, sorted by transactional id, and the producers of all partitions.',
    input: z.object({ connectionId: ConnectionId }),
    output: TransactionOverview,
  }),
  abort: mutation({
    doc: 'Writes an abort marker for one producer to one partition. Bypasses the transaction coordinator.',
    effect: 'destroys-data',
    input: z.object({
      connectionId: ConnectionId,
      topic: z.string(),
      partition: PartitionIndex,
      producerId: Int64,
      confirmation: Confirmation,
    }),
    label: ({ topic, partition }) => ({ action: 'abort a transaction', objectName: `${topic}-${partition}` }),
    output: z.object({}),
  }),
} as const
