import type { OrderStamp } from '../order/order-header.ts'
import { TaskClock } from '../order/task-clock.ts'
import type {
  DropHook,
  DropReason,
  Header,
  RecordContext,
  RecordErrorHandler,
  TraceHook,
} from '../records.ts'
import type { StateStore, StoreSpec } from '../state/state-store.ts'
import type { TableHistory } from '../state/table-history.ts'
import type { StreamsError } from '../streams-error.ts'
import type { AsyncCalls } from './async-calls.ts'
import { type InputRecord, NO_HEADERS, NO_INPUT } from './input-record.ts'

/** A topic. The name of an internal topic lacks the application's prefix. */
export interface TopicRef {
  readonly name: string
  readonly isInternal: boolean
  /** The partition count that the user chose for an internal topic. */
  readonly partitionCount?: number | undefined
}

/** The counters of a step, shared by its tasks. */
export class StepCounts {
  inCount = 0
  outCount = 0
  errorCount = 0
  /** The records that may have met a row from after their time, because the table's history had ended. */
  newerRowCount = 0
  /** The records that have met no row, because their key got one only after their time. */
  earlyCount = 0
  /** The live records that have taken the first row of their key, although it is dated after them. */
  firstRowCount = 0
  /** The updates of a table that came after a record of their time had looked up their key, or may have. */
  lateRowCount = 0
  /** The records that came to a join of streams when the other side had moved past them, and that are not dropped as late. */
  lateJoinCount = 0
  /** The older rows that a join on a foreign key has left out of its result. */
  lostVersionCount = 0
  /** The recent time for one record, without that of later steps. */
  meanMs = 0
  readonly dropCounts: Partial<Record<DropReason['type'], number>> = {}
}

/** Returns a copy of the counters, with the mean time. */
export function toStepMetrics(name: string, { inCount, outCount, dropCounts, meanMs }: StepCounts) {
  const nsPerRecord = inCount === 0 ? null : Math.round(meanMs * 1_000_000)
  return { name, inCount, outCount, dropCounts: { ...dropCounts }, nsPerRecord }
}

/** A record that a task writes. A null partition leaves the choice to the producer. */
export interface WrittenRecord {
  readonly key: Buffer | null
  readonly value: Buffer | null
  readonly timestampMs: number
  readonly headers: readonly Header[]
  readonly partition: number | null
}

/** Collects the records for one topic. */
export interface TopicOutput {
  readonly partitionCount: number
  /** Returns why the topic would refuse the record, which is then not written. */
  write(record: WrittenRecord, stamp: OrderStamp): StreamsError | undefined
}

/** What a task needs from the runner or the test driver. */
export interface TaskHost {
  readonly partition: number
  readonly isCacheEnabled: boolean
  readonly trace: TraceHook | undefined
  readonly onDrop: DropHook | undefined
  readonly onRecordError: RecordErrorHandler | undefined
  readonly calls: AsyncCalls
  /** If true, tables have no history, and joins and windows lose what Kafka Streams loses near the end of the grace period. */
  readonly followsJava?: boolean
  /** The restored clock. Default: a new one. */
  readonly clock?: TaskClock
  /** Returns why a record with this time must not enter a store, or null. */
  readonly checkStateTime?: ((timestampMs: number) => string | null) | undefined
  nowMs(): number
  monotonicMs(): number
  store(spec: StoreSpec): StateStore
  output(topic: TopicRef): TopicOutput
  counts(stepName: string): StepCounts
}

/** A timer of a processor. */
export interface Timer {
  readonly time: 'stream' | 'wall-clock'
  readonly intervalMs: number
  readonly run: (timestampMs: number) => void
  dueMs: number
}

/** The state that the steps of one task share. Users' functions see it as `RecordContext`. */
export class TaskContext implements RecordContext {
  readonly host: TaskHost
  readonly clock: TaskClock
  readonly timers = new Set<Timer>()
  /** By the store of their table. */
  readonly histories = new Map<StoreSpec, TableHistory>()
  input: InputRecord = NO_INPUT
  headers: readonly Header[] = NO_HEADERS
  timestampMs = -1
  streamTimeMs = -1
  /** What the runner stamps on repartitioned records. */
  orderMs = -1
  watermarkMs = -1
  /** While a step is timed, the time that it has spent in later steps. Otherwise -1. */
  laterStepsMs = -1
  /** A lookup that finds only newer rows takes the oldest one, if that is not dated before this time. */
  firstRowFromMs = Number.POSITIVE_INFINITY
  /** The step that last handed this context to a function. */
  step: Pick<RecordContext, 'report'> | null = null

  constructor(host: TaskHost) {
    this.host = host
    this.clock = host.clock ?? new TaskClock()
  }

  get ownMs(): number {
    return this.clock.ownMs
  }

  get topic(): string {
    return this.input.topic
  }

  get partition(): number {
    return this.input.partition
  }

  get offset(): number {
    return this.input.offset
  }

  report(error: unknown): void {
    this.step?.report(error)
  }

  /** Makes `input` the current record. */
  enter(input: InputRecord): void {
    this.input = input
    this.headers = input.headers
  }
}
