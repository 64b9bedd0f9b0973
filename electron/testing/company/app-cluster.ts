import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { fromJavaProperties } from '#broker/client/properties/java-properties'
import { parseProperties } from '#broker/data/text/java-properties'
import { contract } from '#contract'
import { createClient } from '#contract/client'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { connectToHost } from '../../host/web-socket-transport.ts'
import type { CompanyCluster } from './company.ts'

/**
 * Secures the first local cluster of a running app, because ACLs need that, and returns the way to it. `appUrl` is the
 * address that a headless app prints for its window. A command could not get the password of `admin`.
 */
export async function openAppCluster(appUrl: string): Promise<CompanyCluster> {
  const { port, hash } = new URL(appUrl)
  const transport = await connectToHost({ port: Number(port), token: hash.replace('#token=', '') })
  assert(transport !== null, 'the app runs')
  const backend = createClient(contract, transport)
  try {
    const { localCluster, topics } = backend.client
    const connectionId = LOCAL_CONNECTION_ID
    // This call waits for the start of the cluster.
    await topics.list({ connectionId })
    const before = await localCluster.status({ connectionId })
    const status = before.settings.isSecured
      ? before
      : await localCluster.secure({ connectionId, isSecured: true })
    const text = fs.readFileSync(path.join(status.securityFolder ?? '', 'client.properties'), 'utf8')
    const tls = fromJavaProperties(parseProperties(text), { readFile: fs.readFileSync }).access?.tls ?? null
    const { password } = await localCluster.adminPassword({ connectionId })
    const access = { tls, sasl: { mechanism: 'SCRAM-SHA-512', username: 'admin', password } } as const
    const bootstrapServers = status.bootstrapServers.split(',')
    const authorization = `Basic ${btoa(`admin:${password}`)}`
    const toEndpoint = (url: string | null) => ({ url: url ?? '', authorization, tls: tls ?? undefined })
    return {
      openClient: (clientId) =>
        new KafkaClient({ bootstrapServers, clientId, runtime: createClientRuntime(access) }),
      registry: toEndpoint(status.schemaRegistry),
      connect: toEndpoint(status.connect),
      ksql: toEndpoint(status.ksql),
      hasAcls: true,
    }
  } finally {
    backend.close()
  }
}
