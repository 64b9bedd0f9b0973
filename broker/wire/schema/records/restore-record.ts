import { array, clampedInt64, int32, message, struct, uuid } from '../schema-dsl.ts'

/** The data of the cluster was replaced with a snapshot, or deleted. Kafka does not have this record. */
export const restoreRecord = message({
  name: 'RestoreRecord',
  doc: 'The data of the cluster was replaced with a snapshot, or deleted. Kafka does not have this record.',
  versions: '0',
  flexible: '0+',
  recordType: 10_000,
  fields: {
    restoreCount: int32('0+', 'How often the data has been replaced, including this time.'),
    restoredAtMs: clampedInt64('0+', 'Time of the first start with the new data.'),
    firstLeaderEpoch: int32('0+', 'A leader epoch above all those that clients have seen before.'),
    firstProducerId: clampedInt64('0+', 'A producer id above all those that clients have received before.'),
    topics: array(
      struct({
        topicId: uuid('0+', 'The topic id.'),
        retentionMs: clampedInt64('0+', 'The effective retention.ms, or -1 for no limit.'),
        localRetentionMs: clampedInt64('0+', 'The effective local.retention.ms, or -1 for no limit.'),
        leaderEpochs: array(int32(), '0+', 'The leader epoch of each partition in the snapshot.'),
      }),
      '0+',
      'The topics in the snapshot.',
    ),
  },
})
