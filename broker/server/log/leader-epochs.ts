import { assert, describeError, type Logger } from '../../base/index.ts'
import { type Disk, DiskError } from '../../base/runtime/index.ts'
import {
  type EpochEntry,
  formatEpochCheckpoint,
  parseEpochCheckpoint,
  readTextIfExists,
  replaceWithoutSync,
} from './checkpoint.ts'
import type { EpochEndOffset } from './log-types.ts'
import { LEADER_EPOCH_FILE } from './segments/segment-names.ts'

/** Maximum number of epochs per partition. Above this number, the oldest epochs are removed. */
export const MAX_LEADER_EPOCHS = 10_000

/**
 * The start offset of each leader epoch. Followers and consumers use the epochs to find the offset at which two
 * logs diverge. The entries are sorted by epoch and by start offset. Each change is written to the checkpoint file.
 * If the write fails, the next change writes the file again. Recovery can also read the epochs from the
 * batches. Source: KIP-101, KIP-279.
 */
export class LeaderEpochs {
  readonly #disk: Disk
  readonly #path: string
  readonly #logger: Logger
  #entries: EpochEntry[]
  #isLatestUnsaved = false

  constructor(options: {
    readonly disk: Disk
    readonly directory: string
    readonly logger: Logger
    /** True if the caller knows that there is no checkpoint file. */
    readonly isMissing?: boolean
  }) {
    this.#disk = options.disk
    this.#path = options.disk.join(options.directory, LEADER_EPOCH_FILE)
    this.#logger = options.logger
    const text = options.isMissing === true ? null : readTextIfExists(options.disk, this.#path)
    const entries = text === null ? [] : parseEpochCheckpoint(text)
    if (entries === null)
      options.logger.warn('ignored a corrupt leader epoch checkpoint', { path: this.#path })
    this.#entries = entries ?? []
  }

  get entries(): readonly EpochEntry[] {
    return this.#entries
  }

  /** The latest epoch, or -1. */
  get latestEpoch(): number {
    return this.#entries.at(-1)?.epoch ?? -1
  }

  /** Returns the leader epoch of an offset, or -1 when it is unknown. */
  epochOf(offset: number): number {
    for (let index = this.#entries.length - 1; index >= 0; index -= 1) {
      const entry = this.#entries[index]
      if (entry !== undefined && entry.startOffset <= offset) return entry.epoch
    }
    return -1
  }

  /**
   * Adds an entry that says that `epoch` begins at `startOffset`. Does nothing if there is already an entry for this
   * epoch or a later epoch.
   */
  assign(epoch: number, startOffset: number): void {
    this.begin(epoch, startOffset)
    if (this.#isLatestUnsaved) this.#save()
  }

  /**
   * Like `assign`, for an epoch that has no record yet. Kafka writes the file at once. Loupe leaves that to the `assign`
   * of the first record, because opening a log drops such an epoch anyway, and an election can affect thousands of logs.
   */
  begin(epoch: number, startOffset: number): void {
    if (epoch < 0 || epoch <= this.latestEpoch) return
    // Earlier epochs that start at or after `startOffset` have no records, so drop them.
    this.#entries = this.#entries.filter((entry) => entry.startOffset < startOffset)
    this.#entries.push({ epoch, startOffset })
    if (this.#entries.length > MAX_LEADER_EPOCHS) this.#entries.shift()
    this.#isLatestUnsaved = true
  }

  /**
   * Returns the largest epoch that is not greater than `epoch`, and its end offset. Source:
   * OffsetForLeaderEpoch (key 23).
   */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch < 0) return UNKNOWN_EPOCH_END_OFFSET
    const latestEpoch = this.latestEpoch
    if (epoch === latestEpoch) return { leaderEpoch: epoch, endOffset: logEndOffset }
    const nextEntryIndex = this.#entries.findIndex((entry) => entry.epoch > epoch)
    const nextEntry = this.#entries[nextEntryIndex]
    if (nextEntry === undefined) return UNKNOWN_EPOCH_END_OFFSET
    const floorEntry = this.#entries[nextEntryIndex - 1]
    // If all entries have a higher epoch than the requested one (`floorEntry` is undefined), the requested epoch ends
    // where the first entry begins.
    return { leaderEpoch: floorEntry?.epoch ?? epoch, endOffset: nextEntry.startOffset }
  }

  /** Removes the epochs that begin at or after `endOffset`. */
  truncateFromEnd(endOffset: number): void {
    const remainingEntries = this.#entries.filter((entry) => entry.startOffset < endOffset)
    if (remainingEntries.length === this.#entries.length) return
    this.#entries = remainingEntries
    this.#save()
  }

  /**
   * Removes the epochs that end before `startOffset`. The epoch that contains `startOffset` then begins at
   * `startOffset`.
   */
  truncateFromStart(startOffset: number): void {
    const containingEntry = this.#entries.findLast((entry) => entry.startOffset <= startOffset)
    if (containingEntry === undefined || containingEntry.startOffset === startOffset) {
      const remainingEntries = this.#entries.filter((entry) => entry.startOffset >= startOffset)
      if (remainingEntries.length === this.#entries.length) return
      this.#entries = remainingEntries
    } else {
      const laterEntries = this.#entries.filter((entry) => entry.startOffset > startOffset)
      this.#entries = [{ epoch: containingEntry.epoch, startOffset }, ...laterEntries]
    }
    this.#save()
  }

  /** Replaces the epochs that begin below `offset`. */
  replaceBelow(offset: number, entries: readonly EpochEntry[]): void {
    const lastEpoch = entries.at(-1)?.epoch ?? -1
    const laterEntries = this.#entries.filter(
      ({ epoch, startOffset }) => startOffset >= offset && epoch > lastEpoch,
    )
    this.#entries = [...entries, ...laterEntries]
    this.#save()
  }

  clear(): void {
    if (this.#entries.length === 0) return
    this.#entries = []
    this.#save()
  }

  #save(): void {
    this.#isLatestUnsaved = false
    for (let index = 1; index < this.#entries.length; index += 1) {
      const [previousEntry, currentEntry] = [this.#entries[index - 1], this.#entries[index]]
      assert(
        previousEntry !== undefined && currentEntry !== undefined && previousEntry.epoch < currentEntry.epoch,
        'epochs must increase',
      )
      assert(previousEntry.startOffset < currentEntry.startOffset, 'epoch start offsets must increase')
    }
    try {
      replaceWithoutSync(this.#disk, this.#path, formatEpochCheckpoint(this.#entries))
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      this.#logger.warn('failed to write the leader epoch checkpoint', { reason: describeError(error) })
    }
  }
}

const UNKNOWN_EPOCH_END_OFFSET: EpochEndOffset = { leaderEpoch: -1, endOffset: -1 }
