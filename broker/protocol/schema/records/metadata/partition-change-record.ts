import { array, int8, int32, message, uuid } from '../../schema-dsl.ts'

/** Changes a partition. Fields that have their default value leave the partition unchanged. */
export const partitionChangeRecord = message({
  name: 'PartitionChangeRecord',
  doc: 'Changes a partition. Fields that have their default value leave the partition unchanged.',
  versions: '0-2',
  flexible: '0+',
  recordType: 5,
  notes: { 1: 'Adds log directories (KIP-858).', 2: 'Adds eligible leader replicas (KIP-966).' },
  fields: {
    partitionId: int32('0+', 'The partition index.', { default: -1 }),
    topicId: uuid('0+', 'The topic id.'),
    isr: array(int32(), '0+', 'Broker ids of the in-sync replicas.', {
      tag: 0,
      nullable: '0+',
      default: null,
    }),
    leader: int32('0+', 'Broker id of the leader: -1 for no leader, -2 for no change.', {
      tag: 1,
      default: -2,
    }),
    replicas: array(int32(), '0+', 'Broker ids of the assigned replicas.', {
      tag: 2,
      nullable: '0+',
      default: null,
    }),
    removingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being removed.', {
      tag: 3,
      nullable: '0+',
      default: null,
    }),
    addingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being added.', {
      tag: 4,
      nullable: '0+',
      default: null,
    }),
    leaderRecoveryState: int8(
      '0+',
      'Whether the leader is recovering from an unclean election: 0 no, 1 yes, -1 for no change.',
      { tag: 5, default: -1 },
    ),
    eligibleLeaderReplicas: array(
      int32(),
      '2+',
      'The eligible leader replicas, which can become leaders without data loss.',
      {
        tag: 6,
        nullable: '2+',
        default: null,
      },
    ),
    lastKnownElr: array(int32(), '2+', 'The last known eligible leader replicas.', {
      tag: 7,
      nullable: '2+',
      default: null,
    }),
    directories: array(uuid(), '1+', 'Log directory id of each replica.', {
      tag: 8,
      nullable: '1+',
      default: null,
    }),
  },
})
