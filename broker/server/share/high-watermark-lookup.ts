import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import { errorNameOf, KafkaError, LATEST_TIMESTAMP } from '../../protocol/index.ts'
import type { TopicsImage } from '../metadata/topics.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'

/** This version of ListOffsets is supported by all brokers of the cluster. */
const LIST_OFFSETS_VERSION = 8

const RESPONSE_TIMEOUT_MS = 5_000

/** Dependencies of `HighWatermarkLookup`. */
export interface HighWatermarkLookupOptions {
  readonly brokerId: number
  readonly topics: TopicsImage
  readonly replicas: Pick<ReplicaManager, 'find'>
  readonly channels: BrokerChannels
}

/**
 * Looks up the high watermark of a partition. If another broker is the leader, the lookup sends a ListOffsets request
 * to that broker. High watermarks are used to calculate the lag of share groups.
 */
export class HighWatermarkLookup {
  readonly #options: HighWatermarkLookupOptions

  constructor(options: HighWatermarkLookupOptions) {
    this.#options = options
  }

  /** Returns the high watermark of a partition. On failure, rejects with KafkaError. */
  async fetchHighWatermark(topicName: string, partition: number): Promise<number> {
    const { brokerId, topics, replicas, channels } = this.#options
    const leaderId = topics.get(topicName)?.partitions[partition]?.leaderId
    if (leaderId === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    if (leaderId === brokerId) {
      const highWatermark = replicas.find(topicName, partition)?.highWatermark
      if (highWatermark === undefined) throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
      return highWatermark
    }
    const response = await channels.send(leaderId, listOffsets, {
      version: LIST_OFFSETS_VERSION,
      timeoutMs: RESPONSE_TIMEOUT_MS,
      body: {
        replicaId: -1,
        isolationLevel: 0,
        topics: [
          {
            name: topicName,
            partitions: [{ partitionIndex: partition, currentLeaderEpoch: -1, timestamp: LATEST_TIMESTAMP }],
          },
        ],
      },
    })
    const partitionResponse = response.topics[0]?.partitions[0]
    const errorName = errorNameOf(partitionResponse?.errorCode ?? -1)
    if (partitionResponse === undefined || errorName !== 'NONE') throw new KafkaError(errorName)
    return partitionResponse.offset
  }
}
