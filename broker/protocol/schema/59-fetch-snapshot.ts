import { api, array, clampedInt64, int32, records, string, struct, uint16, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

const snapshotId = struct(
  {
    endOffset: clampedInt64('0+', 'End offset of the snapshot.'),
    epoch: int32('0+', 'Leader epoch of this offset.'),
  },
  '0+',
  'The requested snapshot.',
)

export const fetchSnapshot = api({
  key: 59,
  name: 'FetchSnapshot',
  doc: 'Reads part of a snapshot of the metadata log.',
  versions: '0-1',
  flexible: '0+',
  internal: true,
  notes: { 1: 'Adds the directory id of the fetching replica and the addresses of leaders (KIP-853).' },
  errors: [
    'INCONSISTENT_CLUSTER_ID',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_LEADER_EPOCH',
    'SNAPSHOT_NOT_FOUND',
    'POSITION_OUT_OF_RANGE',
  ],
  request: {
    replicaId: int32('0+', 'Node id of the replica that sends the request.', { default: -1 }),
    maxBytes: int32('0+', 'Maximum size of the response, in bytes.', { default: 0x7fffffff }),
    topics: array(
      struct({
        name: string('0+', 'The topic name, always __cluster_metadata.'),
        partitions: array(
          struct({
            partition: int32('0+', 'The partition index, always 0.'),
            currentLeaderEpoch: int32('0+', 'The leader epoch that the replica knows, or -1.'),
            snapshotId,
            position: clampedInt64('0+', 'Position of the first requested byte in the snapshot.'),
            replicaDirectoryId: uuid('1+', 'Log directory id of the fetching replica.', {
              tag: 0,
              ignorable: true,
            }),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The partitions of each topic.',
    ),
    clusterId: string('0+', 'The cluster id of the fetching replica, or null.', {
      tag: 0,
      nullable: '0+',
      default: null,
    }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            index: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            snapshotId,
            size: clampedInt64('0+', 'Size of the snapshot, in bytes.'),
            position: clampedInt64('0+', 'Position of the first returned byte in the snapshot.'),
            unalignedRecords: records(
              '0+',
              'Part of the snapshot. It can start and end in the middle of a batch.',
            ),
            currentLeader: struct(
              {
                leaderId: int32('0+', 'Node id of the leader, or -1 if it is unknown.', { default: -1 }),
                leaderEpoch: int32('0+', 'The leader epoch.', { default: -1 }),
              },
              '0+',
              'The current leader.',
              { tag: 0 },
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The snapshots of each topic.',
    ),
    nodeEndpoints: array(
      struct({
        nodeId: int32('1+', 'The node id.'),
        host: string('1+', 'The host name.'),
        port: uint16('1+', 'The port.'),
      }),
      '1+',
      'Addresses of the leaders in this response.',
      { tag: 0, ignorable: true },
    ),
  },
})
