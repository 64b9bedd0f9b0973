/** Runs the services beside the brokers of a local cluster, such as the schema registry. */

import { describeError, type Logger } from '#broker/base'
import type { ConnectOptions } from '#broker/ecosystem/connect/index'
import type { KsqlOptions } from '#broker/ecosystem/ksql/index'
import type { RestProxyOptions } from '#broker/ecosystem/rest-proxy/index'
import { type ClusterServices, containerAddressesOf, type ServiceName } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import type { Deployment } from '../../engines/project/index.ts'
import type { KeptPorts } from './kept-ports.ts'
import { withPortAdvice } from './project-files.ts'

export interface HostedServicesOptions {
  readonly logger: Logger
  /** Is added to the default port of each service. */
  readonly servicePortOffset?: number
  /** The services that run beside the brokers. Default: none. */
  readonly serviceNames?: readonly ServiceName[]
  readonly connect?: ConnectOptions
  readonly ksql?: KsqlOptions
  readonly restProxy?: RestProxyOptions | undefined
  /** Default: the error is logged. */
  readonly onServiceError?: (error: string) => void
}

export class HostedServices {
  readonly #options: HostedServicesOptions

  #services: ClusterServices | null = null

  constructor(options: HostedServicesOptions) {
    this.#options = options
  }

  /** Null while the cluster is not running. */
  get running(): ClusterServices | null {
    return this.#services
  }

  /** True if a request to the service would not start its thread. */
  isThreadRunning(name: 'connect' | 'ksql'): boolean {
    return this.#services?.[name]?.isThreadRunning === true
  }

  /** The addresses for the status of the cluster. */
  addresses(cluster: LocalCluster) {
    const containers = containerAddressesOf(cluster, this.#services)
    return {
      schemaRegistry: this.#services?.urls.schemaRegistry ?? null,
      connect: this.#services?.urls.connect ?? null,
      ksql: this.#services?.urls.ksql ?? null,
      restProxy: this.#services?.urls.restProxy ?? null,
      containers: containers ? { ...containers, schemaRegistry: containers.schemaRegistry ?? null } : null,
    }
  }

  /**
   * Logs a failure instead of throwing, because the cluster is useful without its services.
   * @throws AppError with code `cluster-error` if a port of the deployment is in use: its application would reach another server.
   */
  async start(
    cluster: LocalCluster,
    deployment: Deployment | undefined,
    ports: KeptPorts | undefined,
  ): Promise<void> {
    const { serviceNames: names = [], connect, ksql, logger, servicePortOffset: portOffset } = this.#options
    const {
      onServiceError: onError = (error) => logger.error('a service of the local cluster failed', { error }),
    } = this.#options

    try {
      const { startServices } = (await import('./cluster-engine.ts')).clusterEngine
      this.#services ??= await startServices(cluster, {
        names,
        connect: { ...deployment?.connect, ...connect },
        ksql: { ...deployment?.ksql, ...ksql },
        restProxy: this.#options.restProxy,
        deployment,
        port: null,
        portOffset,
        ...ports?.planServices(),
        onError,
      })
    } catch (error) {
      if (deployment === undefined) return onError(describeError(error))
      throw withPortAdvice(error)
    }
  }

  async stop(): Promise<void> {
    const services = this.#services
    this.#services = null
    await services?.stop()
  }
}
