/** Finds the settings of a connection in a pasted configuration of any Kafka client. */
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  SaslMechanism,
  SecurityProtocol,
} from '#contract/connections'
import { brokerEntries } from './broker-entries.ts'
import { type Entries, readEntries } from './read-entries.ts'

/** The reason for the settings of producers and consumers. */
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
  // The connection has one trust store and one key store. Broker settings take precedence over registry settings.
  const isForRegistry = ([name]: Entries[number]) => Number(name.includes('schema.registry.'))
  for (const [name, value] of brokerEntries(entries) ??
    entries.toSorted((a, b) => isForRegistry(b) - isForRegistry(a))) {
    const key = KEYS.find((known) => name === known || name.endsWith(`.${known}`))
    const reason = key === undefined ? reasonFor(name) : readValue(key, value, found)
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

/** rpk has no setting for the protocol, and the region of Amazon MSK is part of the host name. */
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

/** The connection string of Azure Event Hubs is the password of the user `$ConnectionString`. */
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

const setting =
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

const secret =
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

/** The login module of each mechanism, and the names of its options. */
const LOGIN_MODULES: readonly (readonly [RegExp, SaslMechanism | null])[] = [
  [/ScramLoginModule/, null],
  [/PlainLoginModule/, 'PLAIN'],
  [/OAuthBearerLoginModule/, 'OAUTHBEARER'],
  [/Krb5LoginModule/, 'GSSAPI'],
  [/IAMLoginModule/, 'AWS_MSK_IAM'],
]

const jaas: Reader = (value, { security, secrets }) => {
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
  'sasl.username': setting('username'),
  'sasl.password': secret('password'),
  'sasl.plain.username': setting('username'),
  'sasl.plain.password': secret('password'),
  'sasl.user': setting('username'),
  'rpk.user': setting('username'),
  'rpk.pass': secret('password'),
  'sasl.oauthbearer.extensions': setting('extensions'),
  'bearer.auth.token': secret('registryPassword'),
  'sasl.jaas.config': jaas,
  'sasl.oauthbearer.token.endpoint.url': setting('tokenUrl'),
  'sasl.oauthbearer.client.id': setting('username'),
  'sasl.oauthbearer.client.credentials.client.id': setting('username'),
  'sasl.oauthbearer.client.secret': secret('password'),
  'sasl.oauthbearer.client.credentials.client.secret': secret('password'),
  'sasl.oauthbearer.scope': setting('scope'),
  'sasl.kerberos.service.name': setting('serviceName'),
  'aws.region': setting('region'),
  'ssl.truststore.location': setting('trustStore'),
  'ssl.trust.store.location': setting('trustStore'),
  'ssl.truststore.certificates': setting('trustStore'),
  'ssl.ca.location': setting('trustStore'),
  'ssl.ca.pem': setting('trustStore'),
  'ssl.truststore.password': secret('trustStorePassword'),
  'ssl.trust.store.password': secret('trustStorePassword'),
  'ssl.keystore.location': setting('keyStore'),
  'ssl.key.store.location': setting('keyStore'),
  'ssl.keystore.password': secret('keyStorePassword'),
  'ssl.key.store.password': secret('keyStorePassword'),
  'ssl.key.password': secret('keyPassword'),
  'ssl.keystore.key': clientKey,
  'ssl.keystore.certificate.chain': clientKey,
  'ssl.key.pem': clientKey,
  'ssl.certificate.pem': clientKey,
  'ssl.certificate.location': setting('keyStore'),
  'ssl.key.location': setting('keyFile'),
  'ssl.cafile': setting('trustStore'),
  'ssl.certfile': setting('keyStore'),
  'ssl.keyfile': setting('keyFile'),
  'tls.ca': setting('trustStore'),
  'tls.ca.file': setting('trustStore'),
  'tls.cert': setting('keyStore'),
  'tls.cert.file': setting('keyStore'),
  'tls.key': setting('keyFile'),
  'tls.key.file': setting('keyFile'),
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

/** Prefixes of security and network settings. The connection may not work without these settings. */
const SECURITY_OR_NETWORK_SETTINGS = /(^|\.)(sasl|ssl|tls|bearer|security|socks|proxy)\./

/** Loupe finds these values itself. */
const AUTO_DETECTED_SETTINGS = /(store\.type|oauthbearer\.method|tls\.enabled|credentials\.source)$/

function reasonFor(name: string): string {
  if (/interceptor|(^|\.)(de)?serializer|callback\.handler/.test(name)) return 'only for Java'
  return SECURITY_OR_NETWORK_SETTINGS.test(name) && !AUTO_DETECTED_SETTINGS.test(name)
    ? 'Loupe does not support this setting'
    : NOT_NEEDED
}
