/** Creates the service that fetches, decodes and filters records, with its own connections. */
import { systemRuntime } from '#broker/system'
import { ClientCache } from '../../engines/cluster/index.ts'
import { createSchemaCache } from '../../engines/decode/index.ts'
import { createSpareThreads } from '../../engines/read/index.ts'
import { createRecordsService, type RecordsService } from './records-service.ts'

export interface Reader {
  readonly records: RecordsService
  dispose(): Promise<void>
}

export function openReader(): Reader {
  const clients = new ClientCache('loupe-reader', { followerUse: 'any' })
  const records = createRecordsService({
    ...systemRuntime,
    clientFor: (address) => clients.clientFor(address),
    schemasFor: createSchemaCache(systemRuntime.clock),
    spareThreads: createSpareThreads(),
  })
  return { records, dispose: () => clients.close() }
}
