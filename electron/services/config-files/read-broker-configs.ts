/** Reads the configs of the broker with the lowest id, which stands for its cluster. */
import { formatItemError } from '../shared/cluster/cluster-access.ts'
import type { LiveCluster } from './read-live-state.ts'

/** A value is null if it is not set, and undefined if it is hidden. Kafka hides secrets, and configs such as `super.users`. */
export type BrokerValues = ReadonlyMap<string, string | null | undefined>

/** If the broker refuses, as hosted clusters do, there are no values, and `problem` says why. */
export async function readBrokerConfigs({
  access,
  connectionId,
  context: { signal },
}: LiveCluster): Promise<{ brokerCount: number; values: BrokerValues; problem: string | null }> {
  const client = access.client(connectionId)
  const { brokers } = await client.metadata({ topics: [], fresh: true, signal })
  const name = String(Math.min(...brokers.map(({ brokerId }) => brokerId)))
  const [result] = await client.admin.describeConfigs([{ type: 'broker', name, omitsDetails: true }], {
    signal,
  })
  return {
    brokerCount: brokers.length,
    values: new Map(result?.configs.map((each) => [each.name, each.isSensitive ? undefined : each.value])),
    problem: formatItemError(result?.error ?? null),
  }
}
