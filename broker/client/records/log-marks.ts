/**
 * Finds out whether a log still has the batches that a reader has fetched from it. A restore, a reset or an unclean election gives
 * their offsets to other records under the same topic id, and no fetch fails if the log has grown back in the meantime.
 *
 * Java's consumer compares leader epochs (KIP-320). Loupe compares batch headers, because a restored broker uses its epochs again.
 * Two logs that have the same batch at an offset count as equal up to there, so a binary search finds where they part.
 */
import type { BatchHeader } from '../../protocol/index.ts'

/** Beyond this, every second of the older marks is dropped. A reader may then repeat records, but misses none. */
const MAX_MARKS = 128

/** What identifies a fetched batch. */
export interface BatchMark {
  readonly baseOffset: number
  readonly lastOffset: number
  readonly sizeBytes: number
  readonly crc: number
  readonly leaderEpoch: number
  readonly firstTimestampMs: number
  readonly maxTimestampMs: number
}

/** Where a log has stopped being the one that was read. */
export interface Divergence {
  /** The end of the last batch that both logs have. Null if the reader knows none. */
  readonly commonEndOffset: number | null
  /** The highest timestamp in the oldest known batch that is gone. Null if the reader knew no batch. */
  readonly lostTimestampMs: number | null
}

/** The marks of one partition, and the state of their check. */
export class LogMarks {
  /** In offset order. */
  #marks: BatchMark[] = []
  readonly #maxCount: number
  /** During a check, the marks before `low` are in the log, and those from `high` on are gone. */
  #check: { low: number; high: number; isCut: boolean } | null = null
  #contact: string | null = null
  /** True to fetch the batch before the position once, so that a reader at the end of the log has a mark. */
  wantsFirstMark = false
  /** True if the log seemed to end before the probed batch. A new leader with an old high watermark looks the same. */
  asksForEnd = false

  /** With `findsPlace` false, only the newest mark is kept, which tells that the log has changed, but not where. */
  constructor(findsPlace: boolean) {
    this.#maxCount = findsPlace ? MAX_MARKS : 1
  }

  get newest(): BatchMark | undefined {
    return this.#marks.at(-1)
  }

  /** The batch to look for before the reader continues, or null. */
  get probe(): BatchMark | null {
    if (this.#check === null) return null
    const { low, high } = this.#check
    if (low >= high) return null
    return this.#marks[high === this.#marks.length ? high - 1 : (low + high) >> 1] ?? null
  }

  /** Set once a check has found that the log has changed. */
  get divergence(): Divergence | null {
    if (this.#check === null || this.probe !== null) return null
    const lastCommon = this.#marks[this.#check.high - 1]
    return {
      commonEndOffset: lastCommon === undefined ? null : lastCommon.lastOffset + 1,
      lostTimestampMs: this.#marks[0]?.maxTimestampMs ?? null,
    }
  }

  /** Takes the mark of an earlier reader, which is checked before the first fetch. */
  adopt(mark: BatchMark): void {
    this.#marks = [mark]
    this.doubt()
  }

  add(batches: readonly BatchHeader[]): void {
    for (const batch of batches.slice(-this.#maxCount)) {
      if (batch.baseOffset > (this.newest?.lastOffset ?? -1)) this.#marks.push(toMark(batch))
    }
    const { length } = this.#marks
    if (length <= this.#maxCount) return
    this.#marks =
      this.#maxCount === 1
        ? this.#marks.slice(-1)
        : this.#marks.filter((_, index) => index % 2 === 0 || index >= length - this.#maxCount / 2)
  }

  /** `contact` names the leader, its epoch and the unbroken series of fetches. A log can change only together with one of them. */
  noteContact(contact: string): void {
    if (this.#contact !== null && contact !== this.#contact) this.doubt()
    this.#contact = contact
  }

  /** Starts a check. A check that is under way forgets which marks it has confirmed. */
  doubt(): void {
    if (this.#check !== null) this.#check.low = 0
    else if (this.#marks.length > 0) this.#check = { low: 0, high: this.#marks.length, isCut: false }
  }

  /** Notes that the log ends at this offset, which is before one that the reader has asked for. */
  noteEnd(endOffset: number): void {
    const keptCount = this.#marks.filter(({ lastOffset }) => lastOffset < endOffset).length
    this.#check = { low: 0, high: Math.min(keptCount, this.#check?.high ?? keptCount), isCut: true }
    this.asksForEnd = false
  }

  /** Takes the first batch at the offset of a probe. Null means that retention has deleted the batch, which proves no change. */
  noteProbe(mark: BatchMark, batch: BatchHeader | null): void {
    const index = this.#marks.indexOf(mark)
    if (this.#check === null || index < 0) return
    if (batch === null || isSameBatch(mark, batch)) this.#check.low = index + 1
    else this.#check.high = Math.min(index, this.#check.high)
    if (this.#check.low === this.#marks.length && !this.#check.isCut) this.#check = null
  }

  /** Ends a check, and keeps the marks that both logs have. */
  forgetLost(): void {
    this.#marks = this.#marks.slice(0, this.#check?.high ?? 0)
    this.#check = null
    this.asksForEnd = false
    this.wantsFirstMark = true
  }

  clear(): void {
    this.#check = null
    this.forgetLost()
  }
}

function toMark(batch: BatchHeader): BatchMark {
  const { baseOffset, lastOffset, sizeBytes, crc, partitionLeaderEpoch: leaderEpoch } = batch
  const [firstTimestampMs, maxTimestampMs] = [Number(batch.baseTimestampMs), Number(batch.maxTimestampMs)]
  return { baseOffset, lastOffset, sizeBytes, crc, leaderEpoch, firstTimestampMs, maxTimestampMs }
}

function isSameBatch(mark: BatchMark, batch: BatchHeader): boolean {
  if (batch.baseOffset > mark.baseOffset) return true // compaction has removed it
  if (batch.partitionLeaderEpoch !== mark.leaderEpoch) return false
  const found = toMark(batch)
  // Compaction rewrites a batch, but keeps its offsets.
  if (found.baseOffset === mark.baseOffset && found.lastOffset === mark.lastOffset)
    return found.crc === mark.crc || batch.hasDeleteHorizon || batch.recordCount <= batch.lastOffsetDelta
  // Some services do not store batches, and cut them anew for each fetch.
  if (found.baseOffset === mark.baseOffset) return found.firstTimestampMs === mark.firstTimestampMs
  return found.firstTimestampMs <= mark.firstTimestampMs && mark.firstTimestampMs <= found.maxTimestampMs
}
