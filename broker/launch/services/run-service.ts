/** The counterpart of `hostService()` that runs inside the thread of a service. */
import { subscribe } from 'node:diagnostics_channel'
import type { MessagePort } from 'node:worker_threads'
import { createLogger, fieldsOf } from '../../base/index.ts'
import { createClientRuntime } from '../../client/index.ts'
import type { WorkerOptions } from '../../ecosystem/connect/server.ts'
import type { ServerOptions } from '../../ecosystem/ksql/server.ts'
import type { ProxyOptions } from '../../ecosystem/rest-proxy/server.ts'
import type { OpenService, ServiceContext, ServiceSettings } from '../../ecosystem/service.ts'
import type { CompatibilityLevel } from '../../model/index.ts'
import { runWorker, systemClock } from '../../system/index.ts'
import { type InternalAccess } from '../internal-access.ts'
import { createServiceSecurity, type ServiceSecuritySettings } from './service-security.ts'

/** How a service reaches its cluster, and how it checks its own clients. */
export interface ServiceAccess extends InternalAccess {
  /** Undefined for a cluster without security. */
  readonly security?: ServiceSecuritySettings
  readonly containers?: ServiceSettings['containers']
  /** Only for the schema registry: its level until a client sets one. */
  readonly defaultCompatibility?: CompatibilityLevel | undefined
  /** Only for the schema registry: see `RouteOptions`. */
  readonly registersWithIdOnly?: boolean | undefined
  /** Only for Kafka Connect. */
  readonly connect?: WorkerOptions
  /** Only for streaming SQL. */
  readonly ksql?: ServerOptions
  /** Only for the REST proxy. */
  readonly restProxy?: ProxyOptions
}

/** Runs a service in this thread until its host stops it. */
export function runService(
  name: string,
  open: (context: ServiceContext, access: ServiceAccess, port: MessagePort) => Promise<OpenService>,
): Promise<void> {
  return runWorker<
    ServiceAccess & {
      readonly port: number
      readonly usedFlag?: Int32Array
      readonly calledFlag?: Int32Array
    }
  >(async ({ usedFlag, calledFlag, ...data }, messagePort) => {
    const service = await open(
      {
        bootstrapServers: data.bootstrapServers,
        port: data.port,
        containerHost: data.containers?.advertisedHost,
        security: data.security && createServiceSecurity(data.security),
        runtime: createClientRuntime(data.credentials),
        logger: createLogger({
          source: name,
          level: 'error',
          nowMs: () => systemClock.nowMs(),
          sink: ({ source, message, fields }) =>
            process.stderr.write(`loupe: ${source}: ${message} ${JSON.stringify(fields)}\n`),
        }),
      },
      data,
      messagePort,
    )
    // A channel reports only the sockets of its own thread.
    if (usedFlag) subscribe('net.server.socket', () => Atomics.store(usedFlag, 0, 1))
    if (calledFlag) watchCalls(calledFlag)
    messagePort.postMessage(service.port)
    return service
  })
}

/** Sets the flag when a program other than Loupe sends a request, over HTTP/1.1 or HTTP/2. */
function watchCalls(flag: Int32Array): void {
  const noteCall = (message: unknown) => {
    if (fieldsOf(fieldsOf(message)['headers'])['user-agent'] !== 'loupe') Atomics.store(flag, 0, 1)
  }
  subscribe('http.server.request.start', (message) => noteCall(fieldsOf(message)['request']))
  subscribe('http2.server.stream.start', noteCall)
}
