/**
 * Gets the credentials for Amazon MSK from the providers of the AWS SDK: a profile (with keys, SSO, a role or a
 * credential process), the SDK's default chain, and an assumed role. The SDK is loaded on first use.
 */

import { BoundedCache, describeError, MINUTE_MS, SECOND_MS } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { AwsCredentials } from './aws-token.ts'

/** Temporary credentials are renewed this long before they expire. */
const REFRESH_MARGIN_MS = 5 * MINUTE_MS

/** Credentials without an expiry time are read again after this time, because login tools rewrite the AWS files. */
const REREAD_INTERVAL_MS = MINUTE_MS

/** The limit for one request to AWS. The SDK makes up to three attempts. */
const REQUEST_TIMEOUT_MS = 5 * SECOND_MS

/** After this time, a login stops waiting for an earlier one, which might wait for a credential process. */
const MAX_PENDING_MS = MINUTE_MS

/** Maximum number of cached credentials. The oldest are removed first. */
const MAX_CACHED_CREDENTIALS = 100

/** Errors that mean that AWS was not reachable or has failed, so that a later attempt can succeed. */
const TEMPORARY_FAILURE =
  /\b(ECONN\w+|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|E(HOST|NET)UNREACH|TimeoutError|Throttling)/

type AccessKey = Omit<AwsCredentials, 'region'>

/** Where the credentials come from. Plain data, so it can be sent to a worker thread. */
export interface AwsCredentialSource {
  /** The region of the cluster. */
  readonly region: string
  /** A profile of the AWS config files, or an access key. Null selects the default chain of the SDK. */
  readonly identity: { readonly profile: string } | AccessKey | null
  /** A role that `identity` assumes. `stsRegion` is the region of the STS endpoint. */
  readonly role: {
    readonly arn: string
    readonly sessionName: string
    readonly externalId: string
    readonly stsRegion: string
  } | null
  /** The environment variables of the app. The SDK reads its settings there, and worker threads do not inherit them. */
  readonly environment: Readonly<Record<string, string | undefined>>
}

interface CachedCredentials {
  readonly credentials: Promise<AwsCredentials>
  refreshAtMs: number
}

/** Shared by all connections of a thread. */
const cache = new BoundedCache<string, CachedCredentials>(MAX_CACHED_CREDENTIALS)

/**
 * Returns valid credentials. Parallel logins share one request to AWS. @throws NetworkError, whose cause is KafkaError
 * SASL_AUTHENTICATION_FAILED if another attempt would fail too.
 */
export function resolveAwsCredentials(
  source: AwsCredentialSource,
  { nowMs }: { readonly nowMs: number },
): Promise<AwsCredentials> {
  const key = JSON.stringify(source)
  const cachedEntry = cache.get(key)
  if (cachedEntry !== undefined && nowMs < cachedEntry.refreshAtMs) return cachedEntry.credentials
  const entry: CachedCredentials = {
    refreshAtMs: nowMs + MAX_PENDING_MS,
    credentials: loadCredentials(source).then(
      ({ accessKeyId, secretAccessKey, sessionToken = '', expiration }) => {
        entry.refreshAtMs =
          expiration === undefined ? nowMs + REREAD_INTERVAL_MS : expiration.getTime() - REFRESH_MARGIN_MS
        return { region: source.region, accessKeyId, secretAccessKey, sessionToken }
      },
      (error: unknown) => {
        entry.refreshAtMs = 0
        throw toLoginError(error, source)
      },
    ),
  }
  cache.set(key, entry)
  return entry.credentials
}

/** Names a source for messages, for example `the role arn:… with the profile dev`. */
export function describeAwsSource({
  identity,
  role,
}: Pick<AwsCredentialSource, 'identity' | 'role'>): string {
  const rolePrefix = role === null ? '' : `the role ${role.arn} with `
  if (identity === null) return `${rolePrefix}the default AWS credentials`
  return 'profile' in identity
    ? `${rolePrefix}the profile ${identity.profile}`
    : `${rolePrefix}the access key ${identity.accessKeyId}`
}

/** Creates its providers for each call, so that changed files and a later `aws sso login` take effect. */
async function loadCredentials({ region, identity, role, environment }: AwsCredentialSource) {
  for (const [name, value] of Object.entries(environment))
    if (value !== undefined) process.env[name] ??= value
  const { fromIni, fromNodeProviderChain, fromTemporaryCredentials } = await import(
    '@aws-sdk/credential-providers'
  )
  const clientConfig = {
    requestHandler: {
      connectionTimeout: REQUEST_TIMEOUT_MS,
      requestTimeout: REQUEST_TIMEOUT_MS,
      throwOnRequestTimeout: true,
    },
  }
  // A region in `clientConfig` would replace the region of an SSO session.
  const options = { ignoreCache: true, clientConfig, parentClientConfig: { region } }
  const getIdentity: ReturnType<typeof fromIni> =
    identity === null
      ? fromNodeProviderChain(options)
      : 'profile' in identity
        ? fromIni({ ...options, profile: identity.profile }) // A misspelled profile must not fall back to another identity.
        : async () => ({ ...identity })
  const masterCredentials = await getIdentity()
  if (role === null) return masterCredentials
  return fromTemporaryCredentials({
    masterCredentials,
    clientConfig: { ...clientConfig, region: role.stsRegion },
    params: {
      RoleArn: role.arn,
      RoleSessionName: role.sessionName,
      ...(role.externalId === '' ? {} : { ExternalId: role.externalId }),
    },
  })()
}

function toLoginError(error: unknown, source: AwsCredentialSource): NetworkError {
  const message = `Loupe got no credentials for ${describeAwsSource(source)}: ${describeError(error)}`
  const isServerFault = error instanceof Error && '$fault' in error && error.$fault === 'server'
  if (isServerFault || TEMPORARY_FAILURE.test(String(error)))
    return new NetworkError('OTHER', message, { cause: error })
  const cause = new KafkaError('SASL_AUTHENTICATION_FAILED', message, { cause: error })
  return new NetworkError('SASL', message, { cause })
}
