/** Describes the metadata quorum and unregisters brokers. */
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { describeQuorum as describeApi } from '../../protocol/generated/describe-quorum.ts'
import { unregisterBroker as unregisterApi } from '../../protocol/generated/unregister-broker.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { throwIfError } from '../failures.ts'
import { withRetries } from '../retry.ts'
import { CLIENT_SOFTWARE } from '../version-negotiation.ts'
import type { FeatureDescription, QuorumDescription, QuorumReplica } from './admin.ts'

/** First ApiVersions version with the name of the client software. */
const FIRST_VERSION_WITH_SOFTWARE_NAME = 3

const METADATA_TOPIC = '__cluster_metadata'

/**
 * Returns the quorum leader and the replication progress of all voters and observers. Rejects with UNSUPPORTED_VERSION
 * before Kafka 3.0.
 */
export function describeQuorum(core: ClientCore, scope: CallScope): Promise<QuorumDescription> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const partition = await describeMetadataPartition(core, scope)
      const toQuorumReplica = (replica: (typeof partition.currentVoters)[number]): QuorumReplica => ({
        nodeId: replica.replicaId,
        logEndOffset: replica.logEndOffset,
        lastFetchMs: replica.lastFetchTimestamp,
        lastCaughtUpMs: replica.lastCaughtUpTimestamp,
      })
      return {
        leaderId: partition.leaderId,
        leaderEpoch: partition.leaderEpoch,
        highWatermark: partition.highWatermark,
        voters: partition.currentVoters.map(toQuorumReplica),
        observers: partition.observers.map(toQuorumReplica),
        features: await fetchFeatures(core, scope),
      }
    },
  })
}

/**
 * Returns the node id of the active controller, or null if there is none. Tries DescribeQuorum first, because a KRaft
 * cluster reports a random broker as the controller in its Metadata responses.
 */
export function findController(core: ClientCore, scope: CallScope): Promise<number | null> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const quorumLeaderId = await describeMetadataPartition(core, scope).then(
        ({ leaderId }) => leaderId,
        (error: unknown) => {
          if (!(error instanceof KafkaError) || error.errorName !== 'UNSUPPORTED_VERSION') throw error
          return null
        },
      )
      const controllerId =
        quorumLeaderId ?? (await core.metadata({ topics: [], fresh: true }, scope)).controllerId
      return controllerId < 0 ? null : controllerId
    },
  })
}

async function describeMetadataPartition(core: ClientCore, scope: CallScope) {
  const response = await core.request(
    describeApi,
    () => ({ topics: [{ topicName: METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }] }),
    { broker: 'any', scope },
  )
  throwIfError(response.errorCode, response.errorMessage, 'Describe')
  const partition = response.topics[0]?.partitions[0]
  if (partition === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  throwIfError(partition.errorCode, partition.errorMessage, 'Describe')
  return partition
}

/**
 * Returns the current feature levels. Sends a new ApiVersions request, because the feature levels might have changed
 * since the connection was opened.
 */
async function fetchFeatures(core: ClientCore, scope: CallScope): Promise<FeatureDescription[]> {
  const response = await core.request(
    apiVersions,
    (version) => (version >= FIRST_VERSION_WITH_SOFTWARE_NAME ? CLIENT_SOFTWARE : {}),
    { broker: 'any', scope },
  )
  throwIfError(response.errorCode)
  const levelByFeature = new Map(
    response.finalizedFeatures.map((feature) => [feature.name, feature.maxVersionLevel]),
  )
  return response.supportedFeatures
    .map(({ name, minVersion, maxVersion }) => ({
      name,
      level: levelByFeature.get(name) ?? 0,
      minLevel: minVersion,
      maxLevel: maxVersion,
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

/**
 * Removes the registration of a broker that has been shut down permanently. On failure, rejects with a KafkaError, for
 * example BROKER_ID_NOT_REGISTERED.
 */
export function unregisterBroker(core: ClientCore, brokerId: number, scope: CallScope): Promise<void> {
  return withRetries(core.runtime, scope, {
    attempt: async () => {
      const response = await core.request(unregisterApi, () => ({ brokerId }), {
        broker: 'controller',
        scope,
      })
      throwIfError(response.errorCode, response.errorMessage, 'Alter')
    },
    onFailure: () => core.invalidateMetadata(),
  })
}
