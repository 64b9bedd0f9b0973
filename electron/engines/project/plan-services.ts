/** Plans the services beside the brokers that Loupe replaces, and recognises their clients. */
import { isDeepStrictEqual } from 'node:util'
import type { ConnectOptions } from '#broker/ecosystem/connect/index'
import type { KsqlOptions } from '#broker/ecosystem/ksql/index'
import { SERVICES, type ServiceName } from '#broker/launch'
import { COMPATIBILITY_LEVELS } from '#broker/model'
import { toConfigName } from './broker-definition.ts'
import type { ComposeService } from './compose-service.ts'
import { isConfiguring, isServerStart } from './known-programs.ts'
import type { Notes } from './notes.ts'
import { isRegistryBefore8 } from './service-kinds.ts'
import { type Call, UNKNOWN } from './shell/shell.ts'

const PREFIXES = {
  schemaRegistry: 'SCHEMA_REGISTRY_',
  connect: 'CONNECT_',
  ksql: 'KSQL_',
  restProxy: 'KAFKA_REST_',
} as const
const TAKEN: Readonly<Record<ServiceName, RegExp>> = {
  schemaRegistry: /^(schema|avro)\.compatibility\.level$/,
  connect:
    /^(group\.id|\w+\.storage\.topic|exactly\.once\.source\.support|(key|value|header)\.converter(?!.*\.schema\.registry\.url).*)$/,
  ksql: /^ksql\.service\.id$/,
  restProxy: /(?!)/,
}
/** The converters of the Connect worker inside ksqlDB. Its group and topics stay Loupe's, where kept data has its connectors. */
const EMBEDDED_CONVERTER = /^connect\.(key|value|header)\.converter(?!.*\.schema\.registry\.url)/
/** Debezium's image reads these without a prefix. */
const DEBEZIUM_VARIABLE = /^(GROUP_ID|(CONFIG|OFFSET|STATUS)_STORAGE_TOPIC|(KEY|VALUE)_CONVERTER|REST_PORT)$/

/** These never connect to Kafka, although a shared `env_file` or the order of the start can link them to it. */
const NO_CLIENT_IMAGE =
  /(^|\/)(redis(-stack)?|valkey|memcached|postgres(ql)?|postgis|timescaledb|mysql|mariadb|mongo(db)?|elasticsearch|kibana|grafana(-oss)?|prometheus|nginx)([:@]|$)/

/** The services that Loupe runs in place of containers. */
export interface ServicePlan {
  readonly ports: Partial<Record<ServiceName, number>>
  connect?: ConnectOptions
  ksql?: KsqlOptions
  /** The registry's compatibility level until a client sets one. */
  compatibility?: (typeof COMPATIBILITY_LEVELS)[number] | undefined
  /** True if the registry answers a registration with only the id, as Confluent's does before 8.0. */
  registersWithIdOnly?: boolean | undefined
}

/** Adds a service to the plan, with the first of `containerPorts` that is published. */
export function addServicePort(
  plan: ServicePlan,
  kind: ServiceName,
  {
    service,
    containerPorts,
    portCauses,
  }: {
    readonly service: ComposeService
    readonly containerPorts: readonly number[]
    readonly portCauses?: Map<number, string> | undefined
  },
): void {
  for (const port of containerPorts)
    portCauses?.set(port, `Loupe opens one port for its ${SERVICES[kind].name}`)
  if (plan.ports[kind]) return
  const [key] = containerPorts.flatMap((port) =>
    [...service.ports.all]
      .filter(([, { container, protocol }]) => container === port && protocol === 'tcp')
      .map(([each]) => each),
  )
  plan.ports[kind] = (service.usesHostNetwork ? containerPorts[0] : service.ports.use(key ?? '')?.host) ?? 0
}

/**
 * Returns the ports of the service in its container. `calls` are the programs of its script. `hasWorker` says that the file
 * has a service for Connect.
 */
export function addService(
  plan: ServicePlan,
  {
    kind,
    service,
    calls,
    hasWorker,
  }: {
    readonly kind: ServiceName
    readonly service: ComposeService
    readonly calls: readonly Call[]
    readonly hasWorker: boolean
  },
  notes: Notes,
): number[] {
  const prefix = PREFIXES[kind]
  takeExports(service, prefix, calls)
  const isDebezium = service.image.includes('debezium/connect')
  const nameOf = (variable: string) => {
    if (isDebezium && DEBEZIUM_VARIABLE.test(variable)) return toConfigName(variable)
    const name = variable.startsWith(prefix) ? variable.slice(prefix.length) : ''
    // The image overwrites these with the variable without a prefix, or with its default. Only the status topic has no default.
    const isOverwritten =
      isDebezium &&
      DEBEZIUM_VARIABLE.test(name) &&
      (name !== 'STATUS_STORAGE_TOPIC' || service.environment.all.has(name))
    return isOverwritten ? '' : toConfigName(name)
  }
  const use = (pattern: RegExp) =>
    Object.fromEntries(
      service.environment
        .useWhere(
          (variable, value) => pattern.test(nameOf(variable)) && value !== '' && !value.includes(UNKNOWN),
        )
        .map(([variable, value]) => [nameOf(variable), value]),
    )
  const { listeners = '', ...ports } = use(/^(listeners|(rest\.)?port)$/)
  const addresses = listeners
    .split(',')
    .map((text) => text.trim())
    .filter(Boolean)
  const plainAddresses = addresses.filter((text) => !/^https:/i.test(text))
  if (plainAddresses.length === 0 && addresses.length > 0)
    notes.leaveOutOf(service.name, `HTTPS. Loupe serves the ${SERVICES[kind].name} over http.`)
  const toPorts = (texts: readonly string[]) =>
    texts.map((text) => Number(/(?<!\d)(\d+)\/?$/.exec(text)?.[1])).filter(Boolean)
  const listenerPorts = toPorts(plainAddresses.length > 0 ? plainAddresses : addresses)
  const containerPorts =
    listenerPorts.length > 0 ? listenerPorts : [...toPorts(Object.values(ports)), SERVICES[kind].defaultPort]
  addServicePort(plan, kind, { service, containerPorts })
  const taken = use(TAKEN[kind])
  if (kind === 'schemaRegistry') {
    const levels = new Set(Object.values(taken).map((level) => level.toUpperCase()))
    const [level] = levels
    plan.registersWithIdOnly = isRegistryBefore8(service)
    plan.compatibility = COMPATIBILITY_LEVELS.find((each) => each === level)
    if (level !== undefined && plan.compatibility === undefined)
      notes.leaveOutOf(service.name, `The compatibility level ${level}, which does not exist.`)
    else if (levels.size > 1)
      notes.leaveOutOf(service.name, `It has two compatibility levels. Loupe uses ${plan.compatibility}.`)
  }
  if (kind === 'ksql') plan.ksql = { serviceId: Object.values(taken)[0] }
  if (kind === 'ksql' && !hasWorker) {
    const converters = Object.entries(use(EMBEDDED_CONVERTER)).map(
      ([name, value]) => [name.slice('connect.'.length), value] as const,
    )
    if (converters.length > 0) plan.connect = { properties: Object.fromEntries(converters) }
  }
  if (kind === 'connect') {
    plan.connect = { properties: taken }
    notes.leaveOutOf(
      service.name,
      'the plugins of its image. Loupe has its own connectors, and loads Java plugins with --java-plugin.',
    )
  }
  return [...containerPorts, ...toPorts(addresses)]
}

/** A script can change the variables before the image reads them. */
function takeExports(
  { environment, problems }: ComposeService,
  prefix: string,
  calls: readonly Call[],
): void {
  const starts = calls.filter(({ words }) => isConfiguring(words) || isServerStart(words))
  const start = starts.find(({ isTaken }) => isTaken) ?? starts[0]
  if (start === undefined) return
  const isSetting = ([name]: readonly [string, string]) =>
    name.startsWith(prefix) || DEBEZIUM_VARIABLE.test(name)
  const before = new Map([...environment.all].filter(isSetting))
  const after = new Map([...start.environment].filter(isSetting))
  if (start.doubt && !isDeepStrictEqual(before, after))
    problems.add(`Doubtful, because of ${start.doubt}: the settings with which it starts.`)
  environment.replace([...[...environment.all].filter((entry) => !isSetting(entry)), ...after])
}

/** `hostNames` are those of the brokers and of the services beside them. */
export function usesKafka(service: ComposeService, hostNames: readonly string[]): boolean {
  const { name, image, environment, command, laterCommands, dependencies } = service
  if (NO_CLIENT_IMAGE.test(image)) return false
  const texts = [name, image, ...command, ...laterCommands.flat(), ...[...environment.all].flat()]
  return (
    texts.some((text) => /kafka|redpanda|bootstrap.?server|schema.?registry/i.test(text)) ||
    [...dependencies, ...texts.flatMap((text) => text.split(/[^\w.-]+/))].some((word) =>
      hostNames.includes(word),
    )
  )
}
