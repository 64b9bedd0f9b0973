/** Finds out from the cluster how far the partitions of an application have come, in whichever process they run. */

import { describeError, partitionKey } from '../../../base/index.ts'
import type { TopicPartition } from '../../../client/index.ts'
import { Arrivals } from '../order/arrivals.ts'
import { type Bound, NEVER, raise, tighten } from '../order/bounds.ts'
import { addToHistory } from '../order/history.ts'
import { decodeMetadata } from '../order/offset-metadata.ts'
import type { TopicRef } from '../task/task-context.ts'
import type { RunContext, WriterProgress } from './runner-types.ts'
import { listOffsets, type TopicPlan } from './topic-plan.ts'

const MIN_INTERVAL_MS = 50

/** A committed offset. */
export interface Commit {
  readonly offset: number
  readonly metadata: string
}

/** How far an input has come. */
export interface Position {
  readonly origin: TopicPartition
  /** The first offset that is not processed, or -1. */
  readonly offset: number
  readonly orderMs: number
}

/** The bounds that hold for a reader of one partition once it has reached `endOffset`. */
interface Finding {
  readonly atMs: number
  readonly endOffset: number
  readonly bounds: readonly Bound[]
  /** The time that all partitions before the writers had reached. Infinite if no writer is known. */
  readonly reachedMs: number
}

/** The surveys of one session. They run only on request, one at a time. */
export class ProgressSurvey {
  readonly #run: RunContext
  readonly #plan: TopicPlan
  readonly #findOwnCommit: (partition: TopicPartition) => Commit | null | undefined
  /** Each topic comes after those that feed it. */
  readonly #topics = new Set<TopicRef>()
  readonly #partitions = new Map<string, { readonly arrivals: Arrivals; readonly findings: Finding[] }>()
  readonly #committedBounds = new Map<string, readonly Bound[]>()
  readonly #committedReachedMs = new Map<string, number>()
  #nextAtMs = NEVER

  /** `findOwnCommit` returns undefined for a partition of another process. */
  constructor(
    run: RunContext,
    plan: TopicPlan,
    findOwnCommit: (partition: TopicPartition) => Commit | null | undefined,
  ) {
    this.#run = run
    this.#plan = plan
    this.#findOwnCommit = findOwnCommit
    const visit = (topic: TopicRef): void => {
      if (run.order.isCyclic(topic) || (topic.isInternal && run.options.transient !== undefined)) return
      for (const input of run.order.inputsBefore(topic)) visit(input)
      this.#topics.add(topic)
    }
    for (const topic of run.layout.subtopologies.flatMap(({ sourceTopics }) => sourceTopics)) visit(topic)
  }

  get progress(): WriterProgress {
    const topics = [...this.#topics]
    return {
      completeAtMs: this.committedBounds(this.#partitionsOf(topics)).at(-1)?.completeAtMs ?? NEVER,
      reachedMs: this.#reachedByAll(topics),
    }
  }

  request(): void {
    const { clock } = this.#run.options.runtime
    if (clock.monotonicMs() < this.#nextAtMs) return
    this.#nextAtMs = Number.POSITIVE_INFINITY
    void this.#survey()
      .then(
        () => null,
        (error: unknown) => `The progress of the partitions cannot be read: ${describeError(error)}`,
      )
      .then((problem) => {
        if (!this.#run.signal.aborted) this.#run.warn('survey', problem)
        this.#nextAtMs = clock.monotonicMs() + MIN_INTERVAL_MS
      })
  }

  arrivalsOf(partition: TopicPartition): Arrivals {
    return this.#stateOf(partition).arrivals
  }

  /** A queue in memory needs no survey: its writers' bounds hold for all that comes after its present end. */
  noteLocalEnd(partition: TopicPartition, endOffset: number, findBounds: () => readonly Bound[]): void {
    const { arrivals, findings } = this.#stateOf(partition)
    const atMs = this.#run.options.runtime.clock.monotonicMs()
    arrivals.noteEnd(endOffset, atMs)
    if (atMs - (findings.at(-1)?.atMs ?? NEVER) >= MIN_INTERVAL_MS)
      addToHistory(findings, { atMs, endOffset, bounds: findBounds(), reachedMs: -1 }, this.#run.maxIdleMs)
  }

  /** Returns the bounds of the records from a position on. */
  boundsAt({ isInternal }: TopicRef, { origin, offset, orderMs }: Position): Bound[] {
    const { arrivals, findings } = this.#stateOf(origin)
    const isReplaying =
      !isInternal && arrivals.isReplaying(orderMs, this.#run.options.runtime.clock.monotonicMs())
    const finding = isReplaying ? undefined : findings.findLast(({ endOffset }) => endOffset <= offset)
    return finding === undefined ? [{ origin, orderMs, completeAtMs: NEVER }] : raise(finding.bounds, orderMs)
  }

  /** Returns the time that all partitions before the writers have reached for a reader. Without writers, that is its own. */
  reachedAt(
    partition: TopicPartition,
    { offset, highestMs }: { readonly offset: number; readonly highestMs: number },
  ): number {
    if (!this.mayHaveWriter(partition)) return highestMs
    const finding = this.#stateOf(partition).findings.findLast(({ endOffset }) => endOffset <= offset)
    return finding === undefined ? -1 : Number.isFinite(finding.reachedMs) ? finding.reachedMs : highestMs
  }

  /** False only if a survey has found that no runner of this thread writes the partition. */
  mayHaveWriter(partition: TopicPartition): boolean {
    return this.#stateOf(partition).findings.at(-1)?.reachedMs !== Number.POSITIVE_INFINITY
  }

  /** Returns the bounds of what these inputs had not committed at the last survey. */
  committedBounds(partitions: readonly TopicPartition[]): Bound[] {
    return tighten(
      partitions.flatMap(
        (origin) =>
          this.#committedBounds.get(partitionKey(origin)) ?? { origin, orderMs: -1, completeAtMs: NEVER },
      ),
    )
  }

  async #survey(): Promise<void> {
    const { options, order, maxIdleMs } = this.#run
    const { clock } = options.runtime
    const topics = [...this.#topics]
    const sources = topics.filter(({ isInternal }) => !isInternal)
    const atMs = clock.monotonicMs()
    const writers = new Map(
      sources.map((topic) => [
        topic,
        options.writersOf?.(topic.name).flatMap((writer) => writer.writerProgress() ?? []) ?? [],
      ]),
    )
    const ends = new Map<string, number>()
    const readEnds = async (selected: readonly TopicRef[], position: 'stable-end' | 'end') => {
      const partitions = this.#partitionsOf(selected)
      const offsets = await listOffsets(this.#run, partitions, position)
      for (const [index, partition] of partitions.entries())
        ends.set(partitionKey(partition), offsets[index] ?? 0)
    }
    // The order of these reads matters. A commit returns before its records are stable, so known writers count with the end.
    await readEnds(
      sources.filter((topic) => writers.get(topic)?.length === 0),
      'stable-end',
    )
    await readEnds(
      sources.filter((topic) => writers.get(topic)?.length !== 0),
      'end',
    )
    const commits = await this.#readCommits(this.#partitionsOf(topics))
    await readEnds(
      topics.filter(({ isInternal }) => isInternal),
      'end',
    )
    for (const topic of topics) {
      const writerBounds = topic.isInternal
        ? this.committedBounds(this.#partitionsOf(order.inputsBefore(topic)))
        : null
      const known = writers.get(topic) ?? []
      const completeAtMs = Math.min(atMs, ...known.map((writer) => writer.completeAtMs))
      const reachedMs = topic.isInternal
        ? this.#reachedByAll(order.inputsBefore(topic))
        : Math.min(...known.map((writer) => writer.reachedMs))
      for (const origin of this.#plan.partitionsOf(topic)) {
        const key = partitionKey(origin)
        const endOffset = ends.get(key) ?? 0
        const { arrivals, findings } = this.#stateOf(origin)
        arrivals.noteEnd(endOffset, clock.monotonicMs())
        addToHistory(
          findings,
          { atMs, endOffset, reachedMs, bounds: writerBounds ?? [{ origin, orderMs: -1, completeAtMs }] },
          maxIdleMs,
        )
        if (options.transient !== undefined) continue
        const { offset = 0, metadata = '' } = commits.get(key) ?? {}
        const { nextOrderMs, highestMs } = decodeMetadata(metadata)
        this.#committedBounds.set(key, this.boundsAt(topic, { origin, offset, orderMs: nextOrderMs }))
        this.#committedReachedMs.set(key, this.reachedAt(origin, { offset, highestMs }))
      }
    }
  }

  #reachedByAll(topics: readonly TopicRef[]): number {
    return this.#partitionsOf(this.#run.order.timeSourcesOf(topics)).reduce(
      (lowestMs, partition) =>
        Math.min(lowestMs, this.#committedReachedMs.get(partitionKey(partition)) ?? -1),
      Number.MAX_SAFE_INTEGER,
    )
  }

  async #readCommits(
    partitions: readonly TopicPartition[],
  ): Promise<ReadonlyMap<string, Commit | null | undefined>> {
    const commits = new Map(
      partitions.map((partition) => [partitionKey(partition), this.#findOwnCommit(partition)]),
    )
    if (![...commits.values()].includes(undefined)) return commits
    const { options, signal } = this.#run
    for (const group of await options.client.admin.listGroupOffsets([options.applicationId], { signal })) {
      if (group.error !== null) throw group.error
      for (const { offset, metadata, error, ...partition } of group.partitions)
        if (error === null) commits.set(partitionKey(partition), { offset: Number(offset), metadata })
    }
    return commits
  }

  #partitionsOf(topics: readonly TopicRef[]): TopicPartition[] {
    return topics.flatMap((topic) => this.#plan.partitionsOf(topic))
  }

  #createArrivals({ topic }: TopicPartition): Arrivals {
    const hasSnapshot = this.#run.layout.nodes.some(
      ({ source }) => source?.hasSnapshot && source.topics.some(({ name }) => name === topic),
    )
    return new Arrivals(this.#run.maxIdleMs, hasSnapshot)
  }

  #stateOf(partition: TopicPartition) {
    const key = partitionKey(partition)
    const state = this.#partitions.get(key) ?? { arrivals: this.#createArrivals(partition), findings: [] }
    this.#partitions.set(key, state)
    return state
  }
}
