/** The steps that check whether a broker is reachable. */

import dns from 'node:dns/promises'
import { isIP } from 'node:net'
import { type Clock, describeError } from '#broker/base'
import { type NetworkConnection, NetworkError, UnknownCertificateError } from '#broker/base/runtime'
import { type ClientAccess, type KafkaClientOptions, parseAddress } from '#broker/client'
import { asSentence } from '#broker/data'
import { KUBERNETES_CONTEXT } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import type { TestStep } from '#contract/types/connection-checks'

/** Timeout of one step. */
export const STEP_TIMEOUT_MS = 8_000

export interface StepContext {
  readonly runtime: KafkaClientOptions['runtime'] & { readonly clock: Clock }
  readonly signal: AbortSignal
}

/** The result of a step that did not fail: the text to display, or a warning. */
export type StepResult = string | { readonly warning: string }

/** Runs one step of the connection test and measures its duration. */
export async function runStep(
  { runtime }: StepContext,
  description: Pick<TestStep, 'step' | 'target'>,
  attempt: () => Promise<StepResult>,
): Promise<TestStep> {
  const startedAtMs = runtime.clock.monotonicMs()
  const toTestStep = (outcome: TestStep['outcome'], detail: string): TestStep => ({
    ...description,
    outcome,
    durationMs: Math.round(runtime.clock.monotonicMs() - startedAtMs),
    detail,
    suggestedAddress: null,
    broker: null,
  })
  try {
    const result = await attempt()
    return typeof result === 'string' ? toTestStep('ok', result) : toTestStep('warning', result.warning)
  } catch (error) {
    const unknown = findUnknownCertificate(error)
    if (unknown !== null)
      return { ...toTestStep('failed', asSentence(unknown.message)), certificate: unknown.certificate }
    const reason = asSentence(describeError(error))
    // A message that names the setting to change or the cause, or that quotes kubectl, needs no general advice.
    const namesCause = reason.includes('(ssl.') || reason.includes(KUBERNETES_CONTEXT) || isSilentLogin(error)
    const isSilent = HANDSHAKE_STEPS.has(description.step) && / within \d+ ms/.test(reason)
    const advice = isSilent ? SILENCE_ADVICE : ADVICE[description.step]
    return toTestStep('failed', namesCause ? reason : `${reason} ${advice}`.trim())
  }
}

/** True if a server accepted the connection, and then did not answer the login. */
export function isSilentLogin(error: unknown): boolean {
  return error instanceof NetworkError && error.code === 'TIMED_OUT' && error.cause instanceof KafkaError
}

const MAX_CAUSE_DEPTH = 10

function findUnknownCertificate(error: unknown, depth = 0): UnknownCertificateError | null {
  if (error instanceof UnknownCertificateError) return error
  return error instanceof Error && depth < MAX_CAUSE_DEPTH
    ? findUnknownCertificate(error.cause, depth + 1)
    : null
}

/** A broker that rejects a client closes the connection, so a timeout in these steps is not about the settings. */
const HANDSHAKE_STEPS: ReadonlySet<TestStep['step']> = new Set(['tls', 'apiVersions'])
const SILENCE_ADVICE =
  'The port is open, but nothing answers. Check the VPN or tunnel, and whether the broker is overloaded.'

/**
 * The advice to show when a step fails. The TLS and SASL steps have none, because their errors already name the setting
 * to change.
 */
const ADVICE: Readonly<Record<TestStep['step'], string>> = {
  settings: '',
  kubernetes: '',
  token: '',
  resolve: 'Check the spelling. The name might resolve only inside a VPN.',
  connect: 'Check the port, and whether a firewall or VPN blocks the connection.',
  tls: '',
  sasl: '',
  apiVersions:
    'The broker may be overloaded or require a client certificate, or another program may be using the port.',
  metadata: 'The broker responds, but does not return the metadata of its cluster.',
  advertised: 'The broker advertises an address that does not work from this machine.',
  permissions: '',
  clock: '',
  registry: '',
  connectCluster: '',
  ksqlDb: '',
  flink: '',
  flinkWeb: '',
}

/** Resolves the host of a `host:port` in DNS, after applying the connection's address overrides. */
export async function resolveHost(server: string, access: ClientAccess | null): Promise<string> {
  const { host } = parseAddress(access?.addressOverrides?.[server] ?? server)
  if (access?.proxy?.type === 'kubernetes') return `${host} needs no lookup with kubectl`
  if (access?.proxy) return `The ${access.proxy.type === 'ssh' ? 'SSH server' : 'proxy'} resolves ${host}`
  if (isIP(host) !== 0) return `${host} needs no lookup`
  const addresses = await dns.lookup(host, { all: true }).catch((cause: unknown) => {
    throw new NetworkError('OTHER', `The name ${host} cannot be resolved`, { cause })
  })
  return `${host} is ${addresses.map(({ address }) => address).join(', ')}`
}

/** Opens a connection and closes it. Returns the closed connection, so that the caller can read its remote address. */
export async function openAndClose(
  { runtime, signal }: StepContext,
  server: string,
): Promise<NetworkConnection> {
  const connection = await runtime.network.connect({
    ...parseAddress(server),
    timeoutMs: STEP_TIMEOUT_MS,
    signal,
  })
  connection.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
  connection.destroy()
  return connection
}

/** Tests that a connection can be opened, and returns the text to display. */
export async function testConnect(context: StepContext, server: string): Promise<string> {
  const { remoteHost, remotePort } = await openAndClose(context, server)
  return remoteHost === '' ? 'Connected through the SSH tunnel' : `Connected to ${remoteHost}:${remotePort}`
}
