/** Starts the services of a local cluster, for the app, `npm run cluster` and the library. */

import path from 'node:path'
import { type ConnectOptions, hasRunConnectors, prepareWorker } from '../ecosystem/connect/index.ts'
import type { KsqlOptions } from '../ecosystem/ksql/index.ts'
import type { RestProxyOptions } from '../ecosystem/rest-proxy/index.ts'
import {
  type HostedService,
  type HostOptions,
  hostService,
  type ServiceDefinition,
} from '../ecosystem/service.ts'
import { additionalClientListeners, type LocalCluster, usesSasl, usesTls } from '../server/index.ts'
import { CLUSTER_WORKERS, createNodeDisk, type RunningWorker } from '../system/index.ts'
import { observeRegistry, setLabRegistry } from './cluster-lab.ts'
import { CONTAINER_LISTENER, containerHostsOf } from './container-access.ts'
import { internalAccessOf } from './internal-access.ts'
import type { ServiceAccess } from './services/run-service.ts'
import { standInPortOf } from './stand-in-port.ts'

/** The services of a cluster. The keys are also the names of their URLs in the JSON line and in the library. */
export const SERVICES = {
  schemaRegistry: { name: 'schema registry', entry: CLUSTER_WORKERS.schemaRegistry, defaultPort: 8_081 },
  connect: {
    name: 'Connect worker',
    entry: CLUSTER_WORKERS.connect,
    defaultPort: 8_083,
    hasStoredWork: async ({ connect }) => hasRunConnectors(connect?.markerFile),
  },
  ksql: {
    name: 'streaming SQL server',
    entry: CLUSTER_WORKERS.ksql,
    defaultPort: 8_088,
    hasStoredWork: async ({ ksql }) =>
      ksql?.stateDirectory === undefined || createNodeDisk().exists(ksql.stateDirectory),
  },
  restProxy: { name: 'REST proxy', entry: CLUSTER_WORKERS.restProxy, defaultPort: 8_082 },
} as const satisfies Record<string, ServiceDefinition<ServiceAccess>>

/** The key of a service in `SERVICES`. */
export type ServiceName = keyof typeof SERVICES

/** The services in the order of their start. */
export const SERVICE_NAMES: readonly ServiceName[] = ['schemaRegistry', 'connect', 'ksql', 'restProxy']

/** The services that were started for a cluster. */
export type ClusterServices = { readonly [Name in ServiceName]?: HostedService } & {
  /** The URL of each started service. */
  readonly urls: { readonly [Name in ServiceName]?: string }
  stop(): Promise<void>
}

/** Resolves when the services hold their ports. If one fails, stops the others and rejects with its error. */
export async function startServices(
  cluster: LocalCluster,
  {
    names,
    connect,
    ksql,
    portOffset = 0,
    restProxy,
    deployment,
    keptPorts = {},
    ...options
  }: HostOptions & {
    readonly names: readonly ServiceName[]
    /** Is added to the default port of each service. */
    readonly portOffset?: number | undefined
    /** The ports of the last run, by `NAME` and `NAME/CONTAINERS`. */
    readonly keptPorts?: Readonly<Record<string, number>> | undefined
    readonly connect?: ConnectOptions | undefined
    readonly ksql?: KsqlOptions | undefined
    readonly restProxy?: RestProxyOptions | undefined
    /** Its ports win over `port`. A service that it lacks takes a free port, and leaves the usual one to Docker. */
    readonly deployment?:
      | {
          readonly servicePorts: Readonly<Partial<Record<ServiceName, number>>>
          readonly compatibility?: ServiceAccess['defaultCompatibility']
          readonly registersWithIdOnly?: boolean | undefined
        }
      | undefined
  },
): Promise<ClusterServices> {
  const services = new Map<ServiceName, HostedService>()
  const filePorts = Object.values(deployment?.servicePorts ?? {})
  const reservedPorts = [...filePorts, ...(options.reservedPorts ?? [])]
  const findKept = (key: string) => (filePorts.includes(keptPorts[key] ?? 0) ? undefined : keptPorts[key])
  const stop = async () => {
    for (const service of [...services.values()].toReversed()) await service.stop()
  }
  try {
    for (const name of names) {
      const schemaRegistry = services.get('schemaRegistry')?.endpoint ?? null
      const markerFile = connectMarkerFileOf(cluster)
      const settings = {
        ...(deployment === undefined ? serviceAccessOf(cluster) : openAccessOf(cluster)),
        connect: {
          ...(name === 'connect' && (await prepareWorker(connect, printServiceError))),
          schemaRegistry,
          markerFile,
        },
        defaultCompatibility: deployment?.compatibility,
        registersWithIdOnly: deployment?.registersWithIdOnly,
        restProxy: { ...restProxy, schemaRegistry },
        ksql: {
          ...ksql,
          schemaRegistry,
          connect: services.get('connect')?.endpoint,
          stateDirectory: path.join(cluster.directory.path, 'ksql'),
        },
      }
      const definition = { ...SERVICES[name], defaultPort: SERVICES[name].defaultPort + portOffset }
      const onThread =
        name === 'schemaRegistry' ? (worker: RunningWorker) => observeRegistry(cluster, worker) : undefined
      const port = deployment === undefined ? options.port : (deployment.servicePorts[name] ?? 0)
      const kept = { port: findKept(name), containerPort: findKept(`${name}/${CONTAINER_LISTENER}`) }
      services.set(
        name,
        await hostService<ServiceAccess>(definition, settings, {
          ...options,
          port,
          firstContainerPort: deployment && standInPortOf(port ?? 0),
          reservedPorts,
          kept,
          onThread,
        }),
      )
    }
  } catch (error) {
    await stop()
    throw error
  }
  const registry = services.get('schemaRegistry')
  if (registry !== undefined) setLabRegistry(cluster, registry.endpoint)
  const urls = Object.fromEntries([...services].map(([name, { url }]) => [name, url]))
  return { ...Object.fromEntries(services), urls, stop }
}

function connectMarkerFileOf(cluster: LocalCluster): string {
  return path.join(cluster.directory.path, 'connect.json')
}

/** Returns the settings for the services of a running cluster. The services of a secured cluster are also secured. */
export function serviceAccessOf(cluster: LocalCluster): ServiceAccess {
  const { security, client, configs } = cluster.options
  const access = openAccessOf(cluster)
  if (security === null || client === null) return access
  const listeners = [
    { protocol: security.protocol, servers: cluster.bootstrapServers },
    ...additionalClientListeners(cluster.options).map(({ name, protocol }) => ({
      protocol,
      servers: cluster.listenerServers[name] ?? '',
    })),
  ]
  const saslListener = listeners.find(({ protocol }) => usesSasl(protocol)) ?? null
  return {
    ...access,
    security: { hasTls: usesTls(security.protocol), admin: client, saslListener, configs },
  }
}

function openAccessOf(cluster: LocalCluster): ServiceAccess {
  return { ...internalAccessOf(cluster), containers: containerHostsOf(cluster) }
}

/** Writes the message of a failed service to stderr. */
export function printServiceError(message: string): void {
  process.stderr.write(`loupe: ${message}\n`)
}

/**
 * Starts a schema registry for any cluster, and resolves when it accepts requests. If `port` is 0, the registry uses
 * any free port. If `port` is null, it uses the first free port from 8081. For any other `port`, rejects with the
 * system's error if that port is in use.
 */
export function startRegistry({
  port,
  ...access
}: Pick<ServiceAccess, 'bootstrapServers'> &
  Partial<ServiceAccess> &
  Pick<HostOptions, 'port'>): Promise<HostedService> {
  return hostService(
    SERVICES.schemaRegistry,
    { credentials: null, ...access },
    { port, isEager: true, onError: printServiceError },
  )
}

/** Starts Kafka Connect for any cluster, and continues its stored connectors. `port` works as in `startRegistry`. */
export async function startConnect({
  port,
  ...access
}: Pick<ServiceAccess, 'bootstrapServers' | 'credentials' | 'connect'> &
  Pick<HostOptions, 'port'>): Promise<HostedService> {
  const connect = await prepareWorker(access.connect, printServiceError)
  return hostService<ServiceAccess>(
    SERVICES.connect,
    { ...access, connect },
    {
      port,
      isEager: true,
      onError: printServiceError,
    },
  )
}

/** Starts streaming SQL for any cluster, and continues its persistent queries. `port` works as in `startRegistry`. */
export function startKsql({
  port,
  ...access
}: Pick<ServiceAccess, 'bootstrapServers' | 'credentials' | 'ksql'> &
  Pick<HostOptions, 'port'>): Promise<HostedService> {
  return hostService<ServiceAccess>(SERVICES.ksql, access, {
    port,
    isEager: true,
    onError: printServiceError,
  })
}

/** Starts a REST proxy for any cluster. `port` works as in `startRegistry`. */
export function startRestProxy({
  port,
  ...access
}: Pick<ServiceAccess, 'bootstrapServers' | 'credentials' | 'restProxy'> &
  Pick<HostOptions, 'port'>): Promise<HostedService> {
  return hostService<ServiceAccess>(SERVICES.restProxy, access, {
    port,
    isEager: true,
    onError: printServiceError,
  })
}
