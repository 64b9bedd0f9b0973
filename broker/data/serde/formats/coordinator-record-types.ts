import { consumerGroupCurrentMemberAssignmentKey } from '../../../protocol/generated/consumer-group-current-member-assignment-key.ts'
import { consumerGroupCurrentMemberAssignmentValue } from '../../../protocol/generated/consumer-group-current-member-assignment-value.ts'
import { consumerGroupMemberMetadataKey } from '../../../protocol/generated/consumer-group-member-metadata-key.ts'
import { consumerGroupMemberMetadataValue } from '../../../protocol/generated/consumer-group-member-metadata-value.ts'
import { consumerGroupMetadataKey } from '../../../protocol/generated/consumer-group-metadata-key.ts'
import { consumerGroupMetadataValue } from '../../../protocol/generated/consumer-group-metadata-value.ts'
import { consumerGroupPartitionMetadataKey } from '../../../protocol/generated/consumer-group-partition-metadata-key.ts'
import { consumerGroupPartitionMetadataValue } from '../../../protocol/generated/consumer-group-partition-metadata-value.ts'
import { consumerGroupRegularExpressionKey } from '../../../protocol/generated/consumer-group-regular-expression-key.ts'
import { consumerGroupRegularExpressionValue } from '../../../protocol/generated/consumer-group-regular-expression-value.ts'
import { consumerGroupTargetAssignmentMemberKey } from '../../../protocol/generated/consumer-group-target-assignment-member-key.ts'
import { consumerGroupTargetAssignmentMemberValue } from '../../../protocol/generated/consumer-group-target-assignment-member-value.ts'
import { consumerGroupTargetAssignmentMetadataKey } from '../../../protocol/generated/consumer-group-target-assignment-metadata-key.ts'
import { consumerGroupTargetAssignmentMetadataValue } from '../../../protocol/generated/consumer-group-target-assignment-metadata-value.ts'
import { groupMetadataKey } from '../../../protocol/generated/group-metadata-key.ts'
import { groupMetadataValue } from '../../../protocol/generated/group-metadata-value.ts'
import { offsetCommitKey } from '../../../protocol/generated/offset-commit-key.ts'
import { offsetCommitValue } from '../../../protocol/generated/offset-commit-value.ts'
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
import { transactionLogKey } from '../../../protocol/generated/transaction-log-key.ts'
import { transactionLogValue } from '../../../protocol/generated/transaction-log-value.ts'
import type { RecordCodec } from '../../../protocol/index.ts'

/** The codecs of a record type. The versions of the key codec are the int16 values that identify the type. */
export type CoordinatorRecordType = readonly [key: AnyCodec, value: AnyCodec]

type AnyCodec = Omit<RecordCodec<object, never>, 'encode'>

/** The record types of `__consumer_offsets`. */
export const GROUP_RECORD_TYPES: readonly CoordinatorRecordType[] = [
  [offsetCommitKey, offsetCommitValue],
  [groupMetadataKey, groupMetadataValue],
  [consumerGroupMetadataKey, consumerGroupMetadataValue],
  [consumerGroupPartitionMetadataKey, consumerGroupPartitionMetadataValue],
  [consumerGroupMemberMetadataKey, consumerGroupMemberMetadataValue],
  [consumerGroupTargetAssignmentMetadataKey, consumerGroupTargetAssignmentMetadataValue],
  [consumerGroupTargetAssignmentMemberKey, consumerGroupTargetAssignmentMemberValue],
  [consumerGroupCurrentMemberAssignmentKey, consumerGroupCurrentMemberAssignmentValue],
  [shareGroupMemberMetadataKey, shareGroupMemberMetadataValue],
  [shareGroupMetadataKey, shareGroupMetadataValue],
  [shareGroupTargetAssignmentMetadataKey, shareGroupTargetAssignmentMetadataValue],
  [shareGroupTargetAssignmentMemberKey, shareGroupTargetAssignmentMemberValue],
  [shareGroupCurrentMemberAssignmentKey, shareGroupCurrentMemberAssignmentValue],
  [shareGroupStatePartitionMetadataKey, shareGroupStatePartitionMetadataValue],
  [consumerGroupRegularExpressionKey, consumerGroupRegularExpressionValue],
  [streamsGroupMetadataKey, streamsGroupMetadataValue],
  [streamsGroupMemberMetadataKey, streamsGroupMemberMetadataValue],
  [streamsGroupTargetAssignmentMetadataKey, streamsGroupTargetAssignmentMetadataValue],
  [streamsGroupTargetAssignmentMemberKey, streamsGroupTargetAssignmentMemberValue],
  [streamsGroupCurrentMemberAssignmentKey, streamsGroupCurrentMemberAssignmentValue],
  [streamsGroupTopologyKey, streamsGroupTopologyValue],
]

/** The record types of `__transaction_state`. */
export const TRANSACTION_RECORD_TYPES: readonly CoordinatorRecordType[] = [
  [transactionLogKey, transactionLogValue],
]
