/** Records of Streams groups (KIP-1071): key types 17 and 19 to 23 of `__consumer_offsets`. */

import { streamsGroupCurrentMemberAssignmentKey } from '../../../protocol/generated/streams-group-current-member-assignment-key.ts'
import { streamsGroupCurrentMemberAssignmentValue } from '../../../protocol/generated/streams-group-current-member-assignment-value.ts'
import { streamsGroupMemberMetadataKey } from '../../../protocol/generated/streams-group-member-metadata-key.ts'
import { streamsGroupMemberMetadataValue } from '../../../protocol/generated/streams-group-member-metadata-value.ts'
import { streamsGroupMetadataKey } from '../../../protocol/generated/streams-group-metadata-key.ts'
import { streamsGroupMetadataValue } from '../../../protocol/generated/streams-group-metadata-value.ts'
import { streamsGroupTargetAssignmentMemberKey } from '../../../protocol/generated/streams-group-target-assignment-member-key.ts'
import { streamsGroupTargetAssignmentMemberValue } from '../../../protocol/generated/streams-group-target-assignment-member-value.ts'
import { streamsGroupTargetAssignmentMetadataKey } from '../../../protocol/generated/streams-group-target-assignment-metadata-key.ts'
import { streamsGroupTargetAssignmentMetadataValue } from '../../../protocol/generated/streams-group-target-assignment-metadata-value.ts'
import { streamsGroupTopologyKey } from '../../../protocol/generated/streams-group-topology-key.ts'
import { streamsGroupTopologyValue } from '../../../protocol/generated/streams-group-topology-value.ts'
import type { AnyGroupRecord, RecordOf } from '../record-type.ts'

/** Any record of a Streams group. */
export type StreamsRecord = RecordOf<typeof streamsRecordTypes>

/** The format of each record type. */
export const streamsRecordTypes = {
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
