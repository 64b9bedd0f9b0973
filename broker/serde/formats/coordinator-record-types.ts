import type { RecordCodec } from '../../wire/codec.ts'
import { consumerGroupCurrentMemberAssignmentKey } from '../../wire/generated/consumer-group-current-member-assignment-key.ts'
import { consumerGroupCurrentMemberAssignmentValue } from '../../wire/generated/consumer-group-current-member-assignment-value.ts'
import { consumerGroupMemberMetadataKey } from '../../wire/generated/consumer-group-member-metadata-key.ts'
import { consumerGroupMemberMetadataValue } from '../../wire/generated/consumer-group-member-metadata-value.ts'
import { consumerGroupMetadataKey } from '../../wire/generated/consumer-group-metadata-key.ts'
import { consumerGroupMetadataValue } from '../../wire/generated/consumer-group-metadata-value.ts'
import { consumerGroupPartitionMetadataKey } from '../../wire/generated/consumer-group-partition-metadata-key.ts'
import { consumerGroupPartitionMetadataValue } from '../../wire/generated/consumer-group-partition-metadata-value.ts'
import { consumerGroupRegularExpressionKey } from '../../wire/generated/consumer-group-regular-expression-key.ts'
import { consumerGroupRegularExpressionValue } from '../../wire/generated/consumer-group-regular-expression-value.ts'
import { consumerGroupTargetAssignmentMemberKey } from '../../wire/generated/consumer-group-target-assignment-member-key.ts'
import { consumerGroupTargetAssignmentMemberValue } from '../../wire/generated/consumer-group-target-assignment-member-value.ts'
import { consumerGroupTargetAssignmentMetadataKey } from '../../wire/generated/consumer-group-target-assignment-metadata-key.ts'
import { consumerGroupTargetAssignmentMetadataValue } from '../../wire/generated/consumer-group-target-assignment-metadata-value.ts'
import { groupMetadataKey } from '../../wire/generated/group-metadata-key.ts'
import { groupMetadataValue } from '../../wire/generated/group-metadata-value.ts'
import { offsetCommitKey } from '../../wire/generated/offset-commit-key.ts'
import { offsetCommitValue } from '../../wire/generated/offset-commit-value.ts'
import { shareGroupCurrentMemberAssignmentKey } from '../../wire/generated/share-group-current-member-assignment-key.ts'
import { shareGroupCurrentMemberAssignmentValue } from '../../wire/generated/share-group-current-member-assignment-value.ts'
import { shareGroupMemberMetadataKey } from '../../wire/generated/share-group-member-metadata-key.ts'
import { shareGroupMemberMetadataValue } from '../../wire/generated/share-group-member-metadata-value.ts'
import { shareGroupMetadataKey } from '../../wire/generated/share-group-metadata-key.ts'
import { shareGroupMetadataValue } from '../../wire/generated/share-group-metadata-value.ts'
import { shareGroupStatePartitionMetadataKey } from '../../wire/generated/share-group-state-partition-metadata-key.ts'
import { shareGroupStatePartitionMetadataValue } from '../../wire/generated/share-group-state-partition-metadata-value.ts'
import { shareGroupTargetAssignmentMemberKey } from '../../wire/generated/share-group-target-assignment-member-key.ts'
import { shareGroupTargetAssignmentMemberValue } from '../../wire/generated/share-group-target-assignment-member-value.ts'
import { shareGroupTargetAssignmentMetadataKey } from '../../wire/generated/share-group-target-assignment-metadata-key.ts'
import { shareGroupTargetAssignmentMetadataValue } from '../../wire/generated/share-group-target-assignment-metadata-value.ts'
import { streamsGroupCurrentMemberAssignmentKey } from '../../wire/generated/streams-group-current-member-assignment-key.ts'
import { streamsGroupCurrentMemberAssignmentValue } from '../../wire/generated/streams-group-current-member-assignment-value.ts'
import { streamsGroupMemberMetadataKey } from '../../wire/generated/streams-group-member-metadata-key.ts'
import { streamsGroupMemberMetadataValue } from '../../wire/generated/streams-group-member-metadata-value.ts'
import { streamsGroupMetadataKey } from '../../wire/generated/streams-group-metadata-key.ts'
import { streamsGroupMetadataValue } from '../../wire/generated/streams-group-metadata-value.ts'
import { streamsGroupTargetAssignmentMemberKey } from '../../wire/generated/streams-group-target-assignment-member-key.ts'
import { streamsGroupTargetAssignmentMemberValue } from '../../wire/generated/streams-group-target-assignment-member-value.ts'
import { streamsGroupTargetAssignmentMetadataKey } from '../../wire/generated/streams-group-target-assignment-metadata-key.ts'
import { streamsGroupTargetAssignmentMetadataValue } from '../../wire/generated/streams-group-target-assignment-metadata-value.ts'
import { streamsGroupTopologyKey } from '../../wire/generated/streams-group-topology-key.ts'
import { streamsGroupTopologyValue } from '../../wire/generated/streams-group-topology-value.ts'
import { transactionLogKey } from '../../wire/generated/transaction-log-key.ts'
import { transactionLogValue } from '../../wire/generated/transaction-log-value.ts'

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
