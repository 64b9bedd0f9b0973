/** Plans the services beside the brokers: those that Loupe replaces, and those that stay with Docker. */
import type { ConnectOptions, KsqlOptions, ServiceName } from '#broker'
import { SERVICES } from '#broker/launch/start-services'
import { formatShellCommand } from '#contract/logic/shell-command'
import { toConfigName } from './broker-definition.ts'
import type { ComposeService } from './compose-file.ts'
import type { Notes } from './notes.ts'

const PREFIXES = {
  schemaRegistry: 'SCHEMA_REGISTRY_',
  connect: 'CONNECT_',
  ksql: 'KSQL_',
  restProxy: 'KAFKA_REST_',
} as const
/** Addresses, logins to Kafka and logging, which Loupe's services do not need. */
const WIRING =
  /^(kafkastore\.|(.*\.)?(listeners|port|host\.name|bootstrap\.servers|schema\.registry\.url|connect\.url|replication\.factor|opts|debug)$|log4j|jmx|zookeeper|internal\.)/
const TAKEN: Readonly<Record<ServiceName, RegExp>> = {
  schemaRegistry: /^(schema|avro)\.compatibility\.level$/,
  connect: /^(group\.id|\w+\.storage\.topic|exactly\.once\.source\.support|(key|value|header)\.converter.*)$/,
  ksql: /^ksql\.service\.id$/,
  restProxy: /^$/,
}

/** The services that Loupe runs in place of containers. */
export interface ServicePlan {
  readonly ports: Partial<Record<ServiceName, number>>
  connect?: ConnectOptions
  ksql?: KsqlOptions
  /** The registry's global compatibility level. */
  compatibility?: string | undefined
}

/** A variable of a container that contains the address of a replaced service. */
export interface AddressUse {
  readonly service: string
  readonly variable: string
  readonly address: string
  readonly target: ServiceName | 'bootstrap'
}

/** Adds a service to the plan, with the first of `containerPorts` that is published. */
export function addServicePort(
  plan: ServicePlan,
  kind: ServiceName,
  {
    service,
    containerPorts,
  }: { readonly service: ComposeService; readonly containerPorts: readonly number[] },
): void {
  const published = containerPorts.flatMap((port) =>
    service.usesHostNetwork ? port : (service.ports.find(({ container }) => container === port)?.host ?? []),
  )
  plan.ports[kind] ||= published[0] ?? 0
}

export function addService(
  plan: ServicePlan,
  { kind, service }: { readonly kind: ServiceName; readonly service: ComposeService },
  notes: Notes,
): void {
  if (plan.ports[kind]) return notes.leaveOut(`${service.name}: Loupe runs one ${SERVICES[kind].name}.`)
  const prefix = PREFIXES[kind]
  // Debezium's image reads its main settings without a prefix.
  const isSetting = (name: string) =>
    name.startsWith(prefix) ||
    (kind === 'connect' && /^(GROUP_ID|\w+_STORAGE_TOPIC|(KEY|VALUE)_CONVERTER)$/.test(name))
  const settings = new Map(
    [...service.environment]
      .filter(([name]) => isSetting(name))
      .map(([name, value]) => [
        toConfigName(name.startsWith(prefix) ? name.slice(prefix.length) : name),
        value,
      ]),
  )
  const port = /(\d+)\/?$/.exec(settings.get('listeners') ?? settings.get('rest.port') ?? '')?.[1]
  addServicePort(plan, kind, {
    service,
    containerPorts: [Number(port), SERVICES[kind].defaultPort].filter(Boolean),
  })
  const entries = [...settings].filter(([name]) => !WIRING.test(name))
  const taken = Object.fromEntries(entries.filter(([name]) => TAKEN[kind].test(name)))
  const skipped = entries.filter(([name]) => !TAKEN[kind].test(name)).map(([name]) => name)
  if (skipped.length > 0) notes.leaveOut(`${service.name}: the settings ${skipped.join(', ')}.`)
  if (kind === 'schemaRegistry') plan.compatibility = Object.values(taken)[0]?.toUpperCase()
  if (kind === 'ksql') plan.ksql = { serviceId: Object.values(taken)[0] }
  if (kind !== 'connect') return
  plan.connect = { properties: taken }
  notes.leaveOut(
    `${service.name}: the plugins of its image. Loupe has its own connectors, and takes Java plugins with --java-plugin.`,
  )
}

/** `targets` gives the replacement of each host name. */
export function findAddressUses(
  services: readonly ComposeService[],
  targets: ReadonlyMap<string, AddressUse['target']>,
): AddressUse[] {
  return services.flatMap(({ name: service, environment, command }) =>
    [...environment, ['its command', command.join(' ')] as const].flatMap(([variable, text]) =>
      [...text.matchAll(/(?<![\w.-])([\w.-]+):\d{2,5}\b/g)].flatMap(([address, host = '']) => {
        const target = targets.get(address) ?? targets.get(host)
        return target === undefined ? [] : [{ service, variable, address, target }]
      }),
    ),
  )
}

/** `addresses` are those for containers. Without them, the sentences name no address. */
export function describeDocker(
  {
    files,
    names,
    uses,
  }: {
    readonly files: readonly string[]
    readonly names: readonly string[]
    readonly uses: readonly AddressUse[]
  },
  addresses: Partial<Record<AddressUse['target'], string | undefined>>,
): string[] {
  if (names.length === 0) return []
  const command = ['docker', 'compose', ...files.flatMap((file) => ['-f', file]), 'up', '--no-deps', ...names]
  const changes = uses.map(({ service, variable, address, target }) => {
    const replacement = addresses[target]?.replace(/^https?:\/\//, '') ?? "Loupe's address for containers"
    return `${service}: in ${variable}, replace ${address} with ${replacement}.`
  })
  return [
    `${names.join(', ')}: ${formatShellCommand(command)}`,
    ...new Set(changes),
    ...(addresses.bootstrap === undefined
      ? []
      : [
          `Containers reach Kafka at ${addresses.bootstrap}. With Docker Engine on Linux, give them extra_hosts: ["host.docker.internal:host-gateway"], and start Loupe with --container-bind 172.17.0.1.`,
        ]),
  ]
}
