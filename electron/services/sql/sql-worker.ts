/** The `sql-engine` thread. */
import { silentLogger } from '#broker/base/logger'
import { runWorker } from '#broker/cluster/run-worker'
import { createMessagePortTransport } from '../../host/message-port-transport.ts'
import { serveTransport } from '../../host/rpc-server.ts'
import { engineContract } from './engine-contract.ts'
import { SqlEngine } from './sql-engine.ts'

await runWorker(async (_data: null, port) => {
  const engine = new SqlEngine()
  serveTransport(
    createMessagePortTransport(port, (message) => message),
    { contract: engineContract, services: { engine: engine.service }, logger: silentLogger },
  )
  return { stop: () => engine.close() }
})
