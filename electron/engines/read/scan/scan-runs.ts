/** The runs of all topics of a scan. They have one reader, so a request to a broker carries the partitions of every topic. */

import { MIB } from '#broker/base'
import { RecordReader } from '#broker/client'
import type { TopicsScan } from '#contract/kafka/messages'
import type { ScanPlan, TopicPlan } from '../scan-ranges.ts'
import { EndOffsetPoller } from './end-offset-poller.ts'
import { releaseNewest } from './newest-partitions.ts'
import type { PartitionCursor } from './scan-cursor.ts'
import { DECODE_TIME_SLICE_MS, ScanRun } from './scan-run.ts'
import { type ScanRunOptions } from './scan-run-options.ts'
import { dropsRecords, isPage } from './scan-shape.ts'
import { SkipAhead } from './skip-ahead.ts'

/** The `maxWaitMs` of a fetch. Only a live tail needs a long poll, because other scans read existing records. */
const LIVE_FETCH_MAX_WAIT_MS = 1_000
const SCAN_FETCH_MAX_WAIT_MS = 100
/** More partitions take turns in the fetches of a tail, so each poll is shorter. */
const PARTITIONS_PER_POLL = 256

/** The size of a response in a tail that skips ahead. A larger one would be old when it has crossed a slow link. */
const SKIPPING_FETCH_BYTES = 2 * MIB

/** If all fetches of a partition keep failing or timing out for this long, the scan continues without the partition. */
const MAX_FAILING_MS = 8_000

/** How often a live tail checks for new partitions. */
const LIVE_METADATA_REFRESH_MS = 5_000

type ScanRunsOptions = Omit<ScanRunOptions, 'input'> & {
  readonly input: TopicsScan
  /** Called with the plan of partitions whose broker has come back. */
  readonly onPlanned: (plan: ScanPlan) => void
}

export interface TopicRun extends TopicPlan {
  readonly run: ScanRun
}

export class ScanRuns {
  readonly topics: readonly TopicRun[]
  readonly #options: ScanRunsOptions
  readonly #reader: RecordReader
  readonly #dropsRecords: boolean
  readonly #closeController = new AbortController()
  /** Null unless the scan is a live tail. */
  readonly #endOffsetPoller: EndOffsetPoller | null
  readonly #skipAhead: SkipAhead | null
  #roundRobinIndex = 0

  constructor(options: ScanRunsOptions, plans: readonly TopicPlan[]) {
    const { client, input, clock, random } = options
    const { isolation } = input
    const isLive = input.from.type === 'live'
    const ranges = plans.flatMap(({ plan }) => plan.ranges)
    const runs = new Map<string, ScanRun>()
    const pollCount = Math.ceil((ranges.length || 1) / PARTITIONS_PER_POLL)
    const liveWaitMs = Math.max(SCAN_FETCH_MAX_WAIT_MS, Math.floor(LIVE_FETCH_MAX_WAIT_MS / pollCount))
    this.#options = options
    this.#skipAhead = isLive && input.skipsAhead && options.isRemote ? new SkipAhead() : null
    this.#dropsRecords = dropsRecords(input)
    this.#reader = new RecordReader(client, {
      runtime: { clock, random },
      isolation,
      // The commit or abort marker follows the records of a transaction, so a live tail cannot know whether a record
      // will be aborted.
      markAbortedRecords: isolation === 'readUncommitted' && !isLive,
      maxWaitMs: isLive ? liveWaitMs : SCAN_FETCH_MAX_WAIT_MS,
      fetchTimeoutMs: MAX_FAILING_MS,
      maxFailureMs: MAX_FAILING_MS,
      outOfRange: 'continue',
      maxBytes: this.#skipAhead === null ? undefined : SKIPPING_FETCH_BYTES,
      onDeleted: (offsetCount, topic) => {
        const partitions = runs.get(topic)?.partitions
        if (partitions !== undefined) partitions.deletedCount += offsetCount
      },
      onDiverged: (partition, divergence) =>
        runs.get(partition.topic)?.partitions.handleDivergence(partition, divergence),
      decompressesAhead: this.#dropsRecords && !isLive,
      sizeFetch:
        options.isRemote === true && isPage(input)
          ? (partition, offset) => runs.get(partition.topic)?.sizer?.sizeFetch(partition, offset) ?? 1
          : undefined,
      onChange: options.onChange,
      onFailure: (partition, failure) =>
        runs.get(partition.topic)?.partitions.handleFailure(partition, failure),
      onTopicMetadata: (topic) => runs.get(topic.name)?.partitions.handleMetadata(topic),
      ...(isLive && { refreshIntervalMs: LIVE_METADATA_REFRESH_MS }),
    })
    const { signal } = this.#closeController
    this.#endOffsetPoller = isLive ? new EndOffsetPoller({ client, clock, isolation, signal }) : null
    const filledCount = ranges.filter(({ from, to }) => from < to).length
    const partitionCount = ranges.length + plans.reduce((sum, { plan }) => sum + plan.unreadable.length, 0)
    const shared = { reader: this.#reader, signal, partitionCount, filledCount, onPlanned: options.onPlanned }
    this.topics = plans.map((each) => {
      const run = new ScanRun({ ...options, input: each.input }, each.plan, shared)
      runs.set(each.input.topic, run)
      return {
        ...each,
        run,
        get plan() {
          return run.partitions.plan
        },
      }
    })
  }

  /** True while a partition can still have records, or is waiting for its plan. */
  get isReading(): boolean {
    return this.topics.some(
      ({ run }) => run.partitions.isAwaitingPlan || run.cursors.some(({ isReading }) => isReading),
    )
  }

  get holdsMerge(): boolean {
    return this.topics.some(({ run }) => run.partitions.holdsMerge)
  }

  /** Returns true once for each time that logs were truncated. */
  takeTruncations(): boolean {
    const truncated = this.topics.filter(({ run }) => run.partitions.hasNewTruncation)
    for (const { run } of truncated) run.partitions.hasNewTruncation = false
    return truncated.length > 0
  }

  stopWaiting(): void {
    for (const { run } of this.topics) run.partitions.stopWaiting()
  }

  /** The cursors, by topic and partition. */
  get cursors(): readonly PartitionCursor[] {
    const lists = this.topics.map(({ run }) => run.cursors)
    return lists.length === 1 ? (lists[0] ?? []) : lists.flat()
  }

  get scannedBytes(): number {
    return this.topics.reduce((sum, { run }) => sum + run.scannedBytes, 0)
  }

  get aheadCounts(): { readonly scanned: number } {
    return { scanned: this.topics.reduce((sum, { run }) => sum + run.aheadCounts.scanned, 0) }
  }

  /**
   * Sends the next fetches of a scan that drops records early, so that fetching overlaps with filtering. Returns true for
   * such a scan. Any other scan does not prefetch, because it usually needs only one fetch.
   */
  prefetch(): boolean {
    if (this.#dropsRecords) this.#reader.sendFetches()
    return this.#dropsRecords
  }

  /**
   * Sends the fetches that are due, and decodes records for a few milliseconds. Returns true if fetched records remain
   * to be decoded.
   */
  fetchAndDecode(): boolean {
    const deadlineMs = this.#options.clock.monotonicMs() + DECODE_TIME_SLICE_MS
    const { cursors, topics } = this
    if (cursors.some(({ isHeld }) => isHeld))
      releaseNewest(cursors, Math.max(...topics.map(({ run }) => run.largestBatchBytes)))
    this.#roundRobinIndex = (this.#roundRobinIndex + 1) % topics.length
    let hasUndecodedRecords = false
    for (const { run } of [...topics.slice(this.#roundRobinIndex), ...topics.slice(0, this.#roundRobinIndex)])
      if (run.decodeUntil(deadlineMs)) hasUndecodedRecords = true
    this.#endOffsetPoller?.reapply()
    this.#skipAhead?.advance(cursors, this.#options.clock.monotonicMs())
    this.#reader.sendFetches()
    this.#endOffsetPoller?.pollIfDue(cursors.map(({ reader }) => reader))
    return hasUndecodedRecords
  }

  async close(): Promise<void> {
    this.#closeController.abort()
    this.#reader.close()
    await Promise.all(this.topics.map(({ run }) => run.close()))
  }
}
