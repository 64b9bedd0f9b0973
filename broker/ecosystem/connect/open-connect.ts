/** Starts Kafka Connect in this thread: its worker and its REST API. */

import { MIB } from '../../base/index.ts'
import { KafkaClient } from '../../client/index.ts'
import { ConnectError } from '../../data/serde/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { HttpError, type HttpRoute, openHttpServer } from '../../system/index.ts'
import type { OpenService, ServiceContext } from '../service.ts'
import { ServiceGuard } from '../service-guard.ts'
import { JavaWorker } from './java/java-worker.ts'
import { connectorRoutes } from './rest/connector-routes.ts'
import { creationRoutes } from './rest/creation-routes.ts'
import { javaRoutes } from './rest/java-routes.ts'
import { loggerRoutes } from './rest/logger-routes.ts'
import { offsetRoutes } from './rest/offset-routes.ts'
import { pluginRoutes } from './rest/plugin-routes.ts'
import { snapshotRoutes } from './rest/snapshot-routes.ts'
import { ConnectorHistory } from './runtime/connector-history.ts'
import { LogLevels } from './runtime/log-levels.ts'
import { PluginRegistry } from './runtime/plugin-registry.ts'
import { ConnectWorker } from './runtime/worker.ts'
import type { WorkerParts } from './runtime/worker-parts.ts'
import { WorkerTopics } from './runtime/worker-topics.ts'
import { type Config } from './settings.ts'
import { createFolders } from './system/allowed-paths.ts'
import { AppSecrets } from './system/app-secrets.ts'
import { hasRunConnectors } from './system/marker-file.ts'
import { readWorkerNames } from './worker-options.ts'

const MAX_BODY_BYTES = 4 * MIB

/** Resolves when the REST API accepts requests. Rejects with `EADDRINUSE` if the port is in use. */
export async function openConnect(
  { port, logger, security, containerHost, bootstrapServers, runtime }: ServiceContext,
  {
    options,
    launch,
    network,
    openClient,
    readClientProperties,
  }: Pick<WorkerParts, 'options' | 'launch' | 'network' | 'openClient'> & {
    readonly readClientProperties: () => Config
  },
): Promise<OpenService> {
  const { clock } = runtime
  createFolders(options.ownFolders ?? [])
  const client = new KafkaClient({ bootstrapServers, clientId: 'connect-worker', runtime })
  const topics = new WorkerTopics(client, options)
  const appSecrets = new AppSecrets(options, topics)
  const worker = new ConnectWorker(
    {
      client,
      clock,
      random: runtime.random,
      launch,
      network,
      openClient,
      options: appSecrets.options,
      appSecrets,
      topics,
      plugins: new PluginRegistry(options.pluginFolder, { launch, clock }),
      history: new ConnectorHistory(clock),
      logLevels: new LogLevels(),
      workerId: () => `127.0.0.1:${server.port}`,
    },
    new JavaWorker({
      clock,
      random: runtime.random,
      network,
      topics,
      options: appSecrets.options,
      readClientProperties,
      kafka: { own: client, open: openClient },
    }),
    (error) => logger.error('Connect has reported an error', { error }),
  )
  const guard = security && new ServiceGuard(security, { readAcls: () => client.admin.describeAcls(), clock })
  const topic = readWorkerNames(options).configTopic
  const routes = [
    pluginRoutes,
    creationRoutes,
    connectorRoutes,
    offsetRoutes,
    snapshotRoutes,
    loggerRoutes,
    javaRoutes,
  ]
    .flatMap((list) => list(worker))
    .map(
      (route): HttpRoute => ({
        ...route,
        handle: async (request) => {
          try {
            await guard?.check(request, { operation: route.method === 'GET' ? 'READ' : 'WRITE', topic })
            if (route.path.startsWith('/connectors')) await worker.refresh()
            if (route.method !== 'GET' && route.path.startsWith('/connectors/{name}'))
              appSecrets.authorize(request, topics.configOf(request.param('name')) ?? {})
            return await route.handle(request)
          } catch (error) {
            if (error instanceof ConnectError) throw new HttpError(400, error.message)
            if (error instanceof KafkaError)
              throw new HttpError(500, `The request to the Kafka cluster failed: ${error.message}`)
            throw error
          }
        },
      }),
    )
  const server = await openHttpServer({
    port,
    // Tutorials write `/connectors/`, which Java accepts.
    routes: routes.flatMap((route) =>
      route.path === '/' ? [route] : [{ ...route, path: `${route.path}/` }, route],
    ),
    additionalHost: containerHost,
    certificates: security?.certificates,
    token: options.token,
    originPolicy: 'deny-all',
    logger,
    errorBody: ({ status, message }) => ({
      error_code: status,
      message: message.replace(/ Available: GET .*/, ''),
    }),
    maxBodyBytes: MAX_BODY_BYTES,
  })
  if (hasRunConnectors(options.markerFile)) worker.resume()
  return {
    port: server.port,
    stop: async () => {
      await server.close()
      await worker.stop()
      await client.close()
    },
  }
}
