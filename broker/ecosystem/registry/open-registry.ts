/** Starts the schema registry in this thread. */
import { MIB } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import { HttpError, type HttpRoute, jsonReply, openHttpServer } from '../../system/index.ts'
import type { OpenService, ServiceContext } from '../service.ts'
import { ServiceGuard } from '../service-guard.ts'
import { associationRoutes } from './association-routes.ts'
import { keyRoutes } from './key-routes.ts'
import { Registry } from './registry.ts'
import { errorBody, RegistryError } from './registry-error.ts'
import { type RouteOptions, registryRoutes } from './registry-routes.ts'
import { SCHEMAS_TOPIC, SchemaLog, type SchemaLogOptions } from './schema-log.ts'

const MAX_BODY_BYTES = 4 * MIB
const MAX_CONNECTIONS = 256

/** Matches the paths of read-only POST requests: schema lookups and compatibility checks. */
const READ_ONLY_POST_PATHS = /\/subjects\/\{subject\}$|\/compatibility\//

/**
 * Resolves when the registry accepts requests. The registry connects to the cluster on the first request, and creates
 * the `_schemas` topic on the first write. Rejects with `EADDRINUSE` if the port is in use.
 */
export async function openRegistry(
  {
    port,
    logger,
    security,
    containerHost,
    registersWithIdOnly,
    ...options
  }: ServiceContext & RouteOptions & Pick<SchemaLogOptions, 'defaultCompatibility'>,
  wrapRoute = (route: HttpRoute) => route,
): Promise<OpenService> {
  const schemaLog = new SchemaLog({ ...options, logger })
  const guard =
    security && new ServiceGuard(security, { readAcls: () => schemaLog.acls(), clock: options.runtime.clock })
  const registry = new Registry(schemaLog)
  const routes = [
    ...registryRoutes(registry, { registersWithIdOnly }),
    ...associationRoutes(registry, schemaLog),
    ...keyRoutes(schemaLog, options.runtime.clock),
    // The reset of a test cluster writes to the topic itself.
    {
      method: 'POST',
      path: '/loupe/catch-up',
      handle: () => schemaLog.catchUp().then(() => jsonReply({})),
    } satisfies HttpRoute,
  ].map(
    (route): HttpRoute => ({
      ...route,
      handle: async (request) => {
        try {
          await guard?.check(request, { operation: isRead(route) ? 'READ' : 'WRITE', topic: SCHEMAS_TOPIC })
          await schemaLog.load()
          return await route.handle(request)
        } catch (error) {
          if (error instanceof HttpError && error.status === 413)
            throw new RegistryError(42209, error.message, error.headers)
          if (error instanceof HttpError && error.status === 403 && !(error instanceof RegistryError))
            throw new RegistryError(40301, error.message)
          if (!(error instanceof KafkaError)) throw error
          if (error.errorName === 'MESSAGE_TOO_LARGE') throw new RegistryError(42209, error.message)
          const code = error.errorName === 'REQUEST_TIMED_OUT' ? 50002 : 50001
          throw new RegistryError(code, `The request to the Kafka cluster failed: ${error.message}`)
        }
      },
    }),
  )
  const server = await openHttpServer({
    port,
    routes: routes.map(wrapRoute),
    additionalHost: containerHost,
    certificates: security?.certificates,
    originPolicy: 'deny-all',
    logger,
    errorBody,
    maxBodyBytes: MAX_BODY_BYTES,
    maxConnections: MAX_CONNECTIONS,
  })
  return {
    port: server.port,
    stop: async () => {
      await server.close()
      await schemaLog.stop()
    },
  }
}

function isRead({ method, path }: HttpRoute): boolean {
  return method === 'GET' || (method === 'POST' && READ_ONLY_POST_PATHS.test(path))
}
