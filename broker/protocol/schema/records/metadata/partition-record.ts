import { array, int8, int32, message, uuid } from '../../schema-dsl.ts'

/** The complete state of a partition. */
export const partitionRecord = message({
  name: 'PartitionRecord',
  doc: 'The complete state of a partition.',
  versions: '0-2',
  flexible: '0+',
  recordType: 3,
  notes: { 1: 'Adds log directories (KIP-858).', 2: 'Adds eligible leader replicas (KIP-966).' },
  fields: {
    partitionId: int32('0+', 'The partition index.', { default: -1 }),
    topicId: uuid('0+', 'The topic id.'),
    replicas: array(
      int32(),
      '0+',
      'Broker ids of the assigned replicas. The first broker is the preferred leader.',
    ),
    isr: array(int32(), '0+', 'Broker ids of the in-sync replicas.'),
    removingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being removed.', {
      default: 'empty',
    }),
    addingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being added.', {
      default: 'empty',
    }),
    leader: int32('0+', 'Broker id of the leader, or -1 if there is none.', { default: -1 }),
    leaderEpoch: int32('0+', 'The leader epoch.', { default: -1 }),
    partitionEpoch: int32('0+', 'The partition epoch, which increases with every change of the partition.', {
      default: -1,
    }),
    directories: array(uuid(), '1+', 'Log directory id of each replica.'),
    leaderRecoveryState: int8('0+', '1 if the leader is recovering from an unclean election, otherwise 0.', {
      tag: 0,
      default: 0,
    }),
    eligibleLeaderReplicas: array(
      int32(),
      '2+',
      'The eligible leader replicas, which can become leaders without data loss.',
      {
        tag: 1,
        nullable: '2+',
        default: null,
      },
    ),
    lastKnownElr: array(int32(), '2+', 'The last known eligible leader replicas.', {
      tag: 2,
      nullable: '2+',
      default: null,
    }),
  },
})
