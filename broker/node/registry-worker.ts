/** The entry point of the schema registry's worker thread. `start-registry.ts` starts this thread. */

import { createLogger } from '../base/logger.ts'
import { runWorker } from '../cluster/run-worker.ts'
import { createClientRuntime } from '../internal-access.ts'
import type { ClientAccess } from '../net/secured-network.ts'
import { openRegistry } from '../registry/open-registry.ts'
import { createRegistrySecurity, type RegistrySecuritySettings } from './registry-security.ts'
import { systemClock } from './system-clock.ts'

/** The data with which the thread starts. */
export interface RegistryWorkerData {
  readonly bootstrapServers: readonly string[]
  /** Null for a cluster without security. */
  readonly credentials: ClientAccess | null
  /** Undefined for a cluster without security. */
  readonly security?: RegistrySecuritySettings
  readonly port: number | null
}

await runWorker<RegistryWorkerData>(async (data, port) => {
  const registry = await openRegistry({
    ...data,
    security: data.security && createRegistrySecurity(data.security),
    runtime: createClientRuntime(data.credentials),
    logger: createLogger({
      source: 'schema registry',
      level: 'error',
      nowMs: () => systemClock.nowMs(),
      sink: ({ source, message, fields }) =>
        process.stderr.write(`loupe: ${source}: ${message} ${JSON.stringify(fields)}\n`),
    }),
  })
  port.postMessage(registry.port)
  return registry
})
