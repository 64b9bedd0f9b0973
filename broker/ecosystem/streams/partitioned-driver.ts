import { assert, unreachable } from '../../base/index.ts'
import { OrderPlan } from './order/order-plan.ts'
import { CLOCK_TOLERANCE_MS } from './order/task-clock.ts'
import type { TraceHook } from './records.ts'
import type { StepMetrics } from './runner/run-options.ts'
import { countPartitions } from './runner/topic-plan.ts'
import { createTimeCheck, type TimeLimits } from './runner/write-limits.ts'
import { StateStore, type StorePartition } from './state/state-store.ts'
import { AsyncCalls } from './task/async-calls.ts'
import type { InputRecord } from './task/input-record.ts'
import { Task, topicKey } from './task/task.ts'
import { StepCounts, type TaskHost, type TopicRef, toStepMetrics } from './task/task-context.ts'
import type { Topology } from './topology.ts'

/** The options of a `PartitionedDriver`. */
export interface PartitionedDriverOptions {
  /** By source topic. */
  readonly partitionCounts: ReadonlyMap<string, number>
  /** The machine's clock, which tells what records are from the future. */
  readonly nowMs: number
  /** A record that a broker would refuse enters no store, as in a running query. */
  readonly limits?: TimeLimits | undefined
  /** `partition` is that of the task. */
  readonly trace: (event: Parameters<TraceHook>[0], partition: number) => void
}

/**
 * Runs a topology without a broker, one record at a time. Unlike `TestDriver`, it has a task for each partition, as a cluster has,
 * so it shows the same late records and join misses. The topology must have no global table, and only internal sinks. The cache is
 * off, and a record that fails is dropped.
 */
export class PartitionedDriver {
  readonly storePartitions: StorePartition[] = []
  readonly #order: OrderPlan
  readonly #tasks: Task[] = []
  readonly #tasksByTopic = new Map<string, Task[]>()
  readonly #counts = new Map<string, StepCounts>()
  /** The record that is being processed, and those that it has caused in internal topics. */
  readonly #pending: { readonly topic: TopicRef; readonly record: InputRecord }[] = []

  /** @throws StreamsError `not-co-partitioned`. */
  constructor({ layout }: Topology, { partitionCounts, nowMs, limits, trace }: PartitionedDriverOptions) {
    assert(layout.global.nodes.length === 0, 'the topology has no global table')
    this.#order = new OrderPlan(layout)
    const counts = countPartitions(layout, new Map(partitionCounts))
    const countOf = (topic: TopicRef) => counts.get(topicKey(topic)) ?? 1
    const output: TaskHost['output'] = (topic) => ({
      partitionCount: countOf(topic),
      write: (record, { ownMs }) =>
        void this.#pending.push({
          topic,
          record: { ...record, topic: topic.name, partition: record.partition ?? 0, offset: -1, ownMs },
        }),
    })
    const calls = new AsyncCalls({ after: () => unreachable('the topology has no asynchronous step') })
    for (const { name } of layout.nodes) this.#counts.set(name, new StepCounts())
    for (const subtopology of layout.subtopologies) {
      const tasks = Array.from(
        { length: Math.max(...subtopology.sourceTopics.map(countOf)) },
        (_, partition) => {
          const stores = new Map(subtopology.stores.map((spec) => [spec, new StateStore(spec)]))
          for (const store of stores.values()) this.storePartitions.push({ store, partition })
          return new Task(subtopology.nodes, {
            partition,
            output,
            calls,
            isCacheEnabled: false,
            checkStateTime: limits && createTimeCheck(limits, { nowMs: () => nowMs }),
            trace: (event) => trace(event, partition),
            onDrop: undefined,
            onRecordError: () => 'continue',
            nowMs: () => 0,
            monotonicMs: () => 0,
            store: (spec) => stores.get(spec) ?? unreachable('the task has the store', { name: spec.name }),
            counts: (name) => this.#counts.get(name) ?? unreachable('the step exists', { name }),
          })
        },
      )
      for (const task of tasks) {
        task.setSpareRows(this.#order.keepsSpareRows(subtopology))
        task.context.clock.aheadFromMs = nowMs + CLOCK_TOLERANCE_MS
        for (const input of task.inputs)
          input.isReadAhead = this.#order.tablesToReadAhead(input.topic).length > 0
      }
      this.#tasks.push(...tasks)
      for (const topic of subtopology.sourceTopics) this.#tasksByTopic.set(topicKey(topic), tasks)
    }
  }

  /** Processes a record and all that follows from it. It does not call `prepare` of the serdes. */
  pipe(record: InputRecord): void {
    this.#pending.push({ topic: { name: record.topic, isInternal: false }, record })
    this.#run()
    for (const task of this.#tasks.filter(({ context, hasWindows }) => context.clock.isHeld && hasWindows)) {
      task.trust(Math.min(task.context.clock.aheadMs, this.#reachedMs(task)))
      this.#run()
    }
  }

  /** Moves the stream time of all tasks. */
  advanceStreamTime(timeMs: number): void {
    for (const task of this.#tasks) {
      task.advanceStreamTime(timeMs)
      this.#run()
    }
  }

  stepMetrics(): StepMetrics[] {
    return [...this.#counts].map(([name, counts]) => ({ ...toStepMetrics(name, counts), nsPerRecord: null }))
  }

  /** Returns the time that all source partitions behind some inputs of a task have reached. */
  #reachedMs({ inputs }: Task, topics = inputs.map(({ topic }) => topic)): number {
    const times = this.#order.timeSourcesOf(topics).flatMap((topic) => {
      if (!topic.isInternal)
        return inputs.find((input) => topicKey(input.topic) === topicKey(topic))?.highestMs ?? -1
      const before = this.#order.inputsBefore(topic)
      const writers = before.slice(0, 1).flatMap((first) => this.#tasksByTopic.get(topicKey(first)) ?? [])
      return writers.map((writer) => this.#reachedMs(writer, before))
    })
    return Math.min(...times)
  }

  #run(): void {
    // The loop also visits the records that it adds. Internal topics form no cycle, so it ends.
    for (const { topic, record } of this.#pending) {
      const task = this.#tasksByTopic.get(topicKey(topic))?.[record.partition]
      const input = task?.inputs.find((candidate) => topicKey(candidate.topic) === topicKey(topic))
      if (task === undefined || input === undefined) continue
      input.push(record)
      task.process(input)
    }
    this.#pending.length = 0
    for (const { store } of this.storePartitions) if (store.changes.length > 0) store.commit()
  }
}
