/** The calls of asynchronous steps that have not been passed on. Results leave in the order of their records. */
import { type Clock, raceAbort } from '../../../base/index.ts'
import type { AsyncContext } from '../records.ts'
import { StreamsError } from '../streams-error.ts'
import type { InputRecord } from './input-record.ts'

/** More records than running calls may wait, so that a slow call or a frequent key does not leave the others unused. */
const WAITING_CALLS_PER_SLOT = 4

/** An asynchronous step. */
export interface AsyncSpec {
  readonly concurrency: number
  readonly timeoutMs: number
  readonly run: (
    key: unknown,
    value: unknown,
    record: AsyncContext,
  ) => Promise<(readonly [unknown, unknown])[]>
}

interface CallRecord {
  readonly key: unknown
  readonly value: unknown
  readonly timestampMs: number
}

/** What a call needs of its `Step`. */
interface CallingStep {
  readonly context: Omit<AsyncContext, 'signal'> & {
    readonly input: InputRecord
    readonly orderMs: number
    readonly watermarkMs: number
  }
  forward(key: unknown, value: unknown, timestampMs: number, oldValue: null): void
  fail(failure: { stage: 'process'; error: unknown; part: null }, record: CallRecord): void
}

/** The calls of one step, over all tasks. */
class StepCalls {
  openCount = 0
  runningCount = 0
  readonly waitingForSlot: (() => void)[] = []
  readonly lastByKey = new Map<string, Promise<unknown>>()
}

/** The calls of one session or test driver. */
export class AsyncCalls {
  /** True if no further record should be processed before `settle`. */
  isFull = false
  readonly #clock: Pick<Clock, 'after'>
  readonly #steps = new Map<AsyncSpec, StepCalls>()
  readonly #running = new Set<AbortController>()
  /** Each resolves with the function that passes its result on. */
  #calls: Promise<() => void>[] = []
  #isClosed = false

  constructor(clock: Pick<Clock, 'after'>) {
    this.#clock = clock
  }

  get size(): number {
    return this.#calls.length
  }

  /** Calls with the same `keyId` run one after the other. */
  add(step: CallingStep, spec: AsyncSpec, record: CallRecord & { readonly keyId: string | null }): void {
    const { key, value, timestampMs, keyId } = record
    const { context } = step
    const { input, headers, orderMs, watermarkMs, streamTimeMs, topic, partition, offset } = context
    const calls = this.#steps.get(spec) ?? new StepCalls()
    this.#steps.set(spec, calls)
    if (++calls.openCount >= spec.concurrency * WAITING_CALLS_PER_SLOT) this.isFull = true
    const run = (signal: AbortSignal) =>
      spec.run(key, value, { topic, partition, offset, timestampMs, headers, streamTimeMs, signal })
    const inContext = (work: () => void) => {
      const later = { orderMs: context.orderMs, watermarkMs: context.watermarkMs }
      Object.assign(context, { input, headers, orderMs, watermarkMs })
      work()
      Object.assign(context, later)
    }
    const call = Promise.resolve(keyId === null ? undefined : calls.lastByKey.get(keyId))
      .then(() => this.#runInSlot(spec, calls, run))
      .then(
        (pairs) => () =>
          inContext(() => pairs.forEach((pair) => step.forward(pair[0], pair[1], timestampMs, null))),
        // The handler decides at once, because the next call of the key must not overtake one that will be repeated.
        (error: unknown) => {
          if (!this.#isClosed) inContext(() => step.fail({ stage: 'process', error, part: null }, record))
          return () => {}
        },
      )
      .catch((error: unknown) => {
        this.close()
        return () => {
          throw error
        }
      })
    if (keyId !== null) calls.lastByKey.set(keyId, call)
    this.#calls.push(call)
  }

  /** Waits for all calls, also for those that their results cause. @throws StreamsError `record-failed`. */
  async settle(): Promise<void> {
    for (const call of this.#calls) (await call)()
    if (this.#isClosed)
      throw new StreamsError('state-unavailable', 'The calls of asynchronous steps were aborted')
    this.#calls = []
    this.#steps.clear()
    this.isFull = false
  }

  /** Aborts the running calls, and starts no others. */
  close(): void {
    this.#isClosed = true
    for (const controller of this.#running) controller.abort()
  }

  async #runInSlot<Result>(
    { concurrency, timeoutMs }: AsyncSpec,
    calls: StepCalls,
    run: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    if (calls.runningCount < concurrency) calls.runningCount += 1
    else await new Promise<void>((resolve) => calls.waitingForSlot.push(resolve))
    const controller = new AbortController()
    const { signal } = controller
    if (this.#isClosed) controller.abort()
    this.#running.add(controller)
    const cancelTimer = this.#clock.after(timeoutMs, () =>
      controller.abort(new StreamsError('invalid-value', `The call did not end within ${timeoutMs} ms`)),
    )
    try {
      signal.throwIfAborted()
      return await raceAbort(run(signal), signal)
    } finally {
      cancelTimer()
      this.#running.delete(controller)
      const next = calls.waitingForSlot.shift()
      if (next === undefined) calls.runningCount -= 1
      else next()
    }
  }
}
