/**
 * Runs the scan for one open tab. The scan continues, and retains its records, while the user views another tab. UI
 * updates are throttled to a few per second. A paused scan stops reading events, so backpressure pauses the back end
 * and no record is lost.
 */

import type { AppReader } from '#contract'
import type { ConnectionState } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { RecordPreview, ScanEvent, TopicsScan } from '#contract/kafka/messages'
import { continueScan } from '#logic/records/scan-topics'
import { createStore, type Store } from '../../../lib/create-store.ts'
import { nowMs } from '../../../lib/now.ts'
import {
  type Continuation,
  continueLiveTail,
  continueWithAddedFilters,
  filterLoadedRows,
} from './filter-loaded-rows.ts'
import { extendLiveExtent, type LiveExtent, planReread } from './live-extent.ts'
import { addSample, type LiveSample } from './live-series.ts'
import { applyEvents, calculateLag, EMPTY_SCAN, modelForResuming, type ScanModel } from './scan-model.ts'

/** Minimum time between two updates of the page. */
const RENDER_INTERVAL_MS = 120

export interface ScanSnapshot {
  readonly input: TopicsScan | null
  readonly model: ScanModel
  readonly state: 'idle' | 'running' | 'paused' | 'ended' | 'failed'
  readonly error: AppError | null
  /** Rows of the previous scan. The table shows them until this scan returns its own rows. */
  readonly staleRows: readonly RecordPreview[]
  /**
   * True if the stale rows match the new filter. In that case, the stale rows stay visible until this scan has found at
   * least as many rows.
   */
  readonly staleRowsMatchFilter: boolean
  readonly samples: readonly LiveSample[]
}

const IDLE_SNAPSHOT: ScanSnapshot = {
  input: null,
  model: EMPTY_SCAN,
  state: 'idle',
  error: null,
  staleRows: [],
  staleRowsMatchFilter: false,
  samples: [],
}

export interface ScanRequest {
  /** Identifies the scan request. A request with a different `key` replaces the current scan. */
  readonly key: string
  /** Identifies the request without its filter. Scans that differ only in their filter have the same `rangeKey`. */
  readonly rangeKey: string
  readonly input: TopicsScan
}

export class ScanSession {
  readonly store: Store<ScanSnapshot> = createStore<ScanSnapshot>(IDLE_SNAPSHOT)
  #key: string | null = null
  #rangeKey: string | null = null
  /**
   * The most recent rows loaded for the current `rangeKey`. The user can filter them even if the cluster is
   * unreachable.
   */
  #lastLoadedRows: { readonly rows: readonly RecordPreview[]; readonly input: TopicsScan } | null = null
  /** Empty unless the scan is a live tail that has found its offsets. */
  #liveExtent: LiveExtent = new Map()
  #abortController = new AbortController()
  #gate = new Gate()
  #isRefreshDue = false
  #wasLoginRefused = false

  /**
   * Starts a scan, unless the current scan has the same key. If only the filter has changed, the loaded rows that match
   * the new filter are shown immediately.
   */
  ensureStarted(client: AppReader, { key, rangeKey, input }: ScanRequest): void {
    if (key === this.#key) return
    const isSameRange = rangeKey === this.#rangeKey
    this.#key = key
    this.#rangeKey = rangeKey
    const { model, staleRows, input: previousInput, state } = this.store.get()
    if (previousInput !== null && model.rows.length > 0)
      this.#lastLoadedRows = { rows: model.rows, input: previousInput }
    if (isSameRange && previousInput !== null && this.#liveExtent.size > 0) {
      this.#refilterLiveTail(client, previousInput, input)
      return
    }
    this.#liveExtent = new Map()
    if (
      !isSameRange ||
      previousInput === null ||
      this.#lastLoadedRows === null ||
      input.from.type === 'live'
    ) {
      this.#lastLoadedRows = null
      this.#startRun(client, {
        ...IDLE_SNAPSHOT,
        input,
        staleRows: model.rows.length > 0 ? model.rows : staleRows,
      })
      return
    }
    const continuation = state === 'failed' ? null : continueWithAddedFilters(model, previousInput, input)
    if (continuation !== null) {
      this.#continueWithNewFilters(client, input, continuation)
      return
    }
    const matchResult = filterLoadedRows(this.#lastLoadedRows.rows, this.#lastLoadedRows.input, input)
    this.#startRun(client, {
      ...IDLE_SNAPSHOT,
      input,
      staleRows: matchResult?.rows ?? this.#lastLoadedRows.rows,
      staleRowsMatchFilter: matchResult !== null,
    })
  }

  /**
   * Call it with each state of the connection. A live tail has the credentials of its start, so after a refused login it
   * starts again when the connection works, and reads what it has missed.
   */
  noteConnection(client: AppReader, connection: ConnectionState | undefined): void {
    if (connection?.state === 'failed' && connection.nextCheckMs === null) this.#wasLoginRefused = true
    if (connection?.state !== 'connected' || !this.#wasLoginRefused) return
    this.#wasLoginRefused = false
    const { input, state } = this.store.get()
    if (input?.from.type === 'live' && (state === 'running' || state === 'failed'))
      this.#rereadLiveTail(client, input, input)
  }

  /** Makes the next scan read from the cluster, and not from the batches that the app has kept. */
  noteRefresh(): void {
    this.#isRefreshDue = true
  }

  /** Continues a scan that has reached its limit or was stopped. */
  readMore(client: AppReader): void {
    const { input, model } = this.store.get()
    if (input === null || model.rest.length === 0) return
    const initialSnapshot = { ...IDLE_SNAPSHOT, input, model: modelForResuming(model) }
    this.#startRun(client, initialSnapshot, continueScan(input, { ranges: model.rest, logs: model.logs }))
  }

  pause(): void {
    if (this.store.get().state !== 'running') return
    this.#gate.close()
    this.store.update((current) => ({ ...current, state: 'paused' }))
  }

  continue(): void {
    if (this.store.get().state !== 'paused') return
    this.store.update((current) => ({ ...current, state: 'running' }))
    this.#gate.open()
  }

  /** Stops the scan and keeps the records. */
  stop(): void {
    this.#abortController.abort()
    this.#gate.open()
    this.store.update((current) =>
      current.state === 'running' || current.state === 'paused' ? { ...current, state: 'ended' } : current,
    )
  }

  /** Stops the scan and removes the records. */
  clear(): void {
    this.stop()
    this.#key = null
    this.#liveExtent = new Map()
    this.#lastLoadedRows = null
    this.store.set(IDLE_SNAPSHOT)
  }

  /** Changes the filter of a live tail, so that its rows are those that it would have with this filter from its start. */
  #refilterLiveTail(client: AppReader, previousInput: TopicsScan, input: TopicsScan): void {
    const { model, state } = this.store.get()
    const continuation = state === 'failed' ? null : continueLiveTail(model, previousInput, input)
    if (continuation === null) this.#rereadLiveTail(client, previousInput, input)
    else this.#continueWithNewFilters(client, input, continuation)
  }

  #rereadLiveTail(client: AppReader, previousInput: TopicsScan, input: TopicsScan): void {
    const { model } = this.store.get()
    const { ranges, omittedCount } = planReread(this.#liveExtent, input.partitions)
    const { logs } = model
    const staleRows = filterLoadedRows(model.rows, previousInput, input)?.rows ?? []
    this.#startRun(
      client,
      {
        ...IDLE_SNAPSHOT,
        input,
        model: { ...EMPTY_SCAN, logs, omittedLiveCount: omittedCount },
        staleRows,
        staleRowsMatchFilter: true,
      },
      ranges.length === 0 ? input : continueScan(input, { ranges, logs }),
    )
  }

  /** Resumes a scan with new filters. If no offset ranges are left to read, the filtered rows are the result. */
  #continueWithNewFilters(client: AppReader, input: TopicsScan, { model, ranges }: Continuation): void {
    if (ranges.length === 0) {
      this.stop()
      this.store.set({
        ...IDLE_SNAPSHOT,
        input,
        model: { ...model, end: 'end', rest: ranges },
        state: 'ended',
      })
    } else
      this.#startRun(
        client,
        { ...IDLE_SNAPSHOT, input, model },
        continueScan(input, { ranges, logs: model.logs }),
      )
  }

  #startRun(
    client: AppReader,
    initialSnapshot: ScanSnapshot,
    input: TopicsScan | null = initialSnapshot.input,
  ): void {
    this.#abortController.abort()
    this.#gate.open()
    if (input === null) return
    this.#abortController = new AbortController()
    this.#gate = new Gate()
    const { signal } = this.#abortController
    this.store.set({ ...initialSnapshot, state: 'running' })
    // Without its schema, a record shows as bytes, but a filter would miss it.
    const isFiltered = input.filters.length > 0 || input.predicate !== ''
    const events = client.messages.scan(
      {
        ...input,
        ...(isFiltered && { waitsForRegistry: true }),
        ...(this.#isRefreshDue && { isRefresh: true }),
      },
      { signal },
    )
    this.#isRefreshDue = false
    void this.#consumeEvents(events, { input, signal, gate: this.#gate })
  }

  async #consumeEvents(
    events: AsyncIterable<ScanEvent>,
    run: { readonly input: TopicsScan; readonly signal: AbortSignal; readonly gate: Gate },
  ): Promise<void> {
    let pendingEvents: ScanEvent[] = []
    let timer: ReturnType<typeof setTimeout> | null = null
    const flush = (change: Partial<ScanSnapshot> = {}) => {
      if (timer !== null) clearTimeout(timer)
      timer = null
      if (run.signal.aborted) return
      const eventBatch = pendingEvents
      pendingEvents = []
      this.store.update((current) => ({
        ...applyEventsToSnapshot(current, eventBatch, run.input),
        ...change,
      }))
    }
    try {
      for await (const event of events) {
        pendingEvents.push(event)
        if (event.type === 'progress' && run.input.from.type === 'live' && !run.signal.aborted)
          this.#liveExtent = extendLiveExtent(this.#liveExtent, event.partitions)
        // The first rows do not wait for the interval.
        if (event.type === 'records' && this.store.get().model.rows.length === 0) flush()
        else timer ??= setTimeout(flush, RENDER_INTERVAL_MS)
        await run.gate.whenOpen()
      }
      flush({ state: 'ended', staleRows: [] })
    } catch (cause) {
      const error =
        cause instanceof AppError ? cause : new AppError('internal', 'The scan failed.', { cause })
      flush({ state: 'failed', error })
    }
  }
}

function applyEventsToSnapshot(
  snapshot: ScanSnapshot,
  events: readonly ScanEvent[],
  input: TopicsScan,
): ScanSnapshot {
  const model = applyEvents(snapshot.model, events, input)
  const hasLiveProgress = input.from.type === 'live' && events.some(({ type }) => type === 'progress')
  // A live tail has no end at which the stale rows would go.
  const isUpToDate = hasLiveProgress && calculateLag(model.partitions) === 0
  return {
    ...snapshot,
    model,
    staleRows: isUpToDate || canDropStaleRows(snapshot, model.rows.length) ? [] : snapshot.staleRows,
    samples: hasLiveProgress
      ? addSample(
          snapshot.samples,
          { atMs: nowMs(), scanned: model.scannedRecords, matched: model.matchedRecords },
          model.elapsedMs,
        )
      : snapshot.samples,
  }
}

function canDropStaleRows({ staleRows, staleRowsMatchFilter }: ScanSnapshot, rowCount: number): boolean {
  return rowCount > 0 && (!staleRowsMatchFilter || rowCount >= staleRows.length)
}

/** Pauses the loop that reads the scan events. The loop waits in `whenOpen` while the gate is closed. */
class Gate {
  #releaseBarrier: (() => void) | null = null
  #barrier: Promise<void> = Promise.resolve()

  close(): void {
    if (this.#releaseBarrier !== null) return
    this.#barrier = new Promise((resolve) => {
      this.#releaseBarrier = resolve
    })
  }

  open(): void {
    this.#releaseBarrier?.()
    this.#releaseBarrier = null
  }

  whenOpen(): Promise<void> {
    return this.#barrier
  }
}
