// Generated from broker/protocol/schema/records/consumer-group-current-member-assignment-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader, Uuid } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The current assignment of a member (consumer protocol). */
export const consumerGroupCurrentMemberAssignmentValue: RecordCodec<ConsumerGroupCurrentMemberAssignmentValue, ConsumerGroupCurrentMemberAssignmentValueInput> = {
  recordType: null,
  name: 'ConsumerGroupCurrentMemberAssignmentValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    encodeConsumerGroupCurrentMemberAssignmentValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    return decodeConsumerGroupCurrentMemberAssignmentValue(reader, version)
  },
}

/** The current assignment of a member (consumer protocol). */
export interface ConsumerGroupCurrentMemberAssignmentValue {
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** The previous member epoch. Requests with this epoch are still valid. (v0+) */
  readonly previousMemberEpoch: number
  /** State of the member: 0 stable, 1 revoking partitions, 2 waiting for partitions that other members must revoke. (v0+) */
  readonly state: number
  /** The assigned partitions. (v0+) */
  readonly assignedPartitions: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[]
  /** The partitions that the member must revoke. (v0+) */
  readonly partitionsPendingRevocation: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[]
}

/** Input of encode for ConsumerGroupCurrentMemberAssignmentValue. */
export interface ConsumerGroupCurrentMemberAssignmentValueInput {
  readonly memberEpoch: number
  readonly previousMemberEpoch: number
  readonly state: number
  readonly assignedPartitions: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInput[]
  readonly partitionsPendingRevocation: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInput[]
}

/** The assigned partitions. */
export interface ConsumerGroupCurrentMemberAssignmentValueTopicPartitions {
  /** The topic id. (v0+) */
  readonly topicId: Uuid
  /** The partitions. (v0+) */
  readonly partitions: readonly number[]
  /** For each partition, the epoch in which the member received it (KIP-1251). (v0+) */
  readonly assignmentEpochs: readonly number[] | null
}

/** Input of encode for ConsumerGroupCurrentMemberAssignmentValueTopicPartitions. */
export interface ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInput {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
  readonly assignmentEpochs?: readonly number[] | null | undefined
}

function encodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(writer: Writer, message: ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInput, _version: number): void {
  const topicId = message.topicId
  writer.uuid(topicId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  const assignmentEpochs: readonly number[] | null = message.assignmentEpochs === undefined ? null : message.assignmentEpochs
  const assignmentEpochsIsSet = assignmentEpochs !== null
  writer.unsignedVarint((assignmentEpochsIsSet ? 1 : 0))
  if (assignmentEpochsIsSet) {
    writer.taggedField(0, (inner) => {
      inner.compactArrayLength(assignmentEpochs === null ? -1 : assignmentEpochs.length)
      if (assignmentEpochs !== null) for (const item of assignmentEpochs) inner.int32(item)
    })
  }
}

function decodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(reader: Reader, _version: number): ConsumerGroupCurrentMemberAssignmentValueTopicPartitions {
  const topicId = reader.uuid()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  let assignmentEpochs: readonly number[] | null = null
  for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {
    const tag = reader.unsignedVarint()
    const end = reader.taggedFieldEnd()
    if (tag === 0) {
      const count = reader.compactNullableArrayLength(4)
      const items: number[] = []
      for (let index = 0; index < count; index++) items.push(reader.int32())
      assignmentEpochs = count < 0 ? null : items
      reader.expectOffset(end)
    } else reader.offset = end
  }
  return { topicId, partitions, assignmentEpochs }
}

function encodeConsumerGroupCurrentMemberAssignmentValue(writer: Writer, message: ConsumerGroupCurrentMemberAssignmentValueInput, version: number): void {
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const previousMemberEpoch = message.previousMemberEpoch
  writer.int32(previousMemberEpoch)
  const state = message.state
  writer.int8(state)
  const assignedPartitions = message.assignedPartitions
  writer.compactArrayLength(assignedPartitions.length)
  for (const item of assignedPartitions) encodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(writer, item, version)
  const partitionsPendingRevocation = message.partitionsPendingRevocation
  writer.compactArrayLength(partitionsPendingRevocation.length)
  for (const item of partitionsPendingRevocation) encodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupCurrentMemberAssignmentValue(reader: Reader, version: number): ConsumerGroupCurrentMemberAssignmentValue {
  const memberEpoch = reader.int32()
  const previousMemberEpoch = reader.int32()
  const state = reader.int8()
  let assignedPartitions: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[]
  {
    const count = reader.compactArrayLength(18)
    const items: ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[] = []
    for (let index = 0; index < count; index++) items.push(decodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(reader, version))
    assignedPartitions = items
  }
  let partitionsPendingRevocation: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[]
  {
    const count = reader.compactArrayLength(18)
    const items: ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[] = []
    for (let index = 0; index < count; index++) items.push(decodeConsumerGroupCurrentMemberAssignmentValueTopicPartitions(reader, version))
    partitionsPendingRevocation = items
  }
  reader.skipTaggedFields()
  return { memberEpoch, previousMemberEpoch, state, assignedPartitions, partitionsPendingRevocation }
}
