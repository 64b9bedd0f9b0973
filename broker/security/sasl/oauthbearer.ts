/**
 * The SASL mechanism OAUTHBEARER (RFC 7628). The client sends a JSON Web Token. The broker verifies the token's
 * signature with the public keys of the identity provider. If no keys are configured, the broker accepts unsigned
 * tokens. Use that mode only for development.
 */
import type { JSONWebKeySet, JWTPayload, JWTVerifyGetKey } from 'jose'
import { describeError, SECOND_MS } from '../../base/index.ts'
import {
  authenticationError,
  EMPTY_REPLY,
  type SaslExchange,
  type SaslMechanism,
  type SaslStep,
} from './mechanism.ts'

/** Separates the fields of a message. */
const SEPARATOR = '\u0001'

const TOKEN_FIELD_PREFIX = 'auth=Bearer '

/**
 * The source of the public keys: the URL of a JWKS endpoint, or the content of a JWKS file. If null, the broker accepts
 * unsigned tokens.
 */
export type TokenKeys = { readonly url: string } | { readonly jwks: JSONWebKeySet } | null

/** The settings for token validation. */
export interface TokenSettings {
  readonly keys: TokenKeys
  /** The accepted audiences. If the list is empty, the audience is not checked. */
  readonly audiences: readonly string[]
  /** The expected issuer. If null, the issuer is not checked. */
  readonly issuer: string | null
  /** The name of the claim that contains the user name. */
  readonly subjectClaim: string
  /** Maximum clock skew between the broker and the identity provider. */
  readonly clockSkewSeconds: number
}

/** Creates the OAUTHBEARER mechanism. */
export function oauthBearerMechanism(settings: TokenSettings): SaslMechanism {
  const verify = createVerifier(settings)
  return () => new OAuthBearerExchange(async (token) => identityFromClaims(await verify(token), settings))
}

class OAuthBearerExchange implements SaslExchange {
  readonly #verifyToken: (token: string) => Promise<NonNullable<SaslStep['identity']>>
  /** The reason why the token was rejected. */
  #failureReason: string | null = null

  constructor(verifyToken: (token: string) => Promise<NonNullable<SaslStep['identity']>>) {
    this.#verifyToken = verifyToken
  }

  /**
   * If the token is invalid, the broker first replies with a JSON error. The client acknowledges the error with a
   * one-byte message, and then the authentication fails.
   */
  async next(message: Buffer): Promise<SaslStep> {
    if (this.#failureReason !== null) throw authenticationError(this.#failureReason)
    const [, ...fields] = message.toString('utf8').split(SEPARATOR)
    const token = fields
      .find((field) => field.startsWith(TOKEN_FIELD_PREFIX))
      ?.slice(TOKEN_FIELD_PREFIX.length)
    if (token === undefined) throw authenticationError('Invalid OAUTHBEARER client first message')
    try {
      return { reply: EMPTY_REPLY, identity: await this.#verifyToken(token) }
    } catch (error) {
      const { errors } = await loadJose()
      const isInvalidToken =
        error instanceof InvalidClaimError || error instanceof errors.JOSEError || error instanceof TypeError
      if (!isInvalidToken && !(error instanceof JwksLoadError)) throw error
      this.#failureReason = isInvalidToken
        ? `The OAuth token is invalid: ${error.message}`
        : describeError(error)
      return { reply: Buffer.from('{"status":"invalid_token"}'), identity: null }
    }
  }
}

/** Loads jose on first use, so that nodes without OAUTHBEARER avoid the cost of importing it. */
const loadJose = () => import('jose')

/** Thrown if a required claim of the token is missing. */
class InvalidClaimError extends Error {}

/** Thrown if the identity provider's JWKS cannot be fetched or is invalid. */
class JwksLoadError extends Error {}

function createVerifier({
  keys,
  audiences,
  issuer,
  clockSkewSeconds,
}: TokenSettings): (token: string) => Promise<JWTPayload> {
  const options = {
    clockTolerance: clockSkewSeconds,
    requiredClaims: ['exp'],
    ...(audiences.length === 0 ? {} : { audience: [...audiences] }),
    ...(issuer === null ? {} : { issuer }),
  }
  if (keys === null) return async (token) => (await loadJose()).UnsecuredJWT.decode(token, options).payload
  const findKey = createKeyResolver(keys)
  return async (token) => (await (await loadJose()).jwtVerify(token, findKey, options)).payload
}

/**
 * Returns a key resolver. It rejects with JwksLoadError if the JWKS cannot be loaded, and with a JOSEError if no key or
 * more than one key matches the token.
 */
function createKeyResolver(keys: NonNullable<TokenKeys>): JWTVerifyGetKey {
  let keySet: JWTVerifyGetKey | null = null
  return async (header, token) => {
    const { createLocalJWKSet, createRemoteJWKSet, errors } = await loadJose()
    try {
      keySet ??= 'url' in keys ? createRemoteJWKSet(new URL(keys.url)) : createLocalJWKSet(keys.jwks)
      return await keySet(header, token)
    } catch (cause) {
      const tokenErrors = [errors.JWKSNoMatchingKey, errors.JWKSMultipleMatchingKeys, errors.JOSENotSupported]
      if (tokenErrors.some((type) => cause instanceof type)) throw cause
      throw new JwksLoadError(
        `The broker cannot load the keys from sasl.oauthbearer.jwks.endpoint.url: ${describeError(cause)}`,
        { cause },
      )
    }
  }
}

/** Returns the identity in the claims of a token. @throws InvalidClaimError if a claim is missing. */
function identityFromClaims(payload: JWTPayload, { subjectClaim }: TokenSettings) {
  const username = payload[subjectClaim]
  if (typeof username !== 'string' || username === '') {
    throw new InvalidClaimError(`the user name claim (${subjectClaim}) is missing`)
  }
  if (payload.exp === undefined) throw new InvalidClaimError('the claim exp is missing')
  // `exp` can be fractional or huge, but the session lifetime in the SaslAuthenticate response is an integer.
  const expiresAtMs = Math.min(Math.floor(payload.exp * SECOND_MS), Number.MAX_SAFE_INTEGER)
  return { username, expiresAtMs, isDelegationToken: false }
}
