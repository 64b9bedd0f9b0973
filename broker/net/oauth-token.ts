/**
 * Requests an OAuth access token by using the client credentials grant (RFC 6749, section 4.4), as described in
 * KIP-768.
 */

import { BoundedCache } from '../base/bounded-cache.ts'
import type { Clock } from '../base/clock.ts'
import { describeError } from '../base/logger.ts'
import { type Network, NetworkError } from '../base/network.ts'
import { SECOND_MS } from '../base/units.ts'
import { basicAuthorization, HttpClient, type HttpEndpoint, type HttpResponse } from '../http/http-client.ts'
import { KafkaError } from '../wire/kafka-error.ts'

const REQUEST_TIMEOUT_MS = 10 * SECOND_MS

/** A token is refreshed after this fraction of its lifetime. */
const REFRESH_LIFETIME_FRACTION = 0.8

/** HTTP 5xx responses are retriable. */
const MIN_SERVER_ERROR_STATUS = 500

/** Maximum number of cached tokens. The oldest token is removed first. */
const MAX_CACHED_TOKENS = 100

/** The settings of an OAuth client: its token endpoint, credentials and scope. */
export interface OauthClientSettings {
  /** `sasl.oauthbearer.token.endpoint.url` in Kafka. */
  readonly tokenUrl: string
  readonly clientId: string
  readonly clientSecret: string
  /** Space-separated scopes; empty for the default scope. */
  readonly scope: string
}

/** The network, the proxy and the certificates for requests to the token endpoint. */
export interface TokenEndpointAccess extends Pick<HttpEndpoint, 'tls' | 'proxy'> {
  readonly network: Network
  readonly clock: Clock
}

interface CachedToken {
  readonly token: string
  readonly refreshAtMs: number
}

/** Token cache, shared by all connections of a thread. */
const tokenCache = new BoundedCache<string, CachedToken>(MAX_CACHED_TOKENS)

/**
 * Returns a valid token. @throws KafkaError SASL_AUTHENTICATION_FAILED if the server rejects the client, and NetworkError
 * if the server fails or is not reachable.
 */
export async function requestOauthToken(
  client: OauthClientSettings,
  { nowMs, route }: { readonly nowMs: number; readonly route: TokenEndpointAccess },
): Promise<string> {
  const cacheKey = JSON.stringify([client, route.proxy])
  const cachedToken = tokenCache.get(cacheKey)
  if (cachedToken !== undefined && nowMs < cachedToken.refreshAtMs) return cachedToken.token
  const { token, lifetimeSeconds } = await fetchToken(client, route)
  tokenCache.set(cacheKey, {
    token,
    refreshAtMs: nowMs + lifetimeSeconds * SECOND_MS * REFRESH_LIFETIME_FRACTION,
  })
  return token
}

async function fetchToken(
  client: OauthClientSettings,
  { tls, proxy, ...runtime }: TokenEndpointAccess,
): Promise<{ token: string; lifetimeSeconds: number }> {
  const { tokenUrl, clientId, clientSecret, scope } = client
  const authorization = basicAuthorization(encodeURIComponent(clientId), encodeURIComponent(clientSecret))
  let response: HttpResponse
  try {
    response = await new HttpClient(runtime, { tls, proxy, url: tokenUrl, authorization }).send({
      method: 'POST',
      headers: {
        accept: 'application/json',
        connection: 'close',
        'content-type': 'application/x-www-form-urlencoded',
      },
      body: String(
        new URLSearchParams({ grant_type: 'client_credentials', ...(scope === '' ? {} : { scope }) }),
      ),
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    })
  } catch (error) {
    const message = `The token endpoint ${tokenUrl} is not reachable: ${describeError(error)}. Check its URL (sasl.oauthbearer.token.endpoint.url)`
    throw new NetworkError('OTHER', message, { cause: error })
  }
  const responseBody = parseJsonObject(response.text)
  const token = responseBody['access_token']
  if (response.isOk && typeof token === 'string') {
    return { token, lifetimeSeconds: Number(responseBody['expires_in'] ?? 0) || 0 }
  }
  const reason =
    responseBody['error_description'] ?? responseBody['error'] ?? `HTTP status ${response.status}`
  const message = `The token endpoint ${tokenUrl} returned no token: ${typeof reason === 'string' ? reason : JSON.stringify(reason)}`
  if (response.status >= MIN_SERVER_ERROR_STATUS) throw new NetworkError('OTHER', message)
  throw new KafkaError('SASL_AUTHENTICATION_FAILED', message)
}

function parseJsonObject(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' && value !== null ? { ...value } : {}
  } catch {
    return {} // the caller reports the HTTP status
  }
}
