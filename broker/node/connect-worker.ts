/** The entry point of Kafka Connect's thread. */
import { openConnect } from '../ecosystem/connect/open-connect.ts'
import { createLauncher } from './connect-launcher.ts'
import { tcpNetwork } from './node-network.ts'
import { openClient } from './open-client.ts'
import { runService } from './run-service.ts'

await runService('Connect', (context, { bootstrapServers, credentials, connect = {} }) =>
  openConnect(context, {
    options: connect,
    network: tcpNetwork,
    openClient,
    launch: createLauncher({ bootstrapServers, credentials }),
  }),
)
