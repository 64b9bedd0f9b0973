/**
 * The SASL mechanism OAUTHBEARER (RFC 7628). The client sends a JSON Web Token. The broker checks its signature
 * with the public keys of the identity provider. Without keys, it accepts unsecured tokens, for development.
 */
import type { JSONWebKeySet, JWTPayload, JWTVerifyGetKey } from 'jose'
import { SECOND_MS } from '../../base/units.ts'
import {
  authenticationFailed,
  NO_REPLY,
  type SaslExchange,
  type SaslMechanism,
  type SaslStep,
} from './mechanism.ts'

/** Maximum clock skew between the broker and the identity provider, in seconds. */
const CLOCK_SKEW_SECONDS = 30

/** Separates the fields of a message. */
const SEPARATOR = '\u0001'

const TOKEN_FIELD = 'auth=Bearer '

/** The public keys: the URL of a JWKS endpoint, or the content of a JWKS file. Null accepts unsecured tokens. */
export type TokenKeys = { readonly url: string } | { readonly jwks: JSONWebKeySet } | null

/** How the broker checks tokens. */
export interface TokenSettings {
  readonly keys: TokenKeys
  /** The accepted audiences. Empty accepts every audience. */
  readonly audiences: readonly string[]
  /** The expected issuer, or null. */
  readonly issuer: string | null
  /** The claim with the user name. */
  readonly subjectClaim: string
}

/** Creates the mechanism. */
export function oauthBearerMechanism(settings: TokenSettings): SaslMechanism {
  const verify = verifierOf(settings)
  return () => new OAuthBearerExchange(async (token) => identityOf(await verify(token), settings))
}

class OAuthBearerExchange implements SaslExchange {
  readonly #check: (token: string) => Promise<NonNullable<SaslStep['identity']>>
  /** The reason why the token was rejected. */
  #failure: string | null = null

  constructor(check: (token: string) => Promise<NonNullable<SaslStep['identity']>>) {
    this.#check = check
  }

  /**
   * After an invalid token, the server sends a JSON error. The client confirms it with one byte, and then the
   * authentication fails.
   */
  async next(message: Buffer): Promise<SaslStep> {
    if (this.#failure !== null) throw authenticationFailed(this.#failure)
    const [, ...fields] = message.toString('utf8').split(SEPARATOR)
    const token = fields.find((field) => field.startsWith(TOKEN_FIELD))?.slice(TOKEN_FIELD.length)
    if (token === undefined) throw authenticationFailed('Invalid OAUTHBEARER client first message')
    try {
      return { reply: NO_REPLY, identity: await this.#check(token) }
    } catch (error) {
      const { errors } = await jose()
      const isInvalid = error instanceof InvalidClaimError || error instanceof errors.JOSEError
      if (!isInvalid && !(error instanceof TypeError)) throw error
      this.#failure = `The OAuth token is invalid: ${error.message}`
      return { reply: Buffer.from('{"status":"invalid_token"}'), identity: null }
    }
  }
}

/** The library is loaded on first use, because every node imports this file. */
const jose = () => import('jose')

/** A required claim of the token is missing. */
class InvalidClaimError extends Error {}

function verifierOf({ keys, audiences, issuer }: TokenSettings): (token: string) => Promise<JWTPayload> {
  const options = {
    clockTolerance: CLOCK_SKEW_SECONDS,
    requiredClaims: ['exp'],
    ...(audiences.length === 0 ? {} : { audience: [...audiences] }),
    ...(issuer === null ? {} : { issuer }),
  }
  if (keys === null) return async (token) => (await jose()).UnsecuredJWT.decode(token, options).payload
  let findKey: JWTVerifyGetKey | null = null
  return async (token) => {
    const { createLocalJWKSet, createRemoteJWKSet, jwtVerify } = await jose()
    findKey ??= 'url' in keys ? createRemoteJWKSet(new URL(keys.url)) : createLocalJWKSet(keys.jwks)
    return (await jwtVerify(token, findKey, options)).payload
  }
}

/** @throws InvalidClaimError if a claim is missing. */
function identityOf(payload: JWTPayload, { subjectClaim }: TokenSettings) {
  const username = payload[subjectClaim]
  if (typeof username !== 'string' || username === '') {
    throw new InvalidClaimError(`the claim ${subjectClaim} with the user name is missing`)
  }
  if (payload.exp === undefined) throw new InvalidClaimError('the claim exp is missing')
  return { username, expiresAtMs: payload.exp * SECOND_MS, isToken: false }
}
