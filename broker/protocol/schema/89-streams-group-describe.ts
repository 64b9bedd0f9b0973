import { api, array, bool, int8, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'
import {
  clientTags,
  descriptionFields,
  endpointFields,
  NULL_BY_DEFAULT,
  taskIds,
  taskOffsets,
  topicInfos,
} from './streams-fields.ts'

const assignmentFields = {
  activeTasks: taskIds('Active tasks.'),
  standbyTasks: taskIds('Standby tasks.'),
  warmupTasks: taskIds('Warm-up tasks.'),
}

export const streamsGroupDescribe = api({
  key: 89,
  name: 'StreamsGroupDescribe',
  doc: 'Describes Streams groups (KIP-1071).',
  versions: '0-1',
  flexible: '0+',
  notes: { 1: 'Adds the description of the topology (KIP-1331) and the assignor (KIP-1357).' },
  errors: [
    'UNSUPPORTED_VERSION',
    'NOT_COORDINATOR',
    'COORDINATOR_NOT_AVAILABLE',
    'COORDINATOR_LOAD_IN_PROGRESS',
    'INVALID_REQUEST',
    'INVALID_GROUP_ID',
    'GROUP_ID_NOT_FOUND',
  ],
  request: {
    groupIds: array(string(), '0+', 'The groups.'),
    includeAuthorizedOperations: bool('0+', 'Whether to return the authorized operations.'),
    includeTopologyDescription: bool('1+', 'Whether to return the steps of the topology.', {
      default: false,
      ignorable: true,
    }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    groups: array(
      struct({
        errorCode: errorCode('0+', 'the group'),
        errorMessage: errorMessage('0+'),
        groupId: string('0+', 'The group id.'),
        groupState: string('0+', 'State of the group.'),
        groupEpoch: int32('0+', 'The group epoch.'),
        assignmentEpoch: int32('0+', 'The group epoch for which the target assignment was calculated.'),
        topology: struct(
          {
            epoch: int32('0+', 'The topology epoch.'),
            subtopologies: array(
              struct({
                subtopologyId: string('0+', 'The subtopology id.'),
                sourceTopics: array(string(), '0+', 'Names of the source topics.'),
                repartitionSinkTopics: array(
                  string(),
                  '0+',
                  'Names of the repartition topics that the subtopology writes to.',
                ),
                stateChangelogTopics: topicInfos('Changelog topics of the state stores.'),
                repartitionSourceTopics: topicInfos('Repartition topics that the subtopology reads.'),
              }),
              '0+',
              'The subtopologies, or null if the topology is not initialized.',
              NULL_BY_DEFAULT,
            ),
          },
          '0+',
          'The topology of the application, or null if an error occurred.',
          NULL_BY_DEFAULT,
        ),
        members: array(
          struct({
            memberId: string('0+', 'The member id.'),
            memberEpoch: int32('0+', 'The member epoch.'),
            instanceId: string('0+', 'The static member id, or null.', NULL_BY_DEFAULT),
            rackId: string('0+', 'Rack of the member, or null.', NULL_BY_DEFAULT),
            clientId: string('0+', 'The client id.'),
            clientHost: string('0+', 'Network address of the member.'),
            topologyEpoch: int32('0+', 'Topology epoch of the member.'),
            processId: string('0+', 'Id of the process, which can contain several members.'),
            userEndpoint: struct(
              endpointFields,
              '0+',
              "The member's address for interactive queries, or null.",
              NULL_BY_DEFAULT,
            ),
            clientTags: clientTags('Client tags, which control the placement of standby tasks.'),
            taskOffsets: taskOffsets('Changelog offsets of the tasks.'),
            taskEndOffsets: taskOffsets('Changelog end offsets of the tasks.'),
            assignment: struct(assignmentFields, '0+', 'The current assignment.', { name: 'Assignment' }),
            targetAssignment: struct(assignmentFields, '0+', 'The target assignment.', {
              name: 'Assignment',
            }),
            isClassic: bool('0+', 'Whether the member uses the classic protocol.'),
          }),
          '0+',
          'The members.',
        ),
        authorizedOperations: int32('0+', 'The authorized operations as a bit field.', {
          default: -2_147_483_648,
        }),
        topologyDescription: struct(descriptionFields, '1+', 'The steps of the topology, or null.', {
          nullable: '1+',
          default: null,
        }),
        topologyDescriptionStatus: int8(
          '1+',
          '0 if not requested, 1 if not stored, 2 after an error, 3 if returned.',
          { default: 0 },
        ),
        assignorName: string('1+', 'The task assignor, or null.', {
          nullable: '1+',
          default: null,
          ignorable: true,
        }),
      }),
      '0+',
      'The result for each group.',
    ),
  },
})
