/**
 * The steps of a subtopology for one partition. A task is synchronous and has no I/O: records go in through its
 * inputs, and records and state changes come out through its host.
 */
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
  readonly #steps: readonly Step[]

  /** The host's stores must be restored, because operators read them when they start. */
  constructor(nodes: readonly StepNode[], host: TaskHost) {
    this.context = new TaskContext(host)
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
  }

  /** Processes the first record of an input. */
  process(input: TaskInput): void {
    input.processHead()
    if (this.context.timers.size > 0 && this.context.streamTimeMs >= 0)
      this.#runTimers('stream', this.context.streamTimeMs)
  }

  /** Moves stream time without a record. Windows close, and timers run. */
  advanceStreamTime(timeMs: number): void {
    const { context } = this
    context.streamTimeMs = Math.max(context.streamTimeMs, timeMs)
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
