/** The `sql-engine` thread. */
import { runWorker } from '#broker/system'
import { engineContract, SqlEngine } from '../../engines/sql/index.ts'
import { servePort } from '../../runtime/serve-port.ts'

await runWorker(async (_data: null, port) => {
  const engine = new SqlEngine()
  servePort(port, engineContract, { engine: engine.service })
  return { stop: () => engine.close() }
})
