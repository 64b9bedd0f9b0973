/** Endpoints differ in whether they decode Basic credentials. What Loupe 0.2.0 has stored must still log in. */
import { expect, it } from 'vitest'
import type { ClientAccess } from '#broker/client'
import { PropertyReader } from '#broker/client/properties/property-reader'
import { readClientAccess } from '#broker/client/properties/security-properties'
import { forgetAccessTokens, getAccessToken } from '#broker/system/http/access-token'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { buildClientAccess } from '../../electron/services/connections/client-access.ts'
import { toClientProperties } from '../../electron/services/mirror/client-properties.ts'

const TOKEN_URL = 'https://login.example.org'
const read = (properties: Readonly<Record<string, string>>) =>
  readClientAccess(new PropertyReader(new Map(Object.entries(properties))), undefined)

/** Returns the secrets that an endpoint receives, which accepts only one text. */
async function listSentSecrets(access: ClientAccess | null, acceptedSecret: string) {
  if (access?.sasl?.mechanism !== 'OAUTHBEARER' || 'token' in access.sasl.client)
    throw new TypeError('the login is OAuth')
  const secrets: unknown[] = []
  forgetAccessTokens()
  await getAccessToken(access.sasl.client, {
    clock: { nowMs: () => 0 },
    proxy: null,
    post: async (_, { login }) => {
      secrets.push(login?.[1])
      const isOk = login?.[1] === acceptedSecret
      return { isOk, status: isOk ? 200 : 401, text: isOk ? '{"access_token":"t"}' : '' }
    },
  }).catch((error: unknown) => secrets.push(String(error).includes('401') ? 'refused' : error))
  return secrets
}

it.each([
  ['a+b~', undefined, 'a%2Bb~', ['a+b~', 'a%2Bb~']],
  ['a+b~', undefined, 'a+b~', ['a+b~']],
  ['a+b~', undefined, 'other', ['a+b~', 'a%2Bb~', 'refused']],
  ['ab~', undefined, 'other', ['ab~', 'refused']],
  ['a+b~', 'false', 'a%2Bb~', ['a+b~', 'refused']],
  ['a+b~', 'true', 'a%2Bb%7E', ['a%2Bb%7E']],
])(
  'a mirror sends %s with urlencode=%s to an endpoint that wants %s',
  async (secret, flag, accepted, sent) => {
    const access = read({
      'security.protocol': 'SASL_PLAINTEXT',
      'sasl.mechanism': 'OAUTHBEARER',
      'sasl.oauthbearer.token.endpoint.url': TOKEN_URL,
      'sasl.jaas.config': `M required clientId="app" clientSecret="${secret}";`,
      ...(flag && { 'sasl.oauthbearer.header.urlencode': flag }),
    })
    expect(await listSentSecrets(access, accepted)).toEqual(sent)
  },
)

it.each([
  ['a8Q~b', undefined, 'a8Q~b'],
  ['a+b', undefined, 'a%2Bb'],
  ['a8Q~b', true, 'a8Q%7Eb'],
  ['a+b', false, 'a+b'],
])(
  'a connection and its mirror send %s with isSecretEncoded=%s as %s',
  async (password, isSecretEncoded, sent) => {
    const access = buildClientAccess(
      {
        ...NO_CONNECTION_SECURITY,
        protocol: 'SASL_PLAINTEXT',
        mechanism: 'OAUTHBEARER',
        tokenUrl: TOKEN_URL,
        username: 'app',
        isSecretEncoded,
      },
      { password },
    )
    const { properties } = toClientProperties({ bootstrapServers: ['a:1'], schemaRegistry: null, access })
    expect(await listSentSecrets(access, sent)).toEqual([sent])
    expect(await listSentSecrets(read(properties), sent)).toEqual([sent])
  },
)
