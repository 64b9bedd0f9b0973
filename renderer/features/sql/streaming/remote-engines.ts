/** The ksqlDB server and the Flink SQL Gateway that a connection can name. */
import type { ConnectionProfile } from '#contract/app/connections'
import { RemoteEngine } from '#contract/kafka/ksql'

export const ENGINE_LABELS = { builtIn: 'Built in', ksqlDb: 'ksqlDB', flink: 'Flink' } as const

export function remoteEnginesOf(profile: ConnectionProfile | undefined): RemoteEngine[] {
  return RemoteEngine.options.filter((engine) => profile?.security[`${engine}Url`])
}
