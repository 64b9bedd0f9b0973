/** Lists users with SCRAM credentials, and sets and removes their passwords. */

import {
  type AlterUserScramCredentialsRequestInput,
  alterUserScramCredentials,
} from '../../protocol/generated/alter-user-scram-credentials.ts'
import { describeUserScramCredentials } from '../../protocol/generated/describe-user-scram-credentials.ts'
import { KafkaError } from '../../protocol/index.ts'
import { SCRAM_MECHANISMS, type ScramName, saltPassword, scramNameById } from '../../security/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import type { ScramUser } from './admin.ts'

/** Returns the users that have SCRAM credentials. Rejects with UNSUPPORTED_VERSION before Kafka 2.7. */
export function listScramUsers(core: ClientCore, scope: CallScope): Promise<ScramUser[]> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      // An empty list and null both mean all users. Send an empty list: if `users` is null and authorization fails,
      // Apache Kafka 4.3 sends no response.
      const response = await core.request(describeUserScramCredentials, () => ({ users: [] }), {
        broker: 'controller',
        scope,
      })
      throwIfError(response.errorCode, response.errorMessage, 'Describe')
      return response.results.map(({ user, credentialInfos }) => ({
        name: user,
        // The brokers of Apache Kafka each have their own order.
        mechanisms: credentialInfos.flatMap(({ mechanism }) => scramNameById(mechanism) ?? []).sort(),
      }))
    },
    onFailure: () => core.invalidateMetadata(),
  })
}

/** Sets a user's password for one SCRAM mechanism. The broker receives a salted hash, never the password. */
export async function setScramPassword(
  core: ClientCore,
  credential: { readonly user: string; readonly mechanism: ScramName; readonly password: string },
  scope: CallScope,
): Promise<void> {
  const { user, mechanism, password } = credential
  // A new password must not be weaker than the old one. An unknown user has no credentials.
  const { results } = await withRetries(core.runtime, scope, {
    attempt: () =>
      core.request(describeUserScramCredentials, () => ({ users: [{ name: user }] }), {
        broker: 'controller',
        scope,
      }),
    onFailure: () => core.invalidateMetadata(),
  })
  const old = results[0]?.credentialInfos.find((info) => scramNameById(info.mechanism) === mechanism)
  const saltedCredential = await saltPassword(mechanism, password, { iterations: old?.iterations })
  await alterCredentials(core, scope, {
    deletions: [],
    upsertions: [{ name: user, mechanism: SCRAM_MECHANISMS[mechanism].id, ...saltedCredential }],
  })
}

/**
 * Removes a user's password for one SCRAM mechanism (AlterUserScramCredentials). On failure, rejects with KafkaError.
 */
export function deleteScramCredential(
  core: ClientCore,
  { user, mechanism }: { readonly user: string; readonly mechanism: ScramName },
  scope: CallScope,
): Promise<void> {
  return alterCredentials(core, scope, {
    deletions: [{ name: user, mechanism: SCRAM_MECHANISMS[mechanism].id }],
    upsertions: [],
  })
}

function alterCredentials(
  core: ClientCore,
  scope: CallScope,
  request: AlterUserScramCredentialsRequestInput,
): Promise<void> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const { results } = await core.request(alterUserScramCredentials, () => request, {
        broker: 'controller',
        scope,
      })
      const [result] = results
      if (result === undefined)
        throw new KafkaError('UNKNOWN_SERVER_ERROR', "The broker's response has no result for this user")
      throwIfError(result.errorCode, result.errorMessage, 'Alter')
    },
    onFailure: () => core.invalidateMetadata(),
  })
}
