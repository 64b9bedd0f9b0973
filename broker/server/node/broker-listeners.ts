/**
 * The listening sockets of a broker. A broker has one or more listeners for clients. Without security, inter-broker
 * traffic uses the first one, `PLAINTEXT`. With security, it uses any of them, or the listener `INTERNAL`.
 */

import type { Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import type { KafkaRelease } from '../../model/index.ts'
import { BufferPool } from '../../protocol/index.ts'
import type { AccessControl } from '../../security/index.ts'
import type { BrokerObserver } from '../applications/observer/broker-observer.ts'
import {
  CONTROLLER_LISTENER,
  INTERNAL_LISTENER,
  type ListenerSettings,
  type NodeSecurity,
  SECURITY_PROTOCOL_IDS,
  usesSasl,
} from '../cluster/node-security.ts'
import type { BrokerSettings } from '../config/broker-settings.ts'
import type { BrokerSecuritySettings } from '../config/security-settings.ts'
import type { BrokerServices } from '../handlers/services.ts'
import { brokerHandlerTable } from '../handlers/table.ts'
import type { EndpointImage } from '../metadata/brokers.ts'
import { Listener } from '../net/listener.ts'
import type { NodeMBeans } from './metrics/node-mbeans.ts'
import { RequestLoop } from './request-loop.ts'
import { RequestQuotas } from './request-quotas.ts'
import { createSessionSecurity, readListenerTls } from './security/listener-security.ts'
import { watchCertificates } from './security/watch-certificates.ts'

/** The settings of a broker's listeners. */
export interface BrokerListenersOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly host: string
  /** The port of the first listener for clients. 0 selects a free port. */
  readonly port: number
  readonly security: NodeSecurity | null
  readonly unsecuredListeners: readonly ListenerSettings[]
  readonly access: AccessControl | null
  readonly settings: BrokerSecuritySettings
  readonly configs: () => BrokerSettings
  readonly services: BrokerServices
  readonly observer: BrokerObserver | undefined
  readonly mbeans: NodeMBeans | undefined
  readonly release: KafkaRelease
  readonly ready: Promise<void>
  readonly onFatal: (error: unknown) => void
}

interface OpenListener {
  readonly settings: ListenerSettings
  readonly listener: Listener
  readonly port: number
  readonly stopWatching: () => void
}

/** Opens and closes the listeners. */
export class BrokerListeners {
  /** The buffers of unsent fetch responses, one pool per listener. */
  readonly responsePools: BufferPool[] = []
  readonly #options: BrokerListenersOptions
  #openListeners: OpenListener[] = []

  constructor(options: BrokerListenersOptions) {
    this.#options = options
  }

  /** Opens all listeners. Rejects with NetworkError, or with KafkaError INVALID_CONFIG. */
  async open(): Promise<void> {
    for (const settings of allListenerSettings(this.#options)) {
      const listener = this.#createListener(settings)
      const port = await listener.open()
      this.#openListeners.push({
        settings,
        listener,
        port,
        stopWatching: watchCertificates(listener, settings, this.#securityContext),
      })
    }
  }

  async close(): Promise<void> {
    for (const { stopWatching } of this.#openListeners) stopWatching()
    await Promise.all(this.#openListeners.map(({ listener }) => listener.close())) // Concurrency is bounded, because a broker has only a few listeners.
  }

  /** The port of the first listener for clients. */
  get port(): number {
    return this.ports[this.#options.security?.protocol ?? 'PLAINTEXT'] ?? 0
  }

  /** The ports by listener name. */
  get ports(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#openListeners.map(({ settings, port }) => [settings.name, port]))
  }

  /** The endpoints that the broker registers with the controller. The first one is for connections between brokers. */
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
      ({ settings: { name, bindHost = host }, port }) => `${name}://${bindHost}:${port}`,
    )
    const advertisedUrls = this.endpoints.map(
      (endpoint) => `${endpoint.name}://${endpoint.host}:${endpoint.port}`,
    )
    const addressConfigs = [
      ['listeners', listenerUrls.join(',')],
      ['advertised.listeners', advertisedUrls.join(',')],
    ] as const
    if (security === null && this.#openListeners.length === 1) return new Map(addressConfigs)
    const controller = security?.controller ?? { name: CONTROLLER_LISTENER, protocol: 'PLAINTEXT' }
    const protocolMapEntries = [...allListenerSettings(this.#options), controller].map(
      ({ name, protocol }) => `${name}:${protocol}`,
    )
    const protocolConfig = ['listener.security.protocol.map', protocolMapEntries.join(',')] as const
    if (security === null) return new Map([...addressConfigs, protocolConfig])
    return new Map([
      ...addressConfigs,
      protocolConfig,
      ['inter.broker.listener.name', security.interBroker.name],
      ['controller.listener.names', security.controller.name],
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

  /**
   * Counts the connections of the other client listeners, because all client listeners share `max.connections`. The
   * internal listener is counted separately, so that clients cannot block inter-broker connections.
   */
  #otherConnectionCount(name: string): number {
    return this.#openListeners
      .filter(({ settings }) => settings.name !== name && settings.name !== INTERNAL_LISTENER)
      .reduce((sum, { listener }) => sum + listener.connectionCount, 0)
  }

  get #securityContext() {
    const { settings, security, access, services, runtime, logger } = this.#options
    return {
      settings,
      security,
      access,
      image: services.image,
      clock: runtime.clock,
      logger: logger.child('listener'),
    }
  }

  #createListener(settings: ListenerSettings): Listener {
    const { runtime, host, configs, services, release, ready, onFatal } = this.#options
    const logger = this.#options.logger.child('listener')
    const isInternal = settings.name === INTERNAL_LISTENER
    const { socketRequestMaxBytes, connectionsMaxIdleMs } = configs()
    const buffers = new BufferPool()
    this.responsePools.push(buffers)
    const processor = new RequestLoop<BrokerServices>({
      buffers,
      handlers: brokerHandlerTable,
      listener: settings.name,
      security: createSessionSecurity(settings, this.#securityContext),
      ...(isInternal ? {} : { quotas: new RequestQuotas(services.quotas, runtime.clock, services.image) }),
      release,
      services,
      logger: this.#options.logger.child('requests'),
      ready,
      onFatal,
      metrics: this.#options.mbeans?.requests,
      observer: this.#options.observer,
    })
    const listener = new Listener(runtime, logger, {
      host: settings.bindHost ?? host,
      port: settings.port,
      maxRequestBytes: socketRequestMaxBytes,
      maxBytesBeforeAuthentication: usesSasl(settings.protocol)
        ? this.#options.settings.maxBytesBeforeAuthentication
        : undefined,
      maxIdleMs: connectionsMaxIdleMs,
      limits: configs,
      otherConnectionCount: () => (isInternal ? 0 : this.#otherConnectionCount(settings.name)),
      connectionDelayMs: () =>
        isInternal ? 0 : services.quotas.recordConnectionAndGetDelayMs(configs().maxConnectionsPerSecond),
      mayConnect: (address) => isInternal || services.quotas.tryAdmitConnection(address),
      tls: readListenerTls(settings, this.#options),
      processor,
    })
    this.#options.mbeans?.addListener(settings.name, listener, processor.authenticationCounts)
    return listener
  }
}

/** Returns the settings of all listeners, with the inter-broker listener first. */
function allListenerSettings({
  port,
  security,
  unsecuredListeners,
}: BrokerListenersOptions): readonly ListenerSettings[] {
  if (security === null)
    return [{ name: 'PLAINTEXT', protocol: 'PLAINTEXT', port, advertisedHost: null }, ...unsecuredListeners]
  const { protocol, listeners, interBroker } = security
  const sortRank = ({ name }: ListenerSettings) => (name === interBroker.name ? 0 : 1)
  return [{ name: protocol, protocol, port, advertisedHost: null }, ...listeners].sort(
    (a, b) => sortRank(a) - sortRank(b),
  )
}
