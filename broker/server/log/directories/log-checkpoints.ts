/**
 * The offsets that the logs of one directory start with. A checkpoint may be behind its log, but never ahead of it:
 * recovery would trust unsynced segments, or delete records below the start offset of an earlier log.
 */
import {
  CLEANER_OFFSET_FILE,
  HIGH_WATERMARK_FILE,
  LOG_START_OFFSET_FILE,
  RECOVERY_POINT_FILE,
} from '../checkpoint.ts'
import type { PartitionLog } from '../partition-log.ts'
import type { CheckpointFiles } from './checkpoint-files.ts'

const KINDS = ['recoveryPoint', 'logStartOffset', 'highWatermark', 'cleanedOffset'] as const

/** An offset that has a checkpoint file. */
export type CheckpointKind = (typeof KINDS)[number]

const FILE_BY_KIND: Readonly<Record<CheckpointKind, string>> = {
  recoveryPoint: RECOVERY_POINT_FILE,
  logStartOffset: LOG_START_OFFSET_FILE,
  highWatermark: HIGH_WATERMARK_FILE,
  cleanedOffset: CLEANER_OFFSET_FILE,
}

/** Keeps the checkpoints of open and closed logs, by the name of their folder. Methods can throw DiskError. */
export class LogCheckpoints {
  readonly files: CheckpointFiles
  readonly #openLogs: ReadonlyMap<string, PartitionLog>
  readonly #offsets: Readonly<Record<CheckpointKind, Map<string, number>>>
  /** The files that contain an offset that is too high. */
  readonly #outdatedKinds = new Set<CheckpointKind>()

  constructor(files: CheckpointFiles, openLogs: ReadonlyMap<string, PartitionLog>) {
    this.files = files
    this.#openLogs = openLogs
    this.#offsets = forEachKind((kind) => files.read(FILE_BY_KIND[kind]))
  }

  get(name: string): Record<CheckpointKind, number> {
    return forEachKind((kind) => this.#offsets[kind].get(name) ?? 0)
  }

  /** Changes the offsets of a log that is not open, without writing them. Omitted offsets are removed. */
  set(name: string, offsets: Partial<Record<CheckpointKind, number>>): void {
    for (const kind of KINDS) {
      const offset = offsets[kind]
      if ((this.#offsets[kind].get(name) ?? 0) > (offset ?? 0)) this.#outdatedKinds.add(kind)
      if (offset === undefined) this.#offsets[kind].delete(name)
      else this.#offsets[kind].set(name, offset)
    }
  }

  /** Rewrites the files that are ahead of this log, or of a deleted log. Call it before the log appends records. */
  correct(name: string): void {
    const log = this.#openLogs.get(name)
    const stored = this.get(name)
    const isAhead = (kind: CheckpointKind): boolean => log !== undefined && stored[kind] > log.logEndOffset
    for (const kind of KINDS) if (this.#outdatedKinds.has(kind) || isAhead(kind)) this.write(kind)
  }

  write(kind: CheckpointKind): void {
    const offsets = this.#update(kind)
    const file = FILE_BY_KIND[kind]
    if (kind !== 'cleanedOffset' || offsets.size > 0 || this.files.wasReadOrWritten(file)) {
      this.#outdatedKinds.add(kind) // until the write has succeeded
      this.files.write(file, offsets)
    }
    this.#outdatedKinds.delete(kind)
  }

  writeInBackground(kind: CheckpointKind): Promise<void> {
    return this.files.writeInBackground(FILE_BY_KIND[kind], this.#update(kind))
  }

  #update(kind: CheckpointKind): ReadonlyMap<string, number> {
    const offsets = this.#offsets[kind]
    for (const [name, log] of this.#openLogs) {
      if (kind !== 'cleanedOffset') offsets.set(name, log[kind])
      // As in Kafka, that checkpoint contains only logs that were compacted.
      else if (log.compaction.cleanedOffset > 0) offsets.set(name, log.compaction.cleanedOffset)
      else offsets.delete(name)
    }
    return offsets
  }
}

function forEachKind<Value>(valueOf: (kind: CheckpointKind) => Value): Record<CheckpointKind, Value> {
  return {
    recoveryPoint: valueOf('recoveryPoint'),
    logStartOffset: valueOf('logStartOffset'),
    highWatermark: valueOf('highWatermark'),
    cleanedOffset: valueOf('cleanedOffset'),
  }
}
