/** Extracts connection settings from a Kafka client configuration that the user has pasted. */
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  SaslMechanism,
  SecurityProtocol,
} from '#contract/connections'
import { clientEntriesFromBrokerConfig } from './broker-entries.ts'
import { type ConfigEntries, readEntries } from './read-entries.ts'

/** The reason shown for ignored producer and consumer settings, such as `acks`. */
export const NOT_NEEDED_REASON = 'not needed for a connection'

/** A pasted setting that Loupe does not use. */
interface UnusedSetting {
  readonly name: string
  readonly reason: string
}

/**
 * The connection settings found in pasted text. A setting that is missing from the text leaves its form field
 * unchanged.
 */
export interface PastedSettings {
  readonly bootstrapServers: string | null
  readonly schemaRegistry: string | null
  readonly security: Partial<ConnectionSecurity>
  readonly secrets: ConnectionSecrets
  readonly unused: readonly UnusedSetting[]
}

type CollectedSettings = {
  bootstrapServers: string | null
  schemaRegistry: string | null
  security: Partial<ConnectionSecurity>
  secrets: ConnectionSecrets
}

/** Stores the value of one setting in `settings`. If Loupe cannot use the value, returns the reason. */
type SettingReader = (value: string, settings: CollectedSettings) => string | undefined

/** Returns the settings, or null if the text contains no bootstrap servers and no security settings. */
export function readSettings(text: string): PastedSettings | null {
  const settings: CollectedSettings = {
    bootstrapServers: null,
    schemaRegistry: null,
    security: {},
    secrets: {},
  }
  const eventHubMatch = /Endpoint=sb:\/\/([^/;\s"]+)\/?;SharedAccessKeyName=[^\s"]+/.exec(text)
  const entries =
    eventHubMatch === null ? readEntries(text) : eventHubEntries(eventHubMatch[0], eventHubMatch[1] ?? '')
  const unused: UnusedSetting[] = []
  // Loupe uses the same trust store and key store for Kafka and the schema registry. The registry settings are read
  // first, so that the Kafka client settings take precedence.
  const registryRank = ([name]: ConfigEntries[number]) => Number(name.includes('schema.registry.'))
  for (const [name, value] of clientEntriesFromBrokerConfig(entries) ??
    entries.toSorted((a, b) => registryRank(b) - registryRank(a))) {
    const settingName = SETTING_NAMES.find(
      (knownName) => name === knownName || name.endsWith(`.${knownName}`),
    )
    const reason =
      settingName === undefined ? unusedReasonFor(name) : applySetting(settingName, value, settings)
    if (reason !== undefined) unused.push({ name, reason })
  }
  if (!entries.some(([name]) => name.includes('.'))) settings.bootstrapServers ??= readServers(text)
  addImpliedSettings(settings, entries)
  const isEmpty = settings.bootstrapServers === null && Object.keys(settings.security).length === 0
  return isEmpty ? null : { ...settings, unused }
}

/** Matches a placeholder such as `{{ API_KEY }}` or `<password>`, even if it is quoted inside a longer value. */
const PLACEHOLDER = /(?<=^|["':])(\$\{[\w.-]+\}|\{\{[\w -]+\}\}|<[\w -]+>)(?=$|["':])/g

function applySetting(settingName: string, value: string, settings: CollectedSettings): string | undefined {
  const withoutPlaceholders = value.replaceAll(PLACEHOLDER, '')
  const reason = READERS[settingName]?.(restorePemLineBreaks(withoutPlaceholders), settings)
  return withoutPlaceholders === value ? reason : 'has a placeholder. Enter the value below'
}

/** Restores the line breaks of PEM text. In a properties file, they are removed or escaped. */
function restorePemLineBreaks(value: string): string {
  if (!value.startsWith('-----BEGIN ') || value.includes('\n')) return value
  return (
    value
      .replaceAll('\\n', ' ')
      .match(/-----[A-Z ]+-----|[\w+/=]{1,64}/g)
      ?.join('\n') ?? value
  )
}

/**
 * Infers missing settings: the security protocol (rpk has no such setting), and the AWS region from an MSK host name.
 */
function addImpliedSettings({ bootstrapServers, security }: CollectedSettings, entries: ConfigEntries): void {
  const hasTls = entries.some(([name, value]) => /(^|\.)tls\./.test(name) && value !== 'false')
  if (hasTls) security.protocol ??= security.mechanism === undefined ? 'SSL' : 'SASL_SSL'
  const region = /\.kafka(?:-serverless)?\.([\w-]+)\.amazonaws\./.exec(bootstrapServers ?? '')?.[1]
  if (region !== undefined) security.region ??= region
  // Default to TLS, so that the password is not sent in plain text.
  if (security.mechanism !== undefined) security.protocol ??= 'SASL_SSL'
}

/** Extracts the `host:port` addresses from the text and joins them with commas. Returns null if there are none. */
function readServers(text: string): string | null {
  const addresses = text
    .split(/[\s,;"']+/)
    .map((part) => part.replace(/^[a-z_]+:\/\//i, ''))
    .filter((part) => /^(\[[0-9a-f:.]+\]|[^\s,:[\]="']+):\d{1,5}$/i.test(part))
  return addresses.length === 0 ? null : addresses.join(',')
}

/**
 * Azure Event Hubs uses SASL PLAIN. The user name is `$ConnectionString`, and the password is the connection string.
 */
function eventHubEntries(connectionString: string, host: string): ConfigEntries {
  return [
    ['bootstrap.servers', `${host}:9093`],
    ['security.protocol', 'SASL_SSL'],
    ['sasl.mechanism', 'PLAIN'],
    ['sasl.username', '$ConnectionString'],
    ['sasl.password', connectionString],
  ]
}

const readBootstrapServers: SettingReader = (value, settings) => {
  settings.bootstrapServers = readServers(value)
  return settings.bootstrapServers === null ? 'has no host:port' : undefined
}

const securityFieldReader =
  (
    name:
      | 'username'
      | 'tokenUrl'
      | 'scope'
      | 'trustStore'
      | 'keyStore'
      | 'keyFile'
      | 'region'
      | 'extensions'
      | 'serviceName',
  ): SettingReader =>
  (value, { security }) => {
    security[name] = value.replace(/^file:(\/\/)?/, '') // Spring configs use `file:` URLs for paths
    return undefined
  }

const secretReader =
  (name: keyof ConnectionSecrets): SettingReader =>
  (value, { secrets }) => {
    secrets[name] = value
    return undefined
  }

/**
 * Appends PEM text to `clientKey`, which holds both the key and the certificate. Kafka clients have a separate setting
 * for each.
 */
const readClientKeyPem: SettingReader = (value, { secrets }) => {
  secrets.clientKey = `${secrets.clientKey ?? ''}${value}\n`
  return undefined
}

const readSaslMechanism: SettingReader = (value, { security }) => {
  const parseResult = SaslMechanism.safeParse(value.split(',')[0]?.toUpperCase())
  if (!parseResult.success) return `Loupe does not support ${value}`
  security.mechanism = parseResult.data
  return undefined
}

/**
 * Maps JAAS login modules to SASL mechanisms. ScramLoginModule maps to null, because it is used for both SCRAM-SHA-256
 * and SCRAM-SHA-512.
 */
const MECHANISM_BY_LOGIN_MODULE: readonly (readonly [RegExp, SaslMechanism | null])[] = [
  [/ScramLoginModule/, null],
  [/PlainLoginModule/, 'PLAIN'],
  [/OAuthBearerLoginModule/, 'OAUTHBEARER'],
  [/Krb5LoginModule/, 'GSSAPI'],
  [/IAMLoginModule/, 'AWS_MSK_IAM'],
]

const readJaasConfig: SettingReader = (value, { security, secrets }) => {
  const loginModule = MECHANISM_BY_LOGIN_MODULE.find(([pattern]) => pattern.test(value))
  if (loginModule === undefined) return 'Loupe does not support this login module'
  security.mechanism ??= loginModule[1] ?? 'SCRAM-SHA-256'
  const jaasOption = (name: string) =>
    new RegExp(`\\b${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s;]+))`).exec(value)?.slice(1).find(Boolean)
  const username = jaasOption('username') ?? jaasOption('clientId')
  const password = jaasOption('password') ?? jaasOption('clientSecret')
  const scope = jaasOption('scope')
  if (username !== undefined) security.username = username
  if (password !== undefined) secrets.password = password
  if (scope !== undefined) security.scope = scope
  const extensions = [...value.matchAll(/\bextension_(\w+)/g)].map(
    ([key, name]) => `${name}=${jaasOption(key)}`,
  )
  if (extensions.length > 0) security.extensions = extensions.join()
  return jaasOption('keyTab') === undefined
    ? undefined
    : 'Loupe does not read keytabs. Get a ticket with kinit -kt'
}

const readRegistryUserInfo: SettingReader = (value, { security, secrets }) => {
  const separatorIndex = value.indexOf(':')
  if (separatorIndex < 0) return 'has no user:password'
  security.registryUsername = value.slice(0, separatorIndex)
  secrets.registryPassword = value.slice(separatorIndex + 1)
  return undefined
}

const READERS: Readonly<Record<string, SettingReader>> = {
  'bootstrap.servers': readBootstrapServers,
  'bootstrap.server': readBootstrapServers,
  bootstrapservers: readBootstrapServers,
  brokers: readBootstrapServers,
  'metadata.broker.list': readBootstrapServers,
  'security.protocol': (value, { security }) => {
    const parseResult = SecurityProtocol.safeParse(value.toUpperCase())
    if (!parseResult.success) return `${value} is not a security protocol`
    security.protocol = parseResult.data
    return undefined
  },
  'sasl.mechanism': readSaslMechanism,
  'sasl.mechanisms': readSaslMechanism,
  'sasl.username': securityFieldReader('username'),
  'sasl.password': secretReader('password'),
  'sasl.plain.username': securityFieldReader('username'),
  'sasl.plain.password': secretReader('password'),
  'sasl.user': securityFieldReader('username'),
  'rpk.user': securityFieldReader('username'),
  'rpk.pass': secretReader('password'),
  'sasl.oauthbearer.extensions': securityFieldReader('extensions'),
  'bearer.auth.token': secretReader('registryPassword'),
  'sasl.jaas.config': readJaasConfig,
  'sasl.oauthbearer.token.endpoint.url': securityFieldReader('tokenUrl'),
  'sasl.oauthbearer.client.id': securityFieldReader('username'),
  'sasl.oauthbearer.client.credentials.client.id': securityFieldReader('username'),
  'sasl.oauthbearer.client.secret': secretReader('password'),
  'sasl.oauthbearer.client.credentials.client.secret': secretReader('password'),
  'sasl.oauthbearer.scope': securityFieldReader('scope'),
  'sasl.kerberos.service.name': securityFieldReader('serviceName'),
  'aws.region': securityFieldReader('region'),
  'ssl.truststore.location': securityFieldReader('trustStore'),
  'ssl.trust.store.location': securityFieldReader('trustStore'),
  'ssl.truststore.certificates': securityFieldReader('trustStore'),
  'ssl.ca.location': securityFieldReader('trustStore'),
  'ssl.ca.pem': securityFieldReader('trustStore'),
  'ssl.truststore.password': secretReader('trustStorePassword'),
  'ssl.trust.store.password': secretReader('trustStorePassword'),
  'ssl.keystore.location': securityFieldReader('keyStore'),
  'ssl.key.store.location': securityFieldReader('keyStore'),
  'ssl.keystore.password': secretReader('keyStorePassword'),
  'ssl.key.store.password': secretReader('keyStorePassword'),
  'ssl.key.password': secretReader('keyPassword'),
  'ssl.keystore.key': readClientKeyPem,
  'ssl.keystore.certificate.chain': readClientKeyPem,
  'ssl.key.pem': readClientKeyPem,
  'ssl.certificate.pem': readClientKeyPem,
  'ssl.certificate.location': securityFieldReader('keyStore'),
  'ssl.key.location': securityFieldReader('keyFile'),
  'ssl.cafile': securityFieldReader('trustStore'),
  'ssl.certfile': securityFieldReader('keyStore'),
  'ssl.keyfile': securityFieldReader('keyFile'),
  'tls.ca': securityFieldReader('trustStore'),
  'tls.ca.file': securityFieldReader('trustStore'),
  'tls.cert': securityFieldReader('keyStore'),
  'tls.cert.file': securityFieldReader('keyStore'),
  'tls.key': securityFieldReader('keyFile'),
  'tls.key.file': securityFieldReader('keyFile'),
  'ssl.endpoint.identification.algorithm': (value, { security }) => {
    security.checksHostName = !['', 'none'].includes(value.toLowerCase())
    return undefined
  },
  'schema.registry.url': (value, settings) => {
    settings.schemaRegistry = value.split(',')[0] ?? null
    return undefined
  },
  'basic.auth.user.info': readRegistryUserInfo,
}

/** The supported setting names, longest first, because some names are suffixes of others. */
const SETTING_NAMES = Object.keys(READERS).sort((a, b) => b.length - a.length)

/**
 * Prefixes of security and network settings. Loupe shows a warning if it ignores such a setting, because the connection
 * might not work without it.
 */
const SECURITY_OR_NETWORK_SETTINGS = /(^|\.)(sasl|ssl|tls|bearer|security|socks|proxy)\./

/** Settings that need no warning, because Loupe detects their values automatically. */
const AUTO_DETECTED_SETTINGS = /(store\.type|oauthbearer\.method|tls\.enabled|credentials\.source)$/

function unusedReasonFor(name: string): string {
  if (/interceptor|(^|\.)(de)?serializer|callback\.handler/.test(name)) return 'only for Java'
  return SECURITY_OR_NETWORK_SETTINGS.test(name) && !AUTO_DETECTED_SETTINGS.test(name)
    ? 'Loupe does not support this setting'
    : NOT_NEEDED_REASON
}
