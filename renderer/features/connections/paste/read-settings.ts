/** Finds the settings of a connection in a pasted configuration of any Kafka client. */
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  SaslMechanism,
  SecurityProtocol,
} from '#contract/connections'
import { brokerEntries } from './broker-entries.ts'
import { type Entries, readEntries } from './read-entries.ts'

/** The reason shown for ignored producer and consumer settings, such as `acks`. */
export const NOT_NEEDED = 'not needed for a connection'

/** A pasted setting that Loupe does not use. */
interface UnusedSetting {
  readonly name: string
  readonly reason: string
}

/** The connection settings found in pasted text. Missing values leave the form unchanged. */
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

/** Reads one setting. Returns the reason if the connection cannot use its value. */
type Reader = (value: string, found: CollectedSettings) => string | undefined

/** Returns the settings, or null if the text contains no bootstrap servers and no security settings. */
export function readSettings(text: string): PastedSettings | null {
  const found: CollectedSettings = { bootstrapServers: null, schemaRegistry: null, security: {}, secrets: {} }
  const eventHub = /Endpoint=sb:\/\/([^/;\s"]+)\/?;SharedAccessKeyName=[^\s"]+/.exec(text)
  const entries = eventHub === null ? readEntries(text) : eventHubEntries(eventHub[0], eventHub[1] ?? '')
  const unused: UnusedSetting[] = []
  // The connection has one trust store and one key store. Registry settings are read first, so that the Kafka client's
  // settings overwrite them.
  const isForRegistry = ([name]: Entries[number]) => Number(name.includes('schema.registry.'))
  for (const [name, value] of brokerEntries(entries) ??
    entries.toSorted((a, b) => isForRegistry(b) - isForRegistry(a))) {
    const key = KEYS.find((known) => name === known || name.endsWith(`.${known}`))
    const reason = key === undefined ? unusedReasonFor(name) : readValue(key, value, found)
    if (reason !== undefined) unused.push({ name, reason })
  }
  if (!entries.some(([name]) => name.includes('.'))) found.bootstrapServers ??= readServers(text)
  addImpliedSettings(found, entries)
  const isEmpty = found.bootstrapServers === null && Object.keys(found.security).length === 0
  return isEmpty ? null : { ...found, unused }
}

/** Matches a placeholder such as `{{ API_KEY }}` or `<password>`, even if it is quoted inside a longer value. */
const PLACEHOLDER = /(?<=^|["':])(\$\{[\w.-]+\}|\{\{[\w -]+\}\}|<[\w -]+>)(?=$|["':])/g

function readValue(key: string, value: string, found: CollectedSettings): string | undefined {
  const withoutPlaceholders = value.replaceAll(PLACEHOLDER, '')
  const reason = READERS[key]?.(withPemLines(withoutPlaceholders), found)
  return withoutPlaceholders === value ? reason : 'has a placeholder. Enter the value below'
}

/** Restores the line breaks of PEM text, because a properties file removes or escapes them. */
function withPemLines(value: string): string {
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
function addImpliedSettings({ bootstrapServers, security }: CollectedSettings, entries: Entries): void {
  const hasTls = entries.some(([name, value]) => /(^|\.)tls\./.test(name) && value !== 'false')
  if (hasTls) security.protocol ??= security.mechanism === undefined ? 'SSL' : 'SASL_SSL'
  const region = /\.kafka(?:-serverless)?\.([\w-]+)\.amazonaws\./.exec(bootstrapServers ?? '')?.[1]
  if (region !== undefined) security.region ??= region
  // Default to TLS, so that the password is not sent in plain text.
  if (security.mechanism !== undefined) security.protocol ??= 'SASL_SSL'
}

/** Returns the servers in a list of `host:port`; null if there are none. */
function readServers(text: string): string | null {
  const servers = text
    .split(/[\s,;"']+/)
    .map((part) => part.replace(/^[a-z_]+:\/\//i, ''))
    .filter((part) => /^(\[[0-9a-f:.]+\]|[^\s,:[\]="']+):\d{1,5}$/i.test(part))
  return servers.length === 0 ? null : servers.join(',')
}

/**
 * Azure Event Hubs uses SASL PLAIN with the user name `$ConnectionString`, and the connection string as the password.
 */
function eventHubEntries(connectionString: string, host: string): Entries {
  return [
    ['bootstrap.servers', `${host}:9093`],
    ['security.protocol', 'SASL_SSL'],
    ['sasl.mechanism', 'PLAIN'],
    ['sasl.username', '$ConnectionString'],
    ['sasl.password', connectionString],
  ]
}

const servers: Reader = (value, found) => {
  found.bootstrapServers = readServers(value)
  return found.bootstrapServers === null ? 'has no host:port' : undefined
}

const settingReader =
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
  ): Reader =>
  (value, { security }) => {
    security[name] = value.replace(/^file:(\/\/)?/, '') // Spring writes paths as URLs
    return undefined
  }

const secretReader =
  (name: keyof ConnectionSecrets): Reader =>
  (value, { secrets }) => {
    secrets[name] = value
    return undefined
  }

/** Appends PEM text, because clients configure the key and the certificate separately. */
const clientKey: Reader = (value, { secrets }) => {
  secrets.clientKey = `${secrets.clientKey ?? ''}${value}\n`
  return undefined
}

const mechanism: Reader = (value, { security }) => {
  const parsed = SaslMechanism.safeParse(value.split(',')[0]?.toUpperCase())
  if (!parsed.success) return `Loupe does not support ${value}`
  security.mechanism = parsed.data
  return undefined
}

/** Maps JAAS login modules to SASL mechanisms. ScramLoginModule maps to null, because it serves two mechanisms. */
const LOGIN_MODULES: readonly (readonly [RegExp, SaslMechanism | null])[] = [
  [/ScramLoginModule/, null],
  [/PlainLoginModule/, 'PLAIN'],
  [/OAuthBearerLoginModule/, 'OAUTHBEARER'],
  [/Krb5LoginModule/, 'GSSAPI'],
  [/IAMLoginModule/, 'AWS_MSK_IAM'],
]

const readJaasConfig: Reader = (value, { security, secrets }) => {
  const module = LOGIN_MODULES.find(([pattern]) => pattern.test(value))
  if (module === undefined) return 'Loupe does not support this login module'
  security.mechanism ??= module[1] ?? 'SCRAM-SHA-256'
  const option = (name: string) =>
    new RegExp(`\\b${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s;]+))`).exec(value)?.slice(1).find(Boolean)
  const username = option('username') ?? option('clientId')
  const password = option('password') ?? option('clientSecret')
  const scope = option('scope')
  if (username !== undefined) security.username = username
  if (password !== undefined) secrets.password = password
  if (scope !== undefined) security.scope = scope
  const extensions = [...value.matchAll(/\bextension_(\w+)/g)].map(([key, name]) => `${name}=${option(key)}`)
  if (extensions.length > 0) security.extensions = extensions.join()
  return option('keyTab') === undefined
    ? undefined
    : 'Loupe does not read keytabs. Get a ticket with kinit -kt'
}

const userInfo: Reader = (value, { security, secrets }) => {
  const separator = value.indexOf(':')
  if (separator < 0) return 'has no user:password'
  security.registryUsername = value.slice(0, separator)
  secrets.registryPassword = value.slice(separator + 1)
  return undefined
}

const READERS: Readonly<Record<string, Reader>> = {
  'bootstrap.servers': servers,
  'bootstrap.server': servers,
  bootstrapservers: servers,
  brokers: servers,
  'metadata.broker.list': servers,
  'security.protocol': (value, { security }) => {
    const parsed = SecurityProtocol.safeParse(value.toUpperCase())
    if (!parsed.success) return `${value} is not a security protocol`
    security.protocol = parsed.data
    return undefined
  },
  'sasl.mechanism': mechanism,
  'sasl.mechanisms': mechanism,
  'sasl.username': settingReader('username'),
  'sasl.password': secretReader('password'),
  'sasl.plain.username': settingReader('username'),
  'sasl.plain.password': secretReader('password'),
  'sasl.user': settingReader('username'),
  'rpk.user': settingReader('username'),
  'rpk.pass': secretReader('password'),
  'sasl.oauthbearer.extensions': settingReader('extensions'),
  'bearer.auth.token': secretReader('registryPassword'),
  'sasl.jaas.config': readJaasConfig,
  'sasl.oauthbearer.token.endpoint.url': settingReader('tokenUrl'),
  'sasl.oauthbearer.client.id': settingReader('username'),
  'sasl.oauthbearer.client.credentials.client.id': settingReader('username'),
  'sasl.oauthbearer.client.secret': secretReader('password'),
  'sasl.oauthbearer.client.credentials.client.secret': secretReader('password'),
  'sasl.oauthbearer.scope': settingReader('scope'),
  'sasl.kerberos.service.name': settingReader('serviceName'),
  'aws.region': settingReader('region'),
  'ssl.truststore.location': settingReader('trustStore'),
  'ssl.trust.store.location': settingReader('trustStore'),
  'ssl.truststore.certificates': settingReader('trustStore'),
  'ssl.ca.location': settingReader('trustStore'),
  'ssl.ca.pem': settingReader('trustStore'),
  'ssl.truststore.password': secretReader('trustStorePassword'),
  'ssl.trust.store.password': secretReader('trustStorePassword'),
  'ssl.keystore.location': settingReader('keyStore'),
  'ssl.key.store.location': settingReader('keyStore'),
  'ssl.keystore.password': secretReader('keyStorePassword'),
  'ssl.key.store.password': secretReader('keyStorePassword'),
  'ssl.key.password': secretReader('keyPassword'),
  'ssl.keystore.key': clientKey,
  'ssl.keystore.certificate.chain': clientKey,
  'ssl.key.pem': clientKey,
  'ssl.certificate.pem': clientKey,
  'ssl.certificate.location': settingReader('keyStore'),
  'ssl.key.location': settingReader('keyFile'),
  'ssl.cafile': settingReader('trustStore'),
  'ssl.certfile': settingReader('keyStore'),
  'ssl.keyfile': settingReader('keyFile'),
  'tls.ca': settingReader('trustStore'),
  'tls.ca.file': settingReader('trustStore'),
  'tls.cert': settingReader('keyStore'),
  'tls.cert.file': settingReader('keyStore'),
  'tls.key': settingReader('keyFile'),
  'tls.key.file': settingReader('keyFile'),
  'ssl.endpoint.identification.algorithm': (value, { security }) => {
    security.checksHostName = !['', 'none'].includes(value.toLowerCase())
    return undefined
  },
  'schema.registry.url': (value, found) => {
    found.schemaRegistry = value.split(',')[0] ?? null
    return undefined
  },
  'basic.auth.user.info': userInfo,
}

/** Longest first, because some setting names are suffixes of others. */
const KEYS = Object.keys(READERS).sort((a, b) => b.length - a.length)

/** Prefixes of security and network settings. Loupe warns if it ignores one, because the connection might need it. */
const SECURITY_OR_NETWORK_SETTINGS = /(^|\.)(sasl|ssl|tls|bearer|security|socks|proxy)\./

/** Settings that need no warning, because Loupe detects their values automatically. */
const AUTO_DETECTED_SETTINGS = /(store\.type|oauthbearer\.method|tls\.enabled|credentials\.source)$/

function unusedReasonFor(name: string): string {
  if (/interceptor|(^|\.)(de)?serializer|callback\.handler/.test(name)) return 'only for Java'
  return SECURITY_OR_NETWORK_SETTINGS.test(name) && !AUTO_DETECTED_SETTINGS.test(name)
    ? 'Loupe does not support this setting'
    : NOT_NEEDED
}
