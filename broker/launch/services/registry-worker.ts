/** The entry point of the schema registry's thread. */

import { openRegistry } from '../../ecosystem/registry/server.ts'
import { createRegistryObserver, openMatchCounter } from '../../server/index.ts'
import { runService } from './run-service.ts'

/** No node has this id. */
const COUNTER_MARK = 0

await runService('schema registry', (context, { defaultCompatibility, registersWithIdOnly }, port) => {
  const observer = createRegistryObserver(
    context.runtime.clock,
    (report) => port.postMessage(report),
    (file) => openMatchCounter(file, COUNTER_MARK),
  )
  port.on('message', observer.receive)
  return openRegistry({ ...context, defaultCompatibility, registersWithIdOnly }, observer.wrapRoute)
})
