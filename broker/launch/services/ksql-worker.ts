/** The entry point of the thread of the streaming SQL server. */

import { openKsql } from '../../ecosystem/ksql/server/open-ksql.ts'
import { createNodeDisk } from '../../system/runtime/node-disk.ts'
import { tcpNetwork } from '../../system/runtime/node-network.ts'
import { runService } from './run-service.ts'

await runService('streaming SQL', (context, { ksql = {} }) =>
  openKsql(context, {
    options: ksql,
    system: { ...context.runtime, network: tcpNetwork, disk: createNodeDisk() },
  }),
)
