import type { DelegationTokenRecord } from '../../protocol/generated/delegation-token-record.ts'
import { describeDelegationToken } from '../../protocol/generated/describe-delegation-token.ts'
import { KafkaError } from '../../protocol/index.ts'
import { parsePrincipal, tokenHmac } from '../../security/index.ts'
import { brokerHandler } from './services.ts'
import type { Session } from './session.ts'
import { checkTokenRequestsAllowed } from './token-errors.ts'

/**
 * DescribeDelegationToken (key 41), v1-v3: returns the tokens that the client owns or has requested, and those that it
 * may renew or describe.
 */
export const describeDelegationTokenHandler = brokerHandler({
  api: describeDelegationToken,
  versions: { min: 1, max: 3 },
  handle({ owners }, { services, session }) {
    checkTokenRequestsAllowed(session)
    const { tokenSecretKey: secretKey } = services
    if (secretKey === null) throw new KafkaError('DELEGATION_TOKEN_AUTH_DISABLED')
    const requestedOwners = owners?.map(
      ({ principalType, principalName }) => `${principalType}:${principalName}`,
    )
    const tokens = [...services.image.security.tokens.values()].filter(
      (token) =>
        (requestedOwners === undefined ||
          principalsOf(token).some((principal) => requestedOwners.includes(principal))) &&
        isAuthorizedToDescribe(token, session),
    )
    return { errorCode: 0, tokens: tokens.map((token) => describeToken(token, secretKey)) }
  },
  fail: (error) => ({ errorCode: error.code, tokens: [] }),
})

/**
 * Returns true if the client is authorized to describe the token. Follows Kafka's `DelegationTokenManager.filterToken`.
 */
function isAuthorizedToDescribe(token: DelegationTokenRecord, session: Session): boolean {
  const { type, name } = session.principal
  return (
    principalsOf(token).includes(`${type}:${name}`) ||
    session.authorize('DESCRIBE', 'DELEGATION_TOKEN', token.tokenId) ||
    session.authorize('DESCRIBE_TOKENS', 'USER', token.owner)
  )
}

function principalsOf({ owner, requester, renewers }: DelegationTokenRecord): string[] {
  return [owner, requester, ...renewers]
}

function describeToken(token: DelegationTokenRecord, secretKey: string) {
  const requester = parsePrincipal(token.requester)
  return {
    ...parsePrincipal(token.owner),
    tokenRequesterPrincipalType: requester.principalType,
    tokenRequesterPrincipalName: requester.principalName,
    issueTimestamp: token.issueTimestamp,
    expiryTimestamp: token.expirationTimestamp,
    maxTimestamp: token.maxTimestamp,
    tokenId: token.tokenId,
    hmac: tokenHmac(token.tokenId, secretKey),
    renewers: token.renewers.map(parsePrincipal),
  }
}
