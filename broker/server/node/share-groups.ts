/** Creates the components for share groups on a broker. */

import { BoundedCache, type Clock, type Logger, SECOND_MS } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { type KafkaRelease, maxFeatureLevel } from '../../model/index.ts'
import type { ClusterConfigs } from '../metadata/cluster-configs.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import type { LeadershipListener, ReplicaManager } from '../replication/replica-manager.ts'
import { DeadLetterWriter } from '../share/dead-letter-writer.ts'
import { resolveShareGroupConfig, type ShareGroupConfig } from '../share/group-config.ts'
import { HighWatermarkLookup } from '../share/high-watermark-lookup.ts'
import { ShareCoordinator } from '../share/share-coordinator.ts'
import { SharePartitionManager } from '../share/share-partition-manager.ts'
import { ShareService } from '../share/share-service.ts'
import { SHARE_STATE_TOPIC } from '../share/share-state-topic.ts'
import { ShareStateClient } from '../share/state-client.ts'

/** The share group components of a running broker. */
export interface ShareGroupComponents {
  readonly service: ShareService
  /** Listeners for leadership changes of the broker's partitions. */
  readonly listeners: readonly LeadershipListener[]
  readonly stop: () => void
}

/** Creates the share group components. They use no resources until the first share group request arrives. */
export function createShareGroupComponents(options: {
  readonly brokerId: number
  readonly release: KafkaRelease
  readonly runtime: Pick<Runtime, 'clock'>
  readonly logger: Logger
  readonly image: ClusterImage
  readonly configs: ClusterConfigs
  readonly replicas: ReplicaManager
  /** Channels to other brokers, used only for share groups. */
  readonly channels: BrokerChannels
  readonly requestTopicCreation: (topics: readonly string[]) => void
  readonly onFatal: (error: unknown) => void
}): ShareGroupComponents {
  const { image, configs, replicas, logger, onFatal } = options
  const { clock } = options.runtime
  const coordinator = new ShareCoordinator({
    clock,
    replicas,
    image,
    logger,
    updatesPerSnapshot: () => configs.broker.share.updatesPerSnapshot,
    writeTimeoutMs: () => configs.broker.share.writeTimeoutMs,
  })
  const stateClient = new ShareStateClient({
    brokerId: options.brokerId,
    clock,
    channels: options.channels,
    localCoordinator: coordinator,
    findCoordinator: (coordinatorKey) => {
      const topic = image.topics.get(SHARE_STATE_TOPIC)
      if (topic === undefined) {
        options.requestTopicCreation([SHARE_STATE_TOPIC])
        return null
      }
      const leaderId = topic.partitions[partitionForKey(image, SHARE_STATE_TOPIC, coordinatorKey)]?.leaderId
      return leaderId === undefined || leaderId === NO_LEADER ? null : leaderId
    },
  })
  const getGroupConfig = createConfigCache(clock, (groupId) =>
    resolveShareGroupConfig(configs.overrides(CONFIG_RESOURCE.GROUP, groupId), configs.sources),
  )
  const partitionManager = new SharePartitionManager({
    clock,
    logger,
    replicas,
    store: stateClient,
    getGroupConfig,
    deadLetters:
      (maxFeatureLevel(options.release, 'share.version') ?? 0) < 2
        ? { write: () => Promise.resolve() }
        : new DeadLetterWriter({ ...options, clock }),
    maxSessions: () => configs.broker.share.maxSessions,
    onFatal,
  })
  const highWatermarks = new HighWatermarkLookup({
    brokerId: options.brokerId,
    topics: image.topics,
    replicas,
    channels: options.channels,
  })
  return {
    service: new ShareService({
      partitions: partitionManager,
      coordinator,
      store: stateClient,
      highWatermarks,
      replicas,
      getGroupConfig,
    }),
    listeners: [coordinator, partitionManager],
    stop: () => {
      partitionManager.stop()
      coordinator.stop()
      stateClient.close()
    },
  }
}

/**
 * Maximum age of a cached config in milliseconds. Without a cache, the broker would resolve the config for
 * every acquired record.
 */
const CONFIG_CACHE_TTL_MS = SECOND_MS

/** Maximum number of groups with a cached config. */
const MAX_CACHED_CONFIGS = 10_000

function createConfigCache(
  clock: Clock,
  readConfig: (groupId: string) => ShareGroupConfig,
): (groupId: string) => ShareGroupConfig {
  const cache = new BoundedCache<string, { readonly config: ShareGroupConfig; readonly readAtMs: number }>(
    MAX_CACHED_CONFIGS,
  )
  return (groupId) => {
    const nowMs = clock.monotonicMs()
    const cacheEntry = cache.get(groupId)
    if (cacheEntry !== undefined && nowMs - cacheEntry.readAtMs < CONFIG_CACHE_TTL_MS)
      return cacheEntry.config
    const config = readConfig(groupId)
    cache.set(groupId, { config, readAtMs: nowMs })
    return config
  }
}
