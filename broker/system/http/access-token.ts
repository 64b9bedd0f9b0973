/** Gets OAuth access tokens. All connections of a thread share one token and one pending request for each source. */
import { BoundedCache, type Clock, describeError, MIB, MINUTE_MS, SECOND_MS } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'
import { resumeLogins } from './cancelled-logins.ts'
import { readCredential } from './create-assertion.ts'
import { parseFields, readToken } from './read-token.ts'
import { createTokenRequest, type TokenRequest } from './token-request.ts'
import {
  type AccessToken,
  type AssertionSettings,
  type Credential,
  type OauthClientSettings,
  TokenError,
  type TokenSource,
} from './token-source.ts'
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
    endpoint: OauthClientSettings | AssertionSettings,
    request: TokenRequest,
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
    entry.request = requestToken(source, route)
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

/** Makes the next calls of this thread ask their sources, also a cancelled one, because the user wants to log in again. */
export function forgetAccessTokens(): void {
  resumeLogins()
  entries.clear()
}

function requestToken(source: TokenSource, route: TokenRoute): Promise<AccessToken> {
  if ('command' in source) return runTokenCommand(source, route)
  return 'storedToken' in source ? readStoredToken(source.storedToken, route) : fetchToken(source, route)
}

async function readStoredToken(credential: Credential, { clock }: TokenRoute): Promise<AccessToken> {
  const token = readToken(await readCredential(credential), clock.nowMs())
  const subject = credential.file || 'The connection'
  if (token === null) throw new TokenError(`${subject} contains no access token`)
  if (token.expiresAtMs !== null && token.expiresAtMs <= clock.nowMs())
    throw new TokenError(`${subject} contains a token that has expired. Get a new one`)
  return token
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
  source: OauthClientSettings | AssertionSettings,
  { clock, post }: Omit<TokenRoute, 'proxy'>,
): Promise<AccessToken> {
  const { tokenUrl } = source
  const nowMs = clock.nowMs()
  const response = await post(source, await createTokenRequest(source, nowMs)).catch((cause: unknown) => {
    throw new NetworkError(
      'OTHER',
      `The token endpoint ${tokenUrl} is not reachable: ${describeError(cause)}. Check its URL (sasl.oauthbearer.token.endpoint.url)`,
      { cause },
    )
  })
  const fields = parseFields(response.text)
  const token = response.isOk && 'access_token' in fields ? readToken(response.text, nowMs) : null
  if (token !== null) return token
  if (response.status < MIN_SERVER_ERROR_STATUS && 'clientId' in source && source.triesDefaultEncoding) {
    const { isSecretEncoded: _, triesDefaultEncoding: __, ...encodedSource } = source
    return fetchToken(encodedSource, { clock, post })
  }

  const reason = fields['error_description'] ?? fields['error'] ?? `HTTP status ${response.status}`
  const message = `The token endpoint ${tokenUrl} returned no token: ${quoteLog(typeof reason === 'string' ? reason : JSON.stringify(reason))}`
  throw response.status >= MIN_SERVER_ERROR_STATUS
    ? new NetworkError('OTHER', message)
    : new TokenError(message)
}
