/** The invariants of the metadata quorum. The checks replay the committed records into an image of their own. */
import { isDeepStrictEqual } from 'node:util'
import { assert } from '../../../base/assert.ts'
import type { Controller } from '../../../server/controller/controller.ts'
import { ClusterImage, ImageChanges } from '../../../server/metadata/cluster-image.ts'
import { imageToRecords } from '../../../server/metadata/image-records.ts'
import { decodeMetadataBatches } from '../../../server/metadata/metadata-batches.ts'
import { replay } from '../../../server/metadata/replay.ts'
import { NO_LEADER, type PartitionImage, type TopicImage } from '../../../server/metadata/topics.ts'
import type { World } from '../world/world.ts'
import { readBatches, type StoredBatch } from './read-batches.ts'

type PartitionListener = (topic: TopicImage, partition: PartitionImage) => void

/** Checks each controller after each of its events. */
export class QuorumChecks {
  readonly image = new ClusterImage()
  readonly #world: World
  readonly #onPartitionChange: PartitionListener
  readonly #leaderByEpoch = new Map<number, number>()
  readonly #epochByNode = new Map<number, number>()
  readonly #crcByOffset = new Map<number, number>()
  readonly #checkedEndOffsets = new WeakMap<Controller, number>()
  readonly #checkedPartitions = new WeakSet<PartitionImage>()

  constructor(world: World, onPartitionChange: PartitionListener) {
    this.#world = world
    this.#onPartitionChange = onPartitionChange
  }

  /** The leader of the newest epoch that has had one. */
  get leaderId(): number | undefined {
    return this.#leaderByEpoch.get(Math.max(...this.#leaderByEpoch.keys()))
  }

  inspect(controller: Controller): void {
    const { nodeId, epoch, isLeader, highWatermark, log } = controller.quorum
    const where = { nodeId, epoch }
    assert(
      epoch >= (this.#epochByNode.get(nodeId) ?? 0),
      'the quorum epoch of a voter never decreases',
      where,
    )
    this.#epochByNode.set(nodeId, epoch)
    if (isLeader) {
      assert((this.#leaderByEpoch.get(epoch) ?? nodeId) === nodeId, 'a quorum epoch has one leader', where)
      this.#leaderByEpoch.set(epoch, nodeId)
    }
    const from = this.#checkedEndOffsets.get(controller) ?? 0
    if (highWatermark === from) return
    assert(highWatermark > from, 'the high watermark of a voter never decreases', where)
    this.#checkedEndOffsets.set(controller, highWatermark)
    for (const batch of readBatches(log, { from, to: highWatermark })) {
      const { baseOffset, crc } = batch.header
      if (baseOffset > this.image.lastOffset) this.#commit(batch)
      assert(this.#crcByOffset.get(baseOffset) === crc, 'all voters commit the same records', {
        ...where,
        baseOffset,
      })
    }
  }

  /** Checks an image that has reached the newest offset, whether by replay or from a snapshot. */
  compareImage(host: string, image: ClusterImage): void {
    const lines = (source: ClusterImage): string[] =>
      imageToRecords(source)
        .map((record) => JSON.stringify(record))
        .sort()
    assert(isDeepStrictEqual(lines(image), lines(this.image)), 'images at the same offset are equal', {
      host,
    })
  }

  #commit({ header, bytes }: StoredBatch): void {
    const { baseOffset, position, sizeBytes } = header
    assert(baseOffset === this.image.lastOffset + 1, 'the metadata log has no gap', { baseOffset })
    this.#crcByOffset.set(baseOffset, header.crc)
    const changes = new ImageChanges()
    for (const { record } of decodeMetadataBatches(bytes.subarray(position, position + sizeBytes), 0))
      replay(this.image, record, changes)
    this.image.lastOffset = header.lastOffset
    for (const topic of this.image.topics.all()) {
      for (const partition of topic.partitions) this.#checkPartition(topic, partition)
    }
  }

  #checkPartition(topic: TopicImage, partition: PartitionImage): void {
    const { leaderId, leaderEpoch, replicas, inSyncReplicas: isr, eligibleLeaderReplicas: elr } = partition
    const where = { log: `${topic.name}-${partition.partition}`, leaderId, leaderEpoch, replicas, isr, elr }
    if (leaderId !== NO_LEADER) {
      assert(isr.includes(leaderId), 'the leader is in the ISR', where)
      assert(
        isr.every((id) => this.image.brokers.get(id)?.isFenced === false),
        'no fenced broker is in the ISR',
        where,
      )
    }
    if (this.#checkedPartitions.has(partition)) return
    this.#checkedPartitions.add(partition)
    this.#world.trace('metadata', where)
    this.#onPartitionChange(topic, partition)
  }
}
