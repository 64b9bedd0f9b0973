/** Starts the schema registry in this thread. */
import type { Logger } from '../base/logger.ts'
import { MIB } from '../base/units.ts'
import type { KafkaClientOptions } from '../client/index.ts'
import { HttpError } from '../http/http-error.ts'
import type { HttpRoute } from '../http/http-routes.ts'
import { type HttpServer, openHttpServer } from '../http/http-server.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { Registry } from './registry.ts'
import { errorBody, RegistryError } from './registry-error.ts'
import { RegistryGuard, type RegistrySecurity } from './registry-guard.ts'
import { registryRoutes } from './registry-routes.ts'
import { SchemaLog } from './schema-log.ts'

const MAX_BODY_BYTES = 4 * MIB
const MAX_CONNECTIONS = 256

/**
 * The default port, which is the same as in Confluent's registry. If it is in use, the next ports are tried, up to
 * `LAST_PORT`.
 */
const DEFAULT_PORT = 8_081
const LAST_PORT = 8_180

/** The options of `openRegistry`. */
export interface RegistryOptions {
  readonly bootstrapServers: readonly string[]
  /** Use 0 for any free port. Use null for 8081 or, if that port is in use, the next free port. */
  readonly port: number | null
  readonly runtime: KafkaClientOptions['runtime']
  readonly logger: Logger
  /** Default: no TLS, authentication or authorization. */
  readonly security?: RegistrySecurity | undefined
}

/** A registry that is serving requests. */
export interface RunningRegistry {
  readonly port: number
  stop(): Promise<void>
}

/**
 * Resolves when the registry accepts requests. The registry connects to the cluster on the first request, and creates
 * the `_schemas` topic on the first write. Rejects with `EADDRINUSE` if the port is in use.
 */
export async function openRegistry({
  port,
  logger,
  security,
  ...options
}: RegistryOptions): Promise<RunningRegistry> {
  const schemaLog = new SchemaLog({ ...options, logger })
  const guard = security && new RegistryGuard(security, () => schemaLog.acls(), options.runtime.clock)
  const routes = registryRoutes(new Registry(schemaLog)).map(
    (route): HttpRoute => ({
      ...route,
      handle: async (request) => {
        try {
          await guard?.check(route, request)
          await schemaLog.load()
          return await route.handle(request)
        } catch (error) {
          if (error instanceof HttpError && error.status === 413)
            throw new RegistryError(42209, error.message, error.headers)
          if (!(error instanceof KafkaError)) throw error
          if (error.errorName === 'MESSAGE_TOO_LARGE') throw new RegistryError(42209, error.message)
          const code = error.errorName === 'REQUEST_TIMED_OUT' ? 50002 : 50001
          throw new RegistryError(code, `The request to the Kafka cluster failed: ${error.message}`)
        }
      },
    }),
  )
  const listenOn = (candidatePort: number) =>
    openHttpServer({
      port: candidatePort,
      routes,
      certificates: security?.certificates,
      originPolicy: 'deny-all',
      logger,
      errorBody,
      maxBodyBytes: MAX_BODY_BYTES,
      maxConnections: MAX_CONNECTIONS,
    })
  const server = port === null ? await listenOnFirstFreePort(listenOn) : await listenOn(port)
  return {
    port: server.port,
    stop: async () => {
      await server.close()
      await schemaLog.stop()
    },
  }
}

async function listenOnFirstFreePort(listenOn: (port: number) => Promise<HttpServer>): Promise<HttpServer> {
  for (let port = DEFAULT_PORT; port < LAST_PORT; port += 1) {
    const server = await listenOn(port).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE') throw error
      return null
    })
    if (server !== null) return server
  }
  return listenOn(LAST_PORT)
}
