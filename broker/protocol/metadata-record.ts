import type { RecordCodec } from './codec.ts'
import { accessControlEntryRecord } from './generated/access-control-entry-record.ts'
import { brokerRegistrationChangeRecord } from './generated/broker-registration-change-record.ts'
import { clientQuotaRecord } from './generated/client-quota-record.ts'
import { configRecord } from './generated/config-record.ts'
import { delegationTokenRecord } from './generated/delegation-token-record.ts'
import { featureLevelRecord } from './generated/feature-level-record.ts'
import { fenceBrokerRecord } from './generated/fence-broker-record.ts'
import { noOpRecord } from './generated/no-op-record.ts'
import { partitionChangeRecord } from './generated/partition-change-record.ts'
import { partitionRecord } from './generated/partition-record.ts'
import { producerIdsRecord } from './generated/producer-ids-record.ts'
import { registerBrokerRecord } from './generated/register-broker-record.ts'
import { removeAccessControlEntryRecord } from './generated/remove-access-control-entry-record.ts'
import { removeDelegationTokenRecord } from './generated/remove-delegation-token-record.ts'
import { removeTopicRecord } from './generated/remove-topic-record.ts'
import { removeUserScramCredentialRecord } from './generated/remove-user-scram-credential-record.ts'
import { restoreRecord } from './generated/restore-record.ts'
import { topicRecord } from './generated/topic-record.ts'
import { unfenceBrokerRecord } from './generated/unfence-broker-record.ts'
import { unregisterBrokerRecord } from './generated/unregister-broker-record.ts'
import { userScramCredentialRecord } from './generated/user-scram-credential-record.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { Writer } from './writer.ts'

/**
 * Records of the metadata log, `__cluster_metadata`, in Kafka's format. A record starts with three unsigned varints:
 * the frame version (1), the record type and the record version. The content follows. Records are encoded in their
 * latest version and can be decoded in all versions.
 */

/** Any decoded record of the metadata log. */
export type MetadataRecord = {
  [Type in MetadataRecordType]: { readonly type: Type } & ReturnType<Codecs[Type]['decode']>
}[MetadataRecordType]

/** Any metadata record, as input for encoding. Fields with a default value are optional. */
export type MetadataRecordInput = {
  [Type in MetadataRecordType]: { readonly type: Type } & Parameters<Codecs[Type]['encode']>[1]
}[MetadataRecordType]

/** The name of a record type. */
export type MetadataRecordType = keyof Codecs

type Codecs = typeof codecs

const FRAME_VERSION = 1
/** Initial buffer size in bytes. Most metadata records are smaller. */
const INITIAL_BUFFER_BYTES = 512

const codecs = {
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
  RestoreRecord: restoreRecord,
}

const codecByTypeId: ReadonlyMap<number | null, RecordCodec<unknown, unknown>> = new Map(
  Object.values(codecs).map((codec) => [codec.recordType, codec]),
)

/** Encodes a metadata record as the value of a log record. */
export function encodeMetadataRecord(record: MetadataRecordInput): Buffer {
  const codec: RecordCodec<unknown, unknown> = codecs[record.type]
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
