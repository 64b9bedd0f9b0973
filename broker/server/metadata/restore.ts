import type { RestoreRecord } from '../../protocol/generated/restore-record.ts'
import type { Uuid } from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'

/**
 * The latest restore of a snapshot; deleting the data counts as the restore of an empty snapshot. Leader epochs and
 * producer ids start at higher values after each restore, so they show whether a batch or a client is from before it.
 */
export class RestoreImage {
  /** The state of a cluster that was never restored. */
  static readonly NONE = new RestoreImage({
    restoreCount: 0,
    restoredAtMs: 0,
    firstLeaderEpoch: 0,
    firstProducerId: 0,
    topics: [],
    readers: [],
    commits: [],
    members: [],
  })

  readonly record: RestoreRecord
  readonly #topics: ReadonlyMap<Uuid, RestoreRecord['topics'][number]>

  constructor(record: RestoreRecord) {
    this.record = record
    this.#topics = new Map(record.topics.map((topic) => [topic.topicId, topic]))
  }

  /** What the logs of a topic need to know. Returns undefined if the topic was not in the snapshot. */
  logSettingsOf(topicId: Uuid): LogConfig['restore'] {
    const topic = this.#topics.get(topicId)
    if (topic === undefined) return undefined
    const { restoredAtMs, firstLeaderEpoch } = this.record
    const { retentionMs, localRetentionMs } = topic
    return { restoredAtMs, firstLeaderEpoch, retentionMs, localRetentionMs }
  }

  /** True if a leader epoch of this partition is neither in the snapshot nor from after the restore. */
  isDiscardedEpoch(topicId: Uuid, partition: number, leaderEpoch: number): boolean {
    const savedEpoch = this.#topics.get(topicId)?.leaderEpochs[partition] ?? -1
    return leaderEpoch > savedEpoch && leaderEpoch < this.record.firstLeaderEpoch
  }
}
