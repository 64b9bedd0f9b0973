import { api, array, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const leaveGroup = api({
  key: 13,
  name: 'LeaveGroup',
  doc: 'Removes members from a classic group.',
  versions: '0-5',
  flexible: '4+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Supports several members in one request, and static members (KIP-345).',
    5: 'Adds the reason for leaving (KIP-800).',
  },
  errors: [
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'UNKNOWN_MEMBER_ID',
    'GROUP_AUTHORIZATION_FAILED',
    'FENCED_INSTANCE_ID',
  ],
  request: {
    groupId: string('0+', 'The group id.'),
    memberId: string('0-2', 'The member id.'),
    members: array(
      struct({
        memberId: string(
          '3+',
          'The member id, or an empty string to identify the member by its static member id.',
        ),
        groupInstanceId: string('3+', 'The static member id (group.instance.id), or null.', {
          nullable: '3+',
          default: null,
        }),
        reason: string('5+', 'Reason for leaving the group, or null.', {
          nullable: '5+',
          default: null,
          ignorable: true,
        }),
      }),
      '3+',
      'The members.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('0+', 'the request'),
    members: array(
      struct({
        memberId: string('3+', 'The member id.'),
        groupInstanceId: string('3+', 'The static member id (group.instance.id), or null.', {
          nullable: '3+',
        }),
        errorCode: errorCode('3+', 'the member'),
      }),
      '3+',
      'The result for each member.',
      { ignorable: true },
    ),
  },
})
