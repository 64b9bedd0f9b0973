/**
 * The steps of a subtopology for one partition. A task is synchronous and has no I/O: records go in through its
 * inputs, and records and state changes come out through its host.
 */
import { MAX_SPARE_ROWS } from '../order/task-clock.ts'
import type { StateStore } from '../state/state-store.ts'
import { NO_INPUT } from './input-record.ts'
import type { Receiver } from './step.ts'
import { Step } from './step.ts'
import type { StepNode } from './step-node.ts'
import type { TopicRef } from './task-context.ts'
import { TaskContext, type TaskHost, type Timer } from './task-context.ts'
import { TaskInput } from './task-input.ts'

/** Runs steps. */
export class Task {
  readonly inputs: readonly TaskInput[]
  readonly context: TaskContext
  /** True if a step closes something when time passes. */
  readonly hasWindows: boolean
  readonly #steps: readonly Step[]
  readonly #expiringStores: readonly StateStore[]

  /** The host's stores must be restored, because operators read them when they start. */
  constructor(nodes: readonly StepNode[], host: TaskHost) {
    this.context = new TaskContext(host)
    this.#expiringStores = [...new Set(nodes.flatMap(({ stores }) => stores))]
      .filter(({ retentionMs }) => retentionMs !== null)
      .map((spec) => host.store(spec))
    for (const store of this.#expiringStores) store.clock = this.context.clock
    const stepByNode = new Map(nodes.map((node) => [node, new Step(node, this.context)]))
    const inputByTopic = new Map<string, TaskInput>()
    for (const [node, step] of stepByNode) {
      const receivers = node.create(step)
      for (const [index, input] of node.inputs.entries()) {
        const receiver: Receiver | undefined = typeof receivers === 'function' ? receivers : receivers[index]
        if (receiver !== undefined)
          stepByNode.get(input)?.children.push(step.guard(receiver, node.stores.length > 0))
      }
      if (node.source === null) continue
      for (const topic of node.source.topics) {
        const input = inputByTopic.get(topicKey(topic)) ?? new TaskInput(topic, this.context)
        inputByTopic.set(topicKey(topic), input)
        input.addSource(step, node.source)
      }
    }
    this.#steps = [...stepByNode.values()]
    this.inputs = [...inputByTopic.values()]
    this.hasWindows = this.#expiringStores.length > 0 || this.#steps.some(({ advance }) => advance !== null)
  }

  /** Processes the first record of an input. */
  process(input: TaskInput): void {
    const { isHeld } = this.context.clock
    input.processHead()
    if (isHeld) this.#closeWindows()
    if (this.context.timers.size > 0 && this.context.streamTimeMs >= 0)
      this.#runTimers('stream', this.context.streamTimeMs)
  }

  /** Lets windows close up to a time that all partitions have reached. */
  trust(timeMs: number): void {
    if (timeMs <= this.context.clock.trustedMs) return
    this.context.clock.trust(timeMs)
    this.context.enter(NO_INPUT)
    this.#closeWindows()
  }

  /** Says whether expired rows stay for the records of a partition that is behind. Call it before the first record. */
  setSpareRows(isKept: boolean): void {
    const { clock } = this.context
    if (!isKept) clock.expiryMs = Number.POSITIVE_INFINITY
    else if (clock.expiryMs === Number.POSITIVE_INFINITY)
      clock.expiryMs = Math.max(-1, ...this.#expiringStores.map((store) => store.maxTimestampMs))
  }

  /** Moves stream time without a record. Windows close, and timers run. */
  advanceStreamTime(timeMs: number): void {
    const { context } = this
    context.streamTimeMs = Math.max(context.streamTimeMs, timeMs)
    context.clock.trust(timeMs)
    context.clock.expiryMs = Math.max(context.clock.expiryMs, timeMs)
    context.enter(NO_INPUT)
    for (const step of this.#steps) step.advance?.(timeMs)
    this.#runTimers('stream', context.streamTimeMs)
  }

  runWallClockTimers(): void {
    if (this.context.timers.size > 0) this.#runTimers('wall-clock', this.context.host.nowMs())
  }

  /** Emits the cached updates. Earlier steps come first, because they can fill the caches of later ones. */
  flush(): void {
    for (const step of this.#steps) step.flush?.()
    const { clock } = this.context
    if (this.#expiringStores.reduce((count, { rowCount }) => count + rowCount, 0) > MAX_SPARE_ROWS)
      clock.expiryMs = Math.max(clock.expiryMs, clock.trustedMs)
  }

  #closeWindows(): void {
    for (const step of this.#steps) step.advance?.(-1)
  }

  #runTimers(time: Timer['time'], nowMs: number): void {
    const { timers } = this.context
    const dueTimers = [...timers].filter((timer) => timer.time === time && timer.dueMs <= nowMs)
    for (const timer of dueTimers.sort((left, right) => left.dueMs - right.dueMs)) {
      if (!timers.has(timer)) continue
      timer.dueMs += (Math.floor((nowMs - timer.dueMs) / timer.intervalMs) + 1) * timer.intervalMs
      this.context.enter(NO_INPUT)
      timer.run(nowMs)
    }
  }
}

/** Returns a key that tells an internal topic from a user's topic with the same name. */
export function topicKey({ name, isInternal }: TopicRef): string {
  return isInternal ? `/${name}` : name
}
