/**
 * The entry point of the worker thread that reads records. Decoding and filtering are CPU-intensive and would otherwise
 * block the app.
 */
import { systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import { runWorker } from '#broker/cluster/run-worker'
import { createMessagePortTransport } from '../../host/message-port-transport.ts'
import { serveTransport } from '../../host/rpc-server.ts'
import { ClientCache } from '../shared/cluster/client-cache.ts'
import { createSchemaCache } from '../shared/payloads/schema-decoders.ts'
import { readerContract } from './reader-contract.ts'
import { createRecordsService } from './records-service.ts'

await runWorker(async (_data: null, port) => {
  const clients = new ClientCache('loupe-reader')
  const records = createRecordsService({
    ...systemRuntime,
    clientFor: (address) => clients.clientFor(address),
    schemasFor: createSchemaCache(systemRuntime.clock),
  })
  serveTransport(
    createMessagePortTransport(port, (message) => message),
    { contract: readerContract, services: { records }, logger: silentLogger },
  )
  return { stop: () => clients.close() }
})
