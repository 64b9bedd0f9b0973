/** Reads the offsets of the source's groups, and translates them. */

import { MINUTE_MS } from '../../../../base/index.ts'
import type { CompactedTopicReader } from '../../../../client/index.ts'
import { clampInt64 } from '../../../../protocol/index.ts'
import { toCheckpointKey } from './group-offset-writer.ts'
import { type Checkpoint, decodeOffsetSync } from './mirror-records.ts'
import { createSchedule, readIntervalMs } from './mirror-settings.ts'
import type { Mirror } from './mirror-sides.ts'
import { isOtherTopic, OffsetTranslator } from './offset-translator.ts'

/** The first read of an internal topic can be long. */
export const CATCH_UP_TIMEOUT_MS = 10 * MINUTE_MS

/** The offset of a group in a partition of the source. */
type Position = Omit<Checkpoint, 'downstreamOffset'>

/** Finds the checkpoints of one mirror. */
export class CheckpointFinder {
  readonly #mirror: Mirror
  readonly #known: Map<string, Checkpoint>
  readonly #translator = new OffsetTranslator()
  readonly #syncs: CompactedTopicReader
  readonly #isRefreshDue: (nowMs: number) => boolean
  #groupIds: string[] = []

  /** The caller adds the changes to `known`. The finder removes the groups and offsets that no longer exist. */
  constructor(mirror: Mirror, known: Map<string, Checkpoint>) {
    const { names, settings } = mirror
    this.#mirror = mirror
    this.#known = known
    this.#isRefreshDue = createSchedule(readIntervalMs(settings, 'refresh.groups'))
    this.#syncs = mirror[names.offsetSyncsSide].client.compactedTopicReader({
      topic: names.offsetSyncsTopic,
      onRecord: (record) => {
        const sync = decodeOffsetSync(record)
        if (sync !== null) this.#translator.add(sync)
      },
    })
  }

  /** Returns the checkpoints that differ from the known ones. */
  async findChanges(): Promise<Checkpoint[]> {
    const { names, target, context, warn } = this.#mirror
    if (this.#isRefreshDue(context.clock.monotonicMs())) await this.#refreshGroups()
    const allPositions = await this.#readPositions()
    // The syncs are read second, so that they are at least as new as the offsets.
    await this.#mirror[names.offsetSyncsSide].explain(
      'cannot read the offset syncs of',
      this.#syncs.catchUp({ signal: context.signal, timeoutMs: CATCH_UP_TIMEOUT_MS }),
    )
    const isReplaced = await this.#readRemoteTopics(allPositions)
    for (const [key, checkpoint] of this.#known) if (isReplaced(checkpoint)) this.#known.delete(key)
    const positions = allPositions.flatMap((position) => {
      const end = this.#translator.findEnd(position)
      const translation = this.#translator.translate(position, position.upstreamOffset)
      const remoteTopicId = this.#translator.findRemoteTopicId(position)
      const remote = { ...position, topic: names.toRemoteTopic(position.topic), remoteTopicId }
      if (isReplaced(remote)) {
        warn(
          `Group offsets for ${remote.topic} wait for the next copied record of their partition, because the topic was created again on ${target.label}.`,
        )
        this.#known.delete(toCheckpointKey(remote))
        return []
      }
      return end === null ? [] : [{ remote, translation, endOffset: end.downstreamOffset }]
    })
    // Kafka gives no checkpoint to a group that is before all syncs, so it may skip records. Loupe lets it start over.
    const findStart = await target.readOffsets(
      'earliest',
      positions.flatMap((row) => (row.translation === null ? row.remote : [])),
    )
    return positions.flatMap(({ remote, translation, endOffset }) => {
      const downstreamOffset = translation?.offset ?? findStart(remote)
      if (downstreamOffset === undefined) return []
      const checkpoint = { ...remote, downstreamOffset }
      const previous = this.#known.get(toCheckpointKey(checkpoint))
      // A checkpoint beyond the last copy belongs to a target topic that was replaced.
      const canGoBack = translation?.maxRepeatedCount === 0 || (previous?.downstreamOffset ?? 0) > endOffset
      return isChange(checkpoint, previous, canGoBack) ? [checkpoint] : []
    })
  }

  /** The function tells whether a checkpoint belongs to an earlier topic with the same name on the target. */
  async #readRemoteTopics(positions: readonly Position[]): Promise<(checkpoint: Position) => boolean> {
    const { names, target } = this.#mirror
    const remoteNames = new Set(positions.map(({ topic }) => names.toRemoteTopic(topic)))
    for (const { topic } of this.#known.values()) remoteNames.add(topic)
    if (remoteNames.size === 0) return () => false
    const { topics } = await target.readMetadata([...remoteNames])
    return ({ topic, remoteTopicId }) => isOtherTopic(remoteTopicId, topics.get(topic)?.topicId ?? undefined)
  }

  async #refreshGroups(): Promise<void> {
    const { names, source, context } = this.#mirror
    const request = source.client.admin.listGroups({ signal: context.signal })
    const { groups, failedBrokers } = await source.explain('cannot list the groups of', request)
    this.#groupIds = groups
      .filter(
        ({ groupId, protocolType }) =>
          /^(consumer|streams|)$/.test(protocolType) && names.copiesGroup(groupId),
      )
      .map(({ groupId }) => groupId)
    if (failedBrokers.length > 0) return
    const existingIds = new Set(this.#groupIds)
    for (const [key, { groupId }] of this.#known) if (!existingIds.has(groupId)) this.#known.delete(key)
  }

  async #readPositions(): Promise<Position[]> {
    const { names, source, context, warn } = this.#mirror
    const request = source.client.admin.listGroupOffsets(this.#groupIds, { signal: context.signal })
    const groups = await source.explain('cannot read the group offsets of', request)
    const positions = groups.flatMap(({ groupId, error, partitions }) => {
      if (error !== null) warn(`The offsets of the group ${groupId} cannot be read: ${error.message}`)
      return partitions.flatMap(({ topic, partition, offset, metadata }) =>
        offset >= 0 && names.copiesTopic(topic)
          ? [{ groupId, topic, partition, upstreamOffset: clampInt64(offset), metadata }]
          : [],
      )
    })
    // Deleting a topic deletes its offsets. Their checkpoints would skip records of the next topic with this name.
    const readIds = new Set(groups.flatMap(({ groupId, error }) => (error === null ? groupId : [])))
    const keys = new Set(
      positions.map((row) => toCheckpointKey({ ...row, topic: names.toRemoteTopic(row.topic) })),
    )
    for (const [key, { groupId }] of this.#known)
      if (readIds.has(groupId) && !keys.has(key)) this.#known.delete(key)
    return positions
  }
}

/** After compaction has removed syncs, a translation can be worse than an earlier one, which then stays. */
function isChange(next: Checkpoint, previous: Checkpoint | undefined, canGoBack: boolean): boolean {
  if (previous === undefined || next.upstreamOffset < previous.upstreamOffset) return true
  if (next.downstreamOffset < previous.downstreamOffset) return canGoBack
  return (
    next.downstreamOffset > previous.downstreamOffset ||
    next.upstreamOffset > previous.upstreamOffset ||
    next.metadata !== previous.metadata
  )
}
