import type { RecordCodec } from './codec.ts'
import {
  type AccessControlEntryRecord,
  type AccessControlEntryRecordInput,
  accessControlEntryRecord,
} from './generated/access-control-entry-record.ts'
import {
  type BrokerRegistrationChangeRecord,
  type BrokerRegistrationChangeRecordInput,
  brokerRegistrationChangeRecord,
} from './generated/broker-registration-change-record.ts'
import {
  type ClientQuotaRecord,
  type ClientQuotaRecordInput,
  clientQuotaRecord,
} from './generated/client-quota-record.ts'
import { type ConfigRecord, type ConfigRecordInput, configRecord } from './generated/config-record.ts'
import {
  type DelegationTokenRecord,
  type DelegationTokenRecordInput,
  delegationTokenRecord,
} from './generated/delegation-token-record.ts'
import {
  type FeatureLevelRecord,
  type FeatureLevelRecordInput,
  featureLevelRecord,
} from './generated/feature-level-record.ts'
import {
  type FenceBrokerRecord,
  type FenceBrokerRecordInput,
  fenceBrokerRecord,
} from './generated/fence-broker-record.ts'
import { type NoOpRecord, type NoOpRecordInput, noOpRecord } from './generated/no-op-record.ts'
import {
  type PartitionChangeRecord,
  type PartitionChangeRecordInput,
  partitionChangeRecord,
} from './generated/partition-change-record.ts'
import {
  type PartitionRecord,
  type PartitionRecordInput,
  partitionRecord,
} from './generated/partition-record.ts'
import {
  type ProducerIdsRecord,
  type ProducerIdsRecordInput,
  producerIdsRecord,
} from './generated/producer-ids-record.ts'
import {
  type RegisterBrokerRecord,
  type RegisterBrokerRecordInput,
  registerBrokerRecord,
} from './generated/register-broker-record.ts'
import {
  type RemoveAccessControlEntryRecord,
  type RemoveAccessControlEntryRecordInput,
  removeAccessControlEntryRecord,
} from './generated/remove-access-control-entry-record.ts'
import {
  type RemoveDelegationTokenRecord,
  type RemoveDelegationTokenRecordInput,
  removeDelegationTokenRecord,
} from './generated/remove-delegation-token-record.ts'
import {
  type RemoveTopicRecord,
  type RemoveTopicRecordInput,
  removeTopicRecord,
} from './generated/remove-topic-record.ts'
import {
  type RemoveUserScramCredentialRecord,
  type RemoveUserScramCredentialRecordInput,
  removeUserScramCredentialRecord,
} from './generated/remove-user-scram-credential-record.ts'
import { type TopicRecord, type TopicRecordInput, topicRecord } from './generated/topic-record.ts'
import {
  type UnfenceBrokerRecord,
  type UnfenceBrokerRecordInput,
  unfenceBrokerRecord,
} from './generated/unfence-broker-record.ts'
import {
  type UnregisterBrokerRecord,
  type UnregisterBrokerRecordInput,
  unregisterBrokerRecord,
} from './generated/unregister-broker-record.ts'
import {
  type UserScramCredentialRecord,
  type UserScramCredentialRecordInput,
  userScramCredentialRecord,
} from './generated/user-scram-credential-record.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { Writer } from './writer.ts'

/**
 * Records of the metadata log, `__cluster_metadata`, in Kafka's format. A record starts with three unsigned varints:
 * the frame version (1), the record type and the record version. The content follows. Records are encoded in their
 * latest version and can be decoded in all versions.
 */

/** Any decoded record of the metadata log. */
export type MetadataRecord =
  | ({ readonly type: 'RegisterBrokerRecord' } & RegisterBrokerRecord)
  | ({ readonly type: 'UnregisterBrokerRecord' } & UnregisterBrokerRecord)
  | ({ readonly type: 'TopicRecord' } & TopicRecord)
  | ({ readonly type: 'PartitionRecord' } & PartitionRecord)
  | ({ readonly type: 'ConfigRecord' } & ConfigRecord)
  | ({ readonly type: 'PartitionChangeRecord' } & PartitionChangeRecord)
  | ({ readonly type: 'FenceBrokerRecord' } & FenceBrokerRecord)
  | ({ readonly type: 'UnfenceBrokerRecord' } & UnfenceBrokerRecord)
  | ({ readonly type: 'RemoveTopicRecord' } & RemoveTopicRecord)
  | ({ readonly type: 'FeatureLevelRecord' } & FeatureLevelRecord)
  | ({ readonly type: 'ProducerIdsRecord' } & ProducerIdsRecord)
  | ({ readonly type: 'BrokerRegistrationChangeRecord' } & BrokerRegistrationChangeRecord)
  | ({ readonly type: 'AccessControlEntryRecord' } & AccessControlEntryRecord)
  | ({ readonly type: 'ClientQuotaRecord' } & ClientQuotaRecord)
  | ({ readonly type: 'DelegationTokenRecord' } & DelegationTokenRecord)
  | ({ readonly type: 'RemoveAccessControlEntryRecord' } & RemoveAccessControlEntryRecord)
  | ({ readonly type: 'RemoveDelegationTokenRecord' } & RemoveDelegationTokenRecord)
  | ({ readonly type: 'RemoveUserScramCredentialRecord' } & RemoveUserScramCredentialRecord)
  | ({ readonly type: 'UserScramCredentialRecord' } & UserScramCredentialRecord)
  | ({ readonly type: 'NoOpRecord' } & NoOpRecord)

/** Any metadata record, as input for encoding. Fields with a default value are optional. */
export type MetadataRecordInput =
  | ({ readonly type: 'RegisterBrokerRecord' } & RegisterBrokerRecordInput)
  | ({ readonly type: 'UnregisterBrokerRecord' } & UnregisterBrokerRecordInput)
  | ({ readonly type: 'TopicRecord' } & TopicRecordInput)
  | ({ readonly type: 'PartitionRecord' } & PartitionRecordInput)
  | ({ readonly type: 'ConfigRecord' } & ConfigRecordInput)
  | ({ readonly type: 'PartitionChangeRecord' } & PartitionChangeRecordInput)
  | ({ readonly type: 'FenceBrokerRecord' } & FenceBrokerRecordInput)
  | ({ readonly type: 'UnfenceBrokerRecord' } & UnfenceBrokerRecordInput)
  | ({ readonly type: 'RemoveTopicRecord' } & RemoveTopicRecordInput)
  | ({ readonly type: 'FeatureLevelRecord' } & FeatureLevelRecordInput)
  | ({ readonly type: 'ProducerIdsRecord' } & ProducerIdsRecordInput)
  | ({ readonly type: 'BrokerRegistrationChangeRecord' } & BrokerRegistrationChangeRecordInput)
  | ({ readonly type: 'AccessControlEntryRecord' } & AccessControlEntryRecordInput)
  | ({ readonly type: 'ClientQuotaRecord' } & ClientQuotaRecordInput)
  | ({ readonly type: 'DelegationTokenRecord' } & DelegationTokenRecordInput)
  | ({ readonly type: 'RemoveAccessControlEntryRecord' } & RemoveAccessControlEntryRecordInput)
  | ({ readonly type: 'RemoveDelegationTokenRecord' } & RemoveDelegationTokenRecordInput)
  | ({ readonly type: 'RemoveUserScramCredentialRecord' } & RemoveUserScramCredentialRecordInput)
  | ({ readonly type: 'UserScramCredentialRecord' } & UserScramCredentialRecordInput)
  | ({ readonly type: 'NoOpRecord' } & NoOpRecordInput)

/** The name of a record type. */
export type MetadataRecordType = MetadataRecord['type']

const FRAME_VERSION = 1
/** Initial buffer size in bytes. Most metadata records are smaller. */
const INITIAL_BUFFER_BYTES = 512

const codecs: Readonly<Record<MetadataRecordType, RecordCodec<unknown, unknown>>> = {
  RegisterBrokerRecord: registerBrokerRecord,
  UnregisterBrokerRecord: unregisterBrokerRecord,
  TopicRecord: topicRecord,
  PartitionRecord: partitionRecord,
  ConfigRecord: configRecord,
  PartitionChangeRecord: partitionChangeRecord,
  FenceBrokerRecord: fenceBrokerRecord,
  UnfenceBrokerRecord: unfenceBrokerRecord,
  RemoveTopicRecord: removeTopicRecord,
  FeatureLevelRecord: featureLevelRecord,
  ProducerIdsRecord: producerIdsRecord,
  BrokerRegistrationChangeRecord: brokerRegistrationChangeRecord,
  AccessControlEntryRecord: accessControlEntryRecord,
  ClientQuotaRecord: clientQuotaRecord,
  DelegationTokenRecord: delegationTokenRecord,
  RemoveAccessControlEntryRecord: removeAccessControlEntryRecord,
  RemoveDelegationTokenRecord: removeDelegationTokenRecord,
  RemoveUserScramCredentialRecord: removeUserScramCredentialRecord,
  UserScramCredentialRecord: userScramCredentialRecord,
  NoOpRecord: noOpRecord,
}

const codecByTypeId: ReadonlyMap<number | null, RecordCodec<unknown, unknown>> = new Map(
  Object.values(codecs).map((codec) => [codec.recordType, codec]),
)

/** Encodes a metadata record as the value of a log record. */
export function encodeMetadataRecord(record: MetadataRecordInput): Buffer {
  const codec = codecs[record.type]
  const writer = new Writer(INITIAL_BUFFER_BYTES)
  writer.unsignedVarint(FRAME_VERSION)
  writer.unsignedVarint(codec.recordType ?? 0)
  writer.unsignedVarint(codec.maxVersion)
  codec.encode(writer, record, codec.maxVersion)
  return writer.toBuffer()
}

/**
 * Decodes a metadata record from the value of a log record.
 * @throws KafkaError INVALID_REQUEST for invalid bytes, UNSUPPORTED_VERSION for an unknown type or version.
 */
export function decodeMetadataRecord(bytes: Buffer): MetadataRecord {
  const reader = new Reader(bytes)
  const frameVersion = reader.unsignedVarint()
  if (frameVersion !== FRAME_VERSION) {
    throw new KafkaError('UNSUPPORTED_VERSION', `Metadata frame version ${frameVersion} is not supported.`)
  }
  const recordType = reader.unsignedVarint()
  const recordVersion = reader.unsignedVarint()
  const codec = codecByTypeId.get(recordType)
  if (codec === undefined) {
    throw new KafkaError('UNSUPPORTED_VERSION', `Metadata record type ${recordType} is not supported.`)
  }
  // The codec and the name come from the same table entry, so the fields match the name.
  return Object.assign({ type: codec.name }, codec.decode(reader, recordVersion)) as MetadataRecord
}
