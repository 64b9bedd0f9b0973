/** Selects the listeners on which the nodes of a secured cluster connect to each other. */

import { KafkaError } from '../../protocol/index.ts'
import {
  CONTROLLER_LISTENER,
  INTERNAL_LISTENER,
  type ListenerSettings,
  type NodeListener,
  type NodeSecurity,
  SECURITY_PROTOCOLS,
  type SecurityProtocol,
  usesSasl,
} from '../cluster/node-security.ts'

/** The listeners of the brokers and the controllers. */
export type ListenerLayout = Pick<NodeSecurity, 'protocol' | 'listeners' | 'interBroker' | 'controller'>

type Configs = Readonly<Record<string, string>>

const INTER_BROKER_CONFIG = 'inter.broker.listener.name'
const CONTROLLER_CONFIG = 'controller.listener.names'
const INTER_BROKER_PROTOCOL_CONFIG = 'security.inter.broker.protocol'

/**
 * Determines the listeners of a cluster. `protocol` is the protocol of the first listener. If `protocol` is undefined,
 * the cluster has no security and the result is null.
 * @throws KafkaError INVALID_CONFIG if the configs would prevent the nodes from connecting to each other.
 */
export function resolveListenerLayout(
  protocol: SecurityProtocol | undefined,
  additionalListeners: readonly ListenerSettings[],
  configs: Configs,
): ListenerLayout | null {
  if (protocol === undefined) {
    const defaults = {
      [INTER_BROKER_CONFIG]: 'PLAINTEXT',
      [INTER_BROKER_PROTOCOL_CONFIG]: 'PLAINTEXT',
      [CONTROLLER_CONFIG]: CONTROLLER_LISTENER,
    }
    for (const [name, value] of Object.entries(defaults))
      if ((configs[name] ?? value) !== value)
        throw invalidConfigError(`${name} requires the "security" option`)
    return null
  }
  const defaultListener = (name: string): ListenerSettings => ({
    name,
    protocol:
      SECURITY_PROTOCOLS.find((candidate) => candidate === configs[INTER_BROKER_PROTOCOL_CONFIG]) ??
      'SASL_PLAINTEXT',
    port: 0,
    advertisedHost: null,
  })
  const controller = selectListener(CONTROLLER_CONFIG, configs[CONTROLLER_CONFIG] ?? CONTROLLER_LISTENER, [
    ...additionalListeners,
    defaultListener(CONTROLLER_LISTENER),
  ])
  if (controller.port !== 0 || controller.advertisedHost !== null)
    throw invalidConfigError(
      `Remove the port and the host of listener ${controller.name}: controller ports are assigned automatically`,
    )
  const otherListeners = additionalListeners.filter((listener) => listener !== controller)
  const internalListener = defaultListener(INTERNAL_LISTENER)
  const interBroker = selectListener<NodeListener>(
    INTER_BROKER_CONFIG,
    configs[INTER_BROKER_CONFIG] ?? INTERNAL_LISTENER,
    [internalListener, { name: protocol, protocol }, ...otherListeners],
  )
  for (const listener of [interBroker, controller]) checkAnonymousAccess(listener, configs)
  if (interBroker !== internalListener) checkBrokersCanAuthenticate(interBroker, configs)
  return {
    protocol,
    interBroker,
    controller,
    listeners: interBroker === internalListener ? [...otherListeners, internalListener] : otherListeners,
  }
}

function selectListener<Listener extends NodeListener>(
  configName: string,
  name: string,
  choices: readonly Listener[],
): Listener {
  const listener = choices.find((choice) => choice.name === name.toUpperCase())
  if (listener !== undefined) return listener
  throw invalidConfigError(
    `${configName} must be one of ${choices.map((choice) => choice.name).join(', ')}, not "${name}"`,
  )
}

/**
 * Rejects a PLAINTEXT inter-broker or controller listener, unless the authorizer is disabled or `User:ANONYMOUS` is a
 * super user. As in Kafka, nodes are anonymous on such a listener. The user must opt in explicitly, because every
 * client of that listener has the permissions of a node.
 */
function checkAnonymousAccess({ name, protocol }: NodeListener, configs: Configs): void {
  if (protocol !== 'PLAINTEXT' || configs['authorizer.class.name'] === '') return
  if (configs['super.users']?.split(';').some((user) => user.trim() === 'User:ANONYMOUS')) return
  throw invalidConfigError(
    `Nodes cannot authenticate on listener ${name}: change its protocol, or set super.users=User:admin;User:ANONYMOUS`,
  )
}

/**
 * Rejects the configs if brokers could not authenticate on a listener that they share with clients. The listener must
 * accept SASL PLAIN or client certificates, depending on its protocol.
 */
function checkBrokersCanAuthenticate({ name, protocol }: NodeListener, configs: Configs): void {
  if (usesSasl(protocol) && configs['sasl.enabled.mechanisms']?.includes('PLAIN') === false)
    throw invalidConfigError(`Brokers use PLAIN on listener ${name}: add PLAIN to sasl.enabled.mechanisms`)
  if (protocol === 'SSL' && configs['ssl.client.auth'] === 'none')
    throw invalidConfigError(
      `Brokers use a certificate on listener ${name}: set ssl.client.auth to requested or required`,
    )
}

function invalidConfigError(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
