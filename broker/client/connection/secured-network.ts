/**
 * Wraps a `Network` to add SASL, TLS, a proxy and overrides for advertised addresses. Kafka clients and the nodes of a
 * secured cluster use this wrapper, so that no other code needs to know the credentials.
 */

import type { Clock } from '../../base/index.ts'
import {
  type ConnectionHandler,
  ForwardingConnection,
  type Network,
  type NetworkConnection,
  NetworkError,
  type ProxyServer,
  type TlsClientOptions,
} from '../../base/runtime/index.ts'
import { saslAuthenticate } from '../../protocol/generated/sasl-authenticate.ts'
import { saslHandshake } from '../../protocol/generated/sasl-handshake.ts'
import { errorNameOf, KafkaError } from '../../protocol/index.ts'
import { TokenError } from '../../system/index.ts'
import { ClientConnection } from './client-connection.ts'
import type { TokenEndpointAccess } from './oauth-token.ts'
import { paceLogins } from './paced-logins.ts'
import { parseAddress } from './parse-address.ts'
import { mechanismName, normalizedScramLogin, type SaslLogin, startExchange } from './sasl-login.ts'

/** How a client connects to the brokers of a cluster. Plain data, so it can be sent to a worker thread. */
export interface ClientAccess {
  /** Null for connections without SASL. */
  readonly sasl: SaslLogin | null
  /** Null for connections without TLS. */
  readonly tls: TlsClientOptions | null
  /** Default: no proxy. */
  readonly proxy?: ProxyServer | null
  /** Maps an advertised `host:port` to the `host:port` to connect to instead. */
  readonly addressOverrides?: Readonly<Record<string, string>>
}

interface NetworkRuntime {
  readonly network: Network
  readonly clock: Clock
}

/**
 * Returns a network that applies the `ClientAccess` settings to all outgoing connections. Listening sockets are not
 * affected.
 */
export function createSecuredNetwork(runtime: NetworkRuntime, access: ClientAccess): Network {
  const network = createNetworkForEachPassword(runtime, access)
  return access.sasl === null
    ? network
    : paceLogins(network, runtime.clock, access.sasl.mechanism === 'AWS_MSK_IAM')
}

function createNetworkForEachPassword(runtime: NetworkRuntime, access: ClientAccess): Network {
  const network = createNetworkWithLogin(runtime, access)
  const otherLogin = access.sasl === null ? null : normalizedScramLogin(access.sasl)
  if (otherLogin === null) return network
  // The form of the password that worked last is tried first, so that brokers do not log a failure for each connection.
  let networks = [network, createNetworkWithLogin(runtime, { ...access, sasl: otherLogin })] as const
  return {
    listen: (options) => network.listen(options),
    async connect(options) {
      const [first, second] = networks
      try {
        return await first.connect(options)
      } catch (error) {
        const cause = error instanceof NetworkError ? error.cause : null
        if (!(cause instanceof KafkaError) || cause.errorName !== 'SASL_AUTHENTICATION_FAILED') throw error
        const connection = await second.connect(options)
        networks = [second, first]
        return connection
      }
    },
  }
}

function createNetworkWithLogin(
  { network, clock }: NetworkRuntime,
  { sasl, tls, proxy, addressOverrides = {} }: ClientAccess,
): Network {
  return {
    listen: (options) => network.listen(options),
    async connect(options) {
      const advertisedAddress = `${options.host}:${options.port}`
      const overrideAddress = addressOverrides[advertisedAddress]
      const connection = await network.connect({
        ...options,
        ...(overrideAddress === undefined
          ? {}
          : { ...parseAddress(overrideAddress), advertisedHost: options.host }),
        tls: tls ?? undefined,
        proxy: proxy ?? undefined,
      })
      if (sasl === null) return connection
      const saslConnection = new SwitchableConnection(connection)
      try {
        const timeoutMs = Math.max(1, options.timeoutMs)
        saslConnection.expiresAtMs = await authenticate(saslConnection, {
          sasl,
          clock,
          timeoutMs,
          host: options.host,
          route: { network, clock, tls: tls ?? undefined, proxy: proxy ?? undefined },
        })
      } catch (error) {
        saslConnection.destroy()
        if (!(error instanceof KafkaError)) throw error
        const [code, problem] =
          describeLinkFailure(error, saslConnection.hasAnswered) ??
          (['SASL', describeAuthenticationFailure(error, sasl)] as const)
        throw new NetworkError(code, `${advertisedAddress} ${problem}`, { cause: error })
      }
      return saslConnection
    },
  }
}

/** A listener with another protocol closes the connection at once. Silence, or a later close, is not about the login. */
function describeLinkFailure({ errorName, message, cause }: KafkaError, hasAnswered: boolean) {
  if (cause instanceof TokenError) return null
  if (errorName === 'REQUEST_TIMED_OUT')
    return [
      'TIMED_OUT',
      'does not answer: the network or a VPN may be down, or the broker overloaded',
    ] as const
  return errorName === 'NETWORK_EXCEPTION' && hasAnswered
    ? (['RESET', `lost the connection during the login. ${message}`] as const)
    : null
}

/** Describes a failed authentication. The caller puts the broker's address in front of the text. */
function describeAuthenticationFailure({ errorName, message, cause }: KafkaError, sasl: SaslLogin): string {
  if (cause instanceof TokenError) return `needs a token. ${message}`
  switch (errorName) {
    case 'SASL_AUTHENTICATION_FAILED':
      return `did not accept the credentials: ${message}`
    case 'UNSUPPORTED_SASL_MECHANISM':
      return `does not support the SASL mechanism ${mechanismName(sasl)}. ${message}`
    case 'NETWORK_EXCEPTION':
      return `ended the authentication: the listener might not use SASL, or might require TLS. ${message}`
    default:
      return `failed to authenticate the client: ${message}`
  }
}

/**
 * Runs the SASL exchange. Returns the time at which the session expires (KIP-368), in milliseconds since 1970, or null
 * if it never expires. If authentication fails, rejects with a KafkaError.
 */
async function authenticate(
  connection: NetworkConnection,
  {
    sasl,
    clock,
    timeoutMs,
    host,
    route,
  }: {
    readonly route: TokenEndpointAccess
    readonly host: string
    readonly sasl: SaslLogin
    readonly clock: Clock
    readonly timeoutMs: number
  },
): Promise<number | null> {
  const client = await ClientConnection.open(
    { clock, network: { connect: () => Promise.resolve(connection), listen: unusedListen } },
    { host: '', port: 0, clientId: 'loupe', connectTimeoutMs: timeoutMs },
  )
  const handshake = await client.send(
    saslHandshake,
    { mechanism: mechanismName(sasl) },
    { version: 1, timeoutMs },
  )
  if (handshake.errorCode !== 0) {
    const message = `The broker supports ${handshake.mechanisms.join(', ') || 'no mechanism'}`
    throw new KafkaError(errorNameOf(handshake.errorCode), message)
  }
  const exchange = startExchange(sasl, { nowMs: clock.nowMs(), host, route })
  let lifetimeMs = 0
  let step = await exchange.next()
  while (step.done !== true) {
    const response = await client.send(saslAuthenticate, { authBytes: step.value }, { version: 1, timeoutMs })
    if (response.errorCode !== 0) {
      throw new KafkaError(errorNameOf(response.errorCode), response.errorMessage ?? undefined)
    }
    lifetimeMs = response.sessionLifetimeMs
    step = await exchange.next(response.authBytes)
  }
  return lifetimeMs > 0 ? clock.nowMs() + lifetimeMs : null
}

function unusedListen(): never {
  throw new NetworkError('OTHER', 'This network only returns an existing connection')
}

/**
 * A connection whose handler can be replaced. The SASL exchange sets the first handler. After authentication, the
 * caller of `connect` sets its own.
 */
class SwitchableConnection extends ForwardingConnection {
  expiresAtMs: number | null = null
  /** True once the broker has sent something that starts like a Kafka response, and not like a TLS alert. */
  hasAnswered = false
  #handler: ConnectionHandler | null = null

  setHandler(handler: ConnectionHandler): void {
    const isFirstHandler = this.#handler === null
    this.#handler = handler
    if (!isFirstHandler) return
    this.inner.setHandler({
      onData: (chunk) => {
        this.hasAnswered ||= chunk[0] === 0
        this.#handler?.onData(chunk)
      },
      getReadBuffer: () => this.#handler?.getReadBuffer?.() ?? null,
      onDrain: () => this.#handler?.onDrain(),
      onClose: (error) => this.#handler?.onClose(error),
    })
  }
}
