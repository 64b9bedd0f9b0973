/** The composition root of the app: creates all services and passes each service its dependencies. */

import { describeError } from '#broker/base'
import { systemRuntime, trimHeapWhenCalm } from '#broker/system'
import type { AppServices } from '#contract'
import type { Settings } from '#contract/app/settings'
import { openCommandHost } from '../host/command-host.ts'
import { createLocalAddressWriter } from '../platform/local-address.ts'
import type { LocalClusters } from '../services/local-cluster/local-clusters.ts'
import { createFurtherServices } from './further-services.ts'
import { guardServices } from './guard-services.ts'
import { mapMethods } from './map-methods.ts'
import { type AppContext, type AppOptions, openCore } from './open-core.ts'
import { createReadingServices } from './reading-services.ts'
import { listRunningWork } from './running-work.ts'
import { createStartOrder } from './start-order.ts'
import { createWritingServices } from './writing-services.ts'

export interface App {
  /** Waits for the activity log. Returns the reason why entries are missing from it, or null. */
  flushActivity(): Promise<string | null>
  readonly services: AppServices
  /** Serves the contract to the `loupe` command. Logs a failure instead of throwing. */
  openCommandEndpoint(): Promise<void>
  /**
   * Starts the local clusters if automatic start is enabled in the settings. If a start fails, the UI shows the error.
   */
  startLocalCluster(options?: { readonly hasWindow?: boolean }): Promise<void>
  /** Returns one line for each thing of the user that stops with the app. Never rejects. */
  readonly listRunningWork: () => Promise<string[]>
  /** Calls the listener at once, and after each change of the settings. */
  watchTheme(listener: (theme: Settings['theme']) => void): void
  dispose(): Promise<void>
}

export async function createApp(options: AppOptions): Promise<App> {
  const resources = new AsyncDisposableStack()
  const context = { ...options, clock: systemRuntime.clock, resources }
  resources.defer(trimHeapWhenCalm())
  const core = await openCore(context, () => further.demo)
  const { clusters, connections, settings } = core
  const reading = createReadingServices(context, core, () => innerServices)
  const writing = createWritingServices(context, core, () => innerServices)
  const further: ReturnType<typeof createFurtherServices> = createFurtherServices(context, core, {
    reading,
    ...writing,
  })
  const innerServices: AppServices = guardServices(connections, {
    ...reading.areas,
    ...writing,
    ...further.areas,
  })
  // Samplers call the inner services, so that only the user's calls keep the local clusters awake.
  const startOrder = createStartOrder(clusters, context.clock)
  resources.defer(startOrder.dispose)
  const services = mapMethods((find, definition) => (input, callContext) => {
    for (const { host } of clusters.list()) host.rest.wake()
    return startOrder.call(definition, { input, signal: callContext.signal }, () =>
      find(innerServices)(input, callContext),
    )
  })
  return {
    services,
    openCommandEndpoint: () => openCommandEndpoint(context, clusters, services),
    flushActivity: () => core.activity.close(),
    startLocalCluster: async ({ hasWindow = false } = {}) => {
      void clusters.deleteLeftovers()
      if (settings.value.startsLocalCluster) await clusters.startWithApp(startOrder.begin({ hasWindow }))
      further.balancer.resumeInterrupted()
      await further.copies.resumeInterrupted()
    },
    listRunningWork: () => listRunningWork(core, { ...further, services: innerServices }),
    watchTheme: (listener) => {
      listener(settings.value.theme)
      resources.defer(settings.onChange(() => listener(settings.value.theme)))
    },
    dispose: () => resources.disposeAsync(),
  }
}

async function openCommandEndpoint(
  { platform, logger, resources }: AppContext,
  clusters: LocalClusters,
  services: AppServices,
): Promise<void> {
  try {
    const host = await openCommandHost(services, logger.child('commands'))
    resources.defer(() => host.close())
    const writeAddress = createLocalAddressWriter(platform.dataDirectory)
    const clusterHost = clusters.get().host
    const updateAddress = () =>
      writeAddress({
        bootstrapServers: clusterHost.bootstrapServers,
        schemaRegistry: clusterHost.registryEndpoint?.url ?? null,
        owners: clusters.listPortOwners(),
        app: { port: host.port, token: host.token, version: platform.version },
      })
    updateAddress()
    resources.defer(() => writeAddress(null))
    resources.defer(clusters.onChange(updateAddress))
  } catch (error) {
    logger.warn('could not open the port for commands', { error: describeError(error) })
  }
}
