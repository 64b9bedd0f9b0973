import { clampedInt64, int32, message } from '../../schema-dsl.ts'
import { stateBatches } from '../../share-fields.ts'

/** The complete state of a share partition. */
export const shareSnapshotValue = message({
  name: 'ShareSnapshotValue',
  doc: 'The complete state of a share partition.',
  versions: '0',
  flexible: '0+',
  fields: {
    snapshotEpoch: int32('0+', 'The snapshot epoch, which increases with every snapshot.'),
    stateEpoch: int32('0+', 'The state epoch, which increases when the state is reset.'),
    leaderEpoch: int32('0+', 'Leader epoch of the partition.'),
    startOffset: clampedInt64('0+', 'Start offset of the share partition, or -1 if there is none.'),
    createTimestamp: clampedInt64('0+', 'Creation time of the state, in ms since 1970.'),
    writeTimestamp: clampedInt64('0+', 'Time at which the snapshot was written, in ms since 1970.'),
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
