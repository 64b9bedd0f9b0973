/** Converts the settings of a connection to the settings of a Kafka client. */
import fs from 'node:fs'
import os from 'node:os'
import { MIB } from '#broker/base'
import type { ProxyServer, TlsClientOptions } from '#broker/base/runtime'
import type { AwsCredentialSource, AwsCredentials, ClientAccess, SaslLogin } from '#broker/client'
import { parseKubernetesHost, splitUrls } from '#broker/model'
import { KeyStoreError, type KeyStoreFile, readKeyStore, readTrustStore } from '#broker/security'
import { basicAuthorization, type HttpEndpoint, type TokenSource, toTokenSource } from '#broker/system'
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  LOGIN_LABELS,
  NO_CONNECTION_SECURITY,
  splitConnectUrls,
} from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { KubernetesSettings } from '#contract/types/kubernetes'
import { listLocalActions } from '#logic/connections/local-actions'
import { CREDENTIAL_LABELS } from '#logic/connections/token-presets'
import type { EngineService } from '../../engines/cluster/index.ts'
import { toKubectlEnvironment } from './kubernetes/kubectl.ts'

const MAX_STORE_BYTES = 16 * MIB

const OAUTH_LABELS = {
  tokenUrl: 'Token endpoint URL',
  username: LOGIN_LABELS.OAUTHBEARER[0],
  password: LOGIN_LABELS.OAUTHBEARER[1],
  grantUsername: 'User name',
  grantSecret: 'Password',
} as const

/**
 * Returns null if the connection uses no TLS, SASL, proxy or address overrides. @throws AppError with code
 * `invalid-input` if a setting is missing or invalid.
 */
export function buildClientAccess(
  security: ConnectionSecurity,
  secrets: ConnectionSecrets,
): ClientAccess | null {
  requireAcceptance(security)
  const { protocol, addresses: addressOverrides } = security
  const sasl = protocol.startsWith('SASL') ? buildSaslLogin(security, secrets) : null
  const tls = protocol.endsWith('SSL') ? loadTlsOptions(security, secrets) : null
  const proxy =
    security.kubernetes?.isDirect === false
      ? toForwarding(security.kubernetes)
      : parseProxy(security, secrets)
  if (sasl === null && tls === null && proxy === null && Object.keys(addressOverrides).length === 0)
    return null
  return { sasl, tls, proxy, addressOverrides }
}

/**
 * Returns true if the connection's trust store or client certificate also applies to requests to the schema registry.
 */
function hasRegistryTls(
  url: string,
  { trustStore, keyStore, pinnedCertificates = [] }: ConnectionSecurity,
  { clientKey = '' }: ConnectionSecrets,
): boolean {
  return (
    /\bhttps:/i.test(url) &&
    [trustStore, keyStore, clientKey, pinnedCertificates].some(({ length }) => length > 0)
  )
}

/**
 * Returns the registry's URL with its credentials, proxy and TLS settings. Reads the key store files. @throws AppError
 * with code `invalid-input` if a file or a setting is invalid.
 */
export function buildRegistryEndpoint(
  url: string,
  security: ConnectionSecurity,
  secrets: ConnectionSecrets,
): HttpEndpoint {
  requireAcceptance(security)
  const { kubernetes, registryOauth } = security
  const isInKubernetes =
    kubernetes &&
    splitUrls(url).some(
      (each) => URL.canParse(each) && parseKubernetesHost(new URL(each).hostname, kubernetes.namespace),
    )
  // A fixed token can come with the ids of Confluent Cloud, but without a client.
  const hasOauth =
    registryOauth &&
    (registryOauth.source === 'brokers' || registryOauth.tokenUrl || security.registryUsername)
  const endpoint = {
    url,
    authorization: hasOauth ? null : buildRegistryAuthorization(security, secrets),
    ...(hasOauth && { oauth: buildServiceTokenSource(security, secrets) }),
    ...(registryOauth && {
      loginHeaders: {
        ...(registryOauth.logicalCluster && { 'target-sr-cluster': registryOauth.logicalCluster }),
        ...(registryOauth.identityPool && { 'confluent-identity-pool-id': registryOauth.identityPool }),
      },
    }),
    proxy: isInKubernetes ? toForwarding(kubernetes) : (parseProxy(security, secrets) ?? undefined),
  }
  return hasRegistryTls(url, security, secrets) ||
    (hasOauth && hasRegistryTls(registryOauth.tokenUrl || security.tokenUrl, security, secrets))
    ? { ...endpoint, tls: loadTlsOptions(security, secrets) }
    : endpoint
}

/** Returns the Kafka Connect URLs. They work like the registry's, with their own credentials. */
export function buildConnectEndpoints(
  security: ConnectionSecurity,
  secrets: ConnectionSecrets,
): HttpEndpoint[] {
  return splitConnectUrls(security.connectUrls).map((url) =>
    buildRegistryEndpoint(
      url,
      { ...security, registryUsername: security.connectUsername ?? '', registryOauth: security.connectOauth },
      { ...secrets, registryPassword: secrets.connectPassword },
    ),
  )
}

/** Returns the URL of ksqlDB or Flink, or null. It works like the registry's, with its own credentials. */
export function buildEngineEndpoint(
  service: EngineService,
  security: ConnectionSecurity,
  secrets: ConnectionSecrets,
): HttpEndpoint | null {
  const url = security[`${service}Url`]
  if (!url) return null
  const login = service === 'flinkWeb' ? 'flink' : service
  return buildRegistryEndpoint(
    url,
    { ...security, registryUsername: security[`${login}Username`] ?? '', registryOauth: undefined },
    { ...secrets, registryPassword: secrets[`${login}Password`] },
  )
}

/** The value of the `Authorization` header for the schema registry; null without authentication. */
function buildRegistryAuthorization(
  { registryUsername }: ConnectionSecurity,
  { registryPassword = '' }: ConnectionSecrets,
): string | null {
  if (registryUsername !== '') return basicAuthorization(registryUsername, registryPassword)
  return registryPassword === '' ? null : `Bearer ${registryPassword}`
}

/** @throws AppError with code `invalid-input` if the user has not accepted what pasted or imported settings do. */
export function requireAcceptance(security: ConnectionSecurity): void {
  const actions = security.needsAcceptance ? listLocalActions(security) : []
  if (actions.length > 0)
    throw new AppError(
      'invalid-input',
      `These settings want to ${actions.join(', and ')}. Accept this in the connection settings first.`,
    )
}

function toForwarding(kubernetes: KubernetesSettings): ProxyServer {
  return {
    type: 'kubernetes',
    host: kubernetes.context,
    namespace: kubernetes.namespace || 'default',
    port: 0,
    login: null,
    environment: toKubectlEnvironment(kubernetes),
  }
}

function buildSaslLogin(security: ConnectionSecurity, secrets: ConnectionSecrets): SaslLogin {
  const { mechanism, username } = security
  if (mechanism === 'GSSAPI') return { mechanism, serviceName: security.serviceName || 'kafka' }
  if (mechanism === 'AWS_MSK_IAM') return { mechanism, credentials: buildAwsCredentials(security, secrets) }
  if (mechanism === 'OAUTHBEARER')
    return {
      mechanism,
      client: buildTokenSource(security, secrets),
      ...(security.tokenSource === 'google' && { googleAccount: username }),
      extensions:
        security.extensions
          ?.split(',')
          .map((pair) => pair.trim())
          .filter(Boolean) ?? [],
    }
  const [userLabel, passwordLabel] = LOGIN_LABELS[mechanism]
  return {
    mechanism,
    username: requireSetting(username, userLabel, 'username'),
    password: requireSetting(secrets.password, passwordLabel, 'password'),
    ...(security.isDelegationToken && mechanism !== 'PLAIN' && { isDelegationToken: true }),
  }
}

function buildTokenSource(security: ConnectionSecurity, secrets: ConnectionSecrets): TokenSource {
  const { tokenSource = 'client' } = security
  if (tokenSource === 'command' || tokenSource === 'google')
    return {
      command: splitCommand(requireSetting(security.tokenCommand?.trim(), 'Token command', 'tokenCommand')),
      environment: { ...process.env },
    }
  const { tokenTrustStore, assertionFile = '', assertionTemplate = '' } = security
  const fields = {
    ...security,
    ...secrets,
    tokenSource,
    assertionFile: expandHome(assertionFile),
    assertionTemplate: expandHome(assertionTemplate),
    trustedCertificates:
      tokenTrustStore &&
      loadStore(
        'trust store of the token endpoint',
        tokenTrustStore,
        secrets.tokenTrustStorePassword ?? '',
        readTrustStore,
      ),
  }
  return toTokenSource(fields, (field) => {
    throw missingSettingError(
      field === 'assertionFile' ? CREDENTIAL_LABELS[tokenSource] : OAUTH_LABELS[field],
      field,
    )
  })
}

function buildServiceTokenSource(security: ConnectionSecurity, secrets: ConnectionSecrets): TokenSource {
  const { source, tokenUrl = '', scope = '' } = security.registryOauth ?? {}
  if (source === 'client')
    return buildTokenSource(
      { ...NO_CONNECTION_SECURITY, tokenUrl, scope, username: security.registryUsername },
      { password: secrets.registryPassword },
    )
  if (security.mechanism === 'OAUTHBEARER') return buildTokenSource(security, secrets)
  throw new AppError(
    'invalid-input',
    'The brokers do not use OAUTHBEARER, so the registry and Connect cannot use their token. Choose another login.',
  )
}

/** A backslash is no escape, because it separates folders on Windows. */
function splitCommand(line: string): string[] {
  const quoted = /"([^"]*)"|'([^']*)'/g
  if (/["'|;<>`$&]/.test(line.replaceAll(quoted, '')))
    throw new AppError(
      'invalid-input',
      'The token command has an unclosed quote or needs a shell. Put pipes and variables in a script.',
    )
  return (line.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) =>
    expandHome(word).replaceAll(quoted, '$1$2'),
  )
}

function expandHome(file: string): string {
  return file.trim().replace(/^~(?=[\\/])/, os.homedir())
}

function requireSetting(value: string | undefined, label: string, fieldName: string): string {
  if (!value) throw missingSettingError(label, fieldName)
  return value
}

/** An access key without a role needs no provider, so it does not load the AWS SDK. */
function buildAwsCredentials(
  security: ConnectionSecurity,
  { password = '', sessionToken = '' }: ConnectionSecrets,
): AwsCredentials | AwsCredentialSource {
  const { region, username, awsProfile = '', awsRoleArn = '' } = security
  if (region === '') throw missingSettingError('AWS region', 'region')
  const role =
    awsRoleArn === ''
      ? null
      : {
          arn: awsRoleArn,
          sessionName: security.awsRoleSessionName || 'loupe',
          externalId: security.awsExternalId ?? '',
          stsRegion: security.awsStsRegion || region,
        }
  const source = { region, role, environment: { ...process.env } }
  if (awsProfile !== '') return { ...source, identity: { profile: awsProfile } }
  if (username === '') return { ...source, identity: null }
  if (password === '') throw missingSettingError(LOGIN_LABELS.AWS_MSK_IAM[1], 'password')
  const accessKey = { accessKeyId: username, secretAccessKey: password, sessionToken }
  return role === null ? { region, ...accessKey } : { ...source, identity: accessKey }
}

function loadTlsOptions(security: ConnectionSecurity, secrets: ConnectionSecrets): TlsClientOptions {
  const { trustStore, keyStore, keyFile = '', checksHostName, pinnedCertificates } = security
  const { trustStorePassword = '', keyStorePassword = '', keyPassword = '', clientKey = '' } = secrets
  const trustOptions =
    trustStore === ''
      ? {}
      : {
          trustedCertificates: loadStore('trust store', trustStore, trustStorePassword, (file) =>
            readTrustStore(file),
          ),
        }
  const keySource = keyStore || clientKey
  const keyFileParts =
    keyFile === '' || keyStore === ''
      ? []
      : loadStore('key file', keyFile, '', ({ bytes }) => [Buffer.from('\n'), bytes])
  const clientCertificateOptions =
    keySource === ''
      ? {}
      : loadStore('key store', keySource, keyStorePassword, (file) =>
          readKeyStore({ ...file, bytes: Buffer.concat([file.bytes, ...keyFileParts]) }, keyPassword),
        )
  return {
    ...clientCertificateOptions,
    ...trustOptions,
    checksHostName,
    ...(pinnedCertificates && { pinnedCertificates }),
  }
}

/** Loads and parses a key store or trust store. `source` is a file path or inline PEM text. */
function loadStore<Result>(
  label: string,
  source: string,
  password: string,
  parse: (file: KeyStoreFile) => Result,
): Result {
  const isInlinePem = source.includes('-----BEGIN ')
  const name = isInlinePem ? `The text of the ${label}` : `The ${label} ${source}`
  try {
    return parse({ bytes: isInlinePem ? Buffer.from(source) : readStoreFile(source), password })
  } catch (error) {
    const reason = error instanceof KeyStoreError ? error.message : describeReadFailure(error)
    throw new AppError('invalid-input', `${name} ${reason}.`, { cause: error })
  }
}

function readStoreFile(source: string): Buffer {
  const file = expandHome(source)
  const stats = fs.statSync(file)
  // Accept only regular files, because reading a device or a pipe could block the app.
  if (!stats.isFile() || stats.size > MAX_STORE_BYTES)
    throw new KeyStoreError('is not a PEM, PKCS #12 or JKS file')
  return fs.readFileSync(file)
}

function describeReadFailure(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : null
  if (code === 'ENOENT') return 'does not exist on the machine where Loupe runs. Enter its full path'
  return code === 'EACCES' ? 'cannot be read by the app' : 'cannot be read'
}

function parseProxy(
  { proxy }: ConnectionSecurity,
  { proxyPassword = '' }: ConnectionSecrets,
): ProxyServer | null {
  if (proxy === '') return null
  if (!URL.canParse(proxy)) throw new AppError('invalid-input', 'The address of the proxy is invalid.')
  const { protocol, hostname, port, username } = new URL(proxy)
  const type = protocol === 'ssh:' ? 'ssh' : protocol === 'http:' ? 'http' : 'socks5'
  return {
    type,
    host: hostname.replace(/^\[|\]$/g, ''),
    port: port === '' && type === 'http' ? 80 : Number(port), // a URL object omits the default port
    login: username === '' ? null : { username: decodeURIComponent(username), password: proxyPassword },
    ...(type === 'ssh' ? { environment: { ...process.env } } : {}),
  }
}

function missingSettingError(label: string, fieldName: string): AppError {
  return new AppError('invalid-input', `Fill in “${label}” in the connection settings.`, {
    detail: { path: fieldName },
  })
}
