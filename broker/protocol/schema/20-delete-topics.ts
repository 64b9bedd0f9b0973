import { api, array, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const deleteTopics = api({
  key: 20,
  name: 'DeleteTopics',
  doc: 'Deletes topics by name or id.',
  versions: '1-6',
  hasRemovedVersions: true,
  flexible: '4+',
  notes: {
    1: 'Adds the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds the error TOPIC_DELETION_DISABLED.',
    5: 'Adds error messages (KIP-599).',
    6: 'Adds topic ids (KIP-516).',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'UNKNOWN_TOPIC_ID',
    'TOPIC_AUTHORIZATION_FAILED',
    'TOPIC_DELETION_DISABLED',
    'INVALID_REQUEST',
    'NOT_CONTROLLER',
    'REQUEST_TIMED_OUT',
    'THROTTLING_QUOTA_EXCEEDED',
  ],
  request: {
    topics: array(
      struct({
        name: string('6+', 'The topic name, or null to delete the topic by id.', {
          nullable: '6+',
          default: null,
        }),
        topicId: uuid('6+', 'The topic id, or the zero UUID to delete the topic by name.', {
          default: 'AAAAAAAAAAAAAAAAAAAAAA',
        }),
      }),
      '6+',
      'The topics to delete.',
    ),
    topicNames: array(string(), '0-5', 'Names of the topics to delete.', { ignorable: true }),
    timeoutMs: int32('0+', 'Maximum time to wait for the deletion, in ms.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    responses: array(
      struct({
        name: string('0+', 'The topic name, or null if the requested id is unknown.', { nullable: '6+' }),
        topicId: uuid('6+', 'The topic id.', { ignorable: true }),
        errorCode: errorCode('0+', 'the topic'),
        errorMessage: errorMessage('5+'),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
