/** Gets the token of a SASL login with OAUTHBEARER. */
import { type Clock, HOUR_MS, SECOND_MS } from '../../base/index.ts'
import type { Network } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import {
  type AccessToken,
  type HttpEndpoint,
  requestAccessToken,
  TokenError,
  type TokenSource,
} from '../../system/index.ts'

/** The network, the proxy and the certificates for requests to the token endpoint. */
export interface TokenEndpointAccess extends Pick<HttpEndpoint, 'tls' | 'proxy'> {
  readonly network: Network
  readonly clock: Clock
}

/** Where the token of a login comes from. */
export interface OauthLogin {
  /** The source of tokens, or a token that somebody else has requested. */
  readonly client: TokenSource | { readonly token: string }
  /** Set for Google's managed Kafka. If it is empty, the source must name the account. */
  readonly googleAccount?: string
}

/**
 * Returns a valid token. @throws KafkaError SASL_AUTHENTICATION_FAILED if the source refuses, and NetworkError if its
 * server fails or is not reachable.
 */
export async function requestOauthToken(
  { client, googleAccount }: OauthLogin,
  { nowMs, route }: { readonly nowMs: number; readonly route: TokenEndpointAccess },
): Promise<string> {
  if ('token' in client) return client.token
  try {
    const result = await requestAccessToken(client, route)
    return googleAccount === undefined
      ? result.token
      : wrapForGoogle({ ...result, account: googleAccount || result.account }, nowMs)
  } catch (cause) {
    throw cause instanceof TokenError
      ? new KafkaError('SASL_AUTHENTICATION_FAILED', cause.message, { cause })
      : cause
  }
}

/** Google expects the shape of a JWT, with the access token in place of the signature. Source: GcpLoginCallbackHandler. */
function wrapForGoogle({ token, account, expiresAtMs }: AccessToken, nowMs: number): string {
  if (account === null) throw new TokenError('The token command names no account. Fill in “Google account”')
  const [iat, exp] = [nowMs, expiresAtMs ?? nowMs + HOUR_MS].map((ms) => Math.floor(ms / SECOND_MS))
  return [
    JSON.stringify({ typ: 'JWT', alg: 'GOOG_OAUTH2_TOKEN' }),
    JSON.stringify({ exp, iat, iss: 'Google', scope: 'kafka', sub: account }),
    token,
  ]
    .map((part) => Buffer.from(part).toString('base64url'))
    .join('.')
}
