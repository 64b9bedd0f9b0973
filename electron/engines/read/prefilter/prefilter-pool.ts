/**
 * Uses other cores for a search whose limit is decoding. Threads test fetched batches that the scan has not reached yet
 * (`prefilter.ts`), and the scan then passes over the records that they have ruled out.
 *
 * The scan never waits for a thread. It reads the buffered batches from the front, the threads take them from the back, and
 * where an answer is missing, the scan tests the records itself. So a thread that is slow, hangs or dies costs only time.
 */
import { availableParallelism } from 'node:os'
import { type CancelTimer, type Clock, KIB } from '#broker/base'
import type { BatchHeader } from '#broker/protocol'
import { type RunningWorker, startWorker } from '#broker/system'
import { APP_WORKERS } from '../../../runtime/app-workers.ts'
import type { RecordDecoder } from '../../decode/index.ts'
import type { PartitionCursor } from '../scan/scan-cursor.ts'
import type { PrefilterAnswer, PrefilterJob, PrefilterRequest } from './prefilter.ts'

/** Each thread takes memory, and with more of them the scan could not fetch and pass over the records fast enough. */
const MAX_THREADS = 3
const THRESHOLDS = {
  /** So long a scan decodes alone, before it judges whether threads would help. */
  busyMs: 100,
  /** The part of its time in which it decodes. In the rest, it waits for the brokers or for its caller. */
  busyRatio: 0.5,
  /** A thread needs about this long to load and compile its code, so less remaining work is not worth its start. */
  remainingMs: 500,
}
/** A request ends with the batch that reaches one of these. It then takes about ten milliseconds. */
const REQUEST_LIMITS = { recordCount: 2_000, sizeBytes: 256 * KIB }
/** The scan sends requests only between its time slices, so each thread needs some in reserve. */
const MAX_OPEN_REQUESTS = 4
/** The threads end after this time without an answer: the scan is paused or waits for a broker, or a condition hangs. */
const IDLE_MS = 5_000
/** A thread stops between two requests. One that hangs in a condition is terminated after this time. */
const STOP_TIMEOUT_MS = 1_000

/** The threads that the scans of one reader share. */
export interface SpareThreads {
  freeCount: number
  readonly thresholds: typeof THRESHOLDS
  readonly start: (job: PrefilterJob) => Promise<Pick<RunningWorker, 'port' | 'stop'>>
}

export function createSpareThreads(): SpareThreads {
  return {
    freeCount: Math.min(MAX_THREADS, availableParallelism() - 1),
    thresholds: THRESHOLDS,
    start: (job) => startWorker(APP_WORKERS.prefilter, { name: 'prefilter', data: job }),
  }
}

interface PoolOptions {
  readonly job: PrefilterJob
  readonly spareThreads: SpareThreads
  readonly schemas: RecordDecoder['usedSchemas']
  readonly clock: Clock
  readonly listCursors: () => readonly PartitionCursor[]
}

interface Thread {
  readonly port: RunningWorker['port']
  /** The batches of each request that has no answer yet, the oldest first. */
  readonly requests: (readonly BatchHeader[])[]
  sentSchemaCount: number
}

/** What the scan has done by itself since `sinceMs`. */
interface Load {
  readonly sinceMs: number
  busyMs: number
  scannedCount: number
  missCount: number
}

export class PrefilterPool {
  readonly #options: PoolOptions
  readonly #answers = new WeakMap<BatchHeader, ReadonlySet<number>>()
  /** The threads that this scan holds. A start that has failed gives null. */
  #starts: Promise<Pick<RunningWorker, 'stop'> | null>[] = []
  #threads: Thread[] = []
  #load: Load | null = null
  #cursorIndex = 0
  #cancelIdleTimer: CancelTimer = () => {}
  #whenStopped: Promise<unknown> = Promise.resolve()

  constructor(options: PoolOptions) {
    this.#options = options
  }

  /** Returns the offsets that a thread has not ruled out in a batch, or undefined if no thread has tested the batch. */
  findCandidates(batch: BatchHeader): ReadonlySet<number> | undefined {
    return this.#answers.get(batch)
  }

  /**
   * Notes a time slice of the scan, and starts the threads once they would help: the scan decodes for most of its time, most
   * records are decoded only to be missed, and enough records remain. A slow link or a search of the bytes starts none.
   */
  noteSlice({ busyMs, scannedCount, missCount }: Omit<Load, 'sinceMs'>): void {
    if (this.#starts.length > 0 || scannedCount === 0) return
    const nowMs = this.#options.clock.monotonicMs()
    const load = (this.#load ??= { sinceMs: nowMs - busyMs, busyMs: 0, scannedCount: 0, missCount: 0 })
    load.busyMs += busyMs
    load.scannedCount += scannedCount
    load.missCount += missCount
    const { thresholds } = this.#options.spareThreads
    if (load.busyMs < thresholds.busyMs) return
    this.#load = null
    const remainingCount = this.#options
      .listCursors()
      .reduce(
        (sum, cursor) => sum + (cursor.isReading ? cursor.to - cursor.from - cursor.readOffsetCount : 0),
        0,
      )
    if (
      load.busyMs >= (nowMs - load.sinceMs) * thresholds.busyRatio &&
      load.missCount * 2 > load.scannedCount &&
      (remainingCount * load.busyMs) / load.scannedCount >= thresholds.remainingMs
    )
      this.#startThreads()
  }

  /** Gives each thread batches to test, as far as there are any. */
  sendRequests(): void {
    if (this.#threads.length === 0) return
    const cursors = this.#options.listCursors().filter(({ isReading }) => isReading)
    for (let emptyCount = 0; emptyCount < cursors.length;) {
      const thread = this.#threads.reduce((best, each) =>
        each.requests.length < best.requests.length ? each : best,
      )
      if (thread.requests.length >= MAX_OPEN_REQUESTS) return
      this.#cursorIndex += 1
      const cursor = cursors[this.#cursorIndex % cursors.length]
      const lent = cursor?.reader.lendLastBatches(REQUEST_LIMITS) ?? null
      emptyCount = lent === null ? emptyCount + 1 : 0
      if (cursor === undefined || lent === null) continue
      const schemas = [...this.#options.schemas].slice(thread.sentSchemaCount)
      const bytes = new Uint8Array(lent.bytes) // a copy, because the scan keeps its own
      thread.sentSchemaCount += schemas.length
      thread.requests.push(lent.batches)
      const request: PrefilterRequest = { partition: cursor.partition, bytes, schemas }
      thread.port.postMessage(request, [bytes.buffer])
    }
  }

  /** Ends the threads, and gives them back to the other scans. A later `noteSlice` can start new ones. */
  async stop(): Promise<void> {
    this.#cancelIdleTimer()
    for (const { port } of this.#threads) port.close()
    const stops = this.#starts.map(async (start) => {
      await (await start)?.stop(STOP_TIMEOUT_MS)
      this.#options.spareThreads.freeCount += 1
    })
    this.#starts = []
    this.#threads = []
    this.#whenStopped = Promise.all([this.#whenStopped, ...stops])
    await this.#whenStopped
  }

  #startThreads(): void {
    const { spareThreads, job } = this.#options
    const starts = this.#starts
    const start = async () => {
      const worker = await spareThreads.start(job).catch(() => null) // the scan does all the work, as on one core
      if (worker !== null && starts === this.#starts) this.#addThread(worker.port)
      return worker
    }
    for (; spareThreads.freeCount > 0; spareThreads.freeCount -= 1) starts.push(start())
  }

  #addThread(port: Thread['port']): void {
    const thread: Thread = { port, requests: [], sentSchemaCount: 0 }
    this.#threads.push(thread)
    port.on('message', (answer: PrefilterAnswer) => {
      if (!this.#threads.includes(thread)) return
      for (const batch of thread.requests.shift() ?? []) if (answer !== null) this.#answers.set(batch, answer)
      this.#keepBusy()
    })
    this.#keepBusy()
  }

  #keepBusy(): void {
    this.#cancelIdleTimer()
    this.#cancelIdleTimer = this.#options.clock.after(IDLE_MS, () => void this.stop())
    this.sendRequests()
  }
}
