import { AssertionError, describeError, unreachable } from '../../../base/index.ts'
import type { DropReason, RecordContext, RecordError, RecordOrigin, Span, TraceDetail } from '../records.ts'
import type { StateStore, StoreSpec } from '../state/state-store.ts'
import { StreamsError } from '../streams-error.ts'
import type { StepCounts, TaskContext } from './task-context.ts'

/** Receives a record. `oldValue` is the row's previous value if a table was asked to send it, and otherwise null. */
export type Receiver = (key: unknown, value: unknown, timestampMs: number, oldValue: unknown) => void

/** The name and the span of a step. */
export interface StepLabel {
  readonly name: string
  readonly kind: string
  readonly span: Span | null
}

/** A record inside a step. */
export interface StepRecord {
  readonly key: unknown
  readonly value: unknown
  readonly timestampMs: number
}

/** Reading the clock takes as long as a simple step, so only one record in this many is timed. */
const TIMING_INTERVAL = 64
/** The weight of the newest time in the mean. The first records are much slower, because their code is not compiled yet. */
const TIMING_WEIGHT = 0.1

const DROP_TYPES = {
  deserialize: 'undecodable',
  process: 'failed',
  serialize: 'unencodable',
  write: 'unencodable',
} as const

/** One step in one task. It passes records on, and does the counting, tracing and error handling for the operator. */
export class Step {
  readonly node: StepLabel
  readonly context: TaskContext
  readonly counts: StepCounts
  /** The receivers of the next steps, in the order of their creation. */
  readonly children: Receiver[] = []
  readonly isTraced: boolean
  /** Set by an operator whose lookups must not see cached rows, because it may never hear that they were deleted. */
  readsEmittedRows = false
  /** Set by an operator that looks up the rows of this time, if their table has a history. */
  lookupMs = Number.POSITIVE_INFINITY
  /** Set by an operator with a cache. Emits what the cache holds. */
  flush: (() => void) | null = null
  /** Set by an operator with its own stream time. Moves it without a record, and emits what closes. */
  advance: ((timeMs: number) => void) | null = null
  /** Grows with each record that is passed on, dropped or kept. */
  #outcomeCount = 0

  constructor(node: StepLabel, context: TaskContext) {
    this.node = node
    this.context = context
    this.counts = context.host.counts(node.name)
    this.isTraced = context.host.trace !== undefined
  }

  /** Passes a record to all next steps. */
  readonly forward: Receiver = (key, value, timestampMs, oldValue) => {
    this.counts.outCount += 1
    this.#outcomeCount += 1
    if (this.isTraced) this.trace({ type: 'out' }, { key, value, timestampMs })
    for (const child of this.children) child(key ?? null, value ?? null, timestampMs, oldValue ?? null)
  }

  /** Says that the step has taken the record without passing it on now: into its state, its cache, or a user's code. */
  keep(): void {
    this.#outcomeCount += 1
  }

  /** Wraps the operator's receiver. Each record must be passed on, kept, or dropped with a reason. */
  guard(receive: Receiver, hasState: boolean): Receiver {
    const { counts, isTraced } = this
    const checkTime = hasState ? this.context.host.checkStateTime : undefined
    return (key, value, timestampMs, oldValue) => {
      counts.inCount += 1
      if (isTraced) this.trace({ type: 'in' }, { key, value, timestampMs })
      const refusal = checkTime?.(timestampMs)
      if (refusal)
        return this.refuse(new StreamsError('invalid-timestamp', refusal), { key, value, timestampMs })
      const outcomeCount = this.#outcomeCount
      try {
        // `bind` instead of a closure, which would move the arguments of every call to the heap.
        if (this.isTimed()) this.time(receive.bind(null, key, value, timestampMs, oldValue))
        else receive(key, value, timestampMs, oldValue)
      } catch (error) {
        this.fail({ stage: 'process', error, part: null }, { key, value, timestampMs })
      }
      if (this.#outcomeCount === outcomeCount)
        unreachable('a step accounts for each record', { step: this.node.name })
    }
  }

  /** True if the record that was just counted should go through `time`. */
  isTimed(): boolean {
    const { inCount } = this.counts
    return inCount < TIMING_INTERVAL || inCount % TIMING_INTERVAL === 0 || this.context.laterStepsMs >= 0
  }

  time(work: () => void): void {
    const { context, counts } = this
    const outerMs = context.laterStepsMs
    const startMs = context.host.monotonicMs()
    context.laterStepsMs = 0
    try {
      work()
    } finally {
      const elapsedMs = context.host.monotonicMs() - startMs
      const ownMs = elapsedMs - context.laterStepsMs
      counts.meanMs += (ownMs - counts.meanMs) * (counts.inCount <= 2 ? 1 : TIMING_WEIGHT)
      context.laterStepsMs = outerMs < 0 ? -1 : outerMs + elapsedMs
    }
  }

  /** Returns the context for a call of a user's function. */
  at(timestampMs: number): RecordContext {
    const { context } = this
    context.timestampMs = timestampMs
    context.step = this
    return context
  }

  store(spec: StoreSpec): StateStore {
    return this.context.host.store(spec)
  }

  drop(reason: DropReason, record: StepRecord): void {
    const { dropCounts } = this.counts
    this.#outcomeCount += 1
    dropCounts[reason.type] = (dropCounts[reason.type] ?? 0) + 1
    if (this.isTraced) this.trace({ type: 'drop', reason }, record)
    this.context.host.onDrop?.({ type: 'drop', reason, ...this.#describe(record) })
  }

  /** Drops the record if the error handler agrees. @throws StreamsError `record-failed` otherwise. */
  fail(
    failure: Pick<RecordError, 'error' | 'part'> & { readonly stage: keyof typeof DROP_TYPES },
    record: StepRecord,
  ): void {
    const { error, stage, part } = failure
    // A later step has already asked the handler.
    if (error instanceof AssertionError || (error instanceof StreamsError && error.code === 'record-failed'))
      throw error
    if (this.#askHandler(failure) === 'continue') {
      this.drop({ type: DROP_TYPES[stage], message: describeError(error) }, record)
      return
    }
    const { topic, partition, offset } = this.context
    const subject = topic === '' ? 'a timer' : `the record at offset ${offset} of ${topic}-${partition}`
    throw new StreamsError(
      'record-failed',
      `Step ${this.node.name} could not ${stage} ${part === null ? '' : `the ${part} of `}${subject}: ${describeError(error)}`,
      { cause: error },
    )
  }

  /** Fails a record that a broker would refuse. */
  refuse(error: StreamsError, record: StepRecord): void {
    this.fail({ stage: 'write', error, part: null }, record)
  }

  report(error: unknown): void {
    this.#askHandler({ stage: 'reported', error, part: null })
    const record = { key: null, value: null, timestampMs: this.context.timestampMs }
    this.trace({ type: 'error', message: describeError(error) }, record)
  }

  trace(event: TraceDetail, record: StepRecord): void {
    this.context.host.trace?.({ ...event, ...this.#describe(record) })
  }

  #describe({ key, value, timestampMs }: StepRecord) {
    const { name: step, span } = this.node
    const { streamTimeMs } = this.context
    return { step, span, origin: this.#origin(), key, value, timestampMs, streamTimeMs }
  }

  #askHandler(failure: Pick<RecordError, 'stage' | 'error' | 'part'>): 'continue' | 'fail' {
    const { host, input } = this.context
    const { name, span } = this.node
    this.counts.errorCount += 1
    const details = { step: name, span, origin: this.#origin(), keyBytes: input.key, valueBytes: input.value }
    return host.onRecordError?.({ ...failure, ...details }) ?? 'fail'
  }

  #origin(): RecordOrigin {
    const { topic, partition, offset } = this.context.input
    return { topic, partition, offset }
  }
}
