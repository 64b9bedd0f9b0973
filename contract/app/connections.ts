/** Saved connections: `local` for the built-in cluster, and connections to remote clusters. */

import { z } from 'zod'
import { OAUTH_GRANTS } from '#broker/model'
import { mutation, query, stream } from '../define.ts'
import { SilentBroker } from '../kafka/brokers.ts'
import { PinnedCertificates } from '../types/certificates.ts'
import { BrokerDiagnosis, SuppliedSetting, TestStep } from '../types/connection-checks.ts'
import { KubernetesListing, KubernetesScope, KubernetesSettings } from '../types/kubernetes.ts'
import { RegistryUrl, RegistryUrlInput } from '../types/registry-url.ts'
import { ConnectionTraffic } from '../types/traffic.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

/**
 * The environment of a cluster. For a production cluster, the app shows a coloured frame and enables write protection
 * by default.
 */
export const Environment = z.enum(['development', 'staging', 'production'])
export type Environment = z.infer<typeof Environment>

/**
 * The write protection mode of a connection, which prevents unintended changes. `open` allows all changes, `ask`
 * requires a confirmation, `typed` requires the user to type the name of the object, and `readOnly` rejects all
 * changes.
 */
export const GuardMode = z.enum(['open', 'ask', 'typed', 'readOnly'])
export type GuardMode = z.infer<typeof GuardMode>

/** The index of a colour in the connection colour palette, from 0 to 8. */
export const ColorIndex = z.number().int().min(0).max(8)

const HOST_PORT_PATTERN = /^(\[[0-9a-fA-F:.]+\]|[^\s,:[\]]+):(\d+)$/

const MAX_PORT = 65_535

/** `host:port` pairs, comma separated. */
export const BootstrapServers = z
  .string()
  .trim()
  .min(1, 'Enter at least one bootstrap server, for example broker.example.org:9092.')
  .max(4_096)
  .superRefine((text, context) => {
    const [message] = text.split(',').flatMap((server) => validateServerAddress(server) ?? [])
    if (message !== undefined) context.addIssue({ code: 'custom', message })
  })

/** Returns the validation error for a `host:port`, or null. */
function validateServerAddress(server: string): string | null {
  const port = HOST_PORT_PATTERN.exec(server.trim())?.[2]
  if (port === undefined) return 'Enter the bootstrap servers as host:port, separated by commas.'
  const isInRange = Number(port) >= 1 && Number(port) <= MAX_PORT
  return isInRange ? null : `The port must be a number from 1 to ${MAX_PORT}, not ${port.slice(0, 20)}.`
}

/** The values of Kafka's `security.protocol` client config. */
export const SecurityProtocol = z.enum(['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'])
export type SecurityProtocol = z.infer<typeof SecurityProtocol>

/** How a client authenticates. `AWS_MSK_IAM` signs a token with the credentials of an AWS user or role. */
export const SaslMechanism = z.enum([
  'PLAIN',
  'SCRAM-SHA-256',
  'SCRAM-SHA-512',
  'OAUTHBEARER',
  'AWS_MSK_IAM',
  'GSSAPI',
])
export type SaslMechanism = z.infer<typeof SaslMechanism>

/** The UI labels of the user name and password fields for each SASL mechanism. */
export const LOGIN_LABELS: Readonly<
  Record<Exclude<SaslMechanism, 'GSSAPI'>, readonly [user: string, password: string]>
> = {
  PLAIN: ['User name', 'Password'],
  'SCRAM-SHA-256': ['User name', 'Password'],
  'SCRAM-SHA-512': ['User name', 'Password'],
  OAUTHBEARER: ['Client ID', 'Client secret'],
  AWS_MSK_IAM: ['Access key ID', 'Secret access key'],
}

/** Maximum length of PEM text, in characters. */
const MAX_PEM_CHARACTERS = 200_000

/** `host:port`, as in `BootstrapServers`. */
const ServerAddress = z.string().max(300).regex(HOST_PORT_PATTERN, 'Enter the address as host:port.')

/** Maximum number of overrides for advertised addresses. */
const MAX_ADDRESS_OVERRIDES = 1_000

function isServiceUrl(url: string): boolean {
  return /^https?:\/\/[^\s/@]+(\/\S*)?$/i.test(url) && URL.canParse(url)
}

/** Empty or missing if the connection has no such service. */
const ServiceUrl = z
  .string()
  .trim()
  .max(2_048)
  .refine(
    (url) => url === '' || isServiceUrl(url),
    'Enter a URL that starts with http:// or https://, without a user name or password.',
  )
  .optional()

const HeaderValue = z
  .string()
  .regex(/^[!-~]{0,200}$/, 'Enter an id without spaces.')
  .optional()

const AssertionSeconds = z.number('Enter a number of seconds.').int().min(0).max(86_400).optional()

/** OAuth for an HTTP service. With `client`, its user name and password are the client id and the client secret. */
const ServiceOauth = z.object({
  source: z.enum(['brokers', 'client']),
  tokenUrl: ServiceUrl,
  scope: z.string().max(1_000).optional(),
  /** For Confluent Cloud. */
  logicalCluster: HeaderValue,
  identityPool: HeaderValue,
})

/** The security and network settings of a connection. The passwords are stored separately, in `ConnectionSecrets`. */
export const ConnectionSecurity = z.object({
  protocol: SecurityProtocol,
  /** Used only if the protocol is `SASL_PLAINTEXT` or `SASL_SSL`. */
  mechanism: SaslMechanism,
  /** The user name, the client id for OAUTHBEARER, or the access key id for AWS_MSK_IAM. */
  username: z.string().max(1_000),
  /** The URL that issues tokens for OAUTHBEARER. */
  tokenUrl: z.union([
    z.literal(''),
    z.url({ protocol: /^https?$/, error: 'The URL must start with http:// or https://.' }),
  ]),
  /** Scopes for OAUTHBEARER, separated by spaces. */
  scope: z.string().max(1_000),
  /** Where OAUTHBEARER gets its token. `google` is a command whose token gets Google's wrapping. Default: `client`. */
  tokenSource: z.enum([...OAUTH_GRANTS, 'command', 'google']).optional(),
  /** A program and its arguments. Quotes group words; no shell runs it. */
  tokenCommand: z
    .string()
    .max(4_096)
    .regex(/^\P{C}*$/u, 'Enter one line, without invisible characters.')
    .optional(),
  /** The parameter `audience` of the token request. */
  audience: z.string().max(1_000).optional(),
  /** Replaces the grant type `client_credentials`. */
  grantType: z.string().max(1_000).optional(),
  /** The user of the grant `password`. */
  grantUsername: z.string().max(1_000).optional(),
  /** Whether the client id and secret are URL-encoded in the request's header (KIP-1025). Default: true. */
  isSecretEncoded: z.boolean().optional(),
  /** Like `trustStore`, for the token endpoint alone. */
  tokenTrustStore: z.string().max(MAX_PEM_CHARACTERS).optional(),
  /** True if the user name and password for SCRAM are the id and the HMAC of a delegation token. */
  isDelegationToken: z.boolean().optional(),
  /** The path of a signed assertion, a private key, a refresh token or an access token. `grantSecret` can replace it. */
  assertionFile: z.string().max(4_096).optional(),
  assertionTemplate: z.string().max(4_096).optional(),
  assertionIssuer: z.string().max(1_000).optional(),
  assertionSubject: z.string().max(1_000).optional(),
  assertionAudience: z.string().max(1_000).optional(),
  /** The `client_assertion_type`, if it is not that of a JWT. */
  assertionType: z.string().max(1_000).optional(),
  assertionLifetimeSeconds: AssertionSeconds,
  assertionNotBeforeSeconds: AssertionSeconds,
  /** Whether an assertion has the claim `jti`. Default: true. */
  hasAssertionId: z.boolean().optional(),
  kubernetes: KubernetesSettings.optional(),
  registryOauth: ServiceOauth.optional(),
  connectOauth: ServiceOauth.optional(),
  /** True for pasted or imported settings until the user accepts what they do on this machine (`listLocalActions`). */
  needsAcceptance: z.boolean().optional(),
  /** SASL extensions for OAUTHBEARER (KIP-342), for example `logicalCluster=lkc-1,identityPoolId=pool-1`. */
  extensions: z
    .string()
    .max(1_000)
    .regex(/^( *[a-z]+=[^,\p{Cc}]+(,|$))*$/iu, 'Enter name=value, separated by commas.')
    .optional(),
  /** The region for AWS_MSK_IAM, for example `eu-central-1`. */
  region: z.string().max(100),
  /**
   * For AWS_MSK_IAM: a profile of the AWS config files (`awsProfileName` in JAAS), which can use SSO or a role. It takes
   * precedence over the access key. Without both, the default chain of the AWS SDK provides the credentials.
   */
  awsProfile: z.string().trim().max(200).optional(),
  /** For AWS_MSK_IAM: a role to assume with these credentials (`awsRoleArn`). */
  awsRoleArn: z
    .string()
    .max(2_048)
    .regex(
      /^(arn:[\w-]+:iam::\d{12}:role\/\S+)?$/,
      'Enter a role ARN, such as arn:aws:iam::123456789012:role/name.',
    )
    .optional(),
  /** The session name of the assumed role (`awsRoleSessionName`). Default: `loupe`. */
  awsRoleSessionName: z
    .string()
    .regex(/^([\w+=,.@-]{2,64})?$/, 'Enter 2 to 64 letters, digits or the characters _+=,.@-')
    .optional(),
  /** The external id that the trust policy of the role requires (`awsRoleExternalId`). */
  awsExternalId: z.string().max(1_224).optional(),
  /** The region of the STS endpoint that issues the credentials of the role (`awsStsRegion`). Default: `region`. */
  awsStsRegion: z.string().max(100).optional(),
  /** For GSSAPI: the Kerberos service name of the brokers (`sasl.kerberos.service.name`). Default: `kafka`. */
  serviceName: z.string().max(100).optional(),
  /**
   * The trusted certificates: the path of a PEM, PKCS #12 or JKS file on the machine where Loupe runs, or text in PEM
   * format. If this field is empty, the client trusts the public CAs and those of the operating system.
   */
  trustStore: z.string().max(MAX_PEM_CHARACTERS),
  /** For the brokers and for all HTTP services of the connection. */
  pinnedCertificates: PinnedCertificates.optional(),
  /** The path of the file that contains the client's key and certificate. Empty if no client certificate is used. */
  keyStore: z.string().max(4_096),
  /** The path of the private key in PEM format. Needed only if `keyStore` contains just the certificate. */
  keyFile: z.string().max(4_096).optional(),
  /** False disables host name verification. */
  checksHostName: z.boolean(),
  /** For example `socks5://proxy:1080`, `http://user@proxy:3128` or `ssh://user@bastion`. Empty if no proxy is used. */
  proxy: z.union([
    z.literal(''),
    z
      .string()
      .max(2_048)
      .regex(
        /^((socks5|http):\/\/\S+:\d+|ssh:\/\/(\w[\w.-]*@)?\w[\w.-]*(:\d+)?)\/?$/i,
        'Enter socks5://host:port, http://host:port or ssh://user@host.',
      ),
  ]),
  /** Maps an advertised address to a replacement address, for example the local end of a tunnel. */
  addresses: z
    .record(ServerAddress, ServerAddress)
    .refine((addresses) => Object.keys(addresses).length <= MAX_ADDRESS_OVERRIDES, 'Too many addresses.'),
  /** The user name for the schema registry. Without a user name, the registry password is sent as a bearer token. */
  registryUsername: z.string().max(1_000),
  /** The URLs of Kafka Connect clusters, separated by commas. They share the credentials, and the TLS settings of the brokers. */
  connectUrls: z
    .string()
    .max(8_192)
    .refine(
      (text) => splitConnectUrls(text).every(isServiceUrl),
      'Enter URLs that start with http:// or https://, without a user name or password, separated by commas.',
    )
    .optional(),
  /** The user name for Kafka Connect. Without a user name, the Connect password is sent as a bearer token. */
  connectUsername: z.string().max(1_000).optional(),
  /** A ksqlDB server. Its login and TLS work like those of Kafka Connect. */
  ksqlDbUrl: ServiceUrl,
  ksqlDbUsername: z.string().max(1_000).optional(),
  /** A Flink SQL Gateway. Its login and TLS work like those of Kafka Connect. */
  flinkUrl: ServiceUrl,
  flinkUsername: z.string().max(1_000).optional(),
  /** The web UI of Flink's JobManager, with the login of the gateway. Only it can tell why a job has failed. */
  flinkWebUrl: ServiceUrl,
  /** The addresses at which Flink reaches the brokers, if they differ from those of the connection. */
  flinkBootstrapServers: z.union([z.literal(''), BootstrapServers]).optional(),
})
export type ConnectionSecurity = z.infer<typeof ConnectionSecurity>

/** Returns the URLs in `ConnectionSecurity.connectUrls`. */
export function splitConnectUrls(text = ''): string[] {
  return text.split(/[\s,]+/).filter(Boolean)
}

/** The security settings of a connection that uses neither TLS nor SASL. */
export const NO_CONNECTION_SECURITY: ConnectionSecurity = {
  protocol: 'PLAINTEXT',
  mechanism: 'PLAIN',
  username: '',
  tokenUrl: '',
  scope: '',
  region: '',
  trustStore: '',
  keyStore: '',
  checksHostName: true,
  proxy: '',
  addresses: {},
  registryUsername: '',
}

const Secret = z.string().max(MAX_PEM_CHARACTERS).optional()

/**
 * The passwords of a connection. They are stored encrypted, and never sent to the UI. When a connection is saved, an
 * omitted secret keeps its value, and an empty secret is removed.
 */
export const ConnectionSecrets = z.object({
  /** The password, the client secret for OAUTHBEARER, or the secret access key for AWS_MSK_IAM. */
  password: Secret,
  /** The session token of temporary AWS credentials. */
  sessionToken: Secret,
  trustStorePassword: Secret,
  keyStorePassword: Secret,
  /** The password of the private key, if it differs from the key store password. */
  keyPassword: Secret,
  /** The client's private key and certificate in PEM format. This is an alternative to a key store. */
  clientKey: Secret,
  assertionPassphrase: Secret,
  /** The password of the grant `password`, or the content that `assertionFile` would have. */
  grantSecret: Secret,
  tokenTrustStorePassword: Secret,
  proxyPassword: Secret,
  registryPassword: Secret,
  connectPassword: Secret,
  ksqlDbPassword: Secret,
  flinkPassword: Secret,
})
export type ConnectionSecrets = z.infer<typeof ConnectionSecrets>

/** The name of one secret of a connection, such as its password. */
export const SecretName = ConnectionSecrets.keyof()
export type SecretName = z.infer<typeof SecretName>

/** A saved connection. */
export const ConnectionProfile = z.object({
  id: ConnectionId,
  name: z.string().trim().min(1, 'A connection needs a name.').max(80),
  kind: z.enum(['local', 'remote']),
  /** Empty while the local cluster is stopped. */
  bootstrapServers: z.string(),
  color: ColorIndex,
  environment: Environment,
  guard: GuardMode,
  /** Null if the connection has no schema registry. */
  schemaRegistry: RegistryUrl.nullable().default(null),
  security: ConnectionSecurity.default(NO_CONNECTION_SECURITY),
  /** The names of the saved secrets. */
  savedSecrets: z.array(SecretName).default([]),
  /**
   * The folder that contains the client config files for the local cluster. Set only while the local cluster has
   * security enabled.
   */
  securityFolder: z.string().optional(),
  /** The folder of the project that a local cluster belongs to. */
  projectFolder: z.string().optional(),
  /** True while a local cluster runs, and while it is stopped only for an operation such as a snapshot. */
  isActive: z.boolean().optional(),
  /** True if Loupe samples this remote cluster also while no page shows it. */
  keepsHistory: z.boolean().optional(),
})
export type ConnectionProfile = z.infer<typeof ConnectionProfile>

/**
 * Returns the folder that contains `client.properties` and `kcat.conf`, for use in the CLI commands that the UI shows.
 * Returns undefined if the connection uses neither TLS nor SASL. For a remote cluster with TLS or SASL, returns `.`,
 * because the user must create these files in the working directory.
 */
export function getClientConfigFolder(profile: ConnectionProfile | null | undefined): string | undefined {
  return profile && profile.security.protocol !== 'PLAINTEXT' ? '.' : profile?.securityFolder
}

/** The input for creating a connection or updating a saved connection. */
export const ConnectionInput = z.object({
  /** Omitted for a new connection. */
  id: ConnectionId.optional(),
  name: z.string().trim().min(1, 'A connection needs a name.').max(80),
  bootstrapServers: BootstrapServers,
  color: ColorIndex,
  environment: Environment,
  guard: GuardMode,
  schemaRegistry: RegistryUrlInput.nullable().default(null),
  security: ConnectionSecurity.default(NO_CONNECTION_SECURITY),
  secrets: ConnectionSecrets.default({}),
})
export type ConnectionInput = z.infer<typeof ConnectionInput>

/** A connection that a command describes with flags. */
export const AttachInput = ConnectionInput.pick({
  schemaRegistry: true,
  security: true,
  secrets: true,
}).extend({
  /** Empty for a command that only reads the schema registry. */
  bootstrapServers: BootstrapServers.or(z.literal('')),
  /** True for the local cluster while `loupe cluster` runs it. */
  isLocal: z.boolean().default(false),
  /** True if the settings file makes the cluster read-only. */
  isReadOnly: z.boolean().optional(),
  /** True for the throw-away cluster of an assistant, whose records are its own and need no masking. */
  isScratch: z.boolean().default(false),
  /** The streaming SQL server of the cluster. Without one, the services run their own. */
  ksqlUrl: z.url({ protocol: /^https?$/ }).optional(),
})
export type AttachInput = z.infer<typeof AttachInput>

/** The state of a connection: whether the cluster is reachable, and how many of its brokers are running. */
export const ConnectionState = z.object({
  id: ConnectionId,
  /** `idle` connects again when it is needed, and `disconnected` only after `retry`. */
  state: z.enum(['idle', 'connecting', 'connected', 'failed', 'disconnected']),
  /** Set when connected. */
  clusterId: z.string().nullable(),
  /** Number of brokers in the cluster. `upBrokerCount` is the number of running brokers. */
  brokerCount: z.number().int(),
  upBrokerCount: z.number().int(),
  /** Kafka version derived from the feature levels, for example `4.3`; null when unknown. */
  kafkaVersion: z.string().nullable(),
  /** Reason for the last failure. */
  error: z.string().nullable(),
  /** Start of the current outage. Null when the cluster is reachable, or was never reachable. */
  failingSinceMs: TimestampMs.nullable(),
  /** Time of the next retry. Null if the cluster responds, or if it has rejected the credentials. */
  nextCheckMs: TimestampMs.nullable(),
  /** The time between two reads of a large remote cluster (`computeRoundMs`). */
  roundMs: z.number().int().optional(),
  silentBrokers: z.array(SilentBroker).optional(),
})
export type ConnectionState = z.infer<typeof ConnectionState>

const MAX_IMPORT_CHARACTERS = 4_194_304

/** One connection of an imported file. */
export const ImportedConnection = z.object({
  /** The name under which the connection is saved. */
  name: z.string(),
  bootstrapServers: z.string(),
  /**
   * `skipped`: a saved connection has the same name and settings. `renamed`: a saved connection has the same name but
   * different settings.
   */
  outcome: z.enum(['added', 'renamed', 'skipped']),
})
export type ImportedConnection = z.infer<typeof ImportedConnection>

/** The `connections` service: saved connections, their state and tests. */
export const connections = {
  list: query({
    doc: 'All saved connections, the local clusters first, then by name.',
    input: z.object({}),
    output: z.array(ConnectionProfile),
  }),
  save: mutation({
    doc: 'Creates a connection to a remote cluster, or replaces the connection with the same id. The connection `local` cannot be replaced. A new connection starts with the secrets of the remote connection `copyOf`.',
    effect: 'local-setting',
    input: ConnectionInput.extend({ copyOf: ConnectionId.optional() }),
    output: ConnectionProfile,
  }),
  attach: mutation({
    doc: 'Returns a temporary connection, which is neither saved nor listed. It has the write protection of a saved connection to the same servers.',
    effect: 'local-setting',
    input: AttachInput,
    output: ConnectionProfile,
  }),
  logIn: query({
    doc: 'Runs the login program of a connection, and waits as long as that waits for the user. The next call reports a failure.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({}),
  }),
  uses: query({
    doc: 'The titles of the jobs, mirrors and servers that stop if the connection or its local cluster is deleted.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.array(z.string()),
  }),
  remove: mutation({
    doc: 'Stops the `uses` of a remote connection, deletes it and closes its sockets.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({}),
  }),

  export: mutation({
    doc: 'Writes all remote connections to a new file. With a passphrase, the file is encrypted and contains the secrets. If `folder` is an empty string, the file is written to the download folder.',
    effect: 'local-setting',
    input: z.object({ folder: z.string().max(4_096), passphrase: z.string().max(1_000) }),
    output: z.object({ filePath: z.string() }),
  }),
  import: mutation({
    doc: 'Adds the connections of an exported file. Never changes a saved connection. If `isPreview` is true, nothing is saved.',
    effect: 'local-setting',
    input: z.object({
      text: z.string().max(MAX_IMPORT_CHARACTERS),
      passphrase: z.string().max(1_000),
      isPreview: z.boolean(),
    }),
    output: z.array(ImportedConnection),
  }),
  test: stream({
    doc: 'Tests a connection step by step, without saving it. Each item is the result of one step. If `id` is set, omitted secrets are taken from the saved connection with that id.',
    input: z.object({
      id: ConnectionId.optional(),
      bootstrapServers: BootstrapServers,
      schemaRegistry: RegistryUrl.nullable().default(null),
      security: ConnectionSecurity.default(NO_CONNECTION_SECURITY),
      secrets: ConnectionSecrets.default({}),
      supplied: z.array(SuppliedSetting).max(20).optional(),
    }),
    item: TestStep,
  }),
  discover: query({
    doc: 'Lists the contexts of kubectl, and the Kafka clusters of one context. It reads no secret.',
    input: KubernetesScope,
    output: KubernetesListing,
  }),
  diagnose: stream({
    doc: 'Checks the connectivity to all brokers of a connection, in parallel. After each step, the stream sends the current results for all brokers.',
    input: z.object({ connectionId: ConnectionId }),
    item: z.array(BrokerDiagnosis),
  }),
  retry: mutation({
    doc: 'Connects or checks the connection immediately, and returns its new state. Loupe forgets what the cluster has refused.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId }),
    output: ConnectionState,
  }),
  disconnect: mutation({
    doc: 'Closes the sockets of a remote connection. Until `retry`, every call that needs the cluster fails. It is refused while jobs use the connection.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({}),
  }),
  keepHistory: mutation({
    doc: 'Sets `keepsHistory` of a saved connection.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, isOn: z.boolean() }),
    output: z.object({}),
  }),
  traffic: stream({
    doc: 'Sends the traffic of a remote connection when it changes. A window keeps this stream open while it shows the connection, which then does not rest.',
    input: z.object({ connectionId: ConnectionId }),
    item: ConnectionTraffic,
  }),
  watch: stream({
    doc: 'Sends the current state of every connection, and then the new state whenever a connection changes.',
    input: z.object({}),
    item: ConnectionState,
  }),
} as const
