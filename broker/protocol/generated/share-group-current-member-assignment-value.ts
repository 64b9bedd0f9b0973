// Generated from broker/protocol/schema/records/share/share-group-current-member-assignment-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The current assignment of a member (share groups). */
export const shareGroupCurrentMemberAssignmentValue: RecordCodec<ShareGroupCurrentMemberAssignmentValue, ShareGroupCurrentMemberAssignmentValueInput> = {
  recordType: null,
  name: 'ShareGroupCurrentMemberAssignmentValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ShareGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    encodeShareGroupCurrentMemberAssignmentValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ShareGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    return decodeShareGroupCurrentMemberAssignmentValue(reader, version)
  },
}

/** The current assignment of a member (share groups). */
export interface ShareGroupCurrentMemberAssignmentValue {
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** The previous member epoch. Requests with this epoch are still valid. (v0+) */
  readonly previousMemberEpoch: number
  /** State of the member. The only value is 0 (stable). (v0+) */
  readonly state: number
  /** The assigned partitions. (v0+) */
  readonly assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitions[]
}

/** Input of encode for ShareGroupCurrentMemberAssignmentValue. */
export interface ShareGroupCurrentMemberAssignmentValueInput {
  readonly memberEpoch: number
  readonly previousMemberEpoch: number
  readonly state: number
  readonly assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitionsInput[]
}

/** The assigned partitions. */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitions {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for ShareGroupCurrentMemberAssignmentValueTopicPartitions. */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitionsInput {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
}

function encodeShareGroupCurrentMemberAssignmentValueTopicPartitions(writer: Writer, message: ShareGroupCurrentMemberAssignmentValueTopicPartitionsInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeShareGroupCurrentMemberAssignmentValueTopicPartitions(reader: Reader, _version: number): ShareGroupCurrentMemberAssignmentValueTopicPartitions {
  const topicId = reader.uuid()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { topicId, partitions }
}

function encodeShareGroupCurrentMemberAssignmentValue(writer: Writer, message: ShareGroupCurrentMemberAssignmentValueInput, version: number): void {
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const previousMemberEpoch = message.previousMemberEpoch
  writer.int32(previousMemberEpoch)
  const state = message.state
  writer.int8(state)
  const assignedPartitions = message.assignedPartitions
  writer.compactArrayLength(assignedPartitions.length)
  for (const item of assignedPartitions) encodeShareGroupCurrentMemberAssignmentValueTopicPartitions(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeShareGroupCurrentMemberAssignmentValue(reader: Reader, version: number): ShareGroupCurrentMemberAssignmentValue {
  const memberEpoch = reader.int32()
  const previousMemberEpoch = reader.int32()
  const state = reader.int8()
  let assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitions[]
  {
    const count = reader.compactArrayLength(18)
    const items: ShareGroupCurrentMemberAssignmentValueTopicPartitions[] = []
    for (let index = 0; index < count; index++) items.push(decodeShareGroupCurrentMemberAssignmentValueTopicPartitions(reader, version))
    assignedPartitions = items
  }
  reader.skipTaggedFields()
  return { memberEpoch, previousMemberEpoch, state, assignedPartitions }
}
