import type { KafkaClient } from '#broker/client'
import type { Masker } from '#broker/data/masking'
import type { ConnectorConfig } from '#contract/kafka/connect'
import { CONNECTOR_MASK } from '#logic/connect/connector-secrets'
import type { ClusterAddress, ConnectAccess, ConnectClient } from '../../engines/cluster/index.ts'

/** What one call of the `connect` service works with. */
export interface ConnectCall {
  readonly connect: ConnectAccess
  readonly rest: ConnectClient
  readonly client: KafkaClient
  readonly address: ClusterAddress
  /** Null while masking is off. */
  readonly masker: Masker | null
  readonly signal: AbortSignal
}

/** Returns the config of an editor in the form that the worker needs. */
export async function prepareDraft({ connect, rest }: ConnectCall, config: ConnectorConfig) {
  const hasSecrets = Object.values(config).some(
    (value) => value.includes(CONNECTOR_MASK) || value.includes('${loupe:'),
  )
  const current = hasSecrets && config['name'] ? await rest.readConfig(config['name']) : null
  await connect.loadTypes(rest, [config, current])
  return connect.prepare(rest, connect.unmask(config, current))
}
