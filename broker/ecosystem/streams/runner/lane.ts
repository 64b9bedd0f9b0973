/** Takes the records of several inputs by their order time (`docs/internals/streams.md`). */

import { createMinHeap } from '../../../base/index.ts'
import type { TopicPartition } from '../../../client/index.ts'
import { type Bound, findLimit, tighten } from '../order/bounds.ts'
import type { Waiting } from '../order/order-plan.ts'
import type { AsyncCalls } from '../task/async-calls.ts'
import type { Subtopology } from '../topology.ts'
import type { ActiveInput, InputParts } from './active-input.ts'
import { MAX_RECORDS_PER_READ } from './read-batch.ts'

const RECORDS_PER_CLOCK_CHECK = 16
/** A record of at most this age is new. */
const LIVE_AGE_MS = 5_000
/** The records by which a lane may be ahead of its readers or of another process. They wait in the readers' memory. */
export const MAX_RECORDS_AHEAD = 50_000
const RECORDS_PER_SAMPLE = 500
const UNLIMITED = Number.POSITIVE_INFINITY

interface Candidate {
  readonly input: ActiveInput
  orderMs: number
}

/** What the inputs outside a merge allow. */
interface Limits {
  readonly bounds: readonly Bound[]
  /** Those of inputs whose records are known to exist. */
  readonly unfetchedBounds: readonly Bound[]
  readonly remoteBounds: readonly Bound[]
  readonly liveFromMs: number
  readonly deadlineMs: number
}

/** The inputs of one task, or of all tasks of a subtopology in this process. */
export class Lane {
  readonly subtopology: Subtopology
  readonly inputs: readonly ActiveInput[]
  /** The partition that held a record back in the last turn. */
  awaited: TopicPartition | null = null
  /** When the lane last processed a record, or had none. */
  movedAtMs: number
  /** True while a reader of the application's output uses time. */
  isOutputTimed = false
  readonly #parts: InputParts
  readonly #calls: AsyncCalls
  readonly #waiting: { readonly timed: Waiting; readonly untimed: Waiting }
  /** The first records of the queues, and since when they have been first. */
  readonly #heads = new Map<ActiveInput, { readonly offset: number | undefined; readonly sinceMs: number }>()
  /** The inputs of other processes that write the same repartition topics. */
  readonly #remotePartitions: readonly TopicPartition[]
  /** The order times of some records that were ahead of the other processes. */
  #aheadSamples: number[] = []
  #aheadCount = 0
  #lastTopic = ''

  constructor(
    parts: InputParts & { readonly calls: AsyncCalls },
    subtopology: Subtopology,
    inputs: readonly ActiveInput[],
  ) {
    const { order, options } = parts.run
    this.subtopology = subtopology
    this.inputs = inputs
    this.movedAtMs = options.runtime.clock.monotonicMs()
    this.#parts = parts
    this.#calls = parts.calls
    const waitingOf = (isOutputTimed: boolean) =>
      order.waitingOf(subtopology, { isOutputTimed, isCacheEnabled: options.isCacheEnabled ?? true })
    this.#waiting = { timed: waitingOf(true), untimed: waitingOf(false) }
    const isLeading = inputs.some(({ queue }) => order.isLeading(queue.topic))
    const writesInOrder = order.writesSortedTopic(subtopology) && this.#waiting.timed !== 'none'
    const ownPartitions = new Set(inputs.map(({ partition }) => partition))
    this.#remotePartitions = (writesInOrder ? subtopology.sourceTopics : [])
      .filter((topic) => !order.isCyclic(topic) && order.isLeading(topic) === isLeading)
      .flatMap((topic) => parts.plan.partitionsOf(topic))
      .filter(({ partition }) => !ownPartitions.has(partition))
  }

  /** Processes records until a queue needs a refill, or the time is over. Returns false if none could be processed. */
  takeTurn(deadlineMs: number): boolean {
    const { survey, run } = this.#parts
    this.awaited = null
    for (const input of this.inputs) this.awaited = input.releaseHeld()?.origin ?? this.awaited
    const ready = this.inputs.filter(({ queue }) => queue.size > 0)
    const hasProcessed = ready.length > 0 && this.#processReady(ready, deadlineMs)
    if (this.awaited !== null || (hasProcessed && this.#remotePartitions.length > 0)) survey.request()
    if (hasProcessed || this.awaited === null) this.movedAtMs = run.options.runtime.clock.monotonicMs()
    if (this.awaited !== null) this.#limitWait(ready, this.awaited)
    return hasProcessed
  }

  /** A producer can fill a partition with history for any time. */
  #limitWait(ready: readonly ActiveInput[], awaited: TopicPartition): void {
    const { survey, run } = this.#parts
    const nowMs = run.options.runtime.clock.monotonicMs()
    for (const input of ready) {
      const offset = input.queue.head?.offset
      const head = this.#heads.get(input)
      if (head === undefined || offset === undefined || head.offset !== offset)
        this.#heads.set(input, { offset, sinceMs: nowMs })
      else if (nowMs - head.sinceMs >= run.maxOrderWaitMs && survey.arrivalsOf(awaited).giveUp(nowMs))
        run.warn(
          'order wait',
          `Newer records stopped waiting after ${run.maxOrderWaitMs} ms for partition ${awaited.partition} of ${awaited.topic}, which was being filled with older ones. Those were processed out of order.`,
        )
    }
  }

  #processReady(ready: readonly ActiveInput[], deadlineMs: number): boolean {
    const { survey, run } = this.#parts
    const waiting = this.isOutputTimed ? this.#waiting.timed : this.#waiting.untimed
    const boundsOf = (inputs: readonly ActiveInput[]) =>
      tighten(inputs.flatMap((input) => input.laneBounds()))
    const empty = this.inputs.filter(
      ({ queue, isCyclic }) => queue.size === 0 && !isCyclic && waiting !== 'none',
    )
    const newFromMs = waiting === 'history' ? run.options.runtime.clock.nowMs() - LIVE_AGE_MS : -UNLIMITED
    const limits: Limits = {
      bounds: boundsOf(empty),
      unfetchedBounds: boundsOf(empty.filter(({ hasUnfetchedRecords }) => hasUnfetchedRecords)),
      remoteBounds: survey.committedBounds(this.#remotePartitions),
      liveFromMs: waiting === 'all' ? UNLIMITED : newFromMs,
      deadlineMs,
    }
    if (this.#merge(ready, limits)) return true
    // A partition whose clock is ahead never has the lowest record while others keep receiving some. It passes them as
    // it passes partitions that are caught up.
    const { awaited } = this
    const readyBounds = ready.map((input) => boundsOf([input]))
    const hasProcessed =
      awaited !== null &&
      ready.some((input, index) => {
        if (this.#findBlocker(input, input.turnMs, limits) !== undefined) return false
        const bounds = tighten([...limits.bounds, ...readyBounds.toSpliced(index, 1).flat()])
        return this.#merge([input], { ...limits, bounds, liveFromMs: UNLIMITED })
      })
    this.awaited = awaited
    return hasProcessed
  }

  #merge(inputs: readonly ActiveInput[], limits: Limits): boolean {
    const { clock } = this.#parts.run.options.runtime
    const candidates = createMinHeap<Candidate>(isBefore)
    for (const input of inputs) candidates.push({ input, orderMs: input.turnMs })
    let count = 0
    for (let next = candidates.pop(); next !== undefined;) {
      if (!this.#tryToProcess(next, limits)) break
      count += 1
      if (next.input.queue.size === 0 || count === MAX_RECORDS_PER_READ) break
      if (count % RECORDS_PER_CLOCK_CHECK === 0 && clock.monotonicMs() >= limits.deadlineMs) break
      next.orderMs = next.input.turnMs
      // Among equal times, the current input keeps its turn.
      if (!isBefore(candidates.peek() ?? next, next)) continue
      candidates.push(next)
      next = candidates.pop()
    }
    return count > 0
  }

  #tryToProcess({ input, orderMs }: Candidate, limits: Limits): boolean {
    // The results of open calls must not meet the later records of another topic.
    if (this.#calls.size > 0 && (this.#calls.isFull || input.topic !== this.#lastTopic)) return false
    const remote =
      limits.remoteBounds.length > 0 && orderMs < limits.liveFromMs
        ? findLimit(limits.remoteBounds, input.dueAtMs)
        : undefined
    const isAhead = remote !== undefined && orderMs > remote.orderMs
    const blocker =
      this.#findBlocker(input, orderMs, limits) ??
      (isAhead && this.#isTooFarAhead(remote) ? remote : undefined)
    if (blocker !== undefined) {
      this.awaited = blocker.origin
      return false
    }
    if (isAhead && ++this.#aheadCount % RECORDS_PER_SAMPLE === 0) this.#aheadSamples.push(orderMs)
    const { context } = input.task
    // The order time of a task never decreases, so that a sorter cannot swap two updates of one row.
    if (orderMs > context.orderMs && !input.queue.isReadAhead) context.orderMs = orderMs
    context.watermarkMs = Math.min(context.orderMs, remote?.orderMs ?? UNLIMITED)
    this.#lastTopic = input.topic
    input.task.process(input.queue)
    if (context.clock.isHeld && input.isOnlyTimeSource) input.task.trust(input.queue.highestMs)
    return true
  }

  #findBlocker(
    input: ActiveInput,
    orderMs: number,
    { bounds, unfetchedBounds, liveFromMs }: Limits,
  ): Bound | undefined {
    if (bounds.length === 0 || input.isCyclic) return undefined
    const limit = orderMs >= liveFromMs ? unfetchedBounds[0] : findLimit(bounds, input.dueAtMs)
    return limit !== undefined && orderMs - input.leadMs > limit.orderMs ? limit : undefined
  }

  #isTooFarAhead(remote: Bound): boolean {
    const isAtLimit = () => this.#aheadSamples.length * RECORDS_PER_SAMPLE >= MAX_RECORDS_AHEAD
    if (isAtLimit()) this.#aheadSamples = this.#aheadSamples.filter((orderMs) => orderMs > remote.orderMs)
    return isAtLimit()
  }
}

function isBefore(left: Candidate, right: Candidate): boolean {
  return left.orderMs - left.input.leadMs < right.orderMs - right.input.leadMs
}
