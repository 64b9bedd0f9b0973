/**
 * The entry point of the worker thread that reads records. Decoding and filtering are CPU-intensive and would otherwise
 * block the app.
 */

import { runWorker } from '#broker/system'
import { servePort } from '../../runtime/serve-port.ts'
import { openReader } from './open-reader.ts'
import { readerContract } from './reader-contract.ts'

await runWorker(async (_data: null, port) => {
  const reader = openReader()
  servePort(port, readerContract, { records: reader.records })
  return { stop: () => reader.dispose() }
})
