/** The entry point of Kafka Connect's thread. */

import { openConnect } from '../../ecosystem/connect/server.ts'
import { tcpNetwork } from '../../system/index.ts'
import { createLauncher } from './connect-launcher.ts'
import { toJavaClientProperties } from './java-client-properties.ts'
import { openClient } from './open-client.ts'
import { runService } from './run-service.ts'

await runService('Connect', (context, { bootstrapServers, credentials, connect = {} }) =>
  openConnect(context, {
    options: connect,
    network: tcpNetwork,
    openClient,
    readClientProperties: () => toJavaClientProperties({ bootstrapServers, credentials }),
    launch: createLauncher({ bootstrapServers, credentials }),
  }),
)
