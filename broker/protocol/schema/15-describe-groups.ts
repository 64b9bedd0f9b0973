import { api, array, bool, bytes, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeGroups = api({
  key: 15,
  name: 'DescribeGroups',
  doc: 'Describes classic groups and their members.',
  versions: '0-6',
  flexible: '5+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds authorized operations (KIP-430).',
    4: 'Adds static members (KIP-345).',
    6: 'Adds error messages. An unknown group is reported as GROUP_ID_NOT_FOUND (KIP-1043).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'GROUP_AUTHORIZATION_FAILED',
    'GROUP_ID_NOT_FOUND',
  ],
  request: {
    groups: array(string(), '0+', 'The groups.'),
    includeAuthorizedOperations: bool('3+', 'Whether to return the authorized operations of each group.', {
      default: false,
      ignorable: true,
    }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    groups: array(
      struct({
        errorCode: errorCode('0+', 'the group'),
        errorMessage: errorMessage('6+'),
        groupId: string('0+', 'The group id.'),
        groupState: string(
          '0+',
          'State of the group: Empty, PreparingRebalance, CompletingRebalance, Stable or Dead.',
        ),
        protocolType: string('0+', 'The protocol type, for example consumer or connect.'),
        protocolData: string('0+', 'The protocol that the coordinator selected.'),
        members: array(
          struct({
            memberId: string('0+', 'The member id.'),
            groupInstanceId: string('4+', 'The static member id (group.instance.id), or null.', {
              nullable: '4+',
              default: null,
              ignorable: true,
            }),
            clientId: string('0+', 'The client id.'),
            clientHost: string('0+', 'Network address of the member.'),
            memberMetadata: bytes('0+', 'Metadata of the member, such as its subscription.'),
            memberAssignment: bytes('0+', 'Assignment of the member.'),
          }),
          '0+',
          'The members.',
        ),
        authorizedOperations: int32(
          '3+',
          'The authorized operations as a bit field, or -2^31 if they were not requested.',
          {
            default: -2147483648,
            ignorable: true,
          },
        ),
      }),
      '0+',
      'The result for each group.',
    ),
  },
})
