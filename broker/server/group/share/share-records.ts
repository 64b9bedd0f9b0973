/** Records of share groups (KIP-932): key types 10 to 15 of `__consumer_offsets`. */
import { shareGroupCurrentMemberAssignmentKey } from '../../../protocol/generated/share-group-current-member-assignment-key.ts'
import { shareGroupCurrentMemberAssignmentValue } from '../../../protocol/generated/share-group-current-member-assignment-value.ts'
import { shareGroupMemberMetadataKey } from '../../../protocol/generated/share-group-member-metadata-key.ts'
import { shareGroupMemberMetadataValue } from '../../../protocol/generated/share-group-member-metadata-value.ts'
import { shareGroupMetadataKey } from '../../../protocol/generated/share-group-metadata-key.ts'
import { shareGroupMetadataValue } from '../../../protocol/generated/share-group-metadata-value.ts'
import { shareGroupStatePartitionMetadataKey } from '../../../protocol/generated/share-group-state-partition-metadata-key.ts'
import { shareGroupStatePartitionMetadataValue } from '../../../protocol/generated/share-group-state-partition-metadata-value.ts'
import { shareGroupTargetAssignmentMemberKey } from '../../../protocol/generated/share-group-target-assignment-member-key.ts'
import { shareGroupTargetAssignmentMemberValue } from '../../../protocol/generated/share-group-target-assignment-member-value.ts'
import { shareGroupTargetAssignmentMetadataKey } from '../../../protocol/generated/share-group-target-assignment-metadata-key.ts'
import { shareGroupTargetAssignmentMetadataValue } from '../../../protocol/generated/share-group-target-assignment-metadata-value.ts'
import type { AnyGroupRecord, RecordOf } from '../record-type.ts'

/** Any record of a share group. */
export type ShareRecord = RecordOf<typeof shareRecordTypes>

/** The format of each record type. */
export const shareRecordTypes = {
  shareMember: {
    keyVersion: 10,
    key: shareGroupMemberMetadataKey,
    value: shareGroupMemberMetadataValue,
  },
  shareGroup: { keyVersion: 11, key: shareGroupMetadataKey, value: shareGroupMetadataValue },
  shareTarget: {
    keyVersion: 12,
    key: shareGroupTargetAssignmentMetadataKey,
    value: shareGroupTargetAssignmentMetadataValue,
  },
  shareMemberTarget: {
    keyVersion: 13,
    key: shareGroupTargetAssignmentMemberKey,
    value: shareGroupTargetAssignmentMemberValue,
  },
  shareMemberCurrent: {
    keyVersion: 14,
    key: shareGroupCurrentMemberAssignmentKey,
    value: shareGroupCurrentMemberAssignmentValue,
  },
  shareStates: {
    keyVersion: 15,
    key: shareGroupStatePartitionMetadataKey,
    value: shareGroupStatePartitionMetadataValue,
  },
}

/** True for records of share groups. */
export function isShareRecord(record: AnyGroupRecord): record is ShareRecord {
  return Object.hasOwn(shareRecordTypes, record.type)
}
