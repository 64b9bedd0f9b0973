import { api, array, bool, bytes, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const joinGroup = api({
  key: 11,
  name: 'JoinGroup',
  doc: 'Joins a classic group and waits for the end of the rebalance.',
  versions: '0-9',
  flexible: '6+',
  notes: {
    1: 'Adds the rebalance timeout.',
    2: 'Adds the throttle time.',
    3: 'The response is sent before the client is throttled (KIP-219).',
    4: 'The first response to a new member contains MEMBER_ID_REQUIRED and a member id (KIP-394).',
    5: 'Adds static members (KIP-345).',
    7: 'Adds the protocol type to the response (KIP-559).',
    8: 'Adds the reason for joining (KIP-800).',
    9: 'The coordinator can ask the group leader to skip the assignment (KIP-814).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'INCONSISTENT_GROUP_PROTOCOL',
    'INVALID_GROUP_ID',
    'UNKNOWN_MEMBER_ID',
    'INVALID_SESSION_TIMEOUT',
    'REBALANCE_IN_PROGRESS',
    'GROUP_AUTHORIZATION_FAILED',
    'MEMBER_ID_REQUIRED',
    'GROUP_MAX_SIZE_REACHED',
    'FENCED_INSTANCE_ID',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    sessionTimeoutMs: int32(
      '0+',
      'Session timeout, in ms. The coordinator removes a member that sends no heartbeat within this time.',
    ),
    rebalanceTimeoutMs: int32(
      '1+',
      'Maximum time for members to rejoin during a rebalance, in ms, or -1 to use the session timeout.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    memberId: string(
      '0+',
      'The member id that the coordinator assigned, or an empty string in the first request.',
    ),
    groupInstanceId: string('5+', 'The static member id (group.instance.id), or null.', {
      nullable: '5+',
      default: null,
    }),
    protocolType: string('0+', 'The protocol type, for example consumer or connect.'),
    protocols: array(
      struct({
        name: string('0+', 'The protocol name. Consumers use the name of the assignor.'),
        metadata: bytes(
          '0+',
          'Metadata for the group leader, such as the subscription. The protocol defines the format.',
        ),
      }),
      '0+',
      'The protocols that the member supports, in order of preference.',
    ),
    reason: string('8+', 'Reason for joining the group, or null.', {
      nullable: '8+',
      default: null,
      ignorable: true,
    }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('2+'),
    errorCode: errorCode('0+', 'the request'),
    generationId: int32('0+', 'The generation of the group.', { default: -1 }),
    protocolType: string('7+', 'The protocol type, for example consumer or connect.', {
      nullable: '7+',
      default: null,
      ignorable: true,
    }),
    protocolName: string('0+', 'The protocol that the coordinator selected.', { nullable: '7+' }),
    leader: string('0+', 'Member id of the group leader.'),
    skipAssignment: bool('9+', 'Whether the group leader must skip the assignment.', {
      default: false,
      ignorable: true,
    }),
    memberId: string('0+', 'The member id.'),
    members: array(
      struct({
        memberId: string('0+', 'The member id.'),
        groupInstanceId: string('5+', 'The static member id (group.instance.id), or null.', {
          nullable: '5+',
          default: null,
          ignorable: true,
        }),
        metadata: bytes('0+', 'Metadata of the member, such as its subscription.'),
      }),
      '0+',
      'All members of the group. Empty except in the response to the group leader.',
    ),
  },
})
