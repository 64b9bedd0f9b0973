/** Requests the list of brokers and the replica assignments of all topics from one broker. */
import { metadata as metadataApi } from '../../protocol/generated/metadata.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { BrokerAddress } from '../client-types.ts'
import { throwIfError } from '../failures.ts'
import { toClusterMetadata } from '../metadata-cache.ts'
import type { ClusterPlacement, PlacedBroker } from './admin.ts'
import { requestCluster } from './cluster-admin.ts'

/** First Metadata version with the field `allowAutoTopicCreation`. */
const FIRST_VERSION_WITH_AUTO_CREATION_FLAG = 4

/** Sends Metadata and DescribeCluster to one broker, without retries. Rejects with the KafkaError of the first request that fails. */
export async function describePlacement(
  core: ClientCore,
  broker: number | 'any',
  scope: CallScope,
): Promise<ClusterPlacement> {
  const response = await core.request(
    metadataApi,
    (version) => ({
      topics: null,
      ...(version >= FIRST_VERSION_WITH_AUTO_CREATION_FLAG ? { allowAutoTopicCreation: false } : {}),
    }),
    { broker, scope },
  )
  throwIfError(response.errorCode)
  const { brokers, ...metadata } = toClusterMetadata(response)
  const listedBrokers = (await fetchBrokers(core, broker, scope)) ?? brokers.map(asUnfenced)
  return { ...metadata, brokers: addUnlistedBrokers(listedBrokers, metadata.topics) }
}

/**
 * Adds the brokers that appear only among the replicas. Such a broker is down, unless it is in sync with a leader: some managed
 * services list only a few of their brokers. A partition without a leader keeps its last replica in the ISR, which proves nothing.
 */
export function addUnlistedBrokers(
  listedBrokers: readonly PlacedBroker[],
  topics: ClusterPlacement['topics'],
): PlacedBroker[] {
  const listedIds = new Set(listedBrokers.map(({ brokerId }) => brokerId))
  const isUpById = new Map<number, boolean>()
  for (const { partitions } of topics.values())
    for (const { leaderId, replicas, inSyncReplicas } of partitions)
      for (const id of replicas)
        if (id >= 0 && !listedIds.has(id) && isUpById.get(id) !== true)
          isUpById.set(id, leaderId >= 0 && inSyncReplicas.includes(id))
  return [
    ...listedBrokers,
    ...[...isUpById].map(([brokerId, isUp]) => ({
      brokerId,
      host: null,
      port: null,
      rack: null,
      isFenced: !isUp,
    })),
  ].sort((a, b) => a.brokerId - b.brokerId)
}

/** Lists the brokers with DescribeCluster. Returns null if the broker does not support this API (before Kafka 2.8). */
async function fetchBrokers(
  core: ClientCore,
  broker: number | 'any',
  scope: CallScope,
): Promise<ClusterPlacement['brokers'] | null> {
  try {
    return (await requestCluster(core, broker, scope)).brokers
  } catch (error) {
    if (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION') return null
    throw error
  }
}

function asUnfenced(broker: BrokerAddress): PlacedBroker {
  return { ...broker, isFenced: false }
}
