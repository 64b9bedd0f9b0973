/** Reads the configs of every running broker. */

import { type BrokerValues, formatItemError, toConfigEntries } from '../cluster/index.ts'
import type { LiveCluster } from './read-live-state.ts'

export interface BrokerConfigs {
  readonly brokerId: number
  readonly values: BrokerValues
  /** The dynamic configs of this broker, which win over the default of all brokers. */
  readonly ownNames: readonly string[]
  readonly readOnlyNames: readonly string[]
}

/** `values` are those of the first broker. A broker that refuses, as hosted ones do, has none, and `problem` says why. */
export async function readBrokerConfigs({
  access,
  connectionId,
  context: { signal },
}: LiveCluster): Promise<{ brokers: BrokerConfigs[]; values: BrokerValues; problem: string | null }> {
  const client = access.client(connectionId)
  const metadata = await client.metadata({ topics: [], fresh: true, signal })
  const ids = metadata.brokers.map(({ brokerId }) => brokerId).sort((a, b) => a - b)
  const results = await client.admin.describeConfigs(
    ids.map((id) => ({ type: 'broker', name: String(id), omitsDetails: true })),
    { signal },
  )
  const brokers = results.map(({ name, configs }) => ({
    brokerId: Number(name),
    values: new Map(configs.map((each) => [each.name, each.isSensitive ? undefined : each.value])),
    ownNames: toConfigEntries(configs).flatMap((each) => (each.source === 'broker' ? each.name : [])),
    readOnlyNames: configs.flatMap((each) => (each.isReadOnly ? each.name : [])),
  }))
  return {
    brokers,
    values: brokers[0]?.values ?? new Map(),
    problem: formatItemError(results.find(({ error }) => error !== null)?.error ?? null),
  }
}
