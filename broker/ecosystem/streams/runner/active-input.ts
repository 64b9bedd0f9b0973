/** One input partition of a task: the way of its records from the consumer to the task's queue, and its progress. */
import type { Consumer, ConsumerBatch, TopicPartition } from '../../../client/index.ts'
import type { Arrivals } from '../order/arrivals.ts'
import { type Bound, findLimit, NEVER, tighten } from '../order/bounds.ts'
import { decodeMetadata, encodeMetadata } from '../order/offset-metadata.ts'
import { type OrderStamp, takeOrderHeader } from '../order/order-header.ts'
import { MAX_HELD_RECORDS, type Mark, type ResumePoint, Sorter } from '../order/sorter.ts'
import type { TableHistory } from '../state/table-history.ts'
import type { InputRecord } from '../task/input-record.ts'
import type { Task } from '../task/task.ts'
import type { WrittenRecord } from '../task/task-context.ts'
import type { TaskInput } from '../task/task-input.ts'
import { createPartitionerCheck } from './partitioner-check.ts'
import type { Commit, ProgressSurvey } from './progress-survey.ts'
import { prepareSerdes, readBatch } from './read-batch.ts'
import type { PartitionProgress } from './run-options.ts'
import type { RunContext } from './runner-types.ts'
import type { TopicPlan } from './topic-plan.ts'

/** A serde that needs longer to prepare goes on in the background, so that commits and other lanes are not held up. */
const MAX_PREPARE_WAIT_MS = 50
/** Puts a table's row before the records of the same millisecond that look it up. */
const TABLE_LEAD_MS = 0.5

/** What the inputs of one session share. */
export interface InputParts {
  readonly run: RunContext
  readonly plan: TopicPlan
  readonly consumer: Consumer
  readonly survey: ProgressSurvey
}

/** An input. */
export class ActiveInput implements TopicPartition {
  readonly topic: string
  readonly partition: number
  readonly task: Task
  readonly queue: TaskInput
  /** True if the records come from another task of a transient run, not from the cluster. */
  readonly isLocal: boolean
  readonly isCyclic: boolean
  readonly leadMs: number
  /** For a local input, the inputs of the tasks that write it. */
  writerInputs: readonly ActiveInput[] = []
  /** True if no other partition has a say in the time of the task. */
  isOnlyTimeSource = false
  /** Records from this offset on are not read. */
  endOffset = Number.POSITIVE_INFINITY
  committed: Commit | null = null
  /** The end of the partition at the last lookup during a pause, when no fetch reports it. */
  pausedEndOffset = -1
  readonly #parts: InputParts
  readonly #arrivals: Arrivals
  /** Empty unless the input is read ahead. */
  readonly #histories: readonly TableHistory[]
  readonly #checkPartitioner: (records: readonly InputRecord[]) => void
  #sorter: Sorter<InputRecord & OrderStamp> | null
  /** Its last items belong to the records in the queue. */
  readonly #resumePoints: ResumePoint[] = []
  /** The first of the records whose serdes are still preparing, or null. */
  #preparingOffset: number | null = null
  #failure: { readonly error: unknown } | null = null
  #localCount = 0

  constructor(parts: InputParts, task: Task, queue: TaskInput) {
    const { run, plan, survey } = parts
    this.#parts = parts
    this.topic = plan.get(queue.topic).name
    this.partition = task.context.host.partition
    this.task = task
    this.queue = queue
    this.isLocal = queue.topic.isInternal && run.options.transient !== undefined
    this.isCyclic = run.order.isCyclic(queue.topic)
    this.leadMs = run.order.isLookedUp(queue.topic) ? TABLE_LEAD_MS : 0
    this.#histories = run.order
      .tablesToReadAhead(queue.topic)
      .flatMap((table) => task.context.histories.get(table) ?? [])
    queue.isReadAhead = this.#histories.length > 0
    queue.looksAhead = run.order.isJoinedTable(queue.topic)
    this.#arrivals = survey.arrivalsOf(this)
    this.#checkPartitioner = createPartitionerCheck(run, queue, plan.get(queue.topic))
    this.#sorter = this.#createSorter([])
  }

  get isAtEnd(): boolean {
    return this.isLocal || (this.#position ?? -1) >= this.endOffset
  }

  get hasUnfetchedRecords(): boolean {
    return (
      !this.isAtEnd &&
      (this.#preparingOffset !== null || this.#parts.consumer.lag(this.topic, this.partition) !== 0)
    )
  }

  get wantsRecords(): boolean {
    return this.queue.size === 0 && this.#preparingOffset === null && !this.isAtEnd
  }

  /** The records that are fetched, but not processed. */
  get waitingCount(): number {
    return this.queue.size + (this.#sorter?.size ?? 0)
  }

  /** The order time of the first record in the queue. Without one, the lowest that the next record can have. */
  get nextOrderMs(): number {
    const { queue } = this
    const { head } = queue
    if (queue.topic.isInternal) return head?.orderMs ?? this.#sorter?.watermarkMs ?? -1
    return head === undefined ? queue.timeMs : queue.headOrderMs()
  }

  /** The place of the first record in its lane. A table is read ahead as far as its history has room. */
  get turnMs(): number {
    return this.queue.isReadAhead ? Math.min(this.nextOrderMs, this.#roomFromMs) : this.nextOrderMs
  }

  /** The time that all source partitions behind this input have reached, also if it is in the future. */
  get reachedMs(): number {
    const { run, survey } = this.#parts
    if (this.isLocal)
      return this.queue.size > 0
        ? -1
        : lowestReachedMs(this.writerInputs.filter(({ leadMs }) => leadMs === 0))
    if (this.queue.topic.isInternal || (run.options.writersOf?.(this.topic).length ?? 0) > 0)
      return survey.reachedAt(this, {
        offset: this.#resumePoint?.offset ?? -1,
        highestMs: this.queue.highestMs,
      })
    return this.queue.highestMs
  }

  /** When the first record in the queue has waited long enough for the partitions that are caught up. */
  get dueAtMs(): number {
    return this.#arrivals.dueAtMs(this.queue.head?.offset ?? Number.POSITIVE_INFINITY)
  }

  restore(committed: Commit | null): void {
    const { highestMs, timeMs, lastOrderMs, marks } = decodeMetadata(committed?.metadata ?? '')
    const { context } = this.task
    this.committed = committed
    this.queue.timeMs = timeMs
    this.queue.highestMs = highestMs
    this.#sorter = this.#createSorter(marks)
    if (!this.queue.isReadAhead) context.streamTimeMs = Math.max(context.streamTimeMs, highestMs)
    context.orderMs = Math.max(context.orderMs, lastOrderMs)
  }

  /** Returns what a commit would store now, or null if the position is not known yet. */
  toCommit(): Commit | null {
    const point = this.#resumePoint
    if (point === null) return null
    const { queue, task, nextOrderMs } = this
    return {
      offset: point.offset,
      metadata: encodeMetadata({
        highestMs: queue.highestMs,
        timeMs: queue.timeMs,
        clock: task.context.clock,
        nextOrderMs,
        lastOrderMs: task.context.orderMs,
        marks: point.marks,
      }),
    }
  }

  /** Returns the bounds of the records that are not processed. */
  bounds(): Bound[] {
    const { queue, nextOrderMs: orderMs } = this
    const { survey } = this.#parts
    if (this.isLocal && queue.size === 0) return this.#writerBounds()
    const boundsAt = (offset: number | null | undefined, fromMs: number) =>
      survey.boundsAt(queue.topic, { origin: this, offset: offset ?? -1, orderMs: fromMs })
    if (queue.size > 0) return boundsAt(this.#resumePoint?.offset, orderMs)
    if (this.isAtEnd) return []
    const held = this.#sorter?.first
    const heldBounds =
      held === undefined
        ? []
        : boundsAt(this.#resumePoint?.offset, -1).map((bound) => ({ ...bound, orderMs: held.orderMs }))
    if (this.hasUnfetchedRecords) return [...heldBounds, { origin: this, orderMs, completeAtMs: NEVER }]
    return [...heldBounds, ...boundsAt(this.#position, orderMs)]
  }

  /** Returns `bounds` in the order of the lane. Any row of a table can hide older ones that are known to follow it. */
  laneBounds(): Bound[] {
    const { queue, leadMs } = this
    let capMs = Number.POSITIVE_INFINITY
    if (queue.isReadAhead) {
      const isAllRead =
        queue.size === 0 && !this.hasUnfetchedRecords && !this.#parts.survey.mayHaveWriter(this)
      capMs = isAllRead ? queue.lastMs : this.#roomFromMs
    }
    return this.bounds().map((bound) => ({ ...bound, orderMs: Math.min(bound.orderMs, capMs) - leadMs }))
  }

  /** Takes a record from another task of a transient run. */
  pushLocal({ key, value, timestampMs, headers }: WrittenRecord, { orderMs, ownMs }: OrderStamp): void {
    const { topic, partition } = this
    this.queue.push({
      topic,
      partition,
      offset: this.#localCount++,
      key,
      value,
      timestampMs,
      headers,
      orderMs,
      ownMs,
    })
  }

  /** Refills an empty queue. Returns a promise if the serdes have to prepare. */
  fill(batch: ConsumerBatch | undefined): Promise<void> | undefined {
    const { run, consumer, survey } = this.#parts
    if (this.#failure !== null && !run.signal.aborted) throw this.#failure.error
    const nowMs = run.options.runtime.clock.monotonicMs()
    if (this.isLocal && this.queue.size > 0)
      survey.noteLocalEnd(this, this.#localCount, () => this.#writerBounds())
    if (batch === undefined || !this.wantsRecords) return undefined
    const records = readBatch(batch, this.endOffset)
    this.#arrivals.noteEnd((this.#position ?? 0) + (consumer.lag(this.topic, this.partition) ?? 0), nowMs)
    this.#checkPartitioner(records)
    const needsPreparing =
      records.length > 0 &&
      this.queue.sources.some(({ key, value }) => key.prepare !== undefined || value.prepare !== undefined)
    if (needsPreparing) return this.#prepare(records)
    this.#accept(records)
    return undefined
  }

  /** Moves held records to the queue if a survey shows that they are next. Returns what the others wait for. */
  releaseHeld(): Bound | undefined {
    const position = this.#position
    if (this.#sorter === null || this.#sorter.size === 0 || this.queue.size > 0 || position === null)
      return undefined
    const bounds = tighten(
      this.#parts.survey.boundsAt(this.queue.topic, { origin: this, offset: position, orderMs: -1 }),
    )
    let limit: Bound | undefined
    this.#sorter.release(position, ({ orderMs, offset }) => {
      limit = findLimit(bounds, this.#arrivals.dueAtMs(offset))
      return limit === undefined || orderMs <= limit.orderMs
    })
    return this.#sorter.size > 0 ? limit : undefined
  }

  progress(): PartitionProgress {
    const { topic, partition } = this
    const { consumer } = this.#parts
    const position = consumer.position(topic, partition)
    const fetchedLag = consumer.lag(topic, partition)
    const pausedLag = this.pausedEndOffset - (position ?? Number.POSITIVE_INFINITY)
    const lag = pausedLag >= 0 ? Math.max(pausedLag, fetchedLag ?? 0) : fetchedLag
    const preparingCount = (position ?? 0) - (this.#position ?? 0)
    return {
      topic,
      partition,
      offset: this.#resumePoint?.offset ?? 0,
      committedOffset: this.committed?.offset ?? null,
      lagRecords: lag === null ? null : lag + preparingCount + this.waitingCount,
      streamTimeMs: this.queue.highestMs,
    }
  }

  /** The offset after the records that have reached the sorter or the queue. */
  get #position(): number | null {
    return this.#preparingOffset ?? this.#parts.consumer.position(this.topic, this.partition)
  }

  get #resumePoint(): ResumePoint | null {
    const { head, size } = this.queue
    if (head !== undefined) return this.#resumePoints.at(-size) ?? { offset: head.offset, marks: [] }
    const position = this.#position
    return position === null ? null : (this.#sorter?.resumePoint(position) ?? { offset: position, marks: [] })
  }

  get #roomFromMs(): number {
    let timeMs = -1
    for (const { roomFromMs } of this.#histories) timeMs = Math.max(timeMs, roomFromMs)
    return timeMs
  }

  #writerBounds(): Bound[] {
    return tighten(this.writerInputs.flatMap((input) => input.bounds()))
  }

  #createSorter(marks: readonly Mark[]): Sorter<InputRecord & OrderStamp> | null {
    if (!this.queue.topic.isInternal || this.isLocal || this.isCyclic) return null
    return new Sorter(marks, (record, resumePoint) => {
      if (this.queue.size === 0) this.#resumePoints.length = 0
      this.#resumePoints.push(resumePoint)
      this.queue.push(record)
    })
  }

  #accept(records: InputRecord[]): void {
    if (this.#sorter === null) return this.queue.add(records)
    for (const record of records) this.#sorter.add(takeOrderHeader(record))
    if (this.#sorter.hasOverflowed)
      this.#parts.run.warn(
        this.topic,
        `Some records of ${this.topic} were processed out of order, because too many had to wait. At most ${MAX_HELD_RECORDS} can.`,
      )
  }

  async #prepare(records: InputRecord[]): Promise<void> {
    const { run } = this.#parts
    this.#preparingOffset = records[0]?.offset ?? null
    const whenOver = Promise.withResolvers<void>()
    const cancelTimer = run.options.runtime.clock.after(MAX_PREPARE_WAIT_MS, whenOver.resolve)
    void run
      .waitOutOutage(() => prepareSerdes(this.queue, records))
      .then(() => {
        this.#accept(records)
        this.#preparingOffset = null
      })
      .catch((error: unknown) => (this.#failure = { error }))
      .finally(whenOver.resolve)
    await whenOver.promise
    cancelTimer()
  }
}

/** Returns the time that all of these inputs have reached. */
export function lowestReachedMs(inputs: readonly ActiveInput[]): number {
  return inputs.reduce((lowestMs, { reachedMs }) => Math.min(lowestMs, reachedMs), Number.MAX_SAFE_INTEGER)
}
