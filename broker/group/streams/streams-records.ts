/** Records of Streams groups (KIP-1071): key types 17 and 19 to 23 of `__consumer_offsets`. */

import {
  type StreamsGroupCurrentMemberAssignmentKey,
  streamsGroupCurrentMemberAssignmentKey,
} from '../../wire/generated/streams-group-current-member-assignment-key.ts'
import {
  type StreamsGroupCurrentMemberAssignmentValue,
  streamsGroupCurrentMemberAssignmentValue,
} from '../../wire/generated/streams-group-current-member-assignment-value.ts'
import {
  type StreamsGroupMemberMetadataKey,
  streamsGroupMemberMetadataKey,
} from '../../wire/generated/streams-group-member-metadata-key.ts'
import {
  type StreamsGroupMemberMetadataValue,
  streamsGroupMemberMetadataValue,
} from '../../wire/generated/streams-group-member-metadata-value.ts'
import {
  type StreamsGroupMetadataKey,
  streamsGroupMetadataKey,
} from '../../wire/generated/streams-group-metadata-key.ts'
import {
  type StreamsGroupMetadataValue,
  streamsGroupMetadataValue,
} from '../../wire/generated/streams-group-metadata-value.ts'
import {
  type StreamsGroupTargetAssignmentMemberKey,
  streamsGroupTargetAssignmentMemberKey,
} from '../../wire/generated/streams-group-target-assignment-member-key.ts'
import {
  type StreamsGroupTargetAssignmentMemberValue,
  streamsGroupTargetAssignmentMemberValue,
} from '../../wire/generated/streams-group-target-assignment-member-value.ts'
import {
  type StreamsGroupTargetAssignmentMetadataKey,
  streamsGroupTargetAssignmentMetadataKey,
} from '../../wire/generated/streams-group-target-assignment-metadata-key.ts'
import {
  type StreamsGroupTargetAssignmentMetadataValue,
  streamsGroupTargetAssignmentMetadataValue,
} from '../../wire/generated/streams-group-target-assignment-metadata-value.ts'
import {
  type StreamsGroupTopologyKey,
  streamsGroupTopologyKey,
} from '../../wire/generated/streams-group-topology-key.ts'
import {
  type StreamsGroupTopologyValue,
  streamsGroupTopologyValue,
} from '../../wire/generated/streams-group-topology-value.ts'
import type { AnyGroupRecord, GroupRecord, RecordTypes } from '../record-type.ts'

/** Any record of a Streams group. */
export type StreamsRecord =
  | GroupRecord<'streamsGroup', StreamsGroupMetadataKey, StreamsGroupMetadataValue>
  | GroupRecord<'streamsMember', StreamsGroupMemberMetadataKey, StreamsGroupMemberMetadataValue>
  | GroupRecord<
      'streamsTarget',
      StreamsGroupTargetAssignmentMetadataKey,
      StreamsGroupTargetAssignmentMetadataValue
    >
  | GroupRecord<
      'streamsMemberTarget',
      StreamsGroupTargetAssignmentMemberKey,
      StreamsGroupTargetAssignmentMemberValue
    >
  | GroupRecord<
      'streamsMemberCurrent',
      StreamsGroupCurrentMemberAssignmentKey,
      StreamsGroupCurrentMemberAssignmentValue
    >
  | GroupRecord<'streamsTopology', StreamsGroupTopologyKey, StreamsGroupTopologyValue>

/** The format of each record type. */
export const streamsRecordTypes: RecordTypes<StreamsRecord> = {
  streamsGroup: { keyVersion: 17, key: streamsGroupMetadataKey, value: streamsGroupMetadataValue },
  streamsMember: {
    keyVersion: 19,
    key: streamsGroupMemberMetadataKey,
    value: streamsGroupMemberMetadataValue,
  },
  streamsTarget: {
    keyVersion: 20,
    key: streamsGroupTargetAssignmentMetadataKey,
    value: streamsGroupTargetAssignmentMetadataValue,
  },
  streamsMemberTarget: {
    keyVersion: 21,
    key: streamsGroupTargetAssignmentMemberKey,
    value: streamsGroupTargetAssignmentMemberValue,
  },
  streamsMemberCurrent: {
    keyVersion: 22,
    key: streamsGroupCurrentMemberAssignmentKey,
    value: streamsGroupCurrentMemberAssignmentValue,
  },
  streamsTopology: { keyVersion: 23, key: streamsGroupTopologyKey, value: streamsGroupTopologyValue },
}

/** True for records of Streams groups. */
export function isStreamsRecord(record: AnyGroupRecord): record is StreamsRecord {
  return Object.hasOwn(streamsRecordTypes, record.type)
}
