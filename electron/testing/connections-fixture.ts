/** Helpers that create the connections service and save connections, for tests with a real cluster. */

import { silentLogger } from '#broker/base/logger'
import { NEWEST_RELEASE } from '#broker/model'
import { systemRuntime } from '#broker/system'
import { type GuardMode, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { RecordActivity } from '../engines/cluster/view/cluster-access.ts'
import { createFileCipher } from '../platform/headless/file-cipher.ts'
import { Connections } from '../services/connections/connections-service.ts'
import { ProfileStore } from '../store/profile-store.ts'
import { SecretStore } from '../store/secret-store.ts'

/** The settings of a connection that uses no TLS, SASL or schema registry. */
export const PLAINTEXT_SETTINGS = { schemaRegistry: null, security: NO_CONNECTION_SECURITY, secrets: {} }

const STOPPED_HOST = {
  bootstrapServers: '',
  kafkaVersion: NEWEST_RELEASE,
  registryEndpoint: null,
  connectEndpoint: null,
  ksqlEndpoint: null,
  securityFolder: undefined,
  adminAccess: null,
}

/** Creates the connections service without a local cluster. The service stores its connections in `dataDirectory`. */
export function createConnections(
  dataDirectory: string,
  recordActivity: RecordActivity = () => {},
): Connections {
  return new Connections({
    profiles: new ProfileStore(dataDirectory, silentLogger),
    secrets: new SecretStore({
      dataDirectory,
      cipher: createFileCipher(dataDirectory),
      logger: silentLogger,
    }),
    runtime: systemRuntime,
    logger: silentLogger,
    listLocalClusters: () => [
      { id: LOCAL_CONNECTION_ID, name: 'Local cluster', slot: 0, host: STOPPED_HOST },
    ],
    masking: () => undefined,
    recordActivity,
  })
}

/** Saves a production connection with the given write protection mode (`guard`), and returns its id. */
export async function saveConnection(
  connections: Connections,
  bootstrapServers: string,
  guard: GuardMode = 'open',
): Promise<ConnectionId> {
  const savedProfile = await connections.service.save(
    {
      name: `cluster ${guard}`,
      bootstrapServers,
      color: 1,
      environment: 'production',
      guard,
      ...PLAINTEXT_SETTINGS,
    },
    { signal: new AbortController().signal },
  )
  return savedProfile.id as ConnectionId // the cast is safe, because the service returns a valid connection id
}
