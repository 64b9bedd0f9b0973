// Generated from broker/protocol/schema/records/metadata/restore-record.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The data of the cluster was replaced with a snapshot, or deleted. Kafka does not have this record. */
export const restoreRecord: RecordCodec<RestoreRecord, RestoreRecordInput> = {
  recordType: 10000,
  name: 'RestoreRecord',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('RestoreRecord', version, { min: 0, max: 0 })
    encodeRestoreRecord(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('RestoreRecord', version, { min: 0, max: 0 })
    return decodeRestoreRecord(reader, version)
  },
}

/** The data of the cluster was replaced with a snapshot, or deleted. Kafka does not have this record. */
export interface RestoreRecord {
  /** How often the data has been replaced, including this time. (v0+) */
  readonly restoreCount: number
  /** Time of the first start with the new data. (v0+) */
  readonly restoredAtMs: number
  /** A leader epoch above all those that clients have seen before. (v0+) */
  readonly firstLeaderEpoch: number
  /** A producer id above all those that clients have received before. (v0+) */
  readonly firstProducerId: number
  /** The topics in the snapshot. (v0+) */
  readonly topics: readonly RestoreRecordTopic[]
  /** The clients that were fetching a partition before the restore. (v0+) */
  readonly readers: readonly RestoreRecordReader[]
  /** The committed offsets of the groups without members before the restore. (v0+) */
  readonly commits: readonly RestoreRecordCommit[]
  /** The members of all groups before the restore. (v0+) */
  readonly members: readonly RestoreRecordMember[]
}

/** Input of encode for RestoreRecord. */
export interface RestoreRecordInput {
  readonly restoreCount: number
  readonly restoredAtMs: number
  readonly firstLeaderEpoch: number
  readonly firstProducerId: number
  readonly topics: readonly RestoreRecordTopicInput[]
  readonly readers: readonly RestoreRecordReaderInput[]
  readonly commits: readonly RestoreRecordCommitInput[]
  readonly members: readonly RestoreRecordMemberInput[]
}

/** The topics in the snapshot. */
export interface RestoreRecordTopic {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The effective retention.ms, or -1 for no limit. (v0+) */
  readonly retentionMs: number
  /** The effective local.retention.ms, or -1 for no limit. (v0+) */
  readonly localRetentionMs: number
  /** The leader epoch of each partition in the snapshot. (v0+) */
  readonly leaderEpochs: readonly number[]
}

/** Input of encode for RestoreRecordTopic. */
export interface RestoreRecordTopicInput {
  readonly topicId: Uuid
  readonly retentionMs: number
  readonly localRetentionMs: number
  readonly leaderEpochs: readonly number[]
}

/** The clients that were fetching a partition before the restore. */
export interface RestoreRecordReader {
  /** The client id. (v0+) */
  readonly clientId: string
  /** Every later connection of this client starts with a higher correlation id, or -1 if unknown. (v0+) */
  readonly correlationId: number
  /** The topic name. (v0+) */
  readonly topic: string
  /** The partition index. (v0+) */
  readonly partition: number
  /** The end of the discarded log. (v0+) */
  readonly endOffset: number
}

/** Input of encode for RestoreRecordReader. */
export interface RestoreRecordReaderInput {
  readonly clientId: string
  readonly correlationId: number
  readonly topic: string
  readonly partition: number
  readonly endOffset: number
}

/** The committed offsets of the groups without members before the restore. */
export interface RestoreRecordCommit {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The topic name. (v0+) */
  readonly topic: string
  /** The partition index. (v0+) */
  readonly partition: number
  /** The discarded committed offset. (v0+) */
  readonly offset: number
}

/** Input of encode for RestoreRecordCommit. */
export interface RestoreRecordCommitInput {
  readonly groupId: string
  readonly topic: string
  readonly partition: number
  readonly offset: number
}

/** The members of all groups before the restore. */
export interface RestoreRecordMember {
  /** The group id. (v0+) */
  readonly groupId: string
  /** The client id. (v0+) */
  readonly clientId: string
}

/** Input of encode for RestoreRecordMember. */
export interface RestoreRecordMemberInput {
  readonly groupId: string
  readonly clientId: string
}

function encodeRestoreRecordMember(writer: Writer, message: RestoreRecordMemberInput, _version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const clientId = message.clientId
  writer.compactString(clientId)
  writer.unsignedVarint(0)
}

function decodeRestoreRecordMember(reader: Reader, _version: number): RestoreRecordMember {
  const groupId = reader.compactString()
  const clientId = reader.compactString()
  reader.skipTaggedFields()
  return { groupId, clientId }
}

function encodeRestoreRecordCommit(writer: Writer, message: RestoreRecordCommitInput, _version: number): void {
  const groupId = message.groupId
  writer.compactString(groupId)
  const topic = message.topic
  writer.compactString(topic)
  const partition = message.partition
  writer.int32(partition)
  const offset = message.offset
  writer.clampedInt64(offset)
  writer.unsignedVarint(0)
}

function decodeRestoreRecordCommit(reader: Reader, _version: number): RestoreRecordCommit {
  const groupId = reader.compactString()
  const topic = reader.compactString()
  const partition = reader.int32()
  const offset = reader.clampedInt64()
  reader.skipTaggedFields()
  return { groupId, topic, partition, offset }
}

function encodeRestoreRecordReader(writer: Writer, message: RestoreRecordReaderInput, _version: number): void {
  const clientId = message.clientId
  writer.compactString(clientId)
  const correlationId = message.correlationId
  writer.int32(correlationId)
  const topic = message.topic
  writer.compactString(topic)
  const partition = message.partition
  writer.int32(partition)
  const endOffset = message.endOffset
  writer.clampedInt64(endOffset)
  writer.unsignedVarint(0)
}

function decodeRestoreRecordReader(reader: Reader, _version: number): RestoreRecordReader {
  const clientId = reader.compactString()
  const correlationId = reader.int32()
  const topic = reader.compactString()
  const partition = reader.int32()
  const endOffset = reader.clampedInt64()
  reader.skipTaggedFields()
  return { clientId, correlationId, topic, partition, endOffset }
}

function encodeRestoreRecordTopic(writer: Writer, message: RestoreRecordTopicInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const retentionMs = message.retentionMs
  writer.clampedInt64(retentionMs)
  const localRetentionMs = message.localRetentionMs
  writer.clampedInt64(localRetentionMs)
  const leaderEpochs = message.leaderEpochs
  writer.compactArrayLength(leaderEpochs.length)
  for (const item of leaderEpochs) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeRestoreRecordTopic(reader: Reader, _version: number): RestoreRecordTopic {
  const topicId = reader.uuid()
  const retentionMs = reader.clampedInt64()
  const localRetentionMs = reader.clampedInt64()
  let leaderEpochs: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    leaderEpochs = items
  }
  reader.skipTaggedFields()
  return { topicId, retentionMs, localRetentionMs, leaderEpochs }
}

function encodeRestoreRecord(writer: Writer, message: RestoreRecordInput, version: number): void {
  const restoreCount = message.restoreCount
  writer.int32(restoreCount)
  const restoredAtMs = message.restoredAtMs
  writer.clampedInt64(restoredAtMs)
  const firstLeaderEpoch = message.firstLeaderEpoch
  writer.int32(firstLeaderEpoch)
  const firstProducerId = message.firstProducerId
  writer.clampedInt64(firstProducerId)
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) encodeRestoreRecordTopic(writer, item, version)
  const readers = message.readers
  writer.compactArrayLength(readers.length)
  for (const item of readers) encodeRestoreRecordReader(writer, item, version)
  const commits = message.commits
  writer.compactArrayLength(commits.length)
  for (const item of commits) encodeRestoreRecordCommit(writer, item, version)
  const members = message.members
  writer.compactArrayLength(members.length)
  for (const item of members) encodeRestoreRecordMember(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeRestoreRecord(reader: Reader, version: number): RestoreRecord {
  const restoreCount = reader.int32()
  const restoredAtMs = reader.clampedInt64()
  const firstLeaderEpoch = reader.int32()
  const firstProducerId = reader.clampedInt64()
  let topics: readonly RestoreRecordTopic[]
  {
    const count = reader.compactArrayLength(34)
    const items: RestoreRecordTopic[] = []
    for (let index = 0; index < count; index++) items.push(decodeRestoreRecordTopic(reader, version))
    topics = items
  }
  let readers: readonly RestoreRecordReader[]
  {
    const count = reader.compactArrayLength(19)
    const items: RestoreRecordReader[] = []
    for (let index = 0; index < count; index++) items.push(decodeRestoreRecordReader(reader, version))
    readers = items
  }
  let commits: readonly RestoreRecordCommit[]
  {
    const count = reader.compactArrayLength(15)
    const items: RestoreRecordCommit[] = []
    for (let index = 0; index < count; index++) items.push(decodeRestoreRecordCommit(reader, version))
    commits = items
  }
  let members: readonly RestoreRecordMember[]
  {
    const count = reader.compactArrayLength(3)
    const items: RestoreRecordMember[] = []
    for (let index = 0; index < count; index++) items.push(decodeRestoreRecordMember(reader, version))
    members = items
  }
  reader.skipTaggedFields()
  return { restoreCount, restoredAtMs, firstLeaderEpoch, firstProducerId, topics, readers, commits, members }
}
