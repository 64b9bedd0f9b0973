/** Records of consumer groups (KIP-848): key types 3 to 8 and 16 of `__consumer_offsets`. */
import { consumerGroupCurrentMemberAssignmentKey } from '../../../protocol/generated/consumer-group-current-member-assignment-key.ts'
import { consumerGroupCurrentMemberAssignmentValue } from '../../../protocol/generated/consumer-group-current-member-assignment-value.ts'
import { consumerGroupMemberMetadataKey } from '../../../protocol/generated/consumer-group-member-metadata-key.ts'
import {
  type ConsumerGroupMemberMetadataValue,
  consumerGroupMemberMetadataValue,
} from '../../../protocol/generated/consumer-group-member-metadata-value.ts'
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
import type { AnyGroupRecord, RecordOf } from '../record-type.ts'

/** Any record of a consumer group. */
export type ConsumerRecord = RecordOf<typeof consumerRecordTypes>

/** The format of each record type. */
export const consumerRecordTypes = {
  consumerGroup: { keyVersion: 3, key: consumerGroupMetadataKey, value: consumerGroupMetadataValue },
  consumerTopics: {
    keyVersion: 4,
    key: consumerGroupPartitionMetadataKey,
    value: consumerGroupPartitionMetadataValue,
  },
  consumerMember: {
    keyVersion: 5,
    key: consumerGroupMemberMetadataKey,
    value: consumerGroupMemberMetadataValue,
    detach: (value: ConsumerGroupMemberMetadataValue) => ({
      ...value,
      classicMemberMetadata: copyBuffers(value.classicMemberMetadata),
    }),
  },
  consumerTarget: {
    keyVersion: 6,
    key: consumerGroupTargetAssignmentMetadataKey,
    value: consumerGroupTargetAssignmentMetadataValue,
  },
  consumerMemberTarget: {
    keyVersion: 7,
    key: consumerGroupTargetAssignmentMemberKey,
    value: consumerGroupTargetAssignmentMemberValue,
  },
  consumerMemberCurrent: {
    keyVersion: 8,
    key: consumerGroupCurrentMemberAssignmentKey,
    value: consumerGroupCurrentMemberAssignmentValue,
  },
  consumerRegex: {
    keyVersion: 16,
    key: consumerGroupRegularExpressionKey,
    value: consumerGroupRegularExpressionValue,
  },
}

/** True for records of consumer groups. */
export function isConsumerRecord(record: AnyGroupRecord): record is ConsumerRecord {
  return Object.hasOwn(consumerRecordTypes, record.type)
}

function copyBuffers(
  classicMetadata: ConsumerGroupMemberMetadataValue['classicMemberMetadata'],
): ConsumerGroupMemberMetadataValue['classicMemberMetadata'] {
  if (classicMetadata === null) return null
  const supportedProtocols = classicMetadata.supportedProtocols.map(({ name, metadata }) => ({
    name,
    metadata: Buffer.from(metadata),
  }))
  return { ...classicMetadata, supportedProtocols }
}
