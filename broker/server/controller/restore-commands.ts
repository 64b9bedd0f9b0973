/** Records that the data of the cluster was replaced. See `docs/internals/snapshots.md`. */

import type { ConsumerPositions } from '../../model/index.ts'
import type { MetadataRecord } from '../../protocol/index.ts'
import { localRetentionOf } from '../config/log-config.ts'
import type { ConfigValues } from '../config/resolve.ts'
import { topicSettingsFrom } from '../config/topic-settings.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { brokerConfigSources } from './config-commands.ts'

/**
 * The ranges that each restore reserves. They follow from the number of restores and not from the replaced data,
 * because that data may be damaged.
 */
const LEADER_EPOCHS_PER_RESTORE = 10_000
const PRODUCER_IDS_PER_RESTORE = 1_000_000_000

/** Returns the record of a restore that the metadata does not contain yet, or an empty list. */
export function restoreRecords(
  image: ClusterImage,
  start: {
    readonly restoreCount: number
    readonly nowMs: number
    readonly staticConfigs: ConfigValues
    readonly discardedPositions?: ConsumerPositions | undefined
  },
): MetadataRecord[] {
  const { restoreCount, nowMs, staticConfigs } = start
  if (restoreCount <= image.restore.record.restoreCount) return []
  const sources = brokerConfigSources(image, staticConfigs)
  // A broker can have its own default retention.
  const sourcesOfBrokers = [...image.brokers.keys()].map((brokerId) => ({
    ...sources,
    dynamic: image.configs.get(CONFIG_RESOURCE.BROKER, String(brokerId)),
  }))
  const topics = [...image.topics.all()].map(({ name, topicId, partitions }) => {
    const overrides = image.configs.get(CONFIG_RESOURCE.TOPIC, name)
    const configs = sourcesOfBrokers.map((each) => topicSettingsFrom(overrides, each).logConfig)
    return {
      topicId,
      retentionMs: shortestRetentionMs(configs),
      localRetentionMs: shortestRetentionMs(configs.map(localRetentionOf)),
      leaderEpochs: partitions.map(({ leaderEpoch }) => leaderEpoch),
    }
  })
  const firstLeaderEpoch = topics
    .flatMap(({ leaderEpochs }) => leaderEpochs)
    .reduce((first, epoch) => Math.max(first, epoch + 1), restoreCount * LEADER_EPOCHS_PER_RESTORE)
  const firstProducerId = Math.max(image.nextProducerId, restoreCount * PRODUCER_IDS_PER_RESTORE)
  const restoredAtMs = Math.floor(nowMs)
  const { readers = [], commits = [], members = [] } = start.discardedPositions ?? {}
  const ranges = { firstLeaderEpoch, firstProducerId }
  return [
    {
      type: 'RestoreRecord',
      restoreCount,
      restoredAtMs,
      ...ranges,
      topics,
      readers: [...readers],
      commits: [...commits],
      members: [...members],
    },
  ]
}

/** Returns -1 if no config has a limit. */
function shortestRetentionMs(configs: readonly { readonly retentionMs: number }[]): number {
  const limits = configs.map(({ retentionMs }) => retentionMs).filter((retentionMs) => retentionMs >= 0)
  const shortestMs = Math.min(...limits)
  return shortestMs <= Number.MAX_SAFE_INTEGER ? shortestMs : -1
}
