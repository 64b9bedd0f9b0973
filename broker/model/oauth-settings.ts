/**
 * Reads an OAuth login from the settings of Kafka's Java client, of librdkafka and of Strimzi's library, with the rules
 * by which each of them chooses its request. The results have the names of a connection's fields.
 */

/** How a client gets its token without a program. */
export const OAUTH_GRANTS = [
  'client',
  'client-assertion',
  'jwt-bearer',
  'password',
  'refresh-token',
  'token',
] as const

/** An OAuth login without its secrets. `ConnectionSecurity` explains the fields. */
export interface OauthFields {
  tokenSource?: (typeof OAUTH_GRANTS)[number] | undefined
  tokenUrl?: string | undefined
  username?: string | undefined
  scope?: string | undefined
  audience?: string | undefined
  grantType?: string | undefined
  grantUsername?: string | undefined
  isSecretEncoded?: boolean | undefined
  tokenTrustStore?: string | undefined
  assertionFile?: string | undefined
  assertionTemplate?: string | undefined
  assertionIssuer?: string | undefined
  assertionSubject?: string | undefined
  assertionAudience?: string | undefined
  assertionType?: string | undefined
  assertionLifetimeSeconds?: number | undefined
  assertionNotBeforeSeconds?: number | undefined
  hasAssertionId?: boolean | undefined
}

/** The secrets of an OAuth login. */
export type OauthSecrets = {
  [Name in 'password' | 'grantSecret' | 'assertionPassphrase' | 'tokenTrustStorePassword']?:
    | string
    | undefined
}

/** Looks up settings. A setting that is never looked up has no effect, and the caller must report it. */
export interface OauthSources {
  readonly config: (name: string) => string | undefined
  readonly jaas: (name: string) => string | undefined
}

/** An OAuth login. */
export interface OauthSettings {
  readonly fields: OauthFields
  readonly secrets: OauthSecrets
}

/** Returns the fields for which the settings have a value. */
export function readOauthSettings(sources: OauthSources): OauthSettings {
  const isStrimzi = ['access.token.location', 'access.token', 'token.endpoint.uri', 'client.id'].some(
    (name) => sources.jaas(`oauth.${name}`) !== undefined,
  )
  const { fields, secrets } = isStrimzi ? readStrimzi(sources) : readKafka(sources)
  return { fields: omitMissing(fields), secrets: omitMissing(secrets) }
}

/** Source: DefaultJwtRetriever, KIP-1025, KIP-1139 and KIP-1258. A config wins over a JAAS option. */
function readKafka({ config, jaas }: OauthSources): OauthSettings {
  const read = (...names: string[]) =>
    names.map((name) => config(`sasl.oauthbearer.${name}`)).find((value) => value !== undefined)
  const tokenUrl = read('token.endpoint.url')
  const grant = read('jwt.retriever.class', 'grant.type') ?? ''
  if (/^file:/i.test(tokenUrl ?? ''))
    return { fields: { tokenSource: 'token', assertionFile: toPath(tokenUrl) }, secrets: {} }
  const isJwtBearer = /jwt-?bearer/i.test(grant)
  const common = {
    tokenUrl,
    scope: first(read('scope'), isJwtBearer ? undefined : jaas('scope')),
    tokenTrustStore: first(
      jaas('ssl.truststore.certificates'),
      jaas('ssl.truststore.location'),
      config('https.ca.pem'),
      config('https.ca.location'),
    ),
  }
  jaas('ssl.truststore.type') // the content shows the type
  const trustSecrets = { tokenTrustStorePassword: jaas('ssl.truststore.password') }
  const readClientId = () => first(read('client.credentials.client.id', 'client.id'), jaas('clientId'))
  const signedFile = read('assertion.file')
  if (!isJwtBearer && signedFile === undefined && read('assertion.claim.iss') === undefined) {
    const password = first(read('client.credentials.client.secret', 'client.secret'), jaas('clientSecret'))
    const isSecretEncoded = isTrue(read('header.urlencode'))
    return {
      fields: { ...common, username: readClientId(), isSecretEncoded },
      secrets: { ...trustSecrets, password },
    }
  }
  const fields: OauthFields = isJwtBearer
    ? { ...common, tokenSource: 'jwt-bearer' }
    : { ...common, tokenSource: 'client-assertion', username: readClientId() }
  if (signedFile !== undefined)
    return { fields: { ...fields, assertionFile: toPath(signedFile) }, secrets: trustSecrets }
  read('assertion.algorithm') // the key shows the algorithm
  return {
    fields: {
      ...fields,
      assertionFile: toPath(read('assertion.private.key.file')),
      assertionTemplate: toPath(read('assertion.template.file', 'assertion.jwt.template.file')),
      assertionIssuer: read('assertion.claim.iss'),
      assertionSubject: read('assertion.claim.sub'),
      assertionAudience: read('assertion.claim.aud'),
      assertionLifetimeSeconds: toNumber(read('assertion.claim.exp.seconds')),
      assertionNotBeforeSeconds: toNumber(read('assertion.claim.nbf.seconds')),
      hasAssertionId: isTrue(read('assertion.claim.jti.include')),
    },
    secrets: {
      ...trustSecrets,
      grantSecret: read('assertion.private.key.pem'),
      assertionPassphrase: read('assertion.private.key.passphrase'),
    },
  }
}

/** Source: JaasClientOauthLoginCallbackHandler 0.18. A file wins over a value. */
function readStrimzi({ jaas }: OauthSources): OauthSettings {
  const read = (name: string) => jaas(`oauth.${name}`)
  const readCredential = (name: string) => {
    const assertionFile = read(`${name}.location`)
    const grantSecret = assertionFile === undefined ? read(name) : undefined
    return (assertionFile ?? grantSecret) === undefined ? null : { assertionFile, grantSecret }
  }
  const token = readCredential('access.token')
  if (token !== null)
    return {
      fields: { tokenSource: 'token', assertionFile: token.assertionFile },
      secrets: { grantSecret: token.grantSecret },
    }
  read('ssl.truststore.type')
  const common = {
    tokenUrl: read('token.endpoint.uri'),
    username: read('client.id'),
    scope: read('scope'),
    audience: read('audience'),
    isSecretEncoded: true,
    tokenTrustStore: first(read('ssl.truststore.certificates'), read('ssl.truststore.location')),
  }
  const create = (fields: OauthFields, secrets: OauthSecrets): OauthSettings => ({
    fields: { ...common, ...fields },
    secrets: { tokenTrustStorePassword: read('ssl.truststore.password'), ...secrets },
  })
  const refresh = readCredential('refresh.token')
  if (refresh !== null)
    return create(
      { tokenSource: 'refresh-token', assertionFile: refresh.assertionFile },
      { password: read('client.secret'), grantSecret: refresh.grantSecret },
    )
  const grantUsername = read('password.grant.username')
  if (grantUsername !== undefined)
    return create(
      { tokenSource: 'password', grantUsername },
      { password: read('client.secret'), grantSecret: read('password.grant.password') },
    )
  const grantType = read('client.credentials.grant.type')
  const password = read('client.secret')
  const assertion = password === undefined ? readCredential('client.assertion') : null
  if (assertion === null) return create({ grantType }, { password })
  const { assertionFile, grantSecret } = assertion
  return create(
    {
      tokenSource: 'client-assertion',
      grantType,
      assertionFile,
      assertionType: read('client.assertion.type'),
    },
    { grantSecret },
  )
}

/** Returns the SASL extensions (KIP-342) among JAAS options, as `name=value`. */
export function readExtensions(optionNames: Iterable<string>, jaas: OauthSources['jaas']): string[] {
  return [...optionNames].flatMap((option) => {
    const name = /^(?:extension_|oauth\.sasl\.extension\.)(.+)/.exec(option)?.[1]
    return name === undefined ? [] : [`${name}=${jaas(option)}`]
  })
}

/** Unlike `??`, this looks up every setting, so that one which loses is not reported as unsupported. */
function first(...values: readonly (string | undefined)[]): string | undefined {
  return values.find((value) => value !== undefined)
}

function isTrue(text: string | undefined): boolean {
  return text?.toLowerCase() === 'true'
}

function toNumber(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Number(text)
}

/** Kafka's URL of a token and Spring's paths begin with `file:`. */
function toPath(text: string | undefined): string | undefined {
  return text?.replace(/^file:(\/\/)?(\/(?=[a-z]:))?/i, '')
}

function omitMissing<Fields extends object>(fields: Fields): Fields {
  // The cast is safe, because all fields are optional.
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as Fields
}
