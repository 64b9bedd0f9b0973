import { describeCluster as describeClusterApi } from '../../protocol/generated/describe-cluster.ts'
import { KafkaError } from '../../protocol/index.ts'
import { findKafkaLack } from '../abilities.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { SHARED_CONNECTION } from '../connection-pool.ts'
import { throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import type { ClusterDescription } from './admin.ts'

/** Describes the cluster with DescribeCluster, or with Metadata before Kafka 2.8. */
export function describeCluster(core: ClientCore, scope: CallScope): Promise<ClusterDescription> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const { versions } = await core.open('any', SHARED_CONNECTION, scope)
      const features = versions.features
      try {
        return { ...(await requestCluster(core, 'any', scope)), features }
      } catch (error) {
        if (!(error instanceof KafkaError) || error.errorName !== 'UNSUPPORTED_VERSION') throw error
        return { ...(await describeFromMetadata(core, scope)), features }
      }
    },
  })
}

/** Sends DescribeCluster. The result includes the fenced brokers if the broker supports that. */
export async function requestCluster(
  core: ClientCore,
  broker: number | 'any',
  scope: CallScope,
): Promise<Omit<ClusterDescription, 'features'>> {
  const response = await core.request(
    describeClusterApi,
    (version) => ({
      includeClusterAuthorizedOperations: false,
      ...(findKafkaLack('fencedBrokers', version) === null ? { includeFencedBrokers: true } : {}),
    }),
    { broker, scope },
  )
  throwIfError(response.errorCode, response.errorMessage)
  return {
    clusterId: response.clusterId,
    brokers: response.brokers.map(({ brokerId, host, port, rack, isFenced }) => ({
      brokerId,
      host,
      port,
      rack,
      isFenced,
    })),
  }
}

async function describeFromMetadata(
  core: ClientCore,
  scope: CallScope,
): Promise<Omit<ClusterDescription, 'features'>> {
  const { clusterId, brokers } = await core.metadata({ topics: [], fresh: true }, scope)
  return { clusterId, brokers: brokers.map((broker) => ({ ...broker, isFenced: false })) }
}
