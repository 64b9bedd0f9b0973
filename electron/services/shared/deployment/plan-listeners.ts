/**
 * Decides which listeners of a file open on this machine, on which ports, and under which names. A name that may lead to
 * another machine is advertised only on request, because clients would send their records there.
 */
import { isLoopbackAddress, isWildcardAddress } from '#broker/base/ip-address'
import {
  type ListenerSettings,
  SECURITY_PROTOCOLS,
  type SecurityProtocol,
  usesSasl,
} from '#broker/cluster/node-security'
import type { BrokerDefinition } from './broker-definition.ts'
import { refuse } from './local-files.ts'
import type { Notes } from './notes.ts'
import { planLogins } from './plan-logins.ts'

const DEFAULT_PORT = 9_092
const MAX_PORT = 65_535
const HOST_NAME = /^\w[\w.-]{0,252}$/

export interface ListenerChoices {
  /** True to ignore the ports of the file. */
  readonly hasFreePorts: boolean
  /** If set, the listeners bind to this address, and advertise the file's names as they are. */
  readonly bindHost: string | undefined
  readonly loopbackNames: ReadonlySet<string>
}

/** A listener as one broker of the file defines it. */
interface Endpoint {
  readonly name: string
  readonly protocol: SecurityProtocol
  readonly advertisedHost: string
  readonly advertisedPort: number
  /** Its port on this machine. Null if it is not published, and 0 if Docker chooses. */
  readonly hostPort: number | null
}

/**
 * Returns the listeners with the names of the file. The first is the one for applications on this machine. `inner` is
 * the one that containers use. @throws AppError with code `invalid-input` if no listener can open.
 */
export function planListeners(brokers: readonly BrokerDefinition[], choices: ListenerChoices, notes: Notes) {
  const endpointsByBroker = brokers.map((broker) => readEndpoints(broker, notes))
  const isLocal = ({ advertisedHost }: Endpoint) => choices.loopbackNames.has(advertisedHost.toLowerCase())
  const offered = brokers
    .flatMap((broker, index) => (endpointsByBroker[index] ?? []).map((endpoint) => ({ broker, endpoint })))
    .filter(
      ({ endpoint }, index, all) => all.findIndex((each) => each.endpoint.name === endpoint.name) === index,
    )
    .map(({ broker, endpoint }) => ({
      endpoint,
      logins: usesSasl(endpoint.protocol) ? planLogins(broker, endpoint.name, notes) : undefined,
    }))
    .filter(({ logins }) => logins?.mechanisms.length !== 0)
    .toSorted((a, b) => Number(isLocal(b.endpoint)) - Number(isLocal(a.endpoint)))
  const inner = offered.find(({ endpoint }) => !isLocal(endpoint)) ?? offered[0]
  if (inner === undefined)
    return refuse(
      [
        'No listener for clients can open.',
        ...[...notes.leftOut].filter((note) => note.includes('listener')),
      ].join(' '),
    )
  const published = offered.filter(({ endpoint }) =>
    endpointsByBroker.flat().some(({ name, hostPort }) => name === endpoint.name && hostPort !== null),
  )
  const opened = published.length > 0 ? published : offered.slice(0, 1)
  if (published.length === 0)
    notes.take('The file publishes no port for clients, so Loupe opens the advertised one.')
  for (const { endpoint } of offered.filter((each) => !opened.includes(each)))
    notes.leaveOut(`The listener ${endpoint.name} (${formatAddress(endpoint)}): its port is not published.`)
  const usedPorts = new Set<number>()
  const listeners = opened.map(({ endpoint: { name, protocol }, logins }): ListenerSettings => {
    const addresses = endpointsByBroker.map((endpoints) => {
      const endpoint = endpoints.find((each) => each.name === name)
      if (endpoint === undefined) return { port: 0, advertisedHost: 'localhost' }
      const wantedPort = published.length === 0 ? endpoint.advertisedPort : (endpoint.hostPort ?? 0)
      const port = choices.hasFreePorts || usedPorts.has(wantedPort) ? 0 : wantedPort
      usedPorts.add(port)
      if (port !== 0 && port !== endpoint.advertisedPort)
        notes.leaveOut(
          `The advertised port of ${formatAddress(endpoint)}: the file publishes ${port}, which Loupe advertises.`,
        )
      return { port, advertisedHost: chooseHost(endpoint, choices, notes) }
    })
    const { bindHost } = choices
    return { name, protocol, port: 0, advertisedHost: 'localhost', bindHost, brokers: addresses, logins }
  })
  return { listeners, inner: { protocol: inner.endpoint.protocol, logins: inner.logins } }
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
    `The advertised name ${host}: it may not lead to this machine, so Loupe advertises localhost.${hint}`,
  )
  return 'localhost'
}

function readEndpoints({ name: brokerName, properties, ports }: BrokerDefinition, notes: Notes): Endpoint[] {
  const read = (name: string) => parseListeners(properties.get(name) ?? '', `${brokerName}: ${name}`)
  const advertised = read('advertised.listeners')
  const oldStyle = {
    name: 'PLAINTEXT',
    host: '',
    port: toPort(properties.get('port')) || DEFAULT_PORT,
  }
  // Confluent's images derive the listeners from the advertised ones.
  const bound = [read('listeners'), advertised].find(({ length }) => length > 0) ?? [oldStyle]
  const protocols = new Map(
    splitList(properties.get('listener.security.protocol.map')).map((pair) => {
      const [name, protocol] = pair.split(':').map((each) => each.trim())
      return [name, protocol]
    }),
  )
  const controllerNames = ['CONTROLLER', ...splitList(properties.get('controller.listener.names'))]
  return [...bound, ...advertised.filter(({ name }) => !bound.some((each) => each.name === name))]
    .filter(({ name }) => !controllerNames.includes(name))
    .flatMap(({ name, host, port }): Endpoint[] => {
      const protocolName = protocols.get(name) ?? name
      const protocol = SECURITY_PROTOCOLS.find((each) => each === protocolName)
      if (protocol === undefined) {
        notes.leaveOut(`The listener ${name}: listener.security.protocol.map gives it no valid protocol.`)
        return []
      }
      const address = advertised.find((each) => each.name === name) ?? {
        host: properties.get('advertised.host.name') ?? host,
        port: toPort(properties.get('advertised.port')),
      }
      const advertisedPort = address.port || port
      const mappings = ports?.filter(({ container }) => container === port) ?? [
        { host: port, container: port },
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
          hostPort,
        },
      ]
    })
}

function parseListeners(text: string, place: string) {
  return text
    .split(',')
    .map((item) => item.replaceAll(/^[\s"']+|[\s"']+$/g, ''))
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
    .map((item) => item.replaceAll(/^[\s"']+|[\s"']+$/g, ''))
}

function formatAddress({ advertisedHost, advertisedPort }: Endpoint): string {
  return `${advertisedHost}:${advertisedPort}`
}
