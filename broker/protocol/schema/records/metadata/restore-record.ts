import { array, clampedInt64, int32, message, string, struct, uuid } from '../../schema-dsl.ts'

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
    readers: array(
      struct({
        clientId: string('0+', 'The client id.'),
        correlationId: int32(
          '0+',
          'Every later connection of this client starts with a higher correlation id, or -1 if unknown.',
        ),
        topic: string('0+', 'The topic name.'),
        partition: int32('0+', 'The partition index.'),
        endOffset: clampedInt64('0+', 'The end of the discarded log.'),
      }),
      '0+',
      'The clients that were fetching a partition before the restore.',
    ),
    commits: array(
      struct({
        groupId: string('0+', 'The group id.'),
        topic: string('0+', 'The topic name.'),
        partition: int32('0+', 'The partition index.'),
        offset: clampedInt64('0+', 'The discarded committed offset.'),
      }),
      '0+',
      'The committed offsets of the groups without members before the restore.',
    ),
    members: array(
      struct({ groupId: string('0+', 'The group id.'), clientId: string('0+', 'The client id.') }),
      '0+',
      'The members of all groups before the restore.',
    ),
  },
})
