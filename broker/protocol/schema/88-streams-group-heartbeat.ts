import { api, array, bool, int8, int32, int64, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'
import {
  clientTags,
  endpointFields,
  NULL_BY_DEFAULT,
  taskIds,
  taskOffsets,
  topologyFields,
} from './streams-fields.ts'

const topicPartitions = array(
  struct({
    topic: string('0+', 'The topic name.'),
    partitions: array(int32(), '0+', 'The partitions.'),
  }),
  '0+',
  'The partitions that are processed by the tasks at this endpoint.',
  { name: 'TopicPartition' },
)

export const streamsGroupHeartbeat = api({
  key: 88,
  name: 'StreamsGroupHeartbeat',
  doc: 'Joins or leaves a Streams group, or keeps a member of the group alive (KIP-1071).',
  versions: '0-1',
  flexible: '0+',
  notes: { 1: 'The coordinator can ask for a description of the topology (KIP-1331).' },
  errors: [
    'UNSUPPORTED_VERSION',
    'GROUP_ID_NOT_FOUND',
    'NOT_COORDINATOR',
    'COORDINATOR_NOT_AVAILABLE',
    'COORDINATOR_LOAD_IN_PROGRESS',
    'INVALID_REQUEST',
    'UNKNOWN_MEMBER_ID',
    'FENCED_MEMBER_EPOCH',
    'UNRELEASED_INSTANCE_ID',
    'GROUP_MAX_SIZE_REACHED',
    'STREAMS_INVALID_TOPOLOGY',
    'STREAMS_INVALID_TOPOLOGY_EPOCH',
    'STREAMS_TOPOLOGY_FENCED',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0+', 'The member id, which the client generates.'),
    memberEpoch: int32(
      '0+',
      'The member epoch: 0 to join, -1 to leave, -2 if a static member leaves temporarily.',
    ),
    endpointInformationEpoch: int32(
      '0+',
      'The last endpoint information epoch that the member has received.',
    ),
    instanceId: string('0+', 'The static member id, or null if it has not changed.', NULL_BY_DEFAULT),
    rackId: string('0+', 'Rack of the member, or null if it has not changed.', NULL_BY_DEFAULT),
    rebalanceTimeoutMs: int32(
      '0+',
      'Maximum time for the member to revoke tasks, in ms, or -1 if this timeout has not changed.',
      { default: -1 },
    ),
    topology: struct(
      topologyFields,
      '0+',
      'The topology of the application, or null. Members send the topology when they join.',
      NULL_BY_DEFAULT,
    ),
    activeTasks: taskIds("The member's active tasks, or null if they have not changed.", NULL_BY_DEFAULT),
    standbyTasks: taskIds("The member's standby tasks, or null if they have not changed.", NULL_BY_DEFAULT),
    warmupTasks: taskIds("The member's warm-up tasks, or null if they have not changed.", NULL_BY_DEFAULT),
    processId: string(
      '0+',
      'Id of the process, or null if the id has not changed. One process can contain several members.',
      NULL_BY_DEFAULT,
    ),
    userEndpoint: struct(
      endpointFields,
      '0+',
      "The member's address for interactive queries, or null if it has not changed.",
      NULL_BY_DEFAULT,
    ),
    clientTags: clientTags(
      'Client tags, which control the placement of standby tasks. Null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    taskOffsets: taskOffsets(
      'Changelog offsets of the tasks, or null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    taskEndOffsets: taskOffsets(
      'Changelog end offsets of the tasks, or null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    shutdownApplication: bool('0+', 'Whether all members of the group should shut down.', { default: false }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    memberId: string('0+', 'The member id.'),
    memberEpoch: int32('0+', 'The member epoch.'),
    heartbeatIntervalMs: int32('0+', 'Interval between heartbeats, in ms.'),
    acceptableRecoveryLagLegacy: int32('0', 'The acceptable recovery lag in 32 bits.', { ignorable: true }),
    taskOffsetIntervalMs: int32('0+', 'Interval between reports of task offsets, in ms.'),
    acceptableRecoveryLag: int64(
      '1+',
      'A warm-up task has caught up when its lag is at most this number of records.',
      { default: -1, ignorable: true },
    ),
    status: array(
      struct({
        statusCode: int8('0+', 'The status code.'),
        statusDetail: string('0+', 'Description of the status.'),
      }),
      '0+',
      'Conditions that affect the group, such as missing source topics, or null if they have not changed.',
      { ...NULL_BY_DEFAULT, name: 'Status' },
    ),
    activeTasks: taskIds(
      'The active tasks that the member must run, or null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    standbyTasks: taskIds(
      'The standby tasks that the member must run, or null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    warmupTasks: taskIds(
      'The warm-up tasks that the member must run, or null if they have not changed.',
      NULL_BY_DEFAULT,
    ),
    topologyDescriptionRequired: bool(
      '1+',
      'Whether the member should send the description of its topology.',
      { default: false, ignorable: true },
    ),
    endpointInformationEpoch: int32(
      '0+',
      'The endpoint information epoch, which increases when the endpoints change.',
    ),
    partitionsByUserEndpoint: array(
      struct({
        userEndpoint: struct(endpointFields, '0+', 'Address of the member.'),
        activePartitions: topicPartitions,
        standbyPartitions: topicPartitions,
      }),
      '0+',
      'The partitions that can be queried at each endpoint, or null if they have not changed.',
      { ...NULL_BY_DEFAULT, name: 'EndpointToPartitions' },
    ),
  },
})
