import { alterUserScramCredentials } from '../../protocol/generated/alter-user-scram-credentials.ts'
import { KafkaError } from '../../protocol/index.ts'
import { createForwardingHandler } from './forward.ts'
import { failAlterScramCredentials } from './security-failures.ts'

/** AlterUserScramCredentials (key 51), v0. The broker forwards the request to the controller. */
export const alterUserScramCredentialsHandler = createForwardingHandler({
  api: alterUserScramCredentials,
  versions: { min: 0, max: 0 },
  authorize(session) {
    if (session.usesDelegationToken) {
      throw new KafkaError(
        'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED',
        'A client that uses a delegation token cannot change credentials',
      )
    }
    session.requireCluster('ALTER')
  },
  fail: failAlterScramCredentials,
})
