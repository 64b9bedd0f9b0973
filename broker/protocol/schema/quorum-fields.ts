/** Fields that the requests between the voters of the quorum share. */
import { array, int32, string, struct, uint16 } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

/** Where the voters reach the leader that sends the request. */
export const leaderEndpoints = array(
  struct({
    name: string('1+', 'The listener name.'),
    host: string('1+', 'The host name.'),
    port: uint16('1+', 'The port.'),
  }),
  '1+',
  'Addresses of the leader.',
  { ignorable: true },
)

/** Where the leaders that a response names can be reached. */
export const nodeEndpoints = array(
  struct({
    nodeId: int32('1+', 'The node id.'),
    host: string('1+', 'The host name.'),
    port: uint16('1+', 'The port.'),
  }),
  '1+',
  'Addresses of the leaders in this response.',
  { tag: 0, ignorable: true },
)

/** The response to BeginQuorumEpoch and to EndQuorumEpoch. */
export const epochResponse = {
  errorCode: errorCode('0+', 'the request'),
  topics: array(
    struct({
      topicName: string('0+', 'The topic name.'),
      partitions: array(
        struct({
          partitionIndex: int32('0+', 'The partition index.'),
          errorCode: errorCode('0+', 'the partition'),
          leaderId: int32('0+', 'Node id of the leader, or -1 if it is unknown.'),
          leaderEpoch: int32('0+', 'The latest epoch that the voter knows.'),
        }),
        '0+',
        'The partitions.',
      ),
    }),
    '0+',
    'The result for each topic.',
  ),
  nodeEndpoints,
}
