/** Gets OAuth access tokens. All connections of a thread share one token and one pending request for each source. */
import { BoundedCache } from '../base/bounded-cache.ts'
import type { Clock } from '../base/clock.ts'
import { describeError } from '../base/logger.ts'
import { NetworkError } from '../base/network.ts'
import { MIB, MINUTE_MS, SECOND_MS } from '../base/units.ts'
import { createAssertion } from './create-assertion.ts'
import { parseFields, readToken } from './read-token.ts'
import { type AccessToken, TokenError, type TokenSource } from './token-source.ts'
import { quoteLog, runProgram, type UserProgram } from './user-program.ts'

/** A token is refreshed after this fraction of its lifetime. */
const REFRESH_LIFETIME_FRACTION = 0.8
/** A token with this much time left stays in use during its refresh. */
const MIN_REMAINING_MS = 30 * SECOND_MS
const UNKNOWN_LIFETIME_MS = MINUTE_MS
/** A source that has refused is not asked again for this time. */
const REFUSAL_PAUSE_MS = 5 * SECOND_MS
const MAX_CACHED_TOKENS = 100
const MAX_OUTPUT_BYTES = MIB
/** Less than the 30 s of a call, so that its error names a command that hangs. */
const COMMAND_TIMEOUT_MS = 20 * SECOND_MS
const MIN_SERVER_ERROR_STATUS = 500

interface TokenRoute {
  readonly clock: Pick<Clock, 'nowMs'>
  /** Behind two proxies, one URL can be two servers. */
  readonly proxy: unknown
  readonly post: (
    url: string,
    form: URLSearchParams,
    login: readonly [string, string] | null,
  ) => Promise<{ readonly status: number; readonly isOk: boolean; readonly text: string }>
}

interface Entry {
  newest: AccessToken | null
  request: Promise<AccessToken> | null
  refreshAtMs: number
}

const entries = new BoundedCache<string, Entry>(MAX_CACHED_TOKENS)

/** Returns a valid token. Rejects with TokenError, or with NetworkError if the endpoint is away. */
export async function getAccessToken(source: TokenSource, route: TokenRoute): Promise<AccessToken> {
  const { clock } = route
  const key = JSON.stringify([source, 'command' in source ? null : route.proxy])
  const entry = entries.getOrCreate(key, () => ({ newest: null, request: null, refreshAtMs: 0 }))
  if (entry.request === null || clock.nowMs() >= entry.refreshAtMs) {
    entry.refreshAtMs = Number.POSITIVE_INFINITY
    entry.request = 'command' in source ? runTokenCommand(source, route) : fetchToken(source, route)
    entry.request.then(
      (token) => {
        const lifetimeMs =
          token.expiresAtMs === null ? UNKNOWN_LIFETIME_MS : token.expiresAtMs - clock.nowMs()
        entry.newest = token
        entry.refreshAtMs = clock.nowMs() + lifetimeMs * REFRESH_LIFETIME_FRACTION
      },
      (error: unknown) => {
        entry.refreshAtMs = error instanceof TokenError ? clock.nowMs() + REFUSAL_PAUSE_MS : 0
      },
    )
  }
  const { newest } = entry
  return newest?.expiresAtMs && newest.expiresAtMs - clock.nowMs() > MIN_REMAINING_MS ? newest : entry.request
}

/** Makes the next calls of this thread ask their sources, because the user may have logged in again. */
export function forgetAccessTokens(): void {
  entries.clear()
}

async function runTokenCommand(program: UserProgram, { clock }: TokenRoute): Promise<AccessToken> {
  const output = await runProgram(program, {
    maxBytes: MAX_OUTPUT_BYTES,
    timeoutMs: COMMAND_TIMEOUT_MS,
  }).catch((cause: unknown) => {
    throw new TokenError(`The token command ${describeError(cause)}`, { cause })
  })
  const token = readToken(output, clock.nowMs())
  const subject = `The token command ${program.command[0]}`
  if (token === null)
    throw new TokenError(
      `${subject} printed no token. It must print only the token, or JSON with access_token`,
    )
  if (token.expiresAtMs !== null && token.expiresAtMs <= clock.nowMs())
    throw new TokenError(
      `${subject} printed a token that has expired. Log in again, and check the clock of this machine`,
    )
  return token
}

async function fetchToken(
  source: Exclude<TokenSource, UserProgram>,
  { clock, post }: TokenRoute,
): Promise<AccessToken> {
  const { tokenUrl, scope } = source
  const nowMs = clock.nowMs()
  const form = new URLSearchParams(
    'clientId' in source
      ? { grant_type: 'client_credentials' }
      : {
          grant_type: 'urn:ietf:params:oauth:grant-type:jwt-bearer',
          assertion: await createAssertion(source, nowMs),
        },
  )
  if (scope !== '') form.set('scope', scope)
  const login =
    'clientId' in source
      ? ([encodeURIComponent(source.clientId), encodeURIComponent(source.clientSecret)] as const)
      : null
  const response = await post(tokenUrl, form, login).catch((cause: unknown) => {
    throw new NetworkError(
      'OTHER',
      `The token endpoint ${tokenUrl} is not reachable: ${describeError(cause)}. Check its URL (sasl.oauthbearer.token.endpoint.url)`,
      { cause },
    )
  })
  const fields = parseFields(response.text)
  const token = response.isOk && 'access_token' in fields ? readToken(response.text, nowMs) : null
  if (token !== null) return token

  const reason = fields['error_description'] ?? fields['error'] ?? `HTTP status ${response.status}`
  const message = `The token endpoint ${tokenUrl} returned no token: ${quoteLog(typeof reason === 'string' ? reason : JSON.stringify(reason))}`
  throw response.status >= MIN_SERVER_ERROR_STATUS
    ? new NetworkError('OTHER', message)
    : new TokenError(message)
}
