/**
 * The scan of one open tab. It continues while the user views another tab, and keeps its records. The page is updated
 * at most a few times per second. A paused scan receives no events: flow control pauses the service, and no record is
 * lost.
 */
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { RecordPreview, ScanEvent, ScanInput } from '#contract/messages'
import { createStore, type Store } from '../../../lib/create-store.ts'
import { nowMs } from '../../../lib/now.ts'
import { addSample, type LiveSample } from './live-series.ts'
import { type Continuation, continueLive, continueWithAddedFilters, matchingRows } from './narrow.ts'
import { applyEvents, EMPTY_SCAN, resume, type ScanModel } from './scan-model.ts'

/** Minimum time between two updates of the page. */
const RENDER_INTERVAL_MS = 120

export interface ScanSnapshot {
  readonly input: ScanInput | null
  readonly model: ScanModel
  readonly state: 'idle' | 'running' | 'paused' | 'ended' | 'failed'
  readonly error: AppError | null
  /** Rows of the previous scan, shown at the start of this scan. */
  readonly staleRows: readonly RecordPreview[]
  /**
   * Whether the stale rows satisfy the new conditions. If so, they are shown until this scan has found the same number
   * of rows.
   */
  readonly staleRowsMatchFilter: boolean
  readonly samples: readonly LiveSample[]
}

const IDLE: ScanSnapshot = {
  input: null,
  model: EMPTY_SCAN,
  state: 'idle',
  error: null,
  staleRows: [],
  staleRowsMatchFilter: false,
  samples: [],
}

export interface ScanStart {
  /** A scan with a different key replaces the current scan. */
  readonly key: string
  /** Scans that differ only in their conditions have the same range key. */
  readonly rangeKey: string
  readonly input: ScanInput
}

export class ScanSession {
  readonly store: Store<ScanSnapshot> = createStore<ScanSnapshot>(IDLE)
  #key: string | null = null
  #rangeKey: string | null = null
  /**
   * The last records that a scan of this range returned. The user can filter them even if the cluster is unreachable.
   */
  #lastLoadedRows: { readonly rows: readonly RecordPreview[]; readonly input: ScanInput } | null = null
  #abort = new AbortController()
  #gate = new Gate()

  /**
   * Starts a scan, unless the current scan has the same key. If only the conditions have changed, the loaded rows that
   * satisfy them are shown immediately.
   */
  ensureStarted(client: AppClient, { key, rangeKey, input }: ScanStart): void {
    if (key === this.#key) return
    const isSameRange = rangeKey === this.#rangeKey
    this.#key = key
    this.#rangeKey = rangeKey
    const { model, staleRows, input: before, state } = this.store.get()
    if (before !== null && model.rows.length > 0) this.#lastLoadedRows = { rows: model.rows, input: before }
    if (!isSameRange || before === null || this.#lastLoadedRows === null) {
      this.#lastLoadedRows = null
      this.#run(client, { ...IDLE, input, staleRows: model.rows.length > 0 ? model.rows : staleRows })
      return
    }
    const continueScan = input.from.type === 'live' ? continueLive : continueWithAddedFilters
    const continuation = state === 'failed' ? null : continueScan(model, before, input)
    if (continuation !== null) {
      this.#continue(client, input, continuation)
      return
    }
    const matching = matchingRows(this.#lastLoadedRows.rows, this.#lastLoadedRows.input, input)
    this.#run(client, {
      ...IDLE,
      input,
      staleRows: matching?.rows ?? this.#lastLoadedRows.rows,
      staleRowsMatchFilter: matching !== null,
    })
  }

  /** Continues a scan that has reached its limit or was stopped. */
  readMore(client: AppClient): void {
    const { input, model } = this.store.get()
    if (input === null || model.rest.length === 0) return
    const rest = [...model.rest]
    const next = { ...IDLE, input, model: resume(model) }
    this.#run(client, next, { ...input, readLimit: null, ranges: rest })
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
    this.#abort.abort()
    this.#gate.open()
    this.store.update((current) =>
      current.state === 'running' || current.state === 'paused' ? { ...current, state: 'ended' } : current,
    )
  }

  /** Stops the scan and removes the records. */
  clear(): void {
    this.stop()
    this.#key = null
    this.#lastLoadedRows = null
    this.store.set(IDLE)
  }

  /**
   * Resumes a scan with new conditions. If no ranges remain or the scan has a read limit, only shows the filtered rows.
   */
  #continue(client: AppClient, input: ScanInput, { model, ranges }: Continuation): void {
    const isFinished = ranges.length === 0
    if (isFinished || (input.readLimit !== null && input.from.type !== 'live')) {
      this.stop()
      this.store.set({
        ...IDLE,
        input,
        model: { ...model, end: isFinished ? 'end' : 'limit', rest: ranges },
        state: 'ended',
      })
    } else this.#run(client, { ...IDLE, input, model }, { ...input, ranges: [...ranges] })
  }

  #run(client: AppClient, start: ScanSnapshot, input: ScanInput | null = start.input): void {
    this.#abort.abort()
    this.#gate.open()
    if (input === null) return
    this.#abort = new AbortController()
    this.#gate = new Gate()
    const { signal } = this.#abort
    this.store.set({ ...start, state: 'running' })
    void this.#drain(client.messages.scan(input, { signal }), { input, signal, gate: this.#gate })
  }

  async #drain(
    events: AsyncIterable<ScanEvent>,
    run: { readonly input: ScanInput; readonly signal: AbortSignal; readonly gate: Gate },
  ): Promise<void> {
    let pending: ScanEvent[] = []
    let timer: ReturnType<typeof setTimeout> | null = null
    const flush = (change: Partial<ScanSnapshot> = {}) => {
      if (timer !== null) clearTimeout(timer)
      timer = null
      if (run.signal.aborted) return
      const found = pending
      pending = []
      this.store.update((current) => ({ ...withEvents(current, found, run.input), ...change }))
    }
    try {
      for await (const event of events) {
        pending.push(event)
        timer ??= setTimeout(flush, RENDER_INTERVAL_MS)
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

function withEvents(snapshot: ScanSnapshot, events: readonly ScanEvent[], input: ScanInput): ScanSnapshot {
  const model = applyEvents(snapshot.model, events, input)
  const hasProgress = input.from.type === 'live' && events.some(({ type }) => type === 'progress')
  return {
    ...snapshot,
    model,
    staleRows: hasReplacedStaleRows(snapshot, model.rows.length) ? [] : snapshot.staleRows,
    samples: hasProgress
      ? addSample(
          snapshot.samples,
          { atMs: nowMs(), scanned: model.scannedRecords, matched: model.matchedRecords },
          model.elapsedMs,
        )
      : snapshot.samples,
  }
}

function hasReplacedStaleRows({ staleRows, staleRowsMatchFilter }: ScanSnapshot, rowCount: number): boolean {
  return rowCount > 0 && (!staleRowsMatchFilter || rowCount >= staleRows.length)
}

/** While the gate is closed, the consumer of a stream waits. */
class Gate {
  #open: (() => void) | null = null
  #barrier: Promise<void> = Promise.resolve()

  close(): void {
    if (this.#open !== null) return
    this.#barrier = new Promise((resolve) => {
      this.#open = resolve
    })
  }

  open(): void {
    this.#open?.()
    this.#open = null
  }

  whenOpen(): Promise<void> {
    return this.#barrier
  }
}
