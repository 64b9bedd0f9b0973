import { api, array, bytes, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const syncGroup = api({
  key: 14,
  name: 'SyncGroup',
  doc: 'The group leader sends the assignments of a classic group. Every member receives one assignment.',
  versions: '0-5',
  flexible: '4+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds static members (KIP-345).',
    5: 'Adds the protocol type and name, which the coordinator validates (KIP-559).',
  },
  errors: [
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'ILLEGAL_GENERATION',
    'INCONSISTENT_GROUP_PROTOCOL',
    'UNKNOWN_MEMBER_ID',
    'REBALANCE_IN_PROGRESS',
    'GROUP_AUTHORIZATION_FAILED',
    'FENCED_INSTANCE_ID',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    generationId: int32('0+', 'The group generation that the member belongs to.'),
    memberId: string('0+', 'The member id.'),
    groupInstanceId: string('3+', 'The static member id (group.instance.id), or null.', {
      nullable: '3+',
      default: null,
    }),
    protocolType: string('5+', 'The protocol type, for example consumer or connect.', {
      nullable: '5+',
      default: null,
      ignorable: true,
    }),
    protocolName: string('5+', 'The protocol of this generation.', {
      nullable: '5+',
      default: null,
      ignorable: true,
    }),
    assignments: array(
      struct({
        memberId: string('0+', 'The member id.'),
        assignment: bytes('0+', 'Assignment of the member. The protocol defines the format.'),
      }),
      '0+',
      'The assignments. Empty except in the request of the group leader.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('0+', 'the request'),
    protocolType: string('5+', 'The protocol type, for example consumer or connect.', {
      nullable: '5+',
      default: null,
      ignorable: true,
    }),
    protocolName: string('5+', 'The protocol of this generation.', {
      nullable: '5+',
      default: null,
      ignorable: true,
    }),
    assignment: bytes('0+', 'Assignment of the member.'),
  },
})
