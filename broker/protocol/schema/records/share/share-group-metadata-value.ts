import { clampedInt64, int32, message } from '../../schema-dsl.ts'

/** A share group. */
export const shareGroupMetadataValue = message({
  name: 'ShareGroupMetadataValue',
  doc: 'A share group.',
  versions: '0',
  flexible: '0+',
  fields: {
    epoch: int32('0+', 'The group epoch.'),
    metadataHash: clampedInt64('0+', 'Hash of the metadata of the subscribed topics.'),
  },
})
