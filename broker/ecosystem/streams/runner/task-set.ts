/** The tasks of one session, and the loop that feeds their lanes. */
import { delay, partitionKey, unreachable } from '../../../base/index.ts'
import type { ConsumerBatch, TopicPartition } from '../../../client/index.ts'
import type { TaskClock } from '../order/task-clock.ts'
import { AsyncCalls } from '../task/async-calls.ts'
import { Task } from '../task/task.ts'
import type { TaskHost } from '../task/task-context.ts'
import type { Subtopology } from '../topology.ts'
import { ActiveInput, type InputParts } from './active-input.ts'
import { ClockWatch } from './clock-watch.ts'
import { Lane, MAX_RECORDS_AHEAD } from './lane.ts'
import { ProgressSurvey } from './progress-survey.ts'
import type { PartitionProgress } from './run-options.ts'
import type { RunContext } from './runner-types.ts'
import type { KeptStore } from './store-keeper.ts'
import { changelogOf, listOffsets } from './topic-plan.ts'
import { BATCH_OVERHEAD_BYTES, createTimeCheck } from './write-limits.ts'

/** After this time, processing yields to the event loop, so that heartbeats and other runners go on. */
const SLICE_MS = 8
/** A survey, or a fetch that finds no records, can end a lane's wait, but does not end a poll. */
const BLOCKED_POLL_MS = 20
const PAUSED_LAG_INTERVAL_MS = 2_000
/** Shorter waits are part of normal work, and are not reported. */
const MIN_REPORTED_WAIT_MS = 1_000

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
    calls: new AsyncCalls(runtime.clock),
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
  inputs: readonly ActiveInput[] = []
  readonly survey: ProgressSurvey
  readonly calls: AsyncCalls
  readonly #parts: InputParts
  readonly #host: TaskHost
  readonly #clocks: ClockWatch
  #inputsByTopic = new Map<string, ActiveInput[]>()
  #lanes: readonly Lane[] | null = null
  #isProgressing = false
  #turn = 0
  #nextLagLookupMs = 0

  constructor(
    run: RunContext,
    {
      plan,
      consumer,
      output,
    }: Pick<InputParts, 'plan' | 'consumer'> & { readonly output: TaskHost['output'] },
  ) {
    this.survey = new ProgressSurvey(run, plan, (partition) => this.findInput(partition)?.committed)
    this.#parts = { run, plan, consumer, survey: this.survey }
    this.#host = { ...createHost(run), output }
    this.calls = this.#host.calls
    this.#clocks = new ClockWatch(this.#parts)
  }

  get stores(): KeptStore[] {
    return this.tasks.flatMap(({ stores }) => stores)
  }

  /** True if any record is known to exist that is not processed. */
  get hasWork(): boolean {
    return this.inputs.some((input) => input.waitingCount > 0 || input.hasUnfetchedRecords)
  }

  /** The partitions that have held a lane back for a while. */
  get awaitedPartitions(): TopicPartition[] {
    const sinceMs = this.#parts.run.options.runtime.clock.monotonicMs() - MIN_REPORTED_WAIT_MS
    const awaited =
      this.#lanes?.flatMap((lane) => (lane.movedAtMs <= sinceMs ? (lane.awaited ?? []) : [])) ?? []
    return [
      ...new Map(
        awaited.map(({ topic, partition }) => [partitionKey({ topic, partition }), { topic, partition }]),
      ).values(),
    ]
  }

  /** Starts a task on restored stores. */
  add({
    subtopology,
    partition,
    stores,
    clock,
  }: Pick<ActiveTask, 'subtopology' | 'partition' | 'stores'> & { readonly clock?: TaskClock }): ActiveTask {
    const { plan, run } = this.#parts
    for (const { store } of stores)
      store.maxRowBytes =
        (plan.limitsOf(changelogOf(store.spec))?.maxBytes ?? Number.POSITIVE_INFINITY) - BATCH_OVERHEAD_BYTES
    const task = new Task(subtopology.nodes, {
      ...this.#host,
      partition,
      ...(clock && { clock }),
      checkStateTime: this.#createStateTimeCheck(subtopology),
      store: (spec) => stores.find(({ store }) => store.spec === spec)?.store ?? this.#host.store(spec),
    })
    task.setSpareRows(run.order.keepsSpareRows(subtopology))
    const inputs = task.inputs
      .filter((queue) => partition < plan.get(queue.topic).partitionCount)
      .map((queue) => new ActiveInput(this.#parts, task, queue))
    const active = { subtopology, partition, task, inputs, stores }
    this.setTasks([...this.tasks, active])
    return active
  }

  setTasks(tasks: readonly ActiveTask[]): void {
    this.tasks = tasks
    this.inputs = tasks.flatMap(({ inputs }) => inputs)
    this.#lanes = null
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
    const { consumer, run } = this.#parts
    const { signal, options } = run
    if (run.isPaused()) void this.#lookUpEndOffsets()
    if (this.#isProgressing && !isHeld) {
      await delay(options.runtime.clock, 0)
      return consumer.pollBatches({ maxWaitMs: 0, signal })
    }
    // A poll returns at once while any partition has fetched records, so those that nobody wants now are paused.
    const { inputs } = this
    consumer.pause(inputs.filter((input) => isHeld || !input.wantsRecords))
    const isBlocked = !isHeld && inputs.some(({ waitingCount }) => waitingCount > 0)
    try {
      return await consumer.pollBatches({
        maxWaitMs: isBlocked ? Math.min(maxWaitMs, BLOCKED_POLL_MS) : maxWaitMs,
        signal,
      })
    } finally {
      if (!isHeld) consumer.resume(inputs.filter(({ isAtEnd }) => !isAtEnd))
    }
  }

  /** Processes records for one slice of time. No asynchronous call is open afterwards. */
  async process(batches: readonly ConsumerBatch[]): Promise<void> {
    const { runtime, isOutputTimed } = this.#parts.run.options
    const { clock } = runtime
    const deadlineMs = clock.monotonicMs() + SLICE_MS
    const batchByInput = new Map(batches.map((batch) => [this.findInput(batch), batch]))
    const lanes = (this.#lanes ??= this.#createLanes())
    const isTimed = isOutputTimed?.() ?? false
    for (const lane of lanes) lane.isOutputTimed = isTimed
    this.#clocks.setTime(this.tasks)
    this.#isProgressing = false
    for (let idleCount = 0; idleCount < lanes.length && clock.monotonicMs() < deadlineMs;) {
      this.#turn += 1
      const lane = lanes[this.#turn % lanes.length]
      const hasProcessed = lane !== undefined && (await this.#runLane(lane, batchByInput, deadlineMs))
      idleCount = hasProcessed ? 0 : idleCount + 1
      this.#isProgressing ||= hasProcessed
    }
    this.#clocks.release(this.tasks, { hasWork: this.#isProgressing || this.hasWork })
    for (const { task } of this.tasks) task.runWallClockTimers()
    await this.calls.settle()
  }

  /** Emits the cached updates of all tasks, and waits for the calls that they cause. */
  async flush(): Promise<void> {
    // The results of a call can fill a later cache. Each round passes one asynchronous step.
    for (let hasCalls = true; hasCalls; await this.calls.settle()) {
      for (const { task } of this.tasks) task.flush()
      hasCalls = this.calls.size > 0
    }
    this.#isProgressing ||= this.inputs.some(({ isLocal, queue }) => isLocal && queue.size > 0)
    this.#parts.run.checkStateSize()
  }

  progress(): PartitionProgress[] {
    return this.inputs.filter(({ isLocal }) => !isLocal).map((input) => input.progress())
  }

  async #runLane(
    lane: Lane,
    batches: ReadonlyMap<ActiveInput | undefined, ConsumerBatch>,
    deadlineMs: number,
  ): Promise<boolean> {
    const takeTurn = async () => {
      for (const input of lane.inputs) {
        const preparing = input.fill(batches.get(input))
        if (preparing !== undefined) await preparing
      }
      return !this.#isCongested(lane) && lane.takeTurn(deadlineMs)
    }
    if (!(await takeTurn())) return false
    if (this.calls.size === 0) return true
    // A turn ends with the first empty queue, but the calls for all partitions should run together.
    for (let count = 1; count < lane.inputs.length && (await takeTurn()); count += 1);
    await this.calls.settle()
    return true
  }

  /** In a transient run, a lane waits for a reader that has too many of its records, unless that reader waits for the lane. */
  #isCongested(lane: Lane): boolean {
    const { order, options } = this.#parts.run
    if (options.transient === undefined) return false
    const isFull = ({ queue, isCyclic, writerInputs }: ActiveInput) =>
      queue.size > MAX_RECORDS_AHEAD &&
      order.writerOf(queue.topic) === lane.subtopology &&
      (isCyclic || writerInputs.some((input) => lane.inputs.includes(input)))
    const feeds = (inputs: readonly ActiveInput[], awaited: TopicPartition): boolean =>
      inputs.some((input) => input === this.findInput(awaited) || feeds(input.writerInputs, awaited))
    if (lane.inputs.some(({ isCyclic, queue }) => isCyclic && queue.size > 0)) return false
    return (
      this.#lanes?.some(
        ({ inputs, awaited }) => inputs.some(isFull) && (awaited === null || !feeds(lane.inputs, awaited)),
      ) ?? false
    )
  }

  /** A time from the future would stay in a row, and every later update of the row would be refused with it. */
  #createStateTimeCheck({ nodes, stores }: Subtopology): TaskHost['checkStateTime'] {
    const { run, plan } = this.#parts
    const sinkTopics = nodes.flatMap(({ sink }) =>
      sink === null || sink.timestamp !== undefined ? [] : sink.topic,
    )
    const [limits = plan.defaultLimits] = [...sinkTopics, ...stores.map(changelogOf)]
      .flatMap((topic) => plan.limitsOf(topic) ?? [])
      .sort((left, right) => left.afterMs - right.afterMs)
    return (
      limits && createTimeCheck({ ...limits, beforeMs: Number.POSITIVE_INFINITY }, run.options.runtime.clock)
    )
  }

  #createLanes(): Lane[] {
    const { run, plan } = this.#parts
    for (const input of this.inputs.filter(({ isLocal, isCyclic }) => isLocal && !isCyclic))
      input.writerInputs = run.order
        .inputsBefore(input.queue.topic)
        .flatMap((topic) => this.#inputsByTopic.get(plan.get(topic).name) ?? [])
    return run.layout.subtopologies.flatMap((subtopology) => {
      const groups = this.tasks.filter((task) => task.subtopology === subtopology).map(({ inputs }) => inputs)
      return (run.order.sharesLane(subtopology) ? [groups.flat()] : groups)
        .flatMap((inputs) =>
          [true, false].map((isLeading) =>
            inputs.filter(({ queue }) => run.order.isLeading(queue.topic) === isLeading),
          ),
        )
        .filter((inputs) => inputs.length > 0)
        .map((inputs) => new Lane({ ...this.#parts, calls: this.calls }, subtopology, inputs))
    })
  }

  async #lookUpEndOffsets(): Promise<void> {
    const { run } = this.#parts
    const nowMs = run.options.runtime.clock.monotonicMs()
    if (nowMs < this.#nextLagLookupMs) return
    this.#nextLagLookupMs = nowMs + PAUSED_LAG_INTERVAL_MS
    const inputs = this.inputs.filter(({ isLocal }) => !isLocal)
    // After a failure, the lag keeps its last value.
    const offsets = await listOffsets(run, inputs, 'stable-end').catch(() => [])
    for (const [index, input] of inputs.entries())
      input.pausedEndOffset = offsets[index] ?? input.pausedEndOffset
  }
}
