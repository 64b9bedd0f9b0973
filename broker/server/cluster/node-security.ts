/** The security settings that the supervisor sends to its nodes. */
import { isWildcardAddress } from '../../base/index.ts'
import type { TlsServerOptions } from '../../base/runtime/index.ts'

/** The security protocols of a listener, as in Kafka's `security.protocol`. */
export const SECURITY_PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const

/** One of `SECURITY_PROTOCOLS`. */
export type SecurityProtocol = (typeof SECURITY_PROTOCOLS)[number]

/** The numeric ids of the security protocols in the Kafka wire protocol. */
export const SECURITY_PROTOCOL_IDS: Readonly<Record<SecurityProtocol, number>> = {
  PLAINTEXT: 0,
  SSL: 1,
  SASL_PLAINTEXT: 2,
  SASL_SSL: 3,
}

/** A listening socket of a broker. */
export interface ListenerSettings {
  /** For example `SASL_SSL` or `EXTERNAL`. */
  readonly name: string
  readonly protocol: SecurityProtocol
  /** The port of broker 1; the other brokers use the next ports. 0 selects free ports. */
  readonly port: number
  /** The advertised host name. If null, the bind address is advertised. */
  readonly advertisedHost: string | null
  /** The address to listen on. Default: the address of the broker. */
  readonly bindHost?: string | undefined
  /** The settings of each broker, in the order of the ids. They win over the listener's. */
  readonly brokers?:
    | readonly ({ readonly port: number; readonly advertisedHost: string } & Pick<
        ListenerSettings,
        'logins' | 'tls'
      >)[]
    | undefined
  /** Default: those of the configs `ssl.*`. */
  readonly tls?: ListenerTls | undefined
  /** Default: those of the configs `sasl.enabled.mechanisms` and `sasl.jaas.config`. */
  readonly logins?: ListenerLogins | undefined
}

/** The TLS settings of one listener. */
export interface ListenerTls extends Pick<TlsServerOptions, 'clientAuth' | 'versions'> {
  readonly principalMappingRules: string
  /** What is missing comes from the configs. */
  readonly stores: Readonly<
    Partial<
      Record<'keyStore' | 'keyStorePassword' | 'keyPassword' | 'trustStore' | 'trustStorePassword', string>
    >
  >
}

/** The SASL settings of one listener. */
export interface ListenerLogins {
  readonly mechanisms: readonly string[]
  /** Passwords by user name. */
  readonly plainUsers: Readonly<Record<string, string>>
}

/** A user whose credential the controller stores at its start. */
export interface ScramUser {
  readonly name: string
  readonly mechanism: 'SCRAM-SHA-256' | 'SCRAM-SHA-512'
  readonly password: string
}

/** The default listener for connections between brokers. It accepts only the internal user. */
export const INTERNAL_LISTENER = 'INTERNAL'

/** The default name of the controller listener. */
export const CONTROLLER_LISTENER = 'CONTROLLER'

/** A listener for traffic between nodes: the inter-broker listener or the controller listener. */
export type NodeListener = Pick<ListenerSettings, 'name' | 'protocol'>

/** Returns true for SSL and SASL_SSL. */
export function usesTls(protocol: SecurityProtocol): boolean {
  return protocol.endsWith('SSL')
}

/** Returns true for SASL_PLAINTEXT and SASL_SSL. */
export function usesSasl(protocol: SecurityProtocol): boolean {
  return protocol.startsWith('SASL')
}

/**
 * The security settings of a node. All other security settings, such as `ssl.client.auth`, are passed as regular Kafka
 * configs.
 */
export interface NodeSecurity {
  /** The protocol of the first listener. That listener is named after its protocol. */
  readonly protocol: SecurityProtocol
  /** The additional listeners of a broker, after the first listener. */
  readonly listeners: readonly ListenerSettings[]
  /** The listener that other brokers and internal clients connect to. */
  readonly interBroker: NodeListener
  readonly controller: NodeListener
  /** The credentials with which nodes and internal clients authenticate. */
  readonly internal: {
    readonly username: string
    readonly password: string
    /**
     * This user's key and certificate, and the dedicated CA that signed the certificate. Set only if nodes connect over
     * SSL.
     */
    readonly tls?: { readonly pem: string; readonly authority: string } | undefined
  }
  /**
   * Passwords by user name. PLAIN accepts these users. The controller also stores SCRAM credentials for these users.
   */
  readonly users: Readonly<Record<string, string>>
  /** Further users, each with one mechanism. Only a new cluster creates them. */
  readonly scramUsers?: readonly ScramUser[] | undefined
}

/** The client settings of a secured cluster. */
export interface ClientSettings {
  /** The path of a file with the settings for Kafka's Java client and tools. */
  readonly propertiesFile: string
  readonly username: string
  readonly password: string
  /** The CA certificate in PEM format. */
  readonly authority: string
  /** The certificate and the key of the user in PEM format. */
  readonly certificate: string
  readonly key: string
}

/** The security settings of a local cluster: for its nodes, and for its clients. */
export interface ClusterSecurity {
  readonly security: NodeSecurity
  /** Static configs for all nodes. */
  readonly configs: Readonly<Record<string, string>>
  readonly client: ClientSettings
  /** Adds the addresses to the client's properties file. They are known only after the start. */
  readonly storeBootstrapServers?: (bootstrapServers: string) => void
}

/**
 * Returns `listeners` with the ports of one node filled in. A node keeps its ports after a restart, so that clients can
 * reconnect.
 */
export function withListenerPorts(
  listeners: readonly ListenerSettings[],
  {
    nodeId,
    listenerPorts,
  }: { readonly nodeId: number; readonly listenerPorts: Readonly<Record<string, number>> },
): readonly ListenerSettings[] {
  return listeners.map((listener) => {
    const address = listener.brokers?.[nodeId - 1] ?? {
      port: listener.port === 0 ? 0 : listener.port + nodeId - 1,
    }
    return { ...listener, ...address, port: listenerPorts[listener.name] ?? address.port }
  })
}

/** Returns the additional listeners that accept clients. */
export function additionalClientListeners(cluster: {
  readonly security: NodeSecurity | null
  readonly unsecuredListeners?: readonly ListenerSettings[] | undefined
}): readonly ListenerSettings[] {
  const { security, unsecuredListeners = [] } = cluster
  return security?.listeners.filter(({ name }) => name !== INTERNAL_LISTENER) ?? unsecuredListeners
}

/** Returns the addresses at which this machine reaches each additional client listener, by listener name. */
export function listenerServersOf(
  cluster: Parameters<typeof additionalClientListeners>[0] & { readonly host: string },
  brokers: readonly { readonly listenerPorts: Readonly<Record<string, number>> }[],
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    additionalClientListeners(cluster).map(({ name, bindHost = cluster.host }) => {
      const host = isWildcardAddress(bindHost) ? cluster.host : bindHost
      return [name, brokers.map(({ listenerPorts }) => `${host}:${listenerPorts[name] ?? 0}`).join(',')]
    }),
  )
}
