/** The `sql-engine` thread. */
import { runWorker } from '#broker/system/threads/run-worker'
import { servePort } from '../shared/runtime/serve-port.ts'
import { engineContract } from './engine-contract.ts'
import { SqlEngine } from './sql-engine.ts'

await runWorker(async (_data: null, port) => {
  const engine = new SqlEngine()
  servePort(port, engineContract, { engine: engine.service })
  return { stop: () => engine.close() }
})
