/** The access check and the error responses of the delegation token APIs. */
import { KafkaError } from '../../protocol/index.ts'
import { ANONYMOUS, type Session } from './session.ts'

const NO_TIME = -1

/**
 * Throws if the client is not authenticated, or if it has authenticated with a delegation token.
 * @throws KafkaError DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.
 */
export function checkTokenRequestsAllowed({ principal, usesDelegationToken }: Session): void {
  if (usesDelegationToken || principal.name === ANONYMOUS.name)
    throw new KafkaError('DELEGATION_TOKEN_REQUEST_NOT_ALLOWED')
}

/** Creates the error response of CreateDelegationToken. */
export function failCreateToken(error: KafkaError) {
  return {
    errorCode: error.code,
    principalType: '',
    principalName: '',
    issueTimestampMs: NO_TIME,
    expiryTimestampMs: NO_TIME,
    maxTimestampMs: NO_TIME,
    tokenId: '',
    hmac: Buffer.alloc(0),
  }
}

/** Creates the error response of RenewDelegationToken and ExpireDelegationToken. Kafka's controller leaves the time at 0. */
export function failTokenChange(error: KafkaError) {
  return {
    errorCode: error.code,
    expiryTimestampMs: error.errorName === 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED' ? NO_TIME : 0,
  }
}
