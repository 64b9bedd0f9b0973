/**
 * The listening sockets of a broker. An unsecured broker has one listener, `PLAINTEXT`. A secured broker has one or more
 * listeners for clients, and the listener `INTERNAL` for the other nodes and internal clients.
 */

import type { KafkaRelease } from '../base/kafka-releases.ts'
import type { Logger } from '../base/logger.ts'
import { NetworkError } from '../base/network.ts'
import type { Runtime } from '../base/runtime.ts'
import { SECOND_MS } from '../base/units.ts'
import {
  INTERNAL_LISTENER,
  type ListenerSettings,
  type NodeSecurity,
  SECURITY_PROTOCOL_IDS,
} from '../cluster/node-security.ts'
import type { BrokerConfigs } from '../config/broker-settings.ts'
import type { BrokerSecuritySettings } from '../config/security-settings.ts'
import type { BrokerServices } from '../handlers/services.ts'
import { NO_SECURITY, type SessionSecurity } from '../handlers/session.ts'
import { brokerTable } from '../handlers/table.ts'
import type { EndpointImage } from '../metadata/brokers.ts'
import { Listener } from '../net/listener.ts'
import type { AccessControl } from '../security/access-control.ts'
import { clientSecurity, internalSasl } from './listener-security.ts'
import type { NodeMBeans } from './node-mbeans.ts'
import { RequestLoop } from './request-loop.ts'
import { RequestQuotas } from './request-quotas.ts'
import { readTlsIdentity, versionOfFiles } from './security-files.ts'

/** Interval of the check for changed certificates. */
const CERTIFICATE_CHECK_INTERVAL_MS = 5 * SECOND_MS

/** The settings of a broker's listeners. */
export interface BrokerListenersOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly host: string
  /** The port of the first listener for clients. 0 selects a free port. */
  readonly port: number
  readonly security: NodeSecurity | null
  readonly access: AccessControl | null
  readonly settings: BrokerSecuritySettings
  readonly configs: () => BrokerConfigs
  readonly services: BrokerServices
  readonly mbeans: NodeMBeans | undefined
  readonly release: KafkaRelease
  readonly ready: Promise<void>
  readonly onFatal: (error: unknown) => void
}

interface OpenListener {
  readonly settings: ListenerSettings
  readonly listener: Listener
  readonly port: number
}

/** Opens and closes the listeners. */
export class BrokerListeners {
  readonly #options: BrokerListenersOptions
  #openListeners: OpenListener[] = []
  #cancelCertificateCheck: () => void = () => {}

  constructor(options: BrokerListenersOptions) {
    this.#options = options
  }

  /** Rejects with NetworkError, or with KafkaError INVALID_CONFIG. */
  async open(): Promise<void> {
    const all = listenersOf(this.#options)
    const { settings: security, runtime } = this.#options
    const hasTls = all.some(({ protocol }) => usesTls(protocol))
    const identity = hasTls ? readTlsIdentity(security) : null
    for (const settings of all) {
      const tls = identity !== null && usesTls(settings.protocol) ? { identity } : null
      const listener = this.#createListener(settings, tls)
      this.#openListeners.push({ settings, listener, port: await listener.open() })
    }
    if (!hasTls) return
    let version = versionOfFiles(security)
    this.#cancelCertificateCheck = runtime.clock.every(CERTIFICATE_CHECK_INTERVAL_MS, () => {
      const latest = versionOfFiles(security)
      if (latest === version) return
      version = latest
      this.#reloadCertificates()
    })
  }

  async close(): Promise<void> {
    this.#cancelCertificateCheck()
    await Promise.all(this.#openListeners.map(({ listener }) => listener.close())) // a broker has only a few listeners
  }

  /** The port of the first listener for clients. */
  get port(): number {
    return this.#openListeners.find(({ settings }) => settings.name !== INTERNAL_LISTENER)?.port ?? 0
  }

  /** The ports by listener name. */
  get ports(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#openListeners.map(({ settings, port }) => [settings.name, port]))
  }

  /** The addresses for the registration. The first one is for connections between brokers. */
  get endpoints(): readonly EndpointImage[] {
    return this.#openListeners.map(({ settings: { name, protocol, advertisedHost }, port }) => ({
      name,
      host: advertisedHost ?? this.#options.host,
      port,
      securityProtocol: SECURITY_PROTOCOL_IDS[protocol],
    }))
  }

  /** The configs of the listeners, as in `server.properties`. */
  get configs(): ReadonlyMap<string, string> {
    const { host, security } = this.#options
    const listenerUrls = this.#openListeners.map(
      ({ settings: { name }, port }) => `${name}://${host}:${port}`,
    )
    const advertised = this.endpoints.map(
      (endpoint) => `${endpoint.name}://${endpoint.host}:${endpoint.port}`,
    )
    const addresses = [
      ['listeners', listenerUrls.join(',')],
      ['advertised.listeners', advertised.join(',')],
    ] as const
    if (security === null) return new Map(addresses)
    const protocols = this.#openListeners.map(({ settings }) => `${settings.name}:${settings.protocol}`)
    return new Map([
      ...addresses,
      ['listener.security.protocol.map', protocols.join(',')],
      ['inter.broker.listener.name', INTERNAL_LISTENER],
      ['sasl.mechanism.inter.broker.protocol', 'PLAIN'],
    ])
  }

  get connectionCount(): number {
    return this.#openListeners.reduce((sum, { listener }) => sum + listener.connectionCount, 0)
  }

  get bytesIn(): number {
    return this.#openListeners.reduce((sum, { listener }) => sum + listener.counters.bytesIn, 0)
  }

  get bytesOut(): number {
    return this.#openListeners.reduce((sum, { listener }) => sum + listener.counters.bytesOut, 0)
  }

  /** The listeners for clients share max.connections. Clients cannot use up the connections of the internal listener. */
  #otherConnectionCount(name: string): number {
    return this.#openListeners
      .filter(({ settings }) => settings.name !== name && settings.name !== INTERNAL_LISTENER)
      .reduce((sum, { listener }) => sum + listener.connectionCount, 0)
  }

  /** Open connections continue with the previous certificate. */
  #reloadCertificates(): void {
    const { settings, logger } = this.#options
    try {
      const identity = readTlsIdentity(settings)
      for (const { listener, settings: listenerUrls } of this.#openListeners)
        if (usesTls(listenerUrls.protocol)) listener.replaceIdentity(identity)
      logger.info('certificate reloaded', { file: settings.tls.keyStore })
    } catch (error) {
      if (!(error instanceof NetworkError) && !(error instanceof Error)) throw error
      logger.warn('the changed certificate is invalid; the broker continues with the previous one', {
        error: error.message,
      })
    }
  }

  #createListener(
    settings: ListenerSettings,
    tls: { readonly identity: ReturnType<typeof readTlsIdentity> } | null,
  ): Listener {
    const { runtime, host, configs, services, release, ready, onFatal } = this.#options
    const logger = this.#options.logger.child('listener')
    const isInternal = settings.name === INTERNAL_LISTENER
    const { socketRequestMaxBytes, connectionsMaxIdleMs } = configs()
    const processor = new RequestLoop<BrokerServices>({
      handlers: brokerTable,
      listener: settings.name,
      security: this.#securityOf(settings),
      ...(isInternal ? {} : { quotas: new RequestQuotas(services.quotas, runtime.clock, services.image) }),
      release,
      services,
      logger: this.#options.logger.child('requests'),
      ready,
      onFatal,
      metrics: this.#options.mbeans?.requests,
    })
    const listener = new Listener(runtime, logger, {
      host,
      port: settings.port,
      maxRequestBytes: socketRequestMaxBytes,
      maxBytesBeforeAuthentication: settings.protocol.startsWith('SASL_')
        ? this.#options.settings.maxBytesBeforeAuthentication
        : undefined,
      maxIdleMs: connectionsMaxIdleMs,
      limits: configs,
      otherConnectionCount: () => (isInternal ? 0 : this.#otherConnectionCount(settings.name)),
      connectionDelayMs: () =>
        isInternal ? 0 : services.quotas.connectionDelayMs(configs().maxConnectionsPerSecond),
      mayConnect: (address) => isInternal || services.quotas.mayConnect(address),
      // As in Kafka, ssl.client.auth does not apply to SASL_SSL (KIP-684).
      tls:
        tls === null
          ? null
          : { ...tls, clientAuth: settings.protocol === 'SSL' ? this.#options.settings.clientAuth : 'none' },
      processor,
    })
    this.#options.mbeans?.addListener(settings.name, listener, processor.authentications)
    return listener
  }

  #securityOf(settings: ListenerSettings): SessionSecurity {
    const { security, access, services, runtime, settings: configs } = this.#options
    const context = { clock: runtime.clock, logger: this.#options.logger.child('listener') }
    if (security !== null && settings.name === INTERNAL_LISTENER)
      return { ...NO_SECURITY, access, sasl: internalSasl(security, context) }
    return clientSecurity(settings, {
      ...context,
      settings: configs,
      security,
      access,
      image: services.image,
    })
  }
}

/** The listeners in the order of `endpoints`. */
function listenersOf({ port, security }: BrokerListenersOptions): readonly ListenerSettings[] {
  if (security === null) return [{ name: 'PLAINTEXT', protocol: 'PLAINTEXT', port, advertisedHost: null }]
  const { protocol, listeners, internal } = security
  return [
    { name: INTERNAL_LISTENER, protocol: internal.protocol, port: internal.port, advertisedHost: null },
    { name: protocol, protocol, port, advertisedHost: null },
    ...listeners,
  ]
}

function usesTls(protocol: ListenerSettings['protocol']): boolean {
  return protocol === 'SSL' || protocol === 'SASL_SSL'
}
