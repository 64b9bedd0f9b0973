/** Selects the listeners on which the nodes of a secured cluster connect to each other. */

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
import { KafkaError } from '../wire/kafka-error.ts'

/** The listeners of the brokers and the controllers. */
export type ListenerLayout = Pick<NodeSecurity, 'protocol' | 'listeners' | 'interBroker' | 'controller'>

type Configs = Readonly<Record<string, string>>

const INTER_BROKER = 'inter.broker.listener.name'
const CONTROLLER = 'controller.listener.names'
const DEFAULT_PROTOCOL = 'security.inter.broker.protocol'

/**
 * `protocol` is the protocol of the first listener. If `protocol` is undefined, the cluster has no security and the
 * result is null.
 * @throws KafkaError INVALID_CONFIG if the nodes could not connect to each other.
 */
export function listenerLayoutOf(
  protocol: SecurityProtocol | undefined,
  additional: readonly ListenerSettings[],
  configs: Configs,
): ListenerLayout | null {
  if (protocol === undefined) {
    const defaults = {
      [INTER_BROKER]: 'PLAINTEXT',
      [DEFAULT_PROTOCOL]: 'PLAINTEXT',
      [CONTROLLER]: CONTROLLER_LISTENER,
    }
    for (const [name, value] of Object.entries(defaults))
      if ((configs[name] ?? value) !== value) throw invalidConfig(`${name} requires the option security`)
    return null
  }
  const defaultListener = (name: string): ListenerSettings => ({
    name,
    protocol: SECURITY_PROTOCOLS.find((one) => one === configs[DEFAULT_PROTOCOL]) ?? 'SASL_PLAINTEXT',
    port: 0,
    advertisedHost: null,
  })
  const controller = select(CONTROLLER, configs[CONTROLLER] ?? CONTROLLER_LISTENER, [
    ...additional,
    defaultListener(CONTROLLER_LISTENER),
  ])
  if (controller.port !== 0 || controller.advertisedHost !== null)
    throw invalidConfig(
      `Remove the port and the host of listener ${controller.name}: controllers use free ports`,
    )
  const others = additional.filter((listener) => listener !== controller)
  const internal = defaultListener(INTERNAL_LISTENER)
  const interBroker = select<NodeListener>(INTER_BROKER, configs[INTER_BROKER] ?? INTERNAL_LISTENER, [
    internal,
    { name: protocol, protocol },
    ...others,
  ])
  for (const listener of [interBroker, controller]) checkPermission(listener, configs)
  if (interBroker !== internal) checkSharedLogin(interBroker, configs)
  return {
    protocol,
    interBroker,
    controller,
    listeners: interBroker === internal ? [...others, internal] : others,
  }
}

function select<Listener extends NodeListener>(
  config: string,
  name: string,
  choices: readonly Listener[],
): Listener {
  const listener = choices.find((choice) => choice.name === name.toUpperCase())
  if (listener !== undefined) return listener
  throw invalidConfig(
    `${config} must be one of ${choices.map((choice) => choice.name).join(', ')}, not "${name}"`,
  )
}

/** Without authentication, every client has the permissions of a node. As in Kafka, the user must allow this. */
function checkPermission({ name, protocol }: NodeListener, configs: Configs): void {
  if (protocol !== 'PLAINTEXT' || configs['authorizer.class.name'] === '') return
  if (configs['super.users']?.split(';').some((user) => user.trim() === 'User:ANONYMOUS')) return
  throw invalidConfig(
    `Nodes cannot authenticate on listener ${name}: change its protocol, or set super.users=User:admin;User:ANONYMOUS`,
  )
}

/** If brokers share a listener with clients, that listener must accept the mechanism or certificate of the brokers. */
function checkSharedLogin({ name, protocol }: NodeListener, configs: Configs): void {
  if (usesSasl(protocol) && configs['sasl.enabled.mechanisms']?.includes('PLAIN') === false)
    throw invalidConfig(`Brokers use PLAIN on listener ${name}: add it to sasl.enabled.mechanisms`)
  if (protocol === 'SSL' && configs['ssl.client.auth'] === 'none')
    throw invalidConfig(
      `Brokers use a certificate on listener ${name}: set ssl.client.auth to requested or required`,
    )
}

function invalidConfig(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
