import { clampedInt64, int32, message } from '../vocabulary.ts'

/** A group using the consumer protocol. */
export const consumerGroupMetadataValue = message({
  name: 'ConsumerGroupMetadataValue',
  doc: 'A group of the consumer protocol.',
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
