/** The services that stay with Docker, and the addresses at which they expect what Loupe replaces. */
import type { ServiceName } from '#broker/launch'
import type { ComposeService } from '../compose-service.ts'
import type { Variables } from '../variables.ts'

/** A service of Loupe, or the index of a broker. */
export type Target = ServiceName | number

export interface DockerPlan {
  /** Absolute paths. */
  readonly files: readonly string[]
  /** The files of variables that Compose would not find by itself. */
  readonly envFiles: readonly string[]
  /** The variables that Compose fills in. */
  readonly variables: Variables
  /** The services that Loupe does not run, without those of inactive profiles. */
  readonly services: readonly ComposeService[]
  /** Those of `services` that seem to use Kafka. */
  readonly clients: readonly ComposeService[]
  /** The services that Loupe replaces or does not need. */
  readonly replacedServices: readonly ComposeService[]
  /** By `HOST:PORT`. */
  readonly targets: ReadonlyMap<string, Target>
}

/** How containers reach the running cluster. */
export interface ContainerAccess {
  readonly advertisedHost: string
  readonly bindHost: string
  /** `HOST:PORT` of each broker. */
  readonly brokers: readonly string[]
  readonly urls: Readonly<Partial<Record<ServiceName, string | undefined>>>
}

/** The names under which a container reaches the published ports of this machine. */
const MACHINE_NAMES = ['host.docker.internal', 'host.containers.internal', '172.17.0.1']

/** Returns the addresses at which containers reach the `ports` of a service. */
export function listAddresses(service: ComposeService, ports: readonly number[]): string[] {
  const publishedPorts = service.usesHostNetwork
    ? ports
    : [...service.ports.all.values()].flatMap(({ host, container }) =>
        ports.includes(container) ? (host ?? []) : [],
      )
  return [
    ...service.hostNames.flatMap((host) => ports.map((port) => `${host}:${port}`)),
    ...MACHINE_NAMES.flatMap((host) => publishedPorts.map((port) => `${host}:${port}`)),
  ]
}
