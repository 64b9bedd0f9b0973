import type { Consumer } from '../../../client/index.ts'
import { StreamsError } from '../streams-error.ts'
import type { TopicOutput, TopicRef } from '../task/task-context.ts'
import { RecordWriter } from './record-writer.ts'
import type { RunContext } from './runner-types.ts'
import {
  CommitSchedule,
  closeQuietly,
  type Session,
  type SessionStart,
  SOURCE_CONSUMER_OPTIONS,
  watchTopics,
} from './session.ts'
import { TaskSet } from './task-set.ts'
import { planTopics } from './topic-plan.ts'

/** ksqlDB's commit interval. Until the existing records are read, the cache is kept this long, so that it emits final rows. */
const BACKLOG_COMMIT_INTERVAL_MS = 2_000

/** Runs all tasks in this process. Repartitioned records go straight to the queue of their task. */
export class TransientSession implements Session {
  readonly taskSet: TaskSet
  readonly #run: RunContext
  readonly #start: SessionStart
  readonly #consumer: Consumer
  readonly #writer: RecordWriter

  /** `endOffsets` has the form of `SessionStart.latestOffsets`. It is null if the run does not stop at the end. */
  constructor(
    run: RunContext,
    start: SessionStart,
    endOffsets: ReadonlyMap<string, readonly number[]> | null,
  ) {
    const { plan, keeper, latestOffsets } = start
    this.#run = run
    this.#start = start
    this.#consumer = run.options.client.consumer({
      ...SOURCE_CONSUMER_OPTIONS,
      wantsQuickFetch: () => this.taskSet.hasWork,
    })
    this.#writer = new RecordWriter(run, null)
    this.taskSet = new TaskSet(run, {
      plan,
      consumer: this.#consumer,
      output: (topic) => this.#output(topic),
    })
    for (const subtopology of run.layout.subtopologies)
      for (let partition = 0; partition < plan.taskCount(subtopology); partition += 1)
        this.taskSet.add({
          subtopology,
          partition,
          stores: subtopology.stores.map((spec) => keeper.open(plan, spec, partition)),
        })
    const inputs = this.taskSet.inputs.filter(({ isLocal }) => !isLocal)
    for (const input of inputs)
      input.endOffset = endOffsets?.get(input.topic)?.[input.partition] ?? input.endOffset
    this.#consumer.assign(
      inputs.map(({ topic, partition }) => ({
        topic,
        partition,
        offset: latestOffsets.get(topic)?.[partition] ?? 'earliest',
      })),
    )
  }

  async run(): Promise<'ended'> {
    const run = this.#run
    const { taskSet } = this
    const { plan } = this.#start
    const schedule = new CommitSchedule(run)
    const sourceTopics = run.layout.nodes
      .flatMap(({ source }) => source?.topics ?? [])
      .filter((topic) => !topic.isInternal)
    const watcher = watchTopics(
      run,
      sourceTopics.map((topic) => plan.get(topic)),
    )
    const isDrained = () => taskSet.inputs.every((input) => input.queue.size === 0 && input.isAtEnd)
    try {
      run.setReady(true)
      schedule.restart(BACKLOG_COMMIT_INTERVAL_MS)
      let isInBacklog = true
      while (!run.signal.aborted) {
        if (watcher.hasChanged()) {
          await planTopics(run, plan)
          throw new StreamsError(
            'not-co-partitioned',
            'A topic of the query has more partitions than at the start. Start the query again',
          )
        }
        const batches = await taskSet.poll(schedule.maxWaitMs, run.isPaused())
        if (!run.isPaused()) await taskSet.process(batches)
        await this.#writer.sendCollected()
        run.checkStateSize()
        const hasCaughtUp: boolean = isInBacklog && !taskSet.hasWork
        if (hasCaughtUp) isInBacklog = false
        if (hasCaughtUp || schedule.isDue(taskSet) || isDrained()) {
          await this.#commit()
          schedule.restart(isInBacklog ? BACKLOG_COMMIT_INTERVAL_MS : 0)
          if (isDrained()) break
        }
        const readerWait = run.options.transient?.waitForReader?.()
        if (readerWait !== undefined) await waitUnlessAborted(readerWait, run.signal)
      }
      return 'ended'
    } finally {
      watcher.stop()
      taskSet.calls.close()
      await closeQuietly(run, this.#writer.close())
      await closeQuietly(run, this.#consumer.close())
    }
  }

  async #commit(): Promise<void> {
    await this.taskSet.flush()
    await this.#writer.commit(() => Promise.resolve())
    for (const { store } of this.taskSet.stores) store.commit()
  }

  #output(ref: TopicRef): TopicOutput {
    const planned = this.#start.plan.get(ref)
    if (!ref.isInternal) return this.#writer.output(this.#start.plan, ref)
    const { name: topic, partitionCount } = planned
    return {
      partitionCount,
      write: (record, stamp) => {
        this.taskSet.findInput({ topic, partition: record.partition ?? 0 })?.pushLocal(record, stamp)
        return undefined
      },
    }
  }
}

async function waitUnlessAborted(promise: Promise<void>, signal: AbortSignal): Promise<void> {
  const whenAborted = Promise.withResolvers<void>()
  const onAbort = () => whenAborted.resolve()
  signal.addEventListener('abort', onAbort)
  try {
    if (!signal.aborted) await Promise.race([promise, whenAborted.promise])
  } finally {
    signal.removeEventListener('abort', onAbort)
  }
}
