/** Finds the coordinators that a listing has not asked, because Kafka omits a dead broker from its metadata. */
import type { CallOptions, ClusterMetadata, GroupListing, KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'

/** The leader of each partition of this topic is the coordinator of the groups that hash to that partition. */
export const OFFSETS_TOPIC = '__consumer_offsets'
/** The same for transactional ids. */
export const TRANSACTIONS_TOPIC = '__transaction_state'

/** Lists the groups. `failedBrokers` includes the dead coordinators. */
export async function listGroupsOfAllCoordinators(
  client: Pick<KafkaClient, 'admin' | 'metadata'>,
  options: CallOptions,
): Promise<GroupListing> {
  const [listing, metadata] = await Promise.all([
    client.admin.listGroups(options),
    client.metadata({ ...options, topics: [OFFSETS_TOPIC], fresh: true }),
  ])
  return addOfflineCoordinators(listing, metadata, OFFSETS_TOPIC)
}

/**
 * Adds to `failedBrokers` the offline brokers that host a leaderless partition of the coordinators' topic. An offline
 * broker is not added if its partitions have new leaders, because the new leaders list its entries.
 */
export function addOfflineCoordinators<Listing extends Pick<GroupListing, 'failedBrokers'>>(
  listing: Listing,
  metadata: ClusterMetadata,
  topic: string,
): Listing {
  const liveBrokerIds = new Set(metadata.brokers.map(({ brokerId }) => brokerId))
  const offlineBrokerIds = new Set(
    (metadata.topics.get(topic)?.partitions ?? [])
      .filter(({ leaderId }) => leaderId < 0)
      .flatMap(({ replicas, offlineReplicas }) =>
        replicas.filter((brokerId) => !liveBrokerIds.has(brokerId) || offlineReplicas.includes(brokerId)),
      ),
  )
  for (const { brokerId } of listing.failedBrokers) offlineBrokerIds.delete(brokerId)
  const failedBrokers = [
    ...listing.failedBrokers,
    ...[...offlineBrokerIds].map((brokerId) => ({
      brokerId,
      error: new KafkaError('COORDINATOR_NOT_AVAILABLE'),
    })),
  ]
  return { ...listing, failedBrokers: failedBrokers.sort((a, b) => a.brokerId - b.brokerId) }
}

/** True for the errors that `addOfflineCoordinators` adds. */
export function isOfflineCoordinator(error: KafkaError): boolean {
  return error.errorName === 'COORDINATOR_NOT_AVAILABLE'
}
