/**
 * Decides which listeners of a file open on this machine, on which ports, and under which names. A name that may lead to
 * another machine is advertised only on request, because clients would send their records there.
 */

import { isLoopbackAddress, isWildcardAddress } from '#broker/base'
import { type ListenerSettings, SECURITY_PROTOCOLS, type SecurityProtocol } from '#broker/server'
import type { BrokerDefinition } from './broker-definition.ts'
import { refuse } from './local-files.ts'
import type { Notes } from './notes.ts'
import { dropListenerConfigs, planAccess } from './plan-logins.ts'

const DEFAULT_PORT = 9_092
const MAX_PORT = 65_535
const HOST_NAME = /^\w[\w.-]{0,252}$/

export interface ListenerChoices {
  /** True to ignore the ports of the file. */
  readonly hasFreePorts: boolean
  /** If set, the listeners bind to this address, and advertise the file's names as they are. */
  readonly bindHost: string | undefined
  readonly loopbackNames: ReadonlySet<string>
  /** The service that publishes each port of this machine. */
  readonly portOwners: ReadonlyMap<number, string>
}

/** A listener as one broker of the file defines it. */
interface Endpoint {
  readonly name: string
  readonly protocol: SecurityProtocol
  readonly advertisedHost: string
  readonly advertisedPort: number
  readonly broker: BrokerDefinition
  readonly containerPort: number
  /** Its port on this machine. Null if it is not published. */
  readonly hostPort: number | null
  /** The name of that port among those of the broker. */
  readonly portKey: string
}

/**
 * Returns the listeners with the names of the file. The first is the one for applications on this machine. `inner` is
 * the one that containers use. @throws AppError with code `invalid-input` if no listener can open.
 */
export function planListeners(brokers: readonly BrokerDefinition[], choices: ListenerChoices, notes: Notes) {
  const endpointsByBroker = brokers.map((broker) => readEndpoints(broker, notes))
  const byName = Map.groupBy(endpointsByBroker.flat(), ({ name }) => name)
  const isLocal = ({ advertisedHost }: Endpoint) => choices.loopbackNames.has(advertisedHost.toLowerCase())
  const isPublished = ({ name }: Endpoint) => byName.get(name)?.some(({ hostPort }) => hostPort !== null)
  const offered = [...byName.values()]
    .flatMap((endpoints) => {
      const [first] = endpoints
      const accesses = endpoints.map((each) =>
        each.protocol === first?.protocol
          ? planAccess(each.broker, each, notes)
          : 'the brokers give it different protocols',
      )
      const cause = accesses.find((each) => typeof each === 'string')
      const [access] = accesses.filter((each) => typeof each !== 'string')
      if (first === undefined) return []
      if (cause === undefined && access !== undefined)
        return [{ endpoint: first, endpoints, accesses, ...access }]
      notes.leaveOut(`The listener ${first.name} stays closed: ${cause}.`)
      for (const { broker, name, containerPort } of endpoints) {
        broker.portCauses.set(containerPort, `the listener ${name} stays closed`)
        dropListenerConfigs(broker, name, [...byName.keys()])
      }
      return []
    })
    .toSorted((a, b) => Number(isLocal(b.endpoint)) - Number(isLocal(a.endpoint)))
  const inner = offered.find(({ endpoint }) => !isLocal(endpoint)) ?? offered[0]
  const published = offered.filter(({ endpoint }) => isPublished(endpoint))
  const isAnyPublished = endpointsByBroker.flat().some(isPublished)
  // A listener for containers must not stand in for a stricter one that the file publishes.
  const opened = isAnyPublished ? published : offered.slice(0, 1)
  if (inner === undefined || opened.length === 0)
    return refuse(
      [
        'No listener for clients can open.',
        ...notes.leftOut.filter((note) => /^The .*listener/.test(note)),
      ].join(' '),
    )
  // A port that only containers use stays free for the projects that publish it.
  const opensAdvertisedPort =
    choices.bindHost !== undefined || opened.some(({ endpoint }) => isLocal(endpoint))
  if (!isAnyPublished)
    notes.take(
      `The brokers publish no port for clients, so Loupe opens ${opensAdvertisedPort ? 'the advertised one' : 'a free one. Publish a port to choose it'}.`,
    )
  for (const { endpoint } of offered) {
    const isOpen = opened.some((each) => each.endpoint === endpoint)
    const owner =
      isLocal(endpoint) && !isPublished(endpoint)
        ? choices.portOwners.get(endpoint.advertisedPort)
        : undefined
    const listener = `The listener ${endpoint.name} (${formatAddress(endpoint)})`
    if (owner !== undefined && owner !== endpoint.broker.name)
      notes.leaveOut(
        `${listener}: its port belongs to the service ${owner}. ${isOpen ? `Loupe opens the port itself, so clients bypass ${owner}.` : 'Loupe does not open it.'}`,
      )
    else if (!isOpen) notes.leaveOut(`${listener}: its port is not published.`)
  }
  const usedPorts = new Set<number>()
  const listeners = opened.map(
    ({ endpoint: { name, protocol }, endpoints, accesses, logins, tls }): ListenerSettings => {
      const addresses = endpointsByBroker.map((own) => {
        const endpoint = own.find((each) => each.name === name)
        if (endpoint === undefined) return { port: 0, advertisedHost: 'localhost' }
        const wantedPort =
          isAnyPublished || !opensAdvertisedPort ? (endpoint.hostPort ?? 0) : endpoint.advertisedPort
        const isRepeated = usedPorts.has(wantedPort)
        const port = choices.hasFreePorts || isRepeated ? 0 : wantedPort
        usedPorts.add(wantedPort)
        if (!isRepeated) endpoint.broker.ports?.use(endpoint.portKey)
        endpoint.broker.portCauses.set(
          endpoint.containerPort,
          'another listener has the same port on this machine',
        )
        if (port !== 0 && port !== endpoint.advertisedPort)
          notes.leaveOut(
            `The advertised port of ${formatAddress(endpoint)}: the file publishes ${port}, which Loupe advertises.`,
          )
        const access = accesses[endpoints.indexOf(endpoint)]
        return {
          port,
          advertisedHost: chooseHost(endpoint, choices, notes),
          ...(typeof access === 'object' && access),
        }
      })
      const { bindHost } = choices
      return {
        name,
        protocol,
        port: 0,
        advertisedHost: 'localhost',
        bindHost,
        brokers: addresses,
        logins,
        tls,
      }
    },
  )
  return {
    listeners,
    inner: {
      protocol: inner.endpoint.protocol,
      port: inner.endpoint.containerPort,
      logins: inner.logins,
      tls: inner.tls,
    },
  }
}

function chooseHost({ advertisedHost: host }: Endpoint, choices: ListenerChoices, notes: Notes): string {
  if (host === '' || isWildcardAddress(host)) return 'localhost'
  if (choices.loopbackNames.has(host.toLowerCase())) return host
  const isName = HOST_NAME.test(host)
  if (isName && choices.bindHost !== undefined) return host
  const hint =
    isLoopbackAddress(host) || !isName
      ? ''
      : ' To keep it, map it to 127.0.0.1 in the hosts file, or use --bind.'
  notes.leaveOut(
    `The advertised name ${host}: it may not resolve to this machine, so Loupe advertises localhost.${hint}`,
  )
  return 'localhost'
}

function readEndpoints(broker: BrokerDefinition, notes: Notes): Endpoint[] {
  const { name: brokerName, properties, portCauses } = broker
  const ports =
    broker.ports &&
    [...broker.ports.all]
      .filter(([, { protocol }]) => protocol === 'tcp')
      .map(([key, port]) => ({ key, ...port }))
  const read = (name: string) => parseListeners(properties.use(name) ?? '', `${brokerName}: ${name}`)
  const advertised = read('advertised.listeners')
  const oldStyle = {
    name: 'PLAINTEXT',
    host: '',
    port: toPort(properties.use('port')) || DEFAULT_PORT,
  }
  // Confluent's images derive the listeners from the advertised ones.
  const bound = [read('listeners'), advertised].find(({ length }) => length > 0) ?? [oldStyle]
  const protocols = new Map(
    splitList(properties.use('listener.security.protocol.map')).map((pair) => {
      const [name, protocol] = pair.split(':').map((each) => each.trim())
      return [name, protocol]
    }),
  )
  const controllerNames = ['CONTROLLER', ...splitList(properties.use('controller.listener.names'))]
  for (const name of controllerNames)
    dropListenerConfigs(
      broker,
      name,
      bound.map((each) => each.name),
    )
  return [...bound, ...advertised.filter(({ name }) => !bound.some((each) => each.name === name))].flatMap(
    ({ name, host, port }, _, all): Endpoint[] => {
      const close = (cause: string) => {
        portCauses.set(port, cause)
        dropListenerConfigs(
          broker,
          name,
          all.map((each) => each.name),
        )
        return []
      }
      if (controllerNames.includes(name)) return close('it belongs to the controller, and Loupe has its own')
      const protocolName = protocols.get(name) ?? name
      const protocol = SECURITY_PROTOCOLS.find((each) => each === protocolName)
      if (protocol === undefined) {
        notes.leaveOut(`The listener ${name}: listener.security.protocol.map gives it no valid protocol.`)
        return close(`the listener ${name} has no protocol`)
      }
      const address = advertised.find((each) => each.name === name) ?? {
        host: properties.use('advertised.host.name') ?? host,
        port: toPort(properties.use('advertised.port')),
      }
      const advertisedPort = address.port || port
      const mappings = ports?.filter(({ container }) => container === port) ?? [
        { key: '', host: port, container: port },
      ]
      const mapping =
        mappings.find((each) => each.host === advertisedPort) ??
        mappings[0] ??
        ports?.find(
          (each) => each.host === advertisedPort && !bound.some((other) => other.port === each.container),
        )
      const hostPort = mapping === undefined ? null : (mapping.host ?? advertisedPort)
      return [
        {
          name,
          protocol,
          advertisedHost: address.host,
          advertisedPort: address.port || (hostPort ?? port),
          broker,
          containerPort: port,
          hostPort,
          portKey: mapping?.key ?? '',
        },
      ]
    },
  )
}

function parseListeners(text: string, place: string) {
  return text
    .split(',')
    .map((item) => item.replaceAll(/^[\s"']+|(?<![\s"'])[\s"']+$/g, ''))
    .filter(Boolean)
    .map((item) => {
      const [, name, host = '', port] = /^([\w.-]+):\/\/(.*):([^:]*)$/.exec(item) ?? []
      if (name === undefined) refuse(`${place} has "${item}" where Kafka expects NAME://HOST:PORT.`)
      if (Number(port) > MAX_PORT) refuse(`${place} has the port ${port}, which is above ${MAX_PORT}.`)
      return { name: name.toUpperCase(), host, port: toPort(port) }
    })
}

/** Returns 0 for a port that a command of the image would fill in. */
function toPort(text: string | undefined): number {
  return /^\d+$/.test(text ?? '') && Number(text) <= MAX_PORT ? Number(text) : 0
}

function splitList(text = ''): string[] {
  return text
    .toUpperCase()
    .split(',')
    .map((item) => item.replaceAll(/^[\s"']+|(?<![\s"'])[\s"']+$/g, ''))
}

function formatAddress({ advertisedHost, advertisedPort }: Endpoint): string {
  return `${advertisedHost}:${advertisedPort}`
}
