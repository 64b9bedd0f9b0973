/** The part of the Kafka client that the package exports. */

export type * from './admin/admin.ts'
export { getDynamicConfigs } from './admin/configs-admin.ts'
export type * from './admin/storage-types.ts'
export type * from './admin/transaction-types.ts'
export type { Assignment, Assignor, GroupMember } from './assignors/assignor.ts'
export { ASSIGNORS, type AssignorName } from './assignors/index.ts'
export { createTaskAssignor, type TaskAssignorOptions } from './assignors/task-assignor.ts'
export type {
  BrokerAddress,
  CallOptions,
  ClusterMetadata,
  FetchedPartition,
  Isolation,
  KafkaClientOptions,
  PartitionMetadata,
  TopicMetadata,
  TopicPartition,
} from './client-types.ts'
export { resolveAwsCredentials } from './connection/aws-credentials.ts'
export type { CommittingMember } from './consumer/commit-offsets.ts'
export type { CompactedTopicOptions, CompactedTopicReader } from './consumer/compacted-topic-reader.ts'
export type {
  CommittedPosition,
  Consumer,
  ConsumerBatch,
  ConsumerOptions,
  ConsumerRecord,
  PollOptions,
  RebalanceListener,
  StartPosition,
} from './consumer/consumer-types.ts'
export type { FetchQuery } from './fetch-batches.ts'
export type * from './group/group-types.ts'
export { KafkaClient, type RequestOrFactory } from './kafka-client.ts'
export { murmur2, partitionForKey } from './partitioner.ts'
export { BatchSendError } from './producer/bulk-send.ts'
export type {
  BatchRecord,
  BulkProducer,
  Producer,
  ProducerOptions,
  ProducerRecord,
  SendOptions,
  SentBatch,
  SentRecord,
  TransactionalGroup,
  TransactionalProducer,
  TransactionalProducerOptions,
} from './producer/producer-types.ts'
export {
  fromJavaProperties,
  type JavaPropertiesOptions,
  type MappedProperties,
} from './properties/java-properties.ts'
export type { BatchFilter, RecordVisitor, UnreadableBatch } from './records/fetched-batches.ts'
export type { PartitionReader } from './records/partition-reader.ts'
export { type OffsetRange, planRanges, type RangeEnd, type RangeStart } from './records/plan-ranges.ts'
export { type PartitionRange, type PollRangesOptions, pollRanges } from './records/poll-ranges.ts'
export { type FoundRecord, type RecordAddress, readRecord } from './records/read-record.ts'
export type { ReadFailure, RecordSource } from './records/reader-options.ts'
export { RecordReader, TopicReplacedError } from './records/record-reader.ts'
