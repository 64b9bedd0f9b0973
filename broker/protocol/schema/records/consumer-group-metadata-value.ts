import { clampedInt64, int32, message } from '../schema-dsl.ts'

/** The metadata of a consumer group (KIP-848). */
export const consumerGroupMetadataValue = message({
  name: 'ConsumerGroupMetadataValue',
  doc: 'The metadata of a consumer group (KIP-848).',
  versions: '0',
  flexible: '0+',
  fields: {
    epoch: int32(
      '0+',
      'The group epoch, which increases when the members, their subscriptions or the subscribed topics change.',
    ),
    metadataHash: clampedInt64(
      '0+',
      'Hash of the metadata of the subscribed topics, or 0 if there is none.',
      {
        tag: 0,
        default: 0,
      },
    ),
  },
})
