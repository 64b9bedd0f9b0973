/**
 * The tasks of one session, and the loop that feeds them. A task takes the record with the oldest timestamp among its
 * inputs. It waits for an input that has records on the broker but none in its queue, so that the order does not depend
 * on which fetch returns first. In a transient run, it also waits for the tasks that feed an empty input while they are
 * still at older records. Otherwise one side of a join would run ahead, and the other would arrive too late.
 */

import { unreachable } from '../../../base/assert.ts'
import { delay } from '../../../base/clock.ts'
import { deferred } from '../../../base/deferred.ts'
import type { Consumer, ConsumerBatch, TopicPartition } from '../../../client/index.ts'
import { Task } from '../task/task.ts'
import type { TaskHost, TopicOutput, TopicRef } from '../task/task-context.ts'
import type { TaskInput } from '../task/task-input.ts'
import type { Subtopology } from '../topology.ts'
import { findFeeders } from './find-feeders.ts'
import { MAX_RECORDS_PER_READ, prepareSerdes, readBatch } from './read-batch.ts'
import type { PartitionProgress } from './run-options.ts'
import type { RunContext } from './runner-types.ts'
import type { KeptStore } from './store-keeper.ts'
import { listOffsets, type TopicPlan } from './topic-plan.ts'

/** After this time, processing yields to the event loop, so that heartbeats and other runners go on. */
const SLICE_MS = 8
const RECORDS_PER_CLOCK_CHECK = 16
/** A fetch that finds no records can end a task's wait, but does not end a poll. */
const BLOCKED_POLL_MS = 20
/** A serde that needs longer to prepare goes on in the background, so that commits and other tasks are not held up. */
const MAX_PREPARE_WAIT_MS = 50
const PAUSED_LAG_INTERVAL_MS = 2_000
/** In a transient run, the records that may wait for one task before the tasks that feed it are held back. */
const MAX_LOCAL_QUEUE_RECORDS = 50_000
/** With more records than this in one queue, a task no longer waits for its other inputs. */
const MAX_WAITING_RECORDS = 4 * MAX_LOCAL_QUEUE_RECORDS

/** One input partition of a task. */
export interface ActiveInput extends TopicPartition {
  readonly queue: TaskInput
  /** True if the records come from another task of a transient run, not from the cluster. */
  readonly isLocal: boolean
  /** For a local input of a task with several, the steps that its records pass before. Otherwise empty. */
  readonly feeders: ReadonlySet<Subtopology>
  /** Records from this offset on are not read. */
  endOffset: number
  committedOffset: number | null
  /** The first of the records whose serdes are still preparing, or null. */
  preparingOffset: number | null
  /** The end of the partition at the last lookup during a pause, when no fetch reports it. */
  pausedEndOffset: number
}

/** A task with its partitions and stores. */
export interface ActiveTask {
  readonly subtopology: Subtopology
  readonly partition: number
  readonly task: Task
  readonly inputs: readonly ActiveInput[]
  readonly stores: readonly KeptStore[]
}

/** Returns the host of a task without stores and outputs of its own. */
export function createHost(run: RunContext): TaskHost {
  const { isCacheEnabled = true, trace, onDrop, onRecordError, runtime } = run.options
  return {
    partition: 0,
    isCacheEnabled,
    trace,
    onDrop,
    monotonicMs: () => runtime.clock.monotonicMs(),
    onRecordError,
    counts: run.counts,
    nowMs: () => Math.floor(runtime.clock.nowMs()),
    store: (spec) => run.globalStores.get(spec) ?? unreachable('the task has the store', { name: spec.name }),
    output: () => unreachable('the task has an output'),
  }
}

/** Runs tasks on the records of one consumer. */
export class TaskSet {
  tasks: readonly ActiveTask[] = []
  readonly #run: RunContext
  readonly #plan: TopicPlan
  readonly #consumer: Consumer
  readonly #output: (topic: TopicRef) => TopicOutput
  #inputsByTopic = new Map<string, ActiveInput[]>()
  #isProgressing = false
  #turn = 0
  #failure: { readonly error: unknown } | null = null
  #nextLagLookupMs = 0

  constructor(
    run: RunContext,
    session: {
      readonly plan: TopicPlan
      readonly consumer: Consumer
      readonly output: (topic: TopicRef) => TopicOutput
    },
  ) {
    this.#run = run
    this.#plan = session.plan
    this.#consumer = session.consumer
    this.#output = session.output
  }

  get inputs(): ActiveInput[] {
    return this.tasks.flatMap(({ inputs }) => inputs)
  }

  get stores(): KeptStore[] {
    return this.tasks.flatMap(({ stores }) => stores)
  }

  /** Starts a task on restored stores. */
  add({
    subtopology,
    partition,
    stores,
  }: Pick<ActiveTask, 'subtopology' | 'partition' | 'stores'>): ActiveTask {
    const host = createHost(this.#run)
    const task = new Task(subtopology.nodes, {
      ...host,
      partition,
      store: (spec) => stores.find(({ store }) => store.spec === spec)?.store ?? host.store(spec),
      output: this.#output,
    })
    const isTransient = this.#run.options.transient !== undefined
    const inputs = task.inputs
      .filter((queue) => partition < this.#plan.get(queue.topic).partitionCount)
      .map((queue) => ({
        topic: this.#plan.get(queue.topic).name,
        partition,
        queue,
        isLocal: queue.topic.isInternal && isTransient,
        feeders:
          isTransient && task.inputs.length > 1
            ? findFeeders(this.#run.layout, subtopology, queue.topic)
            : new Set<Subtopology>(),
        endOffset: Number.POSITIVE_INFINITY,
        committedOffset: null,
        preparingOffset: null,
        pausedEndOffset: -1,
      }))
    const active = { subtopology, partition, task, inputs, stores }
    this.setTasks([...this.tasks, active])
    return active
  }

  setTasks(tasks: readonly ActiveTask[]): void {
    this.tasks = tasks
    this.#inputsByTopic = new Map()
    for (const input of this.inputs) {
      const inputs = this.#inputsByTopic.get(input.topic) ?? []
      inputs[input.partition] = input
      this.#inputsByTopic.set(input.topic, inputs)
    }
  }

  findInput({ topic, partition }: TopicPartition): ActiveInput | undefined {
    return this.#inputsByTopic.get(topic)?.[partition]
  }

  /** Fetches, and applies rebalances. It waits only if no task can go on. While `isHeld`, it returns no records. */
  async poll(maxWaitMs: number, isHeld: boolean): Promise<readonly ConsumerBatch[]> {
    const consumer = this.#consumer
    const { signal, options } = this.#run
    if (this.#run.isPaused()) void this.#lookUpEndOffsets()
    if (this.#isProgressing && !isHeld) {
      await delay(options.runtime.clock, 0)
      return consumer.pollBatches({ maxWaitMs: 0, signal })
    }
    // A poll returns at once while any partition has fetched records, so those that nobody wants now are paused.
    const isUnwanted = (input: ActiveInput) =>
      isHeld || input.queue.size > 0 || input.preparingOffset !== null || this.isAtEnd(input)
    const { inputs } = this
    consumer.pause(inputs.filter(isUnwanted))
    const isBlocked = !isHeld && inputs.some(({ queue }) => queue.size > 0)
    try {
      return await consumer.pollBatches({
        maxWaitMs: isBlocked ? Math.min(maxWaitMs, BLOCKED_POLL_MS) : maxWaitMs,
        signal,
      })
    } finally {
      if (!isHeld) consumer.resume(inputs.filter((input) => !this.isAtEnd(input)))
    }
  }

  /** Processes records for one slice of time. */
  async process(batches: readonly ConsumerBatch[]): Promise<void> {
    const { clock } = this.#run.options.runtime
    if (this.#failure !== null && !this.#run.signal.aborted) throw this.#failure.error
    const deadlineMs = clock.monotonicMs() + SLICE_MS
    const batchByInput = new Map(batches.map((batch) => [this.findInput(batch), batch]))
    const congested = this.tasks.filter((active) => hasLocalQueueAbove(active, MAX_LOCAL_QUEUE_RECORDS))
    const awaited = congested.flatMap((active) => this.#awaitedBy(active))
    const tasks = congested.length > 0 ? [...new Set([...congested, ...awaited])] : this.tasks
    this.#isProgressing = false
    for (let idleCount = 0; idleCount < tasks.length && clock.monotonicMs() < deadlineMs; ) {
      this.#turn += 1
      const active = tasks[this.#turn % tasks.length]
      if (active === undefined) break
      for (const input of active.inputs) {
        const batch = batchByInput.get(input)
        if (batch !== undefined && input.queue.size === 0 && input.preparingOffset === null)
          await this.#fill(input, batch)
      }
      const hasProcessed = this.#processTask(active, deadlineMs)
      idleCount = hasProcessed ? 0 : idleCount + 1
      this.#isProgressing ||= hasProcessed
    }
    for (const { task } of this.tasks) task.runWallClockTimers()
  }

  /** Emits the cached updates of all tasks. */
  flush(): void {
    for (const { task } of this.tasks) task.flush()
    this.#isProgressing ||= this.inputs.some(({ isLocal, queue }) => isLocal && queue.size > 0)
    this.#run.checkStateSize()
  }

  /** Returns the offset of the next record to process, or null if the position is not known yet. */
  nextOffset(input: ActiveInput): number | null {
    return (
      input.queue.head?.offset ??
      input.preparingOffset ??
      this.#consumer.position(input.topic, input.partition)
    )
  }

  isAtEnd(input: ActiveInput): boolean {
    if (input.preparingOffset !== null) return false
    return input.isLocal || (this.#consumer.position(input.topic, input.partition) ?? -1) >= input.endOffset
  }

  progress(): PartitionProgress[] {
    return this.inputs
      .filter(({ isLocal }) => !isLocal)
      .map((input) => {
        const { topic, partition, queue } = input
        const fetchedLag = this.#consumer.lag(topic, partition)
        const pausedLag =
          input.pausedEndOffset - (this.#consumer.position(topic, partition) ?? Number.POSITIVE_INFINITY)
        const lag = pausedLag >= 0 ? Math.max(pausedLag, fetchedLag ?? 0) : fetchedLag
        return {
          topic,
          partition,
          offset: this.nextOffset(input) ?? 0,
          committedOffset: input.committedOffset,
          lagRecords: lag === null ? null : lag + queue.size,
          streamTimeMs: queue.timeMs,
        }
      })
  }

  async #fill(input: ActiveInput, batch: ConsumerBatch): Promise<void> {
    const { queue } = input
    const records = readBatch(batch, input.endOffset)
    const [first] = records
    if (first === undefined) return
    if (queue.sources.every(({ key, value }) => !key.prepare && !value.prepare)) return queue.add(records)
    input.preparingOffset = first.offset
    const whenOver = deferred<void>()
    const cancelTimer = this.#run.options.runtime.clock.after(MAX_PREPARE_WAIT_MS, whenOver.resolve)
    void this.#run
      .waitOutOutage(() => prepareSerdes(queue, records))
      .then(() => {
        queue.add(records)
        input.preparingOffset = null
      })
      .catch((error: unknown) => (this.#failure ??= { error }))
      .finally(whenOver.resolve)
    await whenOver.promise
    cancelTimer()
  }

  async #lookUpEndOffsets(): Promise<void> {
    const nowMs = this.#run.options.runtime.clock.monotonicMs()
    if (nowMs < this.#nextLagLookupMs) return
    this.#nextLagLookupMs = nowMs + PAUSED_LAG_INTERVAL_MS
    const inputs = this.inputs.filter(({ isLocal }) => !isLocal)
    // After a failure, the lag keeps its last value.
    const offsets = await listOffsets(this.#run, inputs, 'stable-end').catch(() => [])
    for (const [index, input] of inputs.entries())
      input.pausedEndOffset = offsets[index] ?? input.pausedEndOffset
  }

  #hasUnfetchedRecords(input: ActiveInput): boolean {
    if (input.preparingOffset !== null) return true
    return !this.isAtEnd(input) && this.#consumer.lag(input.topic, input.partition) !== 0
  }

  /** Returns the tasks that feed the empty inputs of a task. */
  #awaitedBy(active: ActiveTask): ActiveTask[] {
    const empty = active.inputs.filter(({ queue, feeders }) => queue.size === 0 && feeders.size > 0)
    if (empty.length === 0 || hasLocalQueueAbove(active, MAX_WAITING_RECORDS)) return []
    return this.tasks.filter(({ subtopology }) => empty.some(({ feeders }) => feeders.has(subtopology)))
  }

  /** Returns false if the task has no record, or must wait. */
  #processTask(active: ActiveTask, deadlineMs: number): boolean {
    const { task, inputs } = active
    const { clock } = this.#run.options.runtime
    if (inputs.some((input) => input.queue.size === 0 && this.#hasUnfetchedRecords(input))) return false
    const limitMs = this.#awaitedBy(active)
      .flatMap((feeder) => feeder.inputs)
      .filter((input) => input.queue.size > 0 || this.#hasUnfetchedRecords(input))
      .reduce((leastMs, { queue }) => Math.min(leastMs, queue.timeMs), Number.POSITIVE_INFINITY)
    const queues = inputs.map(({ queue }) => queue).filter((queue) => queue.size > 0)
    let [next] = queues
    if (next === undefined) return false
    for (let count = 1; count <= MAX_RECORDS_PER_READ; count += 1) {
      if (queues.length > 1) next = queues.reduce(earlier)
      if (limitMs < Number.POSITIVE_INFINITY && next.headTimestampMs() > limitMs) return count > 1
      task.process(next)
      if (next.size === 0 || (count % RECORDS_PER_CLOCK_CHECK === 0 && clock.monotonicMs() >= deadlineMs))
        break
    }
    return true
  }
}

function hasLocalQueueAbove({ inputs }: ActiveTask, recordCount: number): boolean {
  return inputs.some(({ isLocal, queue }) => isLocal && queue.size > recordCount)
}

function earlier(first: TaskInput, second: TaskInput): TaskInput {
  return second.headTimestampMs() < first.headTimestampMs() ? second : first
}
