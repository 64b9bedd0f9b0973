/**
 * Loads a snapshot into the existing image object, because handlers and replicas keep references to that object.
 * Everything that might have changed is added to `changes`.
 */
import type { MetadataRecord } from '../../protocol/index.ts'
import { ClusterImage, ImageChanges } from './cluster-image.ts'
import { replay } from './replay.ts'

/** Replaces the content of `image` with the content of `snapshot`. */
export function loadSnapshot(
  image: ClusterImage,
  snapshot: {
    readonly records: readonly MetadataRecord[]
    readonly endOffset: number
    readonly epoch: number
  },
  changes: ImageChanges,
): void {
  const snapshotImage = new ClusterImage()
  const snapshotChanges = new ImageChanges()
  for (const record of snapshot.records) replay(snapshotImage, record, snapshotChanges)
  for (const topic of image.topics.all()) {
    if (snapshotImage.topics.getById(topic.topicId) !== undefined) continue
    changes.topics.delete(topic.topicId)
    changes.removedTopics.set(topic.topicId, topic)
  }
  for (const topicId of snapshotChanges.topics) changes.topics.add(topicId)
  for (const brokerId of [...image.brokers.keys(), ...snapshotImage.brokers.keys()])
    changes.brokers.add(brokerId)
  for (const source of [image, snapshotImage]) {
    for (const { type, resourceName } of source.configs.entries()) {
      changes.configResources.push({ type, name: resourceName })
    }
  }
  changes.haveAclsChanged = true
  changes.haveQuotasChanged = true
  image.replaceWith(snapshotImage)
  image.lastOffset = snapshot.endOffset - 1
  image.lastEpoch = snapshot.epoch
}
