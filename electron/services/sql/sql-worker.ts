/** The `sql-engine` thread. */
import { runWorker } from '#broker/system/threads/run-worker'
import { engineContract } from '../../engines/sql/engine-contract.ts'
import { SqlEngine } from '../../engines/sql/sql-engine.ts'
import { servePort } from '../../runtime/serve-port.ts'

await runWorker(async (_data: null, port) => {
  const engine = new SqlEngine()
  servePort(port, engineContract, { engine: engine.service })
  return { stop: () => engine.close() }
})
