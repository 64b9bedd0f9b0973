/**
 * The metadata image: the state of the cluster at one offset of the metadata log. Each controller and each
 * broker has its own metadata image. Images at the same offset are equal, because only `replay` changes them.
 */

import type { Uuid } from '../../protocol/index.ts'
import type { BrokerImage } from './brokers.ts'
import { ConfigsImage } from './configs.ts'
import { RestoreImage } from './restore.ts'
import { SecurityImage } from './security.ts'
import { type TopicImage, TopicsImage } from './topics.ts'

/** The topics, brokers, configs, features, ACLs, credentials and quotas of the cluster. */
export class ClusterImage {
  readonly topics = new TopicsImage()
  readonly brokers = new Map<number, BrokerImage>()
  readonly configs = new ConfigsImage()
  readonly security = new SecurityImage()
  /** Finalized feature levels by name. */
  readonly features = new Map<string, number>()
  /** The next producer id that the controller allocates to a broker. */
  nextProducerId = 0
  restore = RestoreImage.NONE
  /** Offset of the last replayed record, or -1 if no record was replayed. */
  lastOffset = -1
  /** Quorum epoch of the last replayed record. */
  lastEpoch = 0

  /**
   * Replaces the content of this image with the content of `newImage`. Used only to load a snapshot. Do not use
   * `newImage` afterwards.
   */
  replaceWith(newImage: ClusterImage): void {
    this.topics.replaceWith(newImage.topics)
    this.configs.replaceWith(newImage.configs)
    this.security.replaceWith(newImage.security)
    this.brokers.clear()
    for (const [brokerId, broker] of newImage.brokers) this.brokers.set(brokerId, broker)
    this.features.clear()
    for (const [name, level] of newImage.features) this.features.set(name, level)
    this.nextProducerId = newImage.nextProducerId
    this.restore = newImage.restore
  }

  /** Brokers that are not fenced, sorted by id. */
  unfencedBrokers(): BrokerImage[] {
    return [...this.brokers.values()]
      .filter((broker) => !broker.isFenced)
      .sort((a, b) => a.brokerId - b.brokerId)
  }
}

/** The parts of the image that changed when a batch of records was replayed. */
export class ImageChanges {
  /** Ids of the topics that were created or changed, excluding topics that were deleted afterwards. */
  readonly topics = new Set<Uuid>()
  readonly removedTopics = new Map<Uuid, TopicImage>()
  readonly brokers = new Set<number>()
  /**
   * Topic objects that `replay` has copied during this batch. `replay` can mutate these copies in place, because no
   * other code holds a reference yet.
   */
  readonly draftTopics = new WeakSet<TopicImage>()
  /** Resources whose configs have changed. */
  readonly configResources: { readonly type: number; readonly name: string }[] = []
  haveAclsChanged = false
  haveQuotasChanged = false
}
