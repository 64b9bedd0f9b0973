/** Follows the read of a topic for a statement. It reports the progress, and ends a read that would take too long. */

import { countOf } from '#broker/base'
import type { OffsetRange } from '#broker/client'
import { formatDuration } from '#broker/data'
import type { BatchHeader } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { refusal } from '#contract/errors'
import { NEWEST_RECORD_COUNT, type SqlProgress } from '#contract/kafka/sql'
import { countOffsets } from '../../read/index.ts'
import type { SnapshotMark } from './snapshot-store.ts'

const PROGRESS_INTERVAL_RECORDS = 1_000
/** A read has found its speed after this share of its time limit. */
const MIN_MEASURED_SHARE = 0.2

interface ReadProgressOptions {
  readonly topic: string
  readonly ranges: readonly OffsetRange[]
  readonly limit?: number | undefined
  readonly timeLimitMs: number | undefined
  readonly report: (progress: SqlProgress) => void
}

export class ReadProgress {
  recordCount = 0
  readonly #options: ReadProgressOptions
  readonly #offsetCount: number
  readonly #startMs = systemRuntime.clock.monotonicMs()
  /** By partition: the newest batch, and the offset of its first record that was read. */
  readonly #newest = new Map<number, { readonly batch: BatchHeader; readonly offset: number }>()
  #lastBatch: BatchHeader | null = null

  constructor(options: ReadProgressOptions) {
    this.#options = options
    this.#offsetCount = countOffsets(options.ranges)
  }

  get marks(): SnapshotMark[] {
    return [...this.#newest].map(([partition, { batch, offset }]) => {
      const { baseOffset, lastOffset, sizeBytes, crc, partitionLeaderEpoch } = batch
      const maxTimestampMs = Number(batch.maxTimestampMs)
      return {
        partition,
        offset,
        baseOffset,
        lastOffset,
        sizeBytes,
        crc,
        partitionLeaderEpoch,
        maxTimestampMs,
      }
    })
  }

  /** @throws AppError with code `refused`. */
  count(partition: number, offset: number, batch: BatchHeader): void {
    if (batch !== this.#lastBatch) this.#newest.set(partition, { batch, offset })
    if (this.recordCount % PROGRESS_INTERVAL_RECORDS === 0) this.#report()
    if (batch !== this.#lastBatch && this.#options.timeLimitMs !== undefined)
      this.#checkTime(this.#options.timeLimitMs)
    this.#lastBatch = batch
    this.recordCount += 1
  }

  get #elapsedMs(): number {
    return Math.max(1, systemRuntime.clock.monotonicMs() - this.#startMs)
  }

  #report(): void {
    const { topic, limit = Number.POSITIVE_INFINITY, report } = this.#options
    report({
      step: `Reading ${topic}`,
      doneRecords: this.recordCount,
      totalRecords: Math.min(this.#offsetCount, limit),
      recordsPerSec: Math.round((this.recordCount * 1_000) / this.#elapsedMs),
    })
  }

  #checkTime(limitMs: number): void {
    const elapsedMs = this.#elapsedMs
    if (elapsedMs < MIN_MEASURED_SHARE * limitMs) return
    const { topic, ranges, limit = Number.POSITIVE_INFINITY } = this.#options
    // A compacted topic has far fewer records than offsets.
    const doneRanges = ranges.map(({ partition, from }) => ({
      from,
      to: (this.#newest.get(partition)?.batch.lastOffset ?? -1) + 1,
    }))
    const share = Math.max(countOffsets(doneRanges) / this.#offsetCount, this.recordCount / limit)
    if (elapsedMs <= share * limitMs) return
    const duration = formatDuration(Math.ceil(elapsedMs / share / 1_000) * 1_000)
    throw refusal(
      `The query needs up to ${countOf(this.#offsetCount, 'record')} of ${topic}, and reading them would take about ${duration}. A condition with a start time for _timestamp, or one on _partition or _offset, reads fewer records.`,
      [
        { label: 'Read them all', option: 'scope', value: 'all' },
        {
          label: `Use a sample of the newest ${countOf(NEWEST_RECORD_COUNT, 'record')}`,
          option: 'scope',
          value: 'newest',
        },
      ],
    )
  }
}
