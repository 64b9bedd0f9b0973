/** Builds the request to a token endpoint, as Kafka's Java client and Strimzi's library do. */
import { createAssertion, readCredential } from './create-assertion.ts'
import type { AssertionSettings, OauthClientSettings } from './token-source.ts'

const JWT_BEARER_GRANT = 'urn:ietf:params:oauth:grant-type:jwt-bearer'
const JWT_BEARER_ASSERTION = 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer'

/** The form, and the user and password for Basic authentication. */
export interface TokenRequest {
  readonly form: URLSearchParams
  readonly login: readonly [string, string] | null
}

/** @throws TokenError if a file or key is unusable. */
export async function createTokenRequest(
  source: OauthClientSettings | AssertionSettings,
  nowMs: number,
): Promise<TokenRequest> {
  const { scope, audience = '', grantType = 'client_credentials' } = source
  const grant =
    'clientId' in source ? await createClientGrant(source) : await createAssertionGrant(source, nowMs)
  const fields = Object.entries({ grant_type: grantType, ...grant, scope, audience })
  return {
    form: new URLSearchParams(fields.filter(([, value]) => value !== '')),
    login: 'clientId' in source ? toLogin(source) : null,
  }
}

async function createClientGrant({
  clientId,
  user,
  refreshToken,
}: OauthClientSettings): Promise<Record<string, string>> {
  if (refreshToken !== undefined)
    return {
      grant_type: 'refresh_token',
      refresh_token: await readCredential(refreshToken),
      client_id: clientId,
    }
  return user === undefined ? {} : { grant_type: 'password', ...user }
}

async function createAssertionGrant(
  source: AssertionSettings,
  nowMs: number,
): Promise<Record<string, string>> {
  const assertion = await createAssertion(source, nowMs)
  if (source.asClient === undefined) return { grant_type: JWT_BEARER_GRANT, assertion }
  const { clientId, assertionType } = source.asClient
  return {
    client_id: clientId,
    client_assertion_type: assertionType || JWT_BEARER_ASSERTION,
    client_assertion: assertion,
  }
}

/** A public client has no secret. It names itself in the form of a refresh, and in the header otherwise. */
function toLogin({
  clientId,
  clientSecret,
  isSecretEncoded,
  refreshToken,
}: OauthClientSettings): TokenRequest['login'] {
  if (clientSecret === '' && refreshToken !== undefined) return null
  if (isSecretEncoded === undefined) return [encodeURIComponent(clientId), encodeURIComponent(clientSecret)]
  const encode = (text: string) =>
    isSecretEncoded ? String(new URLSearchParams({ '': text })).slice(1) : text
  return [encode(clientId), encode(clientSecret)]
}
