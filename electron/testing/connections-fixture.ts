/** The connections service with an empty data directory, for tests with a real cluster. */
import { systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import { type GuardMode, NO_CONNECTION_SECURITY } from '#contract/connections'
import type { ConnectionId } from '#contract/values'
import { createFileCipher } from '../platform/headless/file-cipher.ts'
import type { RecordActivity } from '../services/cluster-access.ts'
import { Connections } from '../services/connections/connections-service.ts'
import { ProfileStore } from '../store/profile-store.ts'
import { SecretStore } from '../store/secret-store.ts'

/** The settings of a connection without TLS, SASL and schema registry. */
export const PLAINTEXT = { schemaRegistry: null, security: NO_CONNECTION_SECURITY, secrets: {} }

/** Creates the connections service without a local cluster. Saves connections in `dataDirectory`. */
export function connectionsIn(dataDirectory: string, recordActivity: RecordActivity = () => {}): Connections {
  return new Connections({
    profiles: new ProfileStore(dataDirectory, silentLogger),
    secrets: new SecretStore({
      dataDirectory,
      cipher: createFileCipher(dataDirectory),
      logger: silentLogger,
    }),
    runtime: systemRuntime,
    logger: silentLogger,
    localBootstrapServers: () => '',
    localSchemaRegistry: () => null,
    localSecurityFolder: () => undefined,
    localAccess: () => null,
    masking: () => undefined,
    recordActivity,
  })
}

/** Saves a production connection with the given protection mode. */
export async function saveConnection(
  connections: Connections,
  bootstrapServers: string,
  guard: GuardMode = 'open',
): Promise<ConnectionId> {
  const saved = await connections.service.save(
    {
      name: `cluster ${guard}`,
      bootstrapServers,
      color: 1,
      environment: 'production',
      guard,
      ...PLAINTEXT,
    },
    { signal: new AbortController().signal },
  )
  return saved.id as ConnectionId // safe, because the service returns an id
}
