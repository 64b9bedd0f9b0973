/** Manages the share partition states that are stored in one partition of `__share_group_state`. */
import type { Clock } from '../../base/index.ts'
import type { BatchHeader } from '../../protocol/index.ts'
import type { ShardLog } from '../coordinator/shard-log.ts'
import type { CoordinatorShard } from '../coordinator/shard-manager.ts'
import { MAX_REWRITTEN_SNAPSHOTS } from './limits.ts'
import { decodeShareStateRecord, encodeShareStateRecord, type ShareStateRecord } from './state-records.ts'
import type { SharePartitionKey } from './state-store.ts'
import { StateTable } from './state-table.ts'

/** A shard of the share coordinator. `StateTable` creates the records; the shard appends and replays them. */
export class StateShard implements CoordinatorShard {
  readonly log: ShardLog
  readonly table = new StateTable()
  readonly #clock: Clock

  constructor(log: ShardLog, clock: Clock) {
    this.log = log
    this.#clock = clock
  }

  replayRecord(key: Buffer, value: Buffer | null, header: BatchHeader): void {
    const record = decodeShareStateRecord(key, value)
    if (record !== null) this.table.replay(record, header.baseOffset)
  }

  /**
   * Appends the record, if it is not null. Resolves when all appended records are committed. On failure, rejects with
   * KafkaError.
   */
  async store(record: ShareStateRecord | null): Promise<void> {
    if (record !== null) this.#append(record)
    await this.log.waitForCommit()
  }

  /** Removes the states of deleted topics, and deletes the records before the oldest snapshot that is still needed. */
  prune(isTopicDeleted: (key: SharePartitionKey) => boolean): void {
    for (const key of this.table.keys()) {
      const removalRecord = isTopicDeleted(key) ? this.table.createRemovalRecord(key) : null
      if (removalRecord !== null) this.#append(removalRecord)
    }
    const { partition } = this.log
    const { log } = partition
    const endOffset = log.logEndOffset
    // Delete old records only after the snapshots that replace them are committed. An uncommitted snapshot could still
    // be lost.
    if (this.log.isCommitted) {
      const firstNeededOffset = Math.min(this.table.oldestSnapshotOffset ?? endOffset, log.highWatermark)
      if (firstNeededOffset > log.logStartOffset) partition.deleteRecordsBefore(firstNeededOffset)
    }
    // If there are many outdated records, rewrite the oldest snapshots at the end of the log. The next call of `prune`
    // can then delete everything before them.
    if (endOffset - log.logStartOffset <= 2 * this.table.size) return
    for (const key of this.table.keysWithSnapshotBefore(
      endOffset - this.table.size,
      MAX_REWRITTEN_SNAPSHOTS,
    )) {
      const snapshot = this.table.createSnapshotRecord(key, this.#clock.nowMs())
      if (snapshot !== null) this.#append(snapshot)
    }
  }

  #append(record: ShareStateRecord): void {
    const offset = this.log.partition.log.logEndOffset
    this.log.append(encodeShareStateRecord(record, this.#clock.nowMs()))
    this.table.replay(record, offset)
  }
}
