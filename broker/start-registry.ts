/** Starts a cluster's schema registry in a separate worker thread. */
import { once } from 'node:events'
import type { LocalCluster } from './cluster/local-cluster.ts'
import { additionalClientListeners, usesSasl, usesTls } from './cluster/node-security.ts'
import { startWorker } from './cluster/start-worker.ts'
import { basicAuthorization, type HttpEndpoint } from './http/http-client.ts'
import { internalAccessOf } from './internal-access.ts'
import type { RegistryWorkerData } from './node/registry-worker.ts'

/** A running schema registry. */
export interface RunningRegistry {
  /** For example `http://127.0.0.1:8081`. */
  readonly url: string
  /** The URL and, on a secured cluster, the credentials of the `admin` user. */
  readonly endpoint: HttpEndpoint
  stop(): Promise<void>
}

/** Returns the settings for the registry of a running cluster. The registry of a secured cluster is also secured. */
export function registrySettingsForCluster(cluster: LocalCluster): Omit<RegistryWorkerData, 'port'> {
  const { security, client, configs } = cluster.options
  if (security === null || client === null) return internalAccessOf(cluster)
  const listeners = [
    { protocol: security.protocol, servers: cluster.bootstrapServers },
    ...additionalClientListeners(security).map(({ name, protocol }) => ({
      protocol,
      servers: cluster.listenerServers[name] ?? '',
    })),
  ]
  const saslListener = listeners.find(({ protocol }) => usesSasl(protocol)) ?? null
  return {
    ...internalAccessOf(cluster),
    security: { hasTls: usesTls(security.protocol), admin: client, saslListener, configs },
  }
}

/**
 * Starts the registry and resolves when it accepts requests. If `port` is 0, the registry uses any free port. If `port`
 * is null, it uses the first free port from 8081. For any other `port`, rejects with the system's error if that port is
 * in use.
 */
export async function startRegistry(
  workerData: Omit<RegistryWorkerData, 'credentials'> & Partial<RegistryWorkerData>,
): Promise<RunningRegistry> {
  const worker = await startWorker('schema-registry', {
    name: 'schema-registry',
    data: { credentials: null, ...workerData } satisfies RegistryWorkerData,
  })
  const [port] = await once(worker.port, 'message')
  worker.port.unref()
  const endpoint = createRegistryEndpoint(port, workerData.security)
  return { url: endpoint.url, endpoint, stop: () => worker.stop() }
}

function createRegistryEndpoint(port: number, security: RegistryWorkerData['security']): HttpEndpoint {
  const url = `${security?.hasTls ? 'https' : 'http'}://127.0.0.1:${port}`
  if (security === undefined) return { url, authorization: null }
  const { username, password, authority } = security.admin
  return {
    url,
    authorization: basicAuthorization(username, password),
    tls: { trustedCertificates: authority },
  }
}
