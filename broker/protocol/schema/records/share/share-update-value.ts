import { clampedInt64, int32, message } from '../../schema-dsl.ts'
import { stateBatches } from '../../share-fields.ts'

/** A state change of a share partition, relative to the last snapshot. */
export const shareUpdateValue = message({
  name: 'ShareUpdateValue',
  doc: 'A state change of a share partition, relative to the last snapshot.',
  versions: '0',
  flexible: '0+',
  fields: {
    snapshotEpoch: int32('0+', 'Epoch of the snapshot that this update applies to.'),
    leaderEpoch: int32('0+', 'Leader epoch of the partition.'),
    startOffset: clampedInt64(
      '0+',
      'The new start offset of the share partition, or -1 if it has not changed.',
    ),
    stateBatches,
    deliveryCompleteCount: int32(
      '0+',
      'Number of acknowledged or archived offsets after the start offset, or -1 if it is unknown.',
      {
        tag: 0,
        default: -1,
      },
    ),
  },
})
