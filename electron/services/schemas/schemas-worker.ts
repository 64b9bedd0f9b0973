/** The `schema-reader` thread. */
import { silentLogger } from '#broker/base/logger'
import { runWorker } from '#broker/cluster/run-worker'
import { createMessagePortTransport } from '../../host/message-port-transport.ts'
import { serveTransport } from '../../host/rpc-server.ts'
import { ClientCache } from '../shared/cluster/client-cache.ts'
import { createSchemaReader } from './schema-reader.ts'
import { schemasContract } from './schemas-contract.ts'

await runWorker(async (_data: null, port) => {
  const clients = new ClientCache('loupe-schemas')
  serveTransport(
    createMessagePortTransport(port, (message) => message),
    {
      contract: schemasContract,
      services: { schemas: createSchemaReader((address) => clients.clientFor(address)) },
      logger: silentLogger,
    },
  )
  return { stop: () => clients.close() }
})
