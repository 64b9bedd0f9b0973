/** Reads the SASL login of pasted settings: the JAAS options, and the OAuth settings, which depend on each other. */
import { readExtensions, readOauthSettings } from '#broker/model'
import type { SaslMechanism } from '#contract/app/connections'
import { type ConfigEntries, UNRESOLVED } from './config-entries.ts'
import { readJaasOptions } from './read-jaas.ts'
import {
  type CollectedSettings,
  NOT_NEEDED_REASON,
  PLACEHOLDER_REASON,
  prepareValue,
  restorePemLineBreaks,
  UNSUPPORTED_REASON,
} from './setting-readers.ts'

const JAAS = 'sasl.jaas.config'

/** The entries that `readLogin` takes. Strimzi's options also work as variables, such as OAUTH_CLIENT_ID. */
const LOGIN_SETTING =
  /(?:^|\.)(sasl\.jaas\.config|sasl\.(?:login|client)\.callback\.handler\.class|sasl\.oauthbearer\..{1,1000}|https\.ca\.(?:location|pem))$|^(oauth\..+)$/

/** ScramLoginModule serves both SCRAM mechanisms. */
const MECHANISM_BY_LOGIN_MODULE: readonly (readonly [RegExp, SaslMechanism])[] = [
  [/ScramLoginModule/, 'SCRAM-SHA-256'],
  [/PlainLoginModule/, 'PLAIN'],
  [/OAuthBearerLoginModule/, 'OAUTHBEARER'],
  [/Krb5LoginModule/, 'GSSAPI'],
  [/IAMLoginModule/, 'AWS_MSK_IAM'],
]

const AWS_FIELD_BY_OPTION = {
  awsProfileName: 'awsProfile',
  awsRoleArn: 'awsRoleArn',
  awsRoleSessionName: 'awsRoleSessionName',
  awsRoleExternalId: 'awsExternalId',
  awsStsRegion: 'awsStsRegion',
  awsRoleAccessKeyId: 'username',
} as const

/** The handlers whose logins Loupe has. */
const KNOWN_HANDLER =
  /^(com\.azure\.|io\.strimzi\.|software\.amazon\.msk\.|org\.apache\.kafka\.common\.security\.oauthbearer\.(secured\.)?OAuthBearerLoginCallbackHandler$)|\.GcpLoginCallbackHandler$/
const KNOWN_GRANT = /jwt-?bearer|client_?credentials|\.(Default|File)JwtRetriever$/i

/** Settings that decide only how the client logs, or reads its own token. The broker sees the same login without them. */
const CLIENT_ONLY_SETTING =
  /^(sasl\.oauthbearer\.(scope|sub)\.claim\.name|oauth\.((fallback\.)?username\.\w+|access\.token\.is\.jwt|config\.id|enable\.metrics)|awsDebugCreds|debug|useTicketCache|doNotPrompt)$/

/** True if `readLogin` takes the entry. */
export function isLoginSetting(name: string): boolean {
  return LOGIN_SETTING.test(name)
}

/** Fills the login of `settings`. Returns each entry and JAAS option that has no effect, with the reason. */
export function readLogin(
  entries: ConfigEntries,
  settings: CollectedSettings,
): (readonly [string, string])[] {
  const { security } = settings
  const named = entries.map(([name, value]) => {
    const [, setting, variable = ''] = LOGIN_SETTING.exec(name) ?? []
    return { name, value: prepareValue(value), key: setting ?? variable }
  })
  const values = new Map(named.map(({ key, value }) => [key, value]))
  const reasons = new Map<string, string>()
  const usedKeys = new Set<string>()
  const config = (key: string) => (usedKeys.add(key), values.get(key))

  const jaasText = config(JAAS)
  const module = MECHANISM_BY_LOGIN_MODULE.find(([pattern]) => pattern.test(jaasText ?? ''))
  const options = module === undefined ? new Map<string, string>() : readJaasOptions(jaasText ?? '')
  if (module !== undefined) security.mechanism ??= module[1]
  else if (jaasText !== undefined) reasons.set(JAAS, 'Loupe does not support this login module')
  if (options === null)
    reasons.set(JAAS, 'has quotes that do not match. Enter the user name and password below')
  const jaas = (option: string) => (usedKeys.add(option), options?.get(option) ?? values.get(option))

  for (const key of ['sasl.login.callback.handler.class', 'sasl.client.callback.handler.class']) {
    const handler = config(key)
    if (handler === undefined) continue
    if (!KNOWN_HANDLER.test(handler)) reasons.set(key, 'only for Java')
    if (handler.endsWith('.GcpLoginCallbackHandler')) security.tokenSource = 'google'
    // Loupe's IAM login is the one over OAUTHBEARER.
    if (handler.endsWith('.IAMOAuthBearerLoginCallbackHandler')) security.mechanism = 'AWS_MSK_IAM'
  }
  const isOauth = (security.mechanism ?? 'OAUTHBEARER') === 'OAUTHBEARER'
  if (!isOauth) readOtherLogin(jaas, settings)
  else if (security.mechanism !== undefined || values.size > 0) {
    const { fields, secrets } = readOauthSettings({ config, jaas })
    if (security.mechanism === undefined && fields.tokenUrl === undefined) delete fields.isSecretEncoded
    if (fields.tokenTrustStore) fields.tokenTrustStore = restorePemLineBreaks(fields.tokenTrustStore)
    Object.assign(security, fields, security.tokenSource === 'google' && { tokenSource: 'google' })
    Object.assign(settings.secrets, secrets)
    const extensions = [
      config('sasl.oauthbearer.extensions') ?? [],
      readExtensions(options?.keys() ?? [], jaas),
    ].flat()
    if (extensions.length > 0) security.extensions = extensions.join()
    if (config('sasl.oauthbearer.method')?.toLowerCase() === 'default')
      reasons.set('sasl.oauthbearer.method', 'Loupe supports only oidc')
    for (const key of ['sasl.oauthbearer.jwt.retriever.class', 'sasl.oauthbearer.grant.type'])
      if (!KNOWN_GRANT.test(values.get(key) ?? 'jwt-bearer')) reasons.set(key, UNSUPPORTED_REASON)
  }

  const explain = (key: string) => {
    if (usedKeys.has(key))
      return values.get(key)?.includes(UNRESOLVED) ? PLACEHOLDER_REASON : reasons.get(key)
    if (key === 'keyTab') return 'Loupe does not read keytabs. Get a ticket with kinit -kt'
    if (CLIENT_ONLY_SETTING.test(key)) return NOT_NEEDED_REASON
    return isOauth || !/oauth/.test(key) ? 'has no effect on this login in Loupe' : 'only for OAUTHBEARER'
  }
  const jaasName = named.findLast(({ key }) => key === JAAS)?.name
  return [
    ...named.map(({ name, key }) => [name, explain(key)] as const),
    ...[...(options?.keys() ?? [])].map((option) => [`${jaasName}: ${option}`, explain(option)] as const),
  ].flatMap(([name, reason]) => (reason === undefined ? [] : [[name, reason] as const]))
}

function readOtherLogin(
  jaas: (option: string) => string | undefined,
  { security, secrets }: CollectedSettings,
): void {
  const copy = <Name extends string>(
    option: string,
    target: { [Key in Name]?: string | undefined },
    name: Name,
  ) => {
    const value = jaas(option)
    if (value !== undefined) target[name] = value
  }
  if (security.mechanism === 'GSSAPI') return copy('serviceName', security, 'serviceName')
  if (security.mechanism === 'AWS_MSK_IAM') {
    for (const [option, field] of Object.entries(AWS_FIELD_BY_OPTION)) copy(option, security, field)
    copy('awsRoleSecretAccessKey', secrets, 'password')
    return copy('awsRoleSessionToken', secrets, 'sessionToken')
  }
  copy('username', security, 'username')
  copy('password', secrets, 'password')
  if (security.mechanism !== 'PLAIN' && jaas('tokenauth')?.toLowerCase() === 'true')
    security.isDelegationToken = true
}
