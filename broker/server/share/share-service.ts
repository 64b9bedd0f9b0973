import { KafkaError } from '../../protocol/index.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'
import { type AcknowledgementBatch, renewsLocks } from './acknowledgements.ts'
import type { ShareGroupConfig } from './group-config.ts'
import type { HighWatermarkLookup } from './high-watermark-lookup.ts'
import type { ShareCoordinator } from './share-coordinator.ts'
import { fetchAndAcquire, type ShareFetchOptions, type ShareFetchResult } from './share-fetch.ts'
import type { SharePartitionManager } from './share-partition-manager.ts'
import type { SessionMember, SessionPartition } from './share-sessions.ts'
import type { ShareStateStore } from './state-store.ts'

/** Acknowledgements for one partition. */
export interface PartitionAcknowledgements extends SessionPartition {
  readonly batches: readonly AcknowledgementBatch[]
}

/** The result for one partition; `error` is null on success. */
export interface AcknowledgeResult {
  readonly partition: SessionPartition
  readonly error: KafkaError | null
}

/** Dependencies of the service. */
export interface ShareServiceOptions {
  readonly partitions: SharePartitionManager
  readonly coordinator: ShareCoordinator
  readonly store: ShareStateStore
  readonly highWatermarks: HighWatermarkLookup
  readonly replicas: Pick<ReplicaManager, 'wait'>
  readonly getGroupConfig: (groupId: string) => ShareGroupConfig
}

/** Gives request handlers access to this broker's share group components. */
export class ShareService {
  /** The share coordinator of this broker. */
  readonly coordinator: ShareCoordinator
  /**
   * Reads and writes the stored state of any share partition, whether its share coordinator is on this broker or on
   * another broker.
   */
  readonly store: ShareStateStore
  readonly highWatermarks: HighWatermarkLookup
  readonly #partitionManager: SharePartitionManager
  readonly #options: ShareServiceOptions

  constructor(options: ShareServiceOptions) {
    this.coordinator = options.coordinator
    this.store = options.store
    this.highWatermarks = options.highWatermarks
    this.#partitionManager = options.partitions
    this.#options = options
  }

  get partitions(): Pick<SharePartitionManager, 'listStarted'> {
    return this.#partitionManager
  }

  get sessions(): SharePartitionManager['sessions'] {
    return this.#partitionManager.sessions
  }

  /** The configs of a group. */
  getGroupConfig(groupId: string): ShareGroupConfig {
    return this.#options.getGroupConfig(groupId)
  }

  /**
   * Fetches and acquires records. Returns one result per partition, or an empty list if the client has disconnected.
   */
  fetch(options: ShareFetchOptions): Promise<ShareFetchResult[]> {
    return fetchAndAcquire(this.#partitionManager, this.#options.replicas, options)
  }

  /** Applies acknowledgements. Returns one result per partition. */
  acknowledge(
    member: SessionMember,
    acknowledgements: readonly PartitionAcknowledgements[],
  ): Promise<AcknowledgeResult[]> {
    return Promise.all(
      acknowledgements.map(async ({ topicId, partition, batches }) => {
        const topicPartition = { topicId, partition }
        try {
          const sharePartition = this.#partitionManager.find({ groupId: member.groupId, ...topicPartition })
          if (sharePartition === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
          if (renewsLocks(batches) && !this.getGroupConfig(member.groupId).canRenewLocks)
            throw new KafkaError('INVALID_RECORD_STATE', 'The group has share.renew.acknowledge.enable=false')
          await sharePartition.acknowledge(member.memberId, batches)
          return { partition: topicPartition, error: null }
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          return { partition: topicPartition, error }
        }
      }),
    ) // the number of promises is limited by the size of the request
  }

  /**
   * Closes a session and releases the records of the member. Rejects with KafkaError SHARE_SESSION_NOT_FOUND if the
   * member has no session.
   */
  async closeSession(member: SessionMember): Promise<void> {
    await this.#partitionManager.releaseSessionRecords(this.sessions.close(member))
  }
}
