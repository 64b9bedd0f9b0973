/** The engines that a connection can name. Neither sends a request before its first use. */
import type { KsqlAccess } from '../ksql-servers.ts'
import { FlinkEngine } from './flink-engine.ts'
import { KsqlDbEngine } from './ksqldb-engine.ts'

export type RemoteEngines = ReturnType<typeof createRemoteEngines>

export function createRemoteEngines(access: KsqlAccess) {
  return { ksqlDb: new KsqlDbEngine(access), flink: new FlinkEngine(access) }
}
