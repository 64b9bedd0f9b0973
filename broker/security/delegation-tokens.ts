/**
 * Delegation tokens (KIP-48): a client with a token can authenticate as the owner of the token. The HMAC of a token is
 * calculated from its id and the cluster's secret key, so the metadata log does not need to store the HMAC.
 */
import { createHmac } from 'node:crypto'
import type { DelegationTokenRecord } from '../protocol/generated/delegation-token-record.ts'
import { createScramCredential, type ScramName, type StoredScramUser } from './sasl/scram.ts'

/** Returns the HMAC of a token. The client uses the Base64-encoded HMAC as its password. */
export function tokenHmac(tokenId: string, secretKey: string): Buffer {
  return createHmac('sha512', secretKey).update(tokenId).digest()
}

/** Splits a principal such as `User:alice`. */
export function parsePrincipal(text: string): {
  readonly principalType: string
  readonly principalName: string
} {
  const colonIndex = text.indexOf(':')
  return { principalType: text.slice(0, colonIndex), principalName: text.slice(colonIndex + 1) }
}

/** Returns true if the token has not expired. */
export function isTokenValid(
  { expirationTimestamp, maxTimestamp }: DelegationTokenRecord,
  nowMs: number,
): boolean {
  return nowMs <= Math.min(expirationTimestamp, maxTimestamp)
}

/** Returns the SCRAM credential and the identity for a token, or null if the token is unknown or has expired. */
export async function scramUserForToken(
  token: DelegationTokenRecord | undefined,
  {
    mechanism,
    secretKey,
    nowMs,
  }: { readonly mechanism: ScramName; readonly secretKey: string; readonly nowMs: number },
): Promise<StoredScramUser | null> {
  if (token === undefined || !isTokenValid(token, nowMs)) return null
  const password = tokenHmac(token.tokenId, secretKey).toString('base64')
  return {
    credential: await createScramCredential(mechanism, password),
    identity: {
      username: parsePrincipal(token.owner).principalName,
      expiresAtMs: Math.min(token.expirationTimestamp, token.maxTimestamp),
      isDelegationToken: true,
    },
  }
}
