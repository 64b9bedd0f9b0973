/** Creates, renews and expires delegation tokens. Source: DelegationTokenControlManager. */
import { clampInt64, type Int64 } from '../base/int64.ts'
import type { DelegationTokenSettings } from '../config/security-settings.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { isTokenValid, tokenHmac } from '../security/delegation-tokens.ts'
import type { CreateDelegationTokenRequest } from '../wire/generated/create-delegation-token.ts'
import type { DelegationTokenRecord } from '../wire/generated/delegation-token-record.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { Decision } from './decision.ts'

/** The context of a delegation token request. */
export interface TokenContext {
  readonly nowMs: number
  /** The principal that sent the request, for example `User:alice`. */
  readonly requester: string
  readonly settings: DelegationTokenSettings
}

/** @throws KafkaError DELEGATION_TOKEN_AUTH_DISABLED. */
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
    expirationTimestamp: Math.min(maxTimestamp, nowMs + settings.renewalMs),
    tokenId,
  }
  return { records: [{ type: 'DelegationTokenRecord', ...token }], response: token }
}

/** Returns the new expiry time. @throws KafkaError. */
export function renewToken(
  image: ClusterImage,
  { hmac, renewPeriodMs }: { readonly hmac: Buffer; readonly renewPeriodMs: Int64 },
  context: TokenContext,
): Decision<number> {
  const token = findToken(image, hmac, context)
  if (!isTokenValid(token, context.nowMs)) throw new KafkaError('DELEGATION_TOKEN_EXPIRED')
  return changeExpiry(token, context.nowMs + cappedDurationMs(renewPeriodMs, context.settings.renewalMs))
}

/** Returns the new expiry time. A negative period removes the token. @throws KafkaError. */
export function expireToken(
  image: ClusterImage,
  { hmac, expiryTimePeriodMs }: { readonly hmac: Buffer; readonly expiryTimePeriodMs: Int64 },
  context: TokenContext,
): Decision<number> {
  const token = findToken(image, hmac, context)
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

function changeExpiry(token: DelegationTokenRecord, wantedMs: number): Decision<number> {
  const expirationTimestamp = Math.min(token.maxTimestamp, wantedMs)
  return {
    records: [{ type: 'DelegationTokenRecord', ...token, expirationTimestamp }],
    response: expirationTimestamp,
  }
}

/** @throws KafkaError DELEGATION_TOKEN_NOT_FOUND, DELEGATION_TOKEN_OWNER_MISMATCH, DELEGATION_TOKEN_AUTH_DISABLED. */
function findToken(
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

/** Caps a requested duration at the configured one. Zero or a negative value selects the configured duration. */
function cappedDurationMs(requestedMs: Int64, limitMs: number): number {
  const requested = clampInt64(requestedMs)
  return requested > 0 ? Math.min(requested, limitMs) : limitMs
}
