/** Maps the settings of Kafka clients to the fields of a connection. */
import { splitUrls } from '#broker/model'
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  SaslMechanism,
  SecurityProtocol,
} from '#contract/app/connections'
import { CONFIG_FILE_ENTRY, UNRESOLVED } from './config-entries.ts'
import { BOOTSTRAP_NAMES } from './split-clusters.ts'

/** The reason shown for ignored producer and consumer settings, such as `acks`. */
export const NOT_NEEDED_REASON = 'not needed for a connection'

/** The reason shown for a security setting without effect. */
export const UNSUPPORTED_REASON = 'Loupe does not support this setting'

/** The reason shown for a value that the text does not contain. */
export const PLACEHOLDER_REASON = 'has a placeholder. Enter the value below'

/** The fields of a connection that the settings have filled so far. */
export interface CollectedSettings {
  bootstrapServers: string | null
  schemaRegistry: string | null
  security: Partial<ConnectionSecurity>
  secrets: ConnectionSecrets
  /** True if the tool that the settings come from may not change the cluster. */
  isReadOnly?: boolean
}

/** The settings of a text that has none. */
export function createEmptySettings(): CollectedSettings {
  return { bootstrapServers: null, schemaRegistry: null, security: {}, secrets: {} }
}

/** Stores the value of one setting in `settings`. If Loupe cannot use the value, returns the reason. */
type SettingReader = (value: string, settings: CollectedSettings) => string | undefined

/** Matches a placeholder such as `{{ API_KEY }}` or `<password>`, even if it is quoted inside a longer value. */
const PLACEHOLDER = /(?<=^|["':])(\{\{[\w .-]+\}\}|<[\w -]+>|@\w+[.-][\w.-]+@)(?=$|["':])/g

/** The flag of a container, a volume or a database says nothing about Kafka. */
const OTHER_READ_ONLY = /^read\.only$|volume|mount|datasource|hikari|jpa|claim|csi/

/** The masking of Kafbat UI and AKHQ, and the data policies of Kpow. */
const MASKING_SETTING = /(^|\.)(masking|data\.policy)\./

/** Stores a setting in `settings`. Returns the reason if Loupe does not use it, or uses only a part of it. */
export function applySetting(
  name: string,
  rawValue: string,
  settings: CollectedSettings,
): string | undefined {
  if (MASKING_SETTING.test(name))
    return 'Loupe does not take over masking rules. Add them under Mask sensitive data'
  const settingName = SETTING_NAMES.find((knownName) => name === knownName || name.endsWith(`.${knownName}`))
  if (settingName === undefined || (READERS[settingName] === readReadOnly && OTHER_READ_ONLY.test(name)))
    return unusedReasonFor(name)
  const value = prepareValue(rawValue)
  const reason = READERS[settingName]?.(value, settings)
  return value.includes(UNRESOLVED) ? PLACEHOLDER_REASON : reason
}

/** Marks the placeholders in a value, and repairs PEM text. */
export function prepareValue(rawValue: string): string {
  return restorePemLineBreaks(rawValue.replaceAll(PLACEHOLDER, UNRESOLVED))
}

/** The rest of a value with a placeholder is a wrong value, so its field stays empty. */
export function clearPlaceholders(settings: CollectedSettings): void {
  for (const fields of [settings, settings.security, settings.secrets, settings.security.registryOauth ?? {}])
    for (const [field, text] of Object.entries(fields))
      if (typeof text === 'string' && text.includes(UNRESOLVED))
        Reflect.set(fields, field, fields === settings ? null : '')
}

/** Restores the line breaks of PEM text. In a properties file, they are removed or escaped. */
export function restorePemLineBreaks(value: string): string {
  if (!value.startsWith('-----BEGIN ') || value.includes('\n')) return value
  return (
    value
      .replaceAll('\\n', ' ')
      .match(/-----[A-Z ]+-----|[\w+/=]{1,64}/g)
      ?.join('\n') ?? value
  )
}

/** Extracts the `host:port` addresses from the text and joins them with commas. Returns null if there are none. */
function readServers(text: string): string | null {
  const addresses = text
    .split(/[\s,;"']+/)
    .map((part) => part.replace(/^[a-z_]+:\/\//i, ''))
    .filter((part) => /^(\[[0-9a-f:.]+\]|[^\s,:[\]="']+):\d{1,5}$/i.test(part))
  return addresses.length === 0 ? null : addresses.join(',')
}

const readBootstrapServers: SettingReader = (value, settings) => {
  settings.bootstrapServers = readServers(value)
  return settings.bootstrapServers === null ? 'has no host:port' : undefined
}

const securityFieldReader =
  (
    name: 'username' | 'trustStore' | 'keyStore' | 'keyFile' | 'region' | 'serviceName' | 'registryUsername',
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

/** .NET writes `SaslSsl` and `ScramSha512`, and kafkactl `scram-sha512`. */
function findOption<Option extends string>(options: readonly Option[], value: string): Option | undefined {
  const toLetters = (text: string) => text.replaceAll(/[_-]/g, '').toUpperCase()
  return options.find((option) => toLetters(option) === toLetters(value))
}

/** The names that kafkactl uses. */
const MECHANISM_ALIASES = new Map([
  ['plaintext', 'PLAIN'],
  ['oauth', 'OAUTHBEARER'],
])

const readSaslMechanism: SettingReader = (value, { security }) => {
  const mechanism = findOption(
    SaslMechanism.options,
    MECHANISM_ALIASES.get(value) ?? value.split(',')[0] ?? '',
  )
  if (mechanism === undefined) return `Loupe does not support ${value}`
  security.mechanism = mechanism
  return undefined
}

const readRegistryUrl: SettingReader = (value, settings) => {
  settings.schemaRegistry = splitUrls(value).join(',') || null
  return undefined
}

/** A value that Loupe cannot read, such as a variable, protects the cluster too. */
const readReadOnly: SettingReader = (value, settings) => {
  settings.isReadOnly = !/^(false|no|off|0|)$/i.test(value)
  return undefined
}

const readRegistryUserInfo: SettingReader = (value, { security, secrets }) => {
  const separatorIndex = value.indexOf(':')
  if (separatorIndex < 0) return 'has no user:password'
  security.registryUsername = value.slice(0, separatorIndex)
  secrets.registryPassword = value.slice(separatorIndex + 1)
  return undefined
}

const registryOauthReader =
  (name: 'tokenUrl' | 'scope' | 'logicalCluster' | 'identityPool'): SettingReader =>
  (value, { security }) => {
    security.registryOauth = { source: 'client', ...security.registryOauth, [name]: value }
    return undefined
  }

const readRegistryTokenSource: SettingReader = (value, { security }) => {
  if (/INHERIT|GcpBearerAuth/i.test(value))
    security.registryOauth = { ...security.registryOauth, source: 'brokers' }
  else if (!/^(OAUTHBEARER|STATIC_TOKEN|CUSTOM)$/i.test(value)) return 'only for Java'
  return undefined
}

/** Those of Redpanda Console, kafkactl, Kafbat UI and AKHQ. */
const REGISTRY_LOGIN_PREFIXES = [
  'schemaregistry.',
  'schemaregistry.authentication.basic.',
  'schemaregistryauth.',
  'schema.registry.basic.auth.',
]

const READERS: Readonly<Record<string, SettingReader>> = {
  ...Object.fromEntries(BOOTSTRAP_NAMES.map((name) => [name, readBootstrapServers])),
  'security.protocol': (value, { security }) => {
    const protocol = findOption(SecurityProtocol.options, value)
    if (protocol === undefined) return `${value} is not a security protocol`
    security.protocol = protocol
    return undefined
  },
  'sasl.mechanism': readSaslMechanism,
  'sasl.mechanisms': readSaslMechanism,
  'sasl.username': securityFieldReader('username'),
  'sasl.password': secretReader('password'),
  'sasl.plain.username': securityFieldReader('username'),
  'sasl.plain.password': secretReader('password'),
  'sasl.user': securityFieldReader('username'),
  'jaas.options.username': securityFieldReader('username'),
  'jaas.options.password': secretReader('password'),
  'kafka.username': securityFieldReader('username'),
  'kafka.user': securityFieldReader('username'),
  'kafka.password': secretReader('password'),
  'kafka.pwd': secretReader('password'),
  'kafka.mechanism': readSaslMechanism,
  'kafka.ssl': () => undefined, // `addImpliedSettings` reads it
  'rpk.user': securityFieldReader('username'),
  'rpk.pass': secretReader('password'),
  'bearer.auth.token': secretReader('registryPassword'),
  'bearer.auth.credentials.source': readRegistryTokenSource,
  'bearer.auth.custom.provider.class': readRegistryTokenSource,
  'bearer.auth.client.id': securityFieldReader('registryUsername'),
  'bearer.auth.client.secret': secretReader('registryPassword'),
  'bearer.auth.issuer.endpoint.url': registryOauthReader('tokenUrl'),
  'bearer.auth.scope': registryOauthReader('scope'),
  'bearer.auth.logical.cluster': registryOauthReader('logicalCluster'),
  'bearer.auth.identity.pool.id': registryOauthReader('identityPool'),
  'sasl.kerberos.service.name': securityFieldReader('serviceName'),
  'aws.region': securityFieldReader('region'),
  'ssl.truststore.location': securityFieldReader('trustStore'),
  'ssl.trust.store.location': securityFieldReader('trustStore'),
  'ssl.truststore.certificates': securityFieldReader('trustStore'),
  // For librdkafka, `probe` means the CAs of the operating system, which Loupe trusts without a setting.
  'ssl.ca.location': (value, settings) =>
    value === 'probe' ? NOT_NEEDED_REASON : securityFieldReader('trustStore')(value, settings),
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
  'schema.registry.url': readRegistryUrl,
  'schema.registry.urls': readRegistryUrl,
  'schema.registry': readRegistryUrl,
  schemaregistry: readRegistryUrl,
  'schemaregistry.url': readRegistryUrl,
  'schemaregistry.urls': readRegistryUrl,
  schemaregistryurl: readRegistryUrl,
  'apicurio.registry.url': readRegistryUrl,
  ...Object.fromEntries(
    REGISTRY_LOGIN_PREFIXES.flatMap((prefix) => [
      [`${prefix}username`, securityFieldReader('registryUsername')],
      [`${prefix}password`, secretReader('registryPassword')],
    ]),
  ),
  'schemaregistry.bearertoken': secretReader('registryPassword'),
  readonly: readReadOnly,
  'read.only': readReadOnly,
  'basic.auth.user.info': readRegistryUserInfo,
}

/** The supported setting names, longest first, because some names are suffixes of others. */
const SETTING_NAMES = Object.keys(READERS).sort((a, b) => b.length - a.length)

/**
 * Prefixes of security and network settings. Loupe shows a warning if it ignores such a setting, because the connection
 * might not work without it.
 */
const SECURITY_OR_NETWORK_SETTINGS =
  /(^|\.)(sasl|ssl|tls|https|bearer|security|socks|proxy|schemaregistryssl)\./

/** Settings that need no warning, because Loupe detects their values automatically. */
const AUTO_DETECTED_SETTINGS = /(store\.type|(tls|sasl)\.enabled|credentials\.source)$/

function unusedReasonFor(name: string): string {
  if (name === CONFIG_FILE_ENTRY) return 'Loupe does not open this file. Paste its text too'
  if (/^(username|password)$/.test(name))
    return 'belongs to no setting. If it continues sasl.jaas.config, end the line before it with a backslash'
  if (/interceptor|callback\.handler/.test(name)) return 'only for Java'
  return SECURITY_OR_NETWORK_SETTINGS.test(name) && !AUTO_DETECTED_SETTINGS.test(name)
    ? UNSUPPORTED_REASON
    : NOT_NEEDED_REASON
}
