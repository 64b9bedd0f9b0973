import { api, array, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const listGroups = api({
  key: 16,
  name: 'ListGroups',
  doc: 'Lists the groups that this broker coordinates.',
  versions: '0-5',
  flexible: '3+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    4: 'Adds group states (KIP-518).',
    5: 'Adds group types (KIP-848).',
  },
  errors: ['COORDINATOR_LOAD_IN_PROGRESS', 'COORDINATOR_NOT_AVAILABLE', 'GROUP_AUTHORIZATION_FAILED'],
  request: {
    statesFilter: array(string(), '4+', 'The requested states, or an empty list for all states.'),
    typesFilter: array(
      string(),
      '5+',
      'The requested group types (classic, consumer, share, streams), or an empty list for all types.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('0+', 'the request'),
    groups: array(
      struct({
        groupId: string('0+', 'The group id.'),
        protocolType: string('0+', 'The protocol type, for example consumer or connect.'),
        groupState: string('4+', 'State of the group.', { ignorable: true }),
        groupType: string('5+', 'Type of the group.', { ignorable: true }),
      }),
      '0+',
      'The groups.',
    ),
  },
})
