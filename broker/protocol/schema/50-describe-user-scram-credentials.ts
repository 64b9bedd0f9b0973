import { api, array, int8, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeUserScramCredentials = api({
  key: 50,
  name: 'DescribeUserScramCredentials',
  doc: 'Returns the users with SCRAM credentials.',
  versions: '0',
  flexible: '0+',
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'RESOURCE_NOT_FOUND', 'DUPLICATE_RESOURCE'],
  request: {
    users: array(
      struct({ name: string('0+', 'The user name.') }),
      '0+',
      'The requested users. Null or an empty list requests all users.',
      {
        nullable: '0+',
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    results: array(
      struct({
        user: string('0+', 'The user name.'),
        errorCode: errorCode('0+', 'the user'),
        errorMessage: errorMessage('0+'),
        credentialInfos: array(
          struct({
            mechanism: int8('0+', 'SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512.'),
            iterations: int32('0+', 'Number of iterations.'),
          }),
          '0+',
          'The credentials of the user.',
        ),
      }),
      '0+',
      'The result for each user.',
    ),
  },
})
