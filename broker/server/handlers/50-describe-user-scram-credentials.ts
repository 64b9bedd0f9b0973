import { describeUserScramCredentials } from '../../protocol/generated/describe-user-scram-credentials.ts'
import type { UserScramCredentialRecord } from '../../protocol/generated/user-scram-credential-record.ts'
import { errorCode } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'

/**
 * DescribeUserScramCredentials (key 50), v0: returns the SCRAM mechanisms and iteration counts of each user. If the
 * request lists no users, the broker returns all users with credentials.
 */
export const describeUserScramCredentialsHandler = brokerHandler({
  api: describeUserScramCredentials,
  versions: { min: 0, max: 0 },
  handle({ users }, { services, session }) {
    session.requireCluster('DESCRIBE')
    const credentialsByUser = groupCredentialsByUser(services.image.security.credentials)
    const userNames =
      users === null || users.length === 0 ? [...credentialsByUser.keys()] : users.map(({ name }) => name)
    return {
      errorCode: 0,
      errorMessage: null,
      results: Array.from(new Set(userNames), (user) => {
        if (userNames.indexOf(user) !== userNames.lastIndexOf(user)) {
          return errorResult(user, 'DUPLICATE_RESOURCE', `User ${user} appears more than once in the request`)
        }
        const credentialInfos = credentialsByUser.get(user)
        if (credentialInfos === undefined) {
          return errorResult(user, 'RESOURCE_NOT_FOUND', `User ${user} has no SCRAM credentials`)
        }
        return { user, errorCode: 0, errorMessage: null, credentialInfos }
      }),
    }
  },
  fail: ({ code, message }, { users }) => {
    const failure = { errorCode: code, errorMessage: message }
    // As in Kafka, an error response has one result per requested user, with an empty user name.
    return { ...failure, results: (users ?? []).map(() => ({ ...failure, user: '', credentialInfos: [] })) }
  },
})

function groupCredentialsByUser(credentials: Iterable<UserScramCredentialRecord>) {
  const credentialsByUser = new Map<string, { mechanism: number; iterations: number }[]>()
  for (const { name, mechanism, iterations } of credentials) {
    credentialsByUser.getOrInsert(name, []).push({ mechanism, iterations })
  }
  return credentialsByUser
}

function errorResult(user: string, error: 'DUPLICATE_RESOURCE' | 'RESOURCE_NOT_FOUND', errorMessage: string) {
  return { user, errorCode: errorCode(error), errorMessage, credentialInfos: [] }
}
