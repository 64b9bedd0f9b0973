// Generated from broker/protocol/schema/records/streams-group-current-member-assignment-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the current tasks of a member of a Streams group. */
export const streamsGroupCurrentMemberAssignmentValue: RecordCodec<StreamsGroupCurrentMemberAssignmentValue, StreamsGroupCurrentMemberAssignmentValueInput> = {
  recordType: null,
  name: 'StreamsGroupCurrentMemberAssignmentValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    encodeStreamsGroupCurrentMemberAssignmentValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupCurrentMemberAssignmentValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupCurrentMemberAssignmentValue(reader, version)
  },
}

/** Value of the record that stores the current tasks of a member of a Streams group. */
export interface StreamsGroupCurrentMemberAssignmentValue {
  /** The member epoch. (v0+) */
  readonly memberEpoch: number
  /** The previous member epoch. (v0+) */
  readonly previousMemberEpoch: number
  /** 1 if stable, 2 if it must revoke tasks, 3 if it waits for tasks. (v0+) */
  readonly state: number
  /** The active tasks. (v0+) */
  readonly activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  /** The standby tasks. (v0+) */
  readonly standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  /** The warm-up tasks. (v0+) */
  readonly warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  /** The active tasks to revoke. (v0+) */
  readonly activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  /** The standby tasks to revoke. (v0+) */
  readonly standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  /** The warm-up tasks to revoke. (v0+) */
  readonly warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
}

/** Input of encode for StreamsGroupCurrentMemberAssignmentValue. */
export interface StreamsGroupCurrentMemberAssignmentValueInput {
  readonly memberEpoch: number
  readonly previousMemberEpoch: number
  readonly state: number
  readonly activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
  readonly standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
  readonly warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
  readonly activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
  readonly standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
  readonly warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInput[]
}

/** The active tasks. */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIds {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Partitions of the source topics. (v0+) */
  readonly partitions: readonly number[]
  /** For each active task, the member epoch at which it was assigned. (v0+) */
  readonly assignmentEpochs: readonly number[] | null
}

/** Input of encode for StreamsGroupCurrentMemberAssignmentValueTaskIds. */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIdsInput {
  readonly subtopologyId: string
  readonly partitions: readonly number[]
  readonly assignmentEpochs?: readonly number[] | null | undefined
}

function encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer: Writer, message: StreamsGroupCurrentMemberAssignmentValueTaskIdsInput, _version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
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

function decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader: Reader, _version: number): StreamsGroupCurrentMemberAssignmentValueTaskIds {
  const subtopologyId = reader.compactString()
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
  return { subtopologyId, partitions, assignmentEpochs }
}

function encodeStreamsGroupCurrentMemberAssignmentValue(writer: Writer, message: StreamsGroupCurrentMemberAssignmentValueInput, version: number): void {
  const memberEpoch = message.memberEpoch
  writer.int32(memberEpoch)
  const previousMemberEpoch = message.previousMemberEpoch
  writer.int32(previousMemberEpoch)
  const state = message.state
  writer.int8(state)
  const activeTasks = message.activeTasks
  writer.compactArrayLength(activeTasks.length)
  for (const item of activeTasks) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  const standbyTasks = message.standbyTasks
  writer.compactArrayLength(standbyTasks.length)
  for (const item of standbyTasks) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  const warmupTasks = message.warmupTasks
  writer.compactArrayLength(warmupTasks.length)
  for (const item of warmupTasks) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  const activeTasksPendingRevocation = message.activeTasksPendingRevocation
  writer.compactArrayLength(activeTasksPendingRevocation.length)
  for (const item of activeTasksPendingRevocation) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  const standbyTasksPendingRevocation = message.standbyTasksPendingRevocation
  writer.compactArrayLength(standbyTasksPendingRevocation.length)
  for (const item of standbyTasksPendingRevocation) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  const warmupTasksPendingRevocation = message.warmupTasksPendingRevocation
  writer.compactArrayLength(warmupTasksPendingRevocation.length)
  for (const item of warmupTasksPendingRevocation) encodeStreamsGroupCurrentMemberAssignmentValueTaskIds(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupCurrentMemberAssignmentValue(reader: Reader, version: number): StreamsGroupCurrentMemberAssignmentValue {
  const memberEpoch = reader.int32()
  const previousMemberEpoch = reader.int32()
  const state = reader.int8()
  let activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    activeTasks = items
  }
  let standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    standbyTasks = items
  }
  let warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    warmupTasks = items
  }
  let activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    activeTasksPendingRevocation = items
  }
  let standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    standbyTasksPendingRevocation = items
  }
  let warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupCurrentMemberAssignmentValueTaskIds[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupCurrentMemberAssignmentValueTaskIds(reader, version))
    warmupTasksPendingRevocation = items
  }
  reader.skipTaggedFields()
  return { memberEpoch, previousMemberEpoch, state, activeTasks, standbyTasks, warmupTasks, activeTasksPendingRevocation, standbyTasksPendingRevocation, warmupTasksPendingRevocation }
}
