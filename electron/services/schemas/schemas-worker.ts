/** The `schema-reader` thread. */
import { runWorker } from '#broker/system'
import { ClientCache } from '../../engines/cluster/index.ts'
import { servePort } from '../../runtime/serve-port.ts'
import { createSchemaReader } from './schema-reader.ts'
import { schemasContract } from './schemas-contract.ts'

await runWorker(async (_data: null, port) => {
  const clients = new ClientCache('loupe-schemas')
  servePort(port, schemasContract, { schemas: createSchemaReader((address) => clients.clientFor(address)) })
  return { stop: () => clients.close() }
})
