import { array, clampedInt64, type Fields, int8, int16, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage } from './shared-fields.ts'

/** Fields that requests and records about share groups (KIP-932) have in common. */

/** The fields that identify a request within a share session. */
export const shareSession = {
  groupId: string('1+', 'The group id.', { nullable: '1+', default: null }),
  memberId: string('1+', 'The member id.', { nullable: '1+' }),
  shareSessionEpoch: int32(
    '1+',
    'The share session epoch, which counts the requests in the session. Epoch 0 opens a session, and epoch -1 closes it.',
  ),
}

/** The acknowledgements of a member. */
const acknowledgementBatches = array(
  struct({
    firstOffset: clampedInt64('1+', 'First offset of the range.'),
    lastOffset: clampedInt64('1+', 'Last offset of the range, inclusive.'),
    acknowledgeTypes: array(
      int8(),
      '1+',
      'Acknowledgement type for each offset, or one type for the whole range: 0 gap, 1 accept, 2 release, 3 reject, 4 renew.',
    ),
  }),
  '1+',
  'The acknowledged offset ranges.',
  { name: 'AcknowledgementBatch' },
)

/** The current leader of a partition. */
export const currentLeader = struct(
  {
    leaderId: int32('1+', 'Node id of the leader, or -1 if it is unknown.'),
    leaderEpoch: int32('1+', 'Leader epoch of the partition.'),
  },
  '1+',
  'The current leader, if the leader has changed.',
  { name: 'LeaderIdAndEpoch' },
)

/** Addresses of leaders. */
export const nodeEndpoints = array(
  struct({
    nodeId: int32('1+', 'The broker id.'),
    host: string('1+', 'The host name.'),
    port: int32('1+', 'The port.'),
    rack: string('1+', 'Rack of the broker, or null.', { nullable: '1+', default: null }),
  }),
  '1+',
  'Addresses of the leaders in this response.',
  { name: 'NodeEndpoint' },
)

/** The persisted delivery state of each offset range. */
export const stateBatches = array(
  struct({
    firstOffset: clampedInt64('0+', 'First offset of the range.'),
    lastOffset: clampedInt64('0+', 'Last offset of the range, inclusive.'),
    deliveryState: int8('0+', 'Delivery state: 0 available, 2 acknowledged, 4 archived.'),
    deliveryCount: int16('0+', 'Number of times that the records were delivered.'),
  }),
  '0+',
  'The delivery state of each offset range.',
  { name: 'StateBatch' },
)

/**
 * Declares the `topics` field of a request that reads share partition state. `name` is the name of the generated topic
 * type.
 */
export function topicsToRead(name: string) {
  return stateTopics(name, { leaderEpoch: int32('0+', 'Leader epoch of the partition.') })
}

/** The topics of a request to the share coordinator. `name` is that of their struct, and `fields` are those of a partition. */
export function stateTopics(name: string, fields: Fields = {}) {
  return array(
    struct({
      topicId: uuid('0+', 'The topic id.'),
      partitions: array(
        struct({ partition: int32('0+', 'The partition index.'), ...fields }),
        '0+',
        'The partitions.',
        { name: 'PartitionData' },
      ),
    }),
    '0+',
    'The topics.',
    { name },
  )
}

/** The topics of the coordinator's answer, with the same parameters. */
export const stateResults = (name: string, fields: Fields = {}) =>
  array(
    struct({
      topicId: uuid('0+', 'The topic id.'),
      partitions: array(
        struct({
          partition: int32('0+', 'The partition index.'),
          errorCode: errorCode('0+'),
          errorMessage: errorMessage('0+'),
          ...fields,
        }),
        '0+',
        'The partitions.',
        { name: 'PartitionResult' },
      ),
    }),
    '0+',
    'The result for each topic.',
    { name },
  )

/** The partitions of a request in a share session. The names of its structs start with `prefix`. */
export const acknowledgedTopics = (prefix: string) =>
  array(
    struct({
      topicId: uuid('1+', 'The topic id.'),
      partitions: array(
        struct({
          partitionIndex: int32('1+', 'The partition index.'),
          acknowledgementBatches,
        }),
        '1+',
        'The partitions.',
        { name: `${prefix}Partition` },
      ),
    }),
    '1+',
    'The topics.',
    { name: `${prefix}Topic` },
  )
