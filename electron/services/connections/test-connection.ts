/**
 * Tests a connection step by step, so that the user can see which step fails. The steps check DNS, TCP, TLS, SASL, the
 * Kafka protocol, each advertised broker, permissions, the clock, and the services beside the brokers.
 */

import { z } from 'zod'
import { countOf, DAY_MS, describeError, MINUTE_MS } from '#broker/base'
import { NetworkError } from '#broker/base/runtime'
import {
  type ClientAccess,
  createSecuredNetwork,
  describeAwsSource,
  KafkaClient,
  listSubjects,
} from '#broker/client'
import { asSentence } from '#broker/data'
import { splitUrls } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import { forgetAccessTokens, requestAccessToken, type TokenSource } from '#broker/system'
import {
  type ConnectionSecrets,
  type ConnectionSecurity,
  LOGIN_LABELS,
  type SaslMechanism,
} from '#contract/app/connections'
import type { SuppliedSetting, TestStep } from '#contract/types/connection-checks'
import { describeSuppliedSettings } from '#logic/client-config/supplied-settings'
import { type ClusterAddress, ConnectClient, EngineClient } from '../../engines/cluster/index.ts'
import { openRegistry } from '../../engines/decode/index.ts'
import {
  buildClientAccess,
  buildConnectEndpoints,
  buildEngineEndpoint,
  buildRegistryEndpoint,
  requireAcceptance,
} from './client-access.ts'
import {
  isSilentLogin,
  openAndClose,
  resolveHost,
  runStep,
  STEP_TIMEOUT_MS,
  type StepContext,
  testConnect,
} from './connection-steps.ts'
import { findProtocolMismatch } from './detect-protocol.ts'
import { isGlueUrl } from './glue-endpoint.ts'
import { checkClock, checkPermissions, findBrokerAddress } from './inspect-cluster.ts'
import { deriveKafkaVersion } from './kafka-version.ts'
import { addStrimziCredentials } from './kubernetes/add-strimzi-credentials.ts'
import { readWithKubectl } from './kubernetes/kubectl.ts'

/** Maximum number of advertised addresses to test. */
const MAX_ADVERTISED_ADDRESSES = 20

/** A certificate that expires within this time causes a warning. */
const EXPIRY_WARNING_MS = 14 * DAY_MS

/** The settings to test. */
export interface TestSettings {
  readonly bootstrapServers: string
  readonly schemaRegistry: string | null
  readonly security: ConnectionSecurity
  readonly secrets: ConnectionSecrets
  readonly supplied?: readonly SuppliedSetting[] | undefined
  /** The logins of a local cluster, which take the place of `security` and `secrets`. */
  readonly localAddress?: ClusterAddress
}

interface TestContext extends StepContext {
  readonly settings: TestSettings
  readonly servers: readonly string[]
  readonly access: ClientAccess | null
}

/**
 * Yields each step as it finishes. If no bootstrap server is reachable, skips the steps that query the cluster. @throws
 * AppError with code `invalid-input` if the settings are invalid.
 */
export async function* testConnection(input: TestSettings & StepContext): AsyncGenerator<TestStep> {
  const { runtime, signal } = input
  requireAcceptance(input.security)
  forgetAccessTokens()
  yield* testSuppliedSettings(input)
  const settings = yield* testKubernetes(input)
  if (settings === null) return
  const access = input.localAddress?.access ?? buildClientAccess(settings.security, settings.secrets)
  const servers = settings.bootstrapServers.split(',').map((server) => server.trim())
  const context: TestContext = { runtime, signal, settings, servers, access }
  const reachableServers = (yield* testToken(context)) ? yield* testServers(context) : []
  if (reachableServers.length > 0 && !signal.aborted) yield* testCluster(context, reachableServers)
  if (settings.schemaRegistry !== null && !isGlueUrl(settings.schemaRegistry) && !signal.aborted)
    for (const url of splitUrls(settings.schemaRegistry)) yield await testRegistry(context, url)
  for (const endpoint of buildConnectEndpoints(settings.security, settings.secrets))
    yield await runStep(context, { step: 'connectCluster', target: endpoint.url }, async () => {
      const rest = new ConnectClient(endpoint, signal)
      const { version } = await rest.describeWorker()
      const names = await rest.request(z.array(z.string()), { path: 'connectors' })
      return `Version ${version}, ${countOf(names.length, 'connector')}`
    })
  for (const step of ['ksqlDb', 'flink', 'flinkWeb'] as const) {
    const endpoint = buildEngineEndpoint(step, settings.security, settings.secrets)
    if (endpoint !== null)
      yield await runStep(context, { step, target: endpoint.url }, () =>
        new EngineClient(step, endpoint).describe({ signal, timeoutMs: STEP_TIMEOUT_MS }),
      )
  }
}

/** A green test would otherwise vouch for a file with which the user's application cannot connect. */
async function* testSuppliedSettings(input: TestSettings & StepContext): AsyncGenerator<TestStep> {
  const { protocol, mechanism } = input.security
  // The user can have changed these two in the form since the paste.
  const values: Record<string, string> = { 'security.protocol': protocol, 'sasl.mechanism': mechanism }
  const supplied = (input.supplied ?? [])
    .map(({ name, value }) => ({ name, value: values[name] ?? value }))
    .filter(({ name }) => protocol !== 'PLAINTEXT' || !(name in values))
  if (supplied.length > 0)
    yield await runStep(input, { step: 'settings', target: input.bootstrapServers }, async () => ({
      warning: describeSuppliedSettings(supplied),
    }))
}

/** Returns the settings with the credentials from Strimzi, or null after a failure. */
async function* testKubernetes(
  input: TestSettings & StepContext,
): AsyncGenerator<TestStep, TestSettings | null> {
  const {
    signal,
    security: { kubernetes },
  } = input
  if (kubernetes === undefined) return input
  let settings: TestSettings | null = null
  yield await runStep(input, { step: 'kubernetes', target: kubernetes.context }, async () => {
    const { serverVersion } = await readWithKubectl(
      { ...kubernetes, signal },
      ['version'],
      z.object({ serverVersion: z.object({ gitVersion: z.string() }) }),
    )
    settings = await addStrimziCredentials(input, signal)
    return `${kubernetes.context}, ${serverVersion.gitVersion}${kubernetes.user && `, with the secret of ${kubernetes.user}`}`
  })
  return settings
}

/** Returns false if the login needs a token, and gets none. */
async function* testToken(context: TestContext): AsyncGenerator<TestStep, boolean> {
  const { access, runtime } = context
  const source = access?.sasl?.mechanism === 'OAUTHBEARER' ? access.sasl.client : null
  if (source === null || 'token' in source) return true
  const target = describeTokenSource(source)
  const step = await runStep(context, { step: 'token', target }, async () => {
    const { account, expiresAtMs } = await requestAccessToken(source, {
      ...runtime,
      tls: access?.tls ?? undefined,
      proxy: access?.proxy ?? undefined,
    })
    const validity =
      expiresAtMs === null
        ? ''
        : `, valid for ${countOf(Math.round((expiresAtMs - runtime.clock.nowMs()) / MINUTE_MS), 'minute')}`
    return `From ${target}${account === null ? '' : ` for ${account}`}${validity}`
  })
  yield step
  return step.outcome !== 'failed'
}

function describeTokenSource(source: TokenSource): string {
  if ('command' in source) return source.command[0] ?? ''
  return 'storedToken' in source ? source.storedToken.file || 'the connection' : source.tokenUrl
}

/** Tests DNS, TCP, TLS and SASL for each bootstrap server. Returns the servers for which no step failed. */
async function* testServers(context: TestContext): AsyncGenerator<TestStep, string[]> {
  const { servers, access } = context
  const reachableServers: string[] = []
  const steps = [
    ['resolve', (server: string) => resolveHost(server, access)] as const,
    [
      'connect',
      (server: string) => testConnect(withAccessOverrides(context, { sasl: null, tls: null }), server),
    ] as const,
    ...((access?.tls ?? null) === null
      ? []
      : [
          ['tls', (server: string) => testTls(withAccessOverrides(context, { sasl: null }), server)] as const,
        ]),
    ...((access?.sasl ?? null) === null
      ? []
      : [['sasl', (server: string) => testSasl(context, server)] as const]),
  ]
  for (const server of servers) {
    let isReachable = true
    for (const [step, attempt] of steps) {
      let isSilent = false
      const result = await runStep(context, { step, target: server }, () =>
        attempt(server).catch((error: unknown) => {
          isSilent = isSilentLogin(error)
          throw error
        }),
      )
      // A silent server says nothing about the protocol, the credentials or the other servers.
      const isRefused = step === 'sasl' && result.outcome === 'failed' && !isSilent
      yield isRefused ? await withProtocolAdvice(context, result) : result
      isReachable = result.outcome !== 'failed'
      // Skip the other servers. Further logins would fail for the same reason, and could lock the account.
      if (isRefused) return reachableServers
      if (!isReachable) break
    }
    if (isReachable) reachableServers.push(server)
  }
  return reachableServers
}

/**
 * If a step failed because the security protocol is wrong, replaces its error with advice. With a wrong protocol, the
 * broker closes the connection without a response, so the original error is vague.
 */
async function withProtocolAdvice(context: TestContext, step: TestStep): Promise<TestStep> {
  if (step.outcome !== 'failed' || step.certificate !== undefined || context.signal.aborted) return step
  const [server = ''] = step.target.split(',')
  const detail = await findProtocolMismatch(context, server, context.access)
  return detail === null ? step : { ...step, target: server, detail }
}

/** Returns a context with some client settings turned off, to test TCP, TLS and SASL separately. */
function withAccessOverrides(context: TestContext, overrides: Partial<ClientAccess>): StepContext {
  const { runtime, signal, access } = context
  if (access === null) return context
  return {
    signal,
    runtime: { ...runtime, network: createSecuredNetwork(runtime, { ...access, ...overrides }) },
  }
}

async function testTls(context: StepContext, server: string) {
  const { certificate = null } = await openAndClose(context, server)
  if (certificate === null) return 'Connected with TLS'
  if (certificate.isCheckOff)
    return { warning: 'NODE_TLS_REJECT_UNAUTHORIZED=0 turns the check of certificates off' }
  const remainingMs = certificate.validUntilMs - context.runtime.clock.nowMs()
  const detail = `Signed by ${certificate.issuer}, valid for ${Math.floor(remainingMs / DAY_MS)} days`
  return remainingMs < EXPIRY_WARNING_MS ? { warning: detail } : detail
}

async function testSasl(context: TestContext, server: string) {
  const { mechanism, username, tokenSource = 'client' } = context.settings.security
  const hasOnlyToken = mechanism === 'OAUTHBEARER' && tokenSource !== 'client'
  const login = context.access?.sasl
  const awsSource =
    login?.mechanism === 'AWS_MSK_IAM' && 'identity' in login.credentials ? login.credentials : null
  try {
    await openAndClose(withAccessOverrides(context, {}), server)
  } catch (error) {
    const cause = error instanceof NetworkError ? error.cause : null
    const advice =
      cause instanceof KafkaError && awsSource === null && !hasOnlyToken
        ? getLoginAdvice(cause, mechanism)
        : null
    if (advice === null) throw error
    throw new NetworkError('SASL', `${asSentence(describeError(error))} ${advice}`, { cause })
  }
  if (hasOnlyToken) return `${mechanism} with this token`
  if (awsSource !== null) return `${mechanism} with ${describeAwsSource(awsSource)}`
  return mechanism === 'GSSAPI' ? 'GSSAPI with your Kerberos ticket' : `${mechanism} as ${username}`
}

function getLoginAdvice({ errorName }: KafkaError, mechanism: SaslMechanism): string | null {
  if (errorName === 'UNSUPPORTED_SASL_MECHANISM') return 'Change “SASL mechanism”.'
  if (errorName !== 'SASL_AUTHENTICATION_FAILED' || mechanism === 'GSSAPI') return null
  const other = mechanism.startsWith('SCRAM')
    ? ' The user may also have a password only for the other SCRAM mechanism.'
    : ''
  return `Check “${LOGIN_LABELS[mechanism].join('” and “')}”.${other}`
}

async function* testCluster(context: TestContext, servers: readonly string[]): AsyncGenerator<TestStep> {
  const securedContext = withAccessOverrides(context, {})
  const client = new KafkaClient({
    bootstrapServers: servers,
    clientId: 'loupe-test',
    runtime: securedContext.runtime,
  })
  const target = servers.join(',')
  const requestOptions = { timeoutMs: STEP_TIMEOUT_MS, signal: context.signal }
  try {
    let brokers: readonly { readonly brokerId: number; readonly host: string; readonly port: number }[] = []
    const apiVersionsStep = await runStep(context, { step: 'apiVersions', target }, async () => {
      const cluster = await client.admin.describeCluster(requestOptions)
      brokers = cluster.brokers.toSorted((a, b) => a.brokerId - b.brokerId)
      const version = deriveKafkaVersion(cluster.features)
      return `${version === null ? 'Compatible' : `Kafka ${version}`}, cluster ${cluster.clusterId ?? 'without an id'}`
    })
    yield await withProtocolAdvice(context, apiVersionsStep)
    if (apiVersionsStep.outcome === 'failed') return
    let leaderIds: readonly number[] = []
    yield await runStep(context, { step: 'metadata', target }, async () => {
      const metadata = await client.metadata({ ...requestOptions, fresh: true })
      leaderIds = [...metadata.topics.values()].flatMap(({ partitions }) =>
        partitions.map(({ leaderId }) => leaderId),
      )
      return `${countOf(metadata.brokers.length, 'broker')}, ${countOf(metadata.topics.size, 'topic')}`
    })
    const advertisedAddresses = brokers.map(({ host, port }) => `${host}:${port}`)
    for (const [index, address] of advertisedAddresses.slice(0, MAX_ADVERTISED_ADDRESSES).entries()) {
      if (context.signal.aborted) return
      const brokerId = brokers[index]?.brokerId ?? -1
      const step = await runStep(context, { step: 'advertised', target: address }, async () => {
        await openAndClose(securedContext, address)
        const overrideAddress = context.access?.addressOverrides?.[address]
        return overrideAddress === undefined ? address : `${address} → ${overrideAddress}`
      })
      const unadvertisedServers = context.servers.filter((server) => !advertisedAddresses.includes(server))
      const leaderCount = leaderIds.filter((id) => id === brokerId).length
      yield {
        ...step,
        broker: { id: brokerId, leaderCount, partitionCount: leaderIds.length },
        suggestedAddress:
          step.outcome === 'failed' && step.certificate === undefined
            ? await findBrokerAddress(brokerId, unadvertisedServers, securedContext)
            : null,
      }
    }
    yield await runStep(context, { step: 'permissions', target }, () =>
      checkPermissions(client, requestOptions),
    )
    yield await runStep(context, { step: 'clock', target }, () =>
      checkClock(client, context.runtime.clock, requestOptions),
    )
  } finally {
    await client.close()
  }
}

function testRegistry(context: TestContext, url: string): Promise<TestStep> {
  const { security, secrets, localAddress } = context.settings
  const ownEndpoint = localAddress?.schemaRegistry?.url === url ? localAddress.schemaRegistry : null
  return runStep(context, { step: 'registry', target: url }, async () => {
    const registry = openRegistry(ownEndpoint ?? buildRegistryEndpoint(url, security, secrets), {
      timeoutMs: STEP_TIMEOUT_MS,
    })
    const { names, gap } = await listSubjects(registry, { withDeleted: false, signal: context.signal })
    return `${gap === null ? '' : 'At least '}${countOf(names.length, 'subject')}`
  })
}
