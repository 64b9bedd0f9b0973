/** Requests the list of brokers and the replica assignments of all topics from one broker. */
import { metadata as metadataApi } from '../../wire/generated/metadata.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { BrokerAddress } from '../client-types.ts'
import { throwIfError } from '../failures.ts'
import { toClusterMetadata } from '../metadata-cache.ts'
import type { ClusterPlacement } from './admin.ts'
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
  return { ...metadata, brokers: (await fetchBrokers(core, broker, scope)) ?? brokers.map(asUnfenced) }
}

/** Lists the brokers with DescribeCluster. Returns null if the broker does not support this API (before Kafka 2.8). */
async function fetchBrokers(
  core: ClientCore,
  broker: number | 'any',
  scope: CallScope,
): Promise<ClusterPlacement['brokers'] | null> {
  try {
    const { brokers } = await requestCluster(core, broker, scope)
    return brokers.toSorted((a, b) => a.brokerId - b.brokerId)
  } catch (error) {
    if (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION') return null
    throw error
  }
}

function asUnfenced(broker: BrokerAddress): ClusterPlacement['brokers'][number] {
  return { ...broker, isFenced: false }
}
