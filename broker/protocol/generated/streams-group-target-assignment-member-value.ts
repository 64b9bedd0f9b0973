// Generated from broker/protocol/schema/records/streams-group-target-assignment-member-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the target tasks of a member of a Streams group. */
export const streamsGroupTargetAssignmentMemberValue: RecordCodec<StreamsGroupTargetAssignmentMemberValue, StreamsGroupTargetAssignmentMemberValueInput> = {
  recordType: null,
  name: 'StreamsGroupTargetAssignmentMemberValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTargetAssignmentMemberValue', version, { min: 0, max: 0 })
    encodeStreamsGroupTargetAssignmentMemberValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTargetAssignmentMemberValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupTargetAssignmentMemberValue(reader, version)
  },
}

/** Value of the record that stores the target tasks of a member of a Streams group. */
export interface StreamsGroupTargetAssignmentMemberValue {
  /** The active tasks. (v0+) */
  readonly activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
  /** The standby tasks. (v0+) */
  readonly standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
  /** The warm-up tasks. (v0+) */
  readonly warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
}

/** Input of encode for StreamsGroupTargetAssignmentMemberValue. */
export interface StreamsGroupTargetAssignmentMemberValueInput {
  readonly activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInput[]
  readonly standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInput[]
  readonly warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInput[]
}

/** The active tasks. */
export interface StreamsGroupTargetAssignmentMemberValueTaskIds {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Partitions of the source topics. (v0+) */
  readonly partitions: readonly number[]
}

/** Input of encode for StreamsGroupTargetAssignmentMemberValueTaskIds. */
export interface StreamsGroupTargetAssignmentMemberValueTaskIdsInput {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
}

function encodeStreamsGroupTargetAssignmentMemberValueTaskIds(writer: Writer, message: StreamsGroupTargetAssignmentMemberValueTaskIdsInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const partitions = message.partitions
  writer.compactArrayLength(partitions.length)
  for (const item of partitions) writer.int32(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTargetAssignmentMemberValueTaskIds(reader: Reader, _version: number): StreamsGroupTargetAssignmentMemberValueTaskIds {
  const subtopologyId = reader.compactString()
  let partitions: readonly number[]
  {
    const count = reader.compactArrayLength(4)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int32())
    partitions = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, partitions }
}

function encodeStreamsGroupTargetAssignmentMemberValue(writer: Writer, message: StreamsGroupTargetAssignmentMemberValueInput, version: number): void {
  const activeTasks = message.activeTasks
  writer.compactArrayLength(activeTasks.length)
  for (const item of activeTasks) encodeStreamsGroupTargetAssignmentMemberValueTaskIds(writer, item, version)
  const standbyTasks = message.standbyTasks
  writer.compactArrayLength(standbyTasks.length)
  for (const item of standbyTasks) encodeStreamsGroupTargetAssignmentMemberValueTaskIds(writer, item, version)
  const warmupTasks = message.warmupTasks
  writer.compactArrayLength(warmupTasks.length)
  for (const item of warmupTasks) encodeStreamsGroupTargetAssignmentMemberValueTaskIds(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTargetAssignmentMemberValue(reader: Reader, version: number): StreamsGroupTargetAssignmentMemberValue {
  let activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupTargetAssignmentMemberValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTargetAssignmentMemberValueTaskIds(reader, version))
    activeTasks = items
  }
  let standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupTargetAssignmentMemberValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTargetAssignmentMemberValueTaskIds(reader, version))
    standbyTasks = items
  }
  let warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupTargetAssignmentMemberValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTargetAssignmentMemberValueTaskIds(reader, version))
    warmupTasks = items
  }
  reader.skipTaggedFields()
  return { activeTasks, standbyTasks, warmupTasks }
}
