/** Creates, renews and expires delegation tokens. Source: DelegationTokenControlManager. */

import type { CreateDelegationTokenRequest } from '../../protocol/generated/create-delegation-token.ts'
import type { DelegationTokenRecord } from '../../protocol/generated/delegation-token-record.ts'
import { clampInt64, type Int64, KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { isTokenValid, tokenHmac } from '../../security/index.ts'
import type { DelegationTokenSettings } from '../config/security-settings.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { Decision } from './decision.ts'

/** The context of a delegation token request. */
export interface TokenContext {
  readonly nowMs: number
  /** The principal that sent the request, for example `User:alice`. */
  readonly requester: string
  readonly settings: DelegationTokenSettings
}

/**
 * Creates a token. If the request names no owner, the requester is the owner. @throws KafkaError
 * DELEGATION_TOKEN_AUTH_DISABLED if no secret key is configured.
 */
export function createToken(
  request: Pick<
    CreateDelegationTokenRequest,
    'ownerPrincipalType' | 'ownerPrincipalName' | 'renewers' | 'maxLifetimeMs'
  >,
  tokenId: string,
  { nowMs, requester, settings }: TokenContext,
): Decision<DelegationTokenRecord> {
  requireSecretKey(settings)
  const { ownerPrincipalType: type, ownerPrincipalName: name } = request
  const maxTimestamp = nowMs + cappedDurationMs(request.maxLifetimeMs, settings.maxLifetimeMs)
  const token: DelegationTokenRecord = {
    owner: name === null || name === '' ? requester : `${type}:${name}`,
    requester,
    renewers: request.renewers.map(({ principalType, principalName }) => `${principalType}:${principalName}`),
    issueTimestamp: nowMs,
    maxTimestamp,
    expirationTimestamp: Math.min(maxTimestamp, nowMs + settings.renewalPeriodMs),
    tokenId,
  }
  return { records: [{ type: 'DelegationTokenRecord', ...token }], response: token }
}

/**
 * Renews a token. The response is the new expiry time. @throws KafkaError if the token does not exist or has expired,
 * or if the requester is neither its owner nor a renewer.
 */
export function renewToken(
  image: ClusterImage,
  { hmac, renewPeriodMs }: { readonly hmac: Buffer; readonly renewPeriodMs: Int64 },
  context: TokenContext,
): Decision<number> {
  const token = requireOwnedToken(image, hmac, context)
  if (!isTokenValid(token, context.nowMs)) throw new KafkaError('DELEGATION_TOKEN_EXPIRED')
  return changeExpiry(
    token,
    context.nowMs + cappedDurationMs(renewPeriodMs, context.settings.renewalPeriodMs),
  )
}

/**
 * Changes when a token expires. The response is the new expiry time. A negative `expiryTimePeriodMs` removes the token
 * immediately. @throws KafkaError if the token does not exist or has expired, or if the requester is neither its owner
 * nor a renewer.
 */
export function expireToken(
  image: ClusterImage,
  { hmac, expiryTimePeriodMs }: { readonly hmac: Buffer; readonly expiryTimePeriodMs: Int64 },
  context: TokenContext,
): Decision<number> {
  const token = requireOwnedToken(image, hmac, context)
  const { nowMs } = context
  if (expiryTimePeriodMs < 0) {
    return { records: [{ type: 'RemoveDelegationTokenRecord', tokenId: token.tokenId }], response: nowMs }
  }
  if (!isTokenValid(token, nowMs)) throw new KafkaError('DELEGATION_TOKEN_EXPIRED')
  return changeExpiry(token, nowMs + clampInt64(expiryTimePeriodMs))
}

/** Returns records that remove all expired tokens. */
export function expiredTokenRecords({ security }: ClusterImage, nowMs: number): MetadataRecord[] {
  return [...security.tokens.values()]
    .filter((token) => !isTokenValid(token, nowMs))
    .map(({ tokenId }) => ({ type: 'RemoveDelegationTokenRecord', tokenId }))
}

function changeExpiry(token: DelegationTokenRecord, requestedExpiryMs: number): Decision<number> {
  const expirationTimestamp = Math.min(token.maxTimestamp, requestedExpiryMs)
  return {
    records: [{ type: 'DelegationTokenRecord', ...token, expirationTimestamp }],
    response: expirationTimestamp,
  }
}

/**
 * Returns the token with this HMAC. The requester must be its owner or one of its renewers. @throws KafkaError
 * DELEGATION_TOKEN_NOT_FOUND, DELEGATION_TOKEN_OWNER_MISMATCH, DELEGATION_TOKEN_AUTH_DISABLED.
 */
function requireOwnedToken(
  { security }: ClusterImage,
  hmac: Buffer,
  { requester, settings }: TokenContext,
): DelegationTokenRecord {
  const secretKey = requireSecretKey(settings)
  const token = [...security.tokens.values()].find(({ tokenId }) =>
    tokenHmac(tokenId, secretKey).equals(hmac),
  )
  if (token === undefined) throw new KafkaError('DELEGATION_TOKEN_NOT_FOUND')
  if (token.owner === requester || token.renewers.includes(requester)) return token
  throw new KafkaError('DELEGATION_TOKEN_OWNER_MISMATCH')
}

function requireSecretKey({ secretKey }: DelegationTokenSettings): string {
  if (secretKey === null) throw new KafkaError('DELEGATION_TOKEN_AUTH_DISABLED')
  return secretKey
}

/**
 * Returns the requested duration, but at most `limitMs`. If the requested duration is zero or negative, returns
 * `limitMs`.
 */
function cappedDurationMs(requestedMs: Int64, limitMs: number): number {
  const durationMs = clampInt64(requestedMs)
  return durationMs > 0 ? Math.min(durationMs, limitMs) : limitMs
}
