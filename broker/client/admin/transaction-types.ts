/** The results and arguments of the admin client's methods for transactions and producers. */
import type { Int64, KafkaError } from '../../protocol/index.ts'
import type { TopicPartition } from '../client-types.ts'

/**
 * The state of one transactional id. `state` uses Kafka's names, such as Ongoing, PrepareCommit or Empty.
 */
export interface TransactionDescription {
  readonly transactionalId: string
  readonly state: string
  readonly coordinatorId: number
  readonly producerId: Int64
  readonly producerEpoch: number
  readonly timeoutMs: number
  /** -1 if no transaction is open. */
  readonly startedAtMs: number
  readonly partitions: readonly TopicPartition[]
}

/** The transactions from all brokers that responded. `failedBrokers` lists the brokers whose request failed. */
export interface TransactionListing {
  readonly transactions: readonly TransactionDescription[]
  readonly failedBrokers: readonly { readonly brokerId: number; readonly error: KafkaError }[]
}

/** The idempotent and transactional producers of a partition, as reported by its leader. */
export interface PartitionProducers extends TopicPartition {
  readonly error: KafkaError | null
  readonly producers: readonly PartitionProducer[]
}

/** The state of one producer in one partition. */
export interface PartitionProducer {
  readonly producerId: Int64
  readonly producerEpoch: number
  /** The sequence number of the producer's last record; -1 if the broker has no batch metadata for this producer. */
  readonly lastSequence: number
  /** The timestamp of the producer's last write; -1 if unknown. */
  readonly lastTimestampMs: Int64
  readonly coordinatorEpoch: number
  /** First offset of the open transaction in this partition; -1 if no transaction is open. */
  readonly transactionStartOffset: number
}

/** A hanging transaction in one partition. `describeProducers` returns its producer id and epochs. */
export interface HangingTransaction extends TopicPartition {
  readonly producerId: Int64
  readonly producerEpoch: number
  readonly coordinatorEpoch: number
}
