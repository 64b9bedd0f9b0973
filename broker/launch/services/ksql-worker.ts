/** The entry point of the thread of the streaming SQL server. */

import { openKsql } from '../../ecosystem/ksql/server.ts'
import { createNodeDisk, tcpNetwork } from '../../system/index.ts'
import { runService } from './run-service.ts'

await runService('streaming SQL', (context, { ksql = {} }) =>
  openKsql(context, {
    options: ksql,
    system: { ...context.runtime, network: tcpNetwork, disk: createNodeDisk() },
  }),
)
