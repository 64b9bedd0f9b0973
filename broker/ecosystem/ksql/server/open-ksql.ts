/** Starts streaming SQL in this thread: its server and ksqlDB's REST API. */
import { describeError, MIB } from '../../../base/index.ts'
import type { Runtime } from '../../../base/runtime/index.ts'
import { KafkaClient } from '../../../client/index.ts'
import { type HttpRoute, openHttpServer } from '../../../system/index.ts'
import type { OpenService, ServiceContext } from '../../service.ts'
import { ServiceGuard } from '../../service-guard.ts'
import { loadFunctionFolder } from '../functions/function-folder.ts'
import { debugRoutes } from './debug-routes.ts'
import { editorRoutes } from './editor-routes.ts'
import { serverRoutes, statementRoutes } from './ksql-routes.ts'
import { KsqlServer } from './ksql-server.ts'
import { queryRoutes } from './query-routes.ts'
import { errorBody, toHttpError } from './rest-body.ts'
import type { ServerOptions } from './server-options.ts'

const MAX_BODY_BYTES = 8 * MIB
/** The wait before the next attempt to read the stored queries, while the cluster does not answer. */
const RESUME_RETRY_MS = 5_000

/** Resolves when the REST API accepts requests. Rejects with `EADDRINUSE` if the port is in use. */
export async function openKsql(
  { port, logger, security, containerHost, bootstrapServers, runtime }: ServiceContext,
  { options, system }: { readonly options: ServerOptions; readonly system: Runtime },
): Promise<OpenService> {
  const { clock } = runtime
  const client = new KafkaClient({ bootstrapServers, clientId: 'ksql-server', runtime })
  const { functions, problems: functionProblems } = loadFunctionFolder(options.functionFolder)
  const server = new KsqlServer({ client, runtime: system, logger, options, functions, functionProblems })
  const guard = security && new ServiceGuard(security, { readAcls: () => client.admin.describeAcls(), clock })
  // A query reads with the server's own login, so even a SELECT needs Write on the command topic.
  const protect = (routes: readonly HttpRoute[], operation: 'READ' | 'WRITE') =>
    routes.map(
      (route): HttpRoute => ({
        ...route,
        handle: async (request) => {
          try {
            await guard?.check(request, { operation, topic: server.commandTopic })
            if (operation === 'WRITE') await server.refresh()
            return await route.handle(request)
          } catch (error) {
            throw toHttpError(error)
          }
        },
      }),
    )
  const http = await openHttpServer({
    port,
    routes: [
      ...protect(serverRoutes(server), 'READ'),
      ...protect(
        [statementRoutes, queryRoutes, editorRoutes, debugRoutes].flatMap((list) => list(server)),
        'WRITE',
      ),
    ],
    acceptsHttp2: true,
    additionalHost: containerHost,
    certificates: security?.certificates,
    token: options.token,
    originPolicy: 'deny-all',
    logger,
    errorBody,
    maxBodyBytes: MAX_BODY_BYTES,
  })
  let isStopped = false
  let cancelRetry = () => {}
  const resume = () =>
    void server.refresh().catch((error: unknown) => {
      logger.warn('the stored queries cannot start yet', { error: describeError(error) })
      if (!isStopped) cancelRetry = clock.after(RESUME_RETRY_MS, resume)
    })
  resume()
  return {
    port: http.port,
    stop: async () => {
      isStopped = true
      cancelRetry()
      await http.close()
      await server.stop()
      await client.close()
    },
  }
}
