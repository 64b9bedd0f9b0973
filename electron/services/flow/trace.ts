/**
 * Searches topics for one value with the message search, which decodes and masks records in the reader thread. A topic
 * that fails or reaches a limit is reported with the reason, and the trace continues with the others.
 *
 * The trace has the budget of one search, and spends it in rounds. In each round, every topic that has unread records gets a
 * share of what is left (`plan-round.ts`), and continues from its newest unread record. So one huge topic cannot keep the others
 * from being read, and the share that a small topic does not need goes to the large ones.
 *
 * The records of a value are close in time. So the first hit interrupts the large topics, and they all read that time first.
 *
 * Partitions whose broker does not answer are planned in the background, and are searched after the others. So are
 * those whose broker stops answering for the rest of a round.
 */

import { assert, countOf, describeError } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import { SilentBrokerError } from '#broker/client'
import { asSentence } from '#broker/data'
import { clampInt64 } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import type { AppServices } from '#contract'
import { type Caveat, incomplete, mergeCaveats, selectCaveats, toFailureCaveat } from '#contract/caveat'
import type { TracedRecord, TracedTopic, TraceEvent } from '#contract/kafka/flow'
import { type ReadEvent, type ScanInput } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { SEARCH_BUDGET, type SearchBudget } from '#contract/types/search-plan'
import { toScanOrder } from '#logic/records/scan-order'
import {
  type ClusterView,
  COORDINATOR_TIMEOUT_MS,
  Outage,
  readGroupsWithOffsets,
  type Traffic,
  withFollowers,
} from '../../engines/cluster/index.ts'
import {
  countOffsets,
  describeAwaited,
  describeUnreadable,
  type TopicEvent,
} from '../../engines/read/index.ts'
import { inParallel } from '../../runtime/in-parallel.ts'
import { watchValue } from '../../runtime/watch.ts'
import { noteStalls } from './note-stalls.ts'
import { isLargeTopic, type Lane, planRound } from './plan-round.ts'
import { type PlannedTopic, planAwaited, planTrace } from './plan-trace.ts'
import { TracedValue } from './traced-value.ts'

const TRACE_LIMITS = { matchesPerTopic: 100, matches: 1_000, readersPerTopic: 100, hitTimes: 2 }
/** Hits that are further apart have a time of their own. */
const SAME_TIME_MS = 60_000

type TraceInput = Parameters<AppServices['flow']['trace']>[0]

export interface TraceContext {
  readonly client: ClusterView
  readonly read: (inputs: readonly ScanInput[], signal: AbortSignal) => AsyncIterable<readonly TopicEvent[]>
  readonly readGroups: (signal: AbortSignal) => Promise<Traffic>
  readonly readFormats: (topic: string) => Promise<PayloadFormats>
  readonly signal: AbortSignal
  /** Default: `SEARCH_BUDGET`. */
  readonly budget?: SearchBudget
  /** Default: the system's. */
  readonly runtime?: Pick<Runtime, 'clock' | 'random'>
}

/** `ranges` shrinks to what is still unread. */
interface TopicSearch extends Omit<PlannedTopic, 'ranges'> {
  ranges: PlannedTopic['ranges']
  readonly records: TracedRecord[]
  readonly caveats: Caveat[]
  wasSearched: boolean
  /** The records that were found before their turn. Newer ones can still be unread. */
  earlyCount: number
  hasReadAhead: boolean
  /** True if the search has ended at its limit of matches. */
  hasMore?: boolean
  /** About the remaining partitions that the last share could not read. */
  failures: readonly Caveat[]
  /** True if the last share ran out while all remaining partitions were failing. */
  isStalled?: boolean
}

interface ShareOptions {
  readonly budget: SearchBudget
  readonly interrupt?: AbortSignal | undefined
  /** True to read only the times of the hits. */
  readonly isBrief?: boolean
}

/** The part of a search in one round. */
interface Share {
  readonly search: TopicSearch
  readonly budget: SearchBudget
  progress?: Extract<ReadEvent, { type: 'progress' }>
  hasMatches?: boolean
}

export function trace(input: TraceInput, context: TraceContext): AsyncGenerator<TraceEvent> {
  return noteStalls(planAndSearch(input, context), (context.runtime ?? systemRuntime).clock)
}

async function* planAndSearch(input: TraceInput, context: TraceContext): AsyncGenerator<TraceEvent> {
  const plan = await planTrace(withFollowers(context.client), input, { runtime: systemRuntime, ...context })
  const hasWork = ({ ranges, awaitedPartitions }: PlannedTopic) =>
    ranges.length + awaitedPartitions.length > 0
  const topics = plan.filter(hasWork)
  const recordCount = topics.reduce((sum, topic) => sum + topic.recordCount, 0)
  yield { type: 'plan', topicCount: plan.length, recordCount, topics: topics.map(({ topic }) => topic) }
  for (const { topic, problem } of plan.filter((each) => !hasWork(each)))
    if (problem !== null) yield toTopicEvent(topic, [incomplete('unreadable', problem)])
  const controller = new AbortController()
  const signal = AbortSignal.any([context.signal, controller.signal])
  // The limit of matches bounds the events, and a slow caller gets only the latest progress.
  const queuedEvents: TraceEvent[] = []
  let isDone = false
  let notify = () => {}
  const run = new TraceRun(input, { ...context, signal }, (event) => {
    if (event !== null) queuedEvents.push(event)
    notify()
  })
  const start = (onChange: () => void) => {
    notify = onChange
    void run.search(topics).then(() => {
      isDone = true
      notify()
    })
    return () => controller.abort()
  }
  const take = () => ({ events: [...queuedEvents.splice(0), run.takeProgress()], isLast: isDone })
  for await (const { events, isLast } of watchValue(take, start, signal)) {
    yield* events
    if (isLast) return
  }
}

class TraceRun {
  readonly #input: TraceInput
  readonly #context: TraceContext
  /** Null stands for new progress. */
  readonly #emit: (event: TraceEvent | null) => void
  readonly #endedTopics: string[] = []
  readonly #endings: Promise<void>[] = []
  readonly #value: TracedValue
  #groups: Promise<Traffic> | null = null
  /** One note is enough for all topics. */
  #bypass: Caveat | null = null
  #readCount = 0
  #readBytes = 0
  #matchCount = 0
  readonly #hitTimesMs: number[] = []
  #largeSearches: readonly TopicSearch[] = []
  readonly #firstHit = new AbortController()
  /** The searches that have partitions without a plan. */
  #awaitingSearches: readonly TopicSearch[] = []
  /** What the open reads are waiting for, by topic. */
  readonly #waits = new Map<string, string>()

  constructor(input: TraceInput, context: TraceContext, emit: (event: TraceEvent | null) => void) {
    this.#input = input
    this.#context = context
    this.#emit = emit
    this.#value = new TracedValue(input.value)
  }

  takeProgress(): TraceEvent {
    const awaited = this.#awaitingSearches.map(({ topic, awaitedPartitions }) => ({
      topic,
      partitions: awaitedPartitions,
    }))
    const waitingFor = describeAwaited(awaited) ?? this.#waits.values().next().value
    const endedTopics = this.#endedTopics.splice(0)
    return {
      type: 'progress',
      readCount: this.#readCount,
      endedTopics,
      ...(waitingFor && { waitingFor }),
      ...(this.#bypass && { caveats: [this.#bypass] }),
    }
  }

  /** Never rejects. */
  async search(topics: readonly PlannedTopic[]): Promise<void> {
    const { signal, budget = SEARCH_BUDGET } = this.#context
    const { clock } = this.#context.runtime ?? systemRuntime
    let endMs = clock.monotonicMs() + budget.durationMs
    const findRest = (): SearchBudget =>
      this.#input.allowsLarge
        ? { sizeBytes: Number.POSITIVE_INFINITY, durationMs: Number.POSITIVE_INFINITY }
        : { sizeBytes: budget.sizeBytes - this.#readBytes, durationMs: endMs - clock.monotonicMs() }
    const isSpent = () => Object.values(findRest()).some((rest) => rest <= 0)
    const canRead = () => !signal.aborted && this.#matchCount < TRACE_LIMITS.matches && !isSpent()
    // Small topics come first, because they end at once.
    let searches = topics
      .toSorted((a, b) => a.recordCount - b.recordCount)
      .map((topic): TopicSearch => {
        const caveats = topic.problem === null ? [] : [incomplete('unreadable', topic.problem)]
        const state = { wasSearched: false, earlyCount: 0, hasReadAhead: false }
        return { ...topic, ...state, records: [], caveats, failures: [] }
      })
    this.#largeSearches = searches.filter(isLargeTopic)
    this.#awaitingSearches = searches.filter(({ awaitedPartitions }) => awaitedPartitions.length > 0)
    const whenPlanned = this.#awaitingSearches.length > 0 ? this.#planAwaited() : null
    if (whenPlanned !== null) this.#emit(null)
    while (searches.length > 0 && canRead()) {
      const readable = searches.filter(({ ranges }) => ranges.length > 0)
      if (readable.length === 0 && whenPlanned !== null) {
        const startMs = clock.monotonicMs()
        this.#addPlans(await whenPlanned)
        endMs += clock.monotonicMs() - startMs
      }
      const healthy = readable.filter(({ isStalled }) => isStalled !== true)
      const roundStartMs = clock.monotonicMs()
      const lanes = planRound(healthy.length > 0 ? healthy : readable, findRest())
      await Promise.all(lanes.map((lane) => this.#readLane(lane, canRead)))
      // Waiting for a broker costs no budget.
      if (healthy.length === 0) endMs += clock.monotonicMs() - roundStartMs
      searches = searches.filter(
        ({ ranges, awaitedPartitions }) => ranges.length + awaitedPartitions.length > 0,
      )
    }
    const isAtLimit = this.#matchCount >= TRACE_LIMITS.matches
    if (searches.length > 0 && !isAtLimit && !signal.aborted) this.#emit({ type: 'budget' })
    for (const search of signal.aborted ? [] : searches) {
      const reason = isAtLimit ? `stops after ${TRACE_LIMITS.matches} matches` : 'has spent its budget'
      const unread = `${countOf(countOffsets(search.ranges), 'record')} of ${search.recordCount.toLocaleString('en')}`
      const error = 'Its broker does not answer.'
      search.caveats.push(
        ...describeUnreadable(search.awaitedPartitions.map((partition) => ({ partition, error }))),
      )
      search.caveats.push(...search.failures)
      const which = search.hasReadAhead || search.failures.length > 0 ? '' : 'the oldest '
      if (search.ranges.length > 0 && search.isStalled !== true)
        search.caveats.push(incomplete('limited', `The trace ${reason}, and has not read ${which}${unread}.`))
      this.#endings.push(this.#endTopic(search))
    }
    this.#awaitingSearches = []
    await Promise.all(this.#endings)
  }

  async #readLane(
    { groups, parallelCount, share }: Lane<TopicSearch>,
    canRead: () => boolean,
  ): Promise<void> {
    const { signal: firstHit } = this.#firstHit
    const interrupt = groups[0]?.some(isLargeTopic) && !firstHit.aborted ? firstHit : undefined
    await inParallel(groups, parallelCount, async (group) => {
      if (canRead() && !interrupt?.aborted) await this.#readShares(group, { budget: share, interrupt })
    })
    const others = groups.filter(([search]) => search?.ranges.length)
    await inParallel(interrupt?.aborted ? others : [], parallelCount, async (group) => {
      if (canRead()) await this.#readShares(group, { budget: share, isBrief: true })
    })
  }

  /** Never rejects. */
  #planAwaited(): Promise<readonly PlannedTopic[]> {
    const { client, signal, runtime = systemRuntime } = this.#context
    const planned = this.#awaitingSearches
    return planAwaited(
      withFollowers(client),
      { planned, fromMs: this.#input.fromMs },
      { signal, runtime },
    ).catch((error: unknown) =>
      planned.map((topic) => ({ ...topic, ranges: [], recordCount: 0, problem: describeError(error) })),
    )
  }

  #addPlans(plans: readonly PlannedTopic[]): void {
    const planByTopic = new Map(plans.map((plan) => [plan.topic, plan]))
    for (const search of this.#awaitingSearches) {
      const plan = planByTopic.get(search.topic)
      search.awaitedPartitions = []
      search.ranges = plan?.ranges ?? []
      search.recordCount += plan?.recordCount ?? 0
      // The new partitions can have newer matches than those that were found, so they have a limit of their own.
      search.earlyCount = search.records.length
      for (const [partition, offset] of plan?.logStartOffsets ?? [])
        search.logStartOffsets.set(partition, offset)
      if (plan?.problem) search.caveats.push(incomplete('unreadable', plan.problem))
      if (search.ranges.length === 0) this.#endings.push(this.#endTopic(search))
    }
    this.#awaitingSearches = []
    this.#emit(null)
  }

  /** Continues the searches. A search keeps ranges only if it has ended because of a budget or of the trace's limit. */
  async #readShares(
    searches: readonly TopicSearch[],
    { budget, interrupt, isBrief }: ShareOptions,
  ): Promise<void> {
    const { read, readFormats } = this.#context
    const signal = interrupt ? AbortSignal.any([this.#context.signal, interrupt]) : this.#context.signal
    const timesMs = [...this.#hitTimesMs]
    const shares = new Map(searches.map((search): [string, Share] => [search.topic, { search, budget }]))
    try {
      const inputs = searches.map(
        async ({ topic, topicId, ranges, records, earlyCount }): Promise<ScanInput> => ({
          connectionId: this.#input.connectionId,
          topic,
          from: { type: 'earliest' },
          to: { type: 'latest' },
          order: 'newest',
          isolation: 'readCommitted',
          partitions: [],
          predicate: '',
          filters: this.#value.filters,
          ranges,
          topicId,
          limit: Math.max(1, TRACE_LIMITS.matchesPerTopic - records.length + earlyCount),
          likelyFirst: { ...(timesMs.length > 0 && { timesMs }), ...(isBrief && { isBrief }) },
          readLimit: null,
          budget,
          formats: await readFormats(topic),
        }),
      )
      for await (const events of read(await Promise.all(inputs), signal)) {
        for (const event of events) {
          const share = shares.get(event.topic)
          if (share !== undefined && !this.#apply(share, event)) shares.delete(event.topic)
        }
        if (shares.size === 0) return
      }
      assert(signal.aborted, 'each read ends with an event')
    } catch (error) {
      for (const share of interrupt?.aborted ? [] : shares.values())
        this.#apply(share, { type: 'error', topic: share.search.topic, message: describeError(error) })
    }
    for (const share of interrupt?.aborted ? shares.values() : []) {
      const rest = share.progress?.rest ?? share.search.ranges
      this.#readCount -= share.progress?.restScannedRecords ?? 0
      this.#apply(share, { type: 'done', topic: share.search.topic, reason: 'budget', rest })
    }
  }

  /** Returns false when the share has ended. */
  #apply(share: Share, event: TopicEvent): boolean {
    const { search, progress } = share
    const { topic, records, caveats } = search
    if (event.type === 'records') {
      // The topics of a group are read together, so most can still be unread when the trace reaches its limit.
      if (this.#matchCount >= TRACE_LIMITS.matches && share.hasMatches !== true) return false
      // After an interruption, the records since the last progress come again.
      const known = new Set(records.map(({ partition, offset }) => `${partition}@${offset}`))
      const matches = event.records
        .filter(({ partition, offset }) => !known.has(`${partition}@${offset}`))
        .map((record) => this.#value.describe(record))
      const shownMatches = matches.slice(0, Math.max(0, TRACE_LIMITS.matchesPerTopic - records.length))
      share.hasMatches = true
      records.push(...matches)
      this.#matchCount += shownMatches.length
      this.#emit({ type: 'matches', topic, records: shownMatches })
      this.#noteHits(search, matches)
      return true
    }
    if (event.type === 'progress') {
      this.#readCount += event.scannedRecords - (progress?.scannedRecords ?? 0)
      this.#readBytes += event.scannedBytes - (progress?.scannedBytes ?? 0)
      share.progress = event
      // A share that is spent reports the partitions as failed, but the next round waits for them again.
      if (event.waitingFor !== undefined) this.#waits.set(topic, event.waitingFor)
      else if (listFailures(event).length === 0) this.#waits.delete(topic)
      if (event.scannedRecords > 0 || event.waitingFor !== progress?.waitingFor) this.#emit(null)
      return true
    }
    search.ranges = []
    search.earlyCount += progress?.ahead?.rowCount ?? 0
    search.hasReadAhead ||= (progress?.ahead?.scannedRecords ?? 0) > 0
    const failures = listFailures(progress)
    const hasOnlyFailures =
      event.type === 'done' && event.reason === 'end' && event.rest.length > 0 && failures.length > 0
    // One more attempt is enough. A damaged batch would fail in each.
    search.isStalled = hasOnlyFailures && search.isStalled !== true && isShareSpent(share)
    if (event.type === 'error') caveats.push(incomplete('unreadable', event.message))
    else if (search.isStalled) {
      search.ranges = [...event.rest]
      // These partitions can have newer matches than those that were found.
      search.earlyCount = records.length
    } else if (event.reason !== 'end' && records.length - search.earlyCount < TRACE_LIMITS.matchesPerTopic)
      search.ranges = [...event.rest]
    else search.hasMore ||= event.reason !== 'end'
    // The next round tries the failed partitions again.
    search.failures = search.ranges.length > 0 ? failures : []
    if (search.failures.length === 0) this.#waits.delete(topic)
    for (const caveat of progress?.caveats.filter((each) => !search.failures.includes(each)) ?? []) {
      if (caveat.code === 'bypassed' && caveat.effect === 'advice') this.#bypass = caveat
      else caveats.push(caveat)
    }
    search.wasSearched ||= records.length > 0 || (progress?.scannedRecords ?? 0) > 0
    if (search.ranges.length + search.awaitedPartitions.length === 0)
      this.#endings.push(this.#endTopic(search))
    return false
  }

  #noteHits(search: TopicSearch, matches: readonly TracedRecord[]): void {
    const timesMs = this.#hitTimesMs
    for (const timeMs of matches.map(({ timestampMs }) => Number(timestampMs))) {
      const isNew = timesMs.every((each) => Math.abs(each - timeMs) > SAME_TIME_MS)
      if (isNew && timeMs >= 0 && timesMs.length < TRACE_LIMITS.hitTimes) timesMs.push(timeMs)
    }
    if (timesMs.length > 0 && this.#largeSearches.some((each) => each !== search && each.ranges.length > 0))
      this.#firstHit.abort()
  }

  async #endTopic(search: TopicSearch): Promise<void> {
    const { topic, caveats, wasSearched } = search
    const records = toScanOrder(search.records, 'newest', Date.now()).slice(0, TRACE_LIMITS.matchesPerTopic)
    if (search.hasMore || records.length < search.records.length)
      caveats.unshift(incomplete('limited', `Only the newest ${records.length} matches are shown.`))
    const readers = await this.#readReaders(search, records, caveats)
    this.#endedTopics.push(topic)
    const hasNews = records.length > 0 || caveats.length > 0
    this.#emit(
      hasNews ? { ...toTopicEvent(topic, mergeCaveats(caveats)), records, readers, wasSearched } : null,
    )
  }

  async #readGroups(outage: Outage): Promise<Traffic> {
    const { client, readGroups, signal } = this.#context
    if (client.link === null) return readGroups(signal)
    // `readGroups` reports a failed check of the rights, or a broker that is away, as a caveat, and does not wait.
    const mayHide = await outage.outlast(() => client.rights.checkList('groups', signal)).catch(() => true)
    const traffic = await outage.outlast(() => readGroups(signal))
    if (selectCaveats(traffic.caveats, 'groups').length <= Number(mayHide)) return traffic
    await outage.outlast(
      () => client.admin.listGroups({ signal }),
      ({ failedBrokers }) => listPassingErrors(failedBrokers),
    )
    return outage.outlast(() => readGroups(signal))
  }

  /** Adds to `caveats` if readers are missing. */
  async #readReaders(
    { topic, logStartOffsets }: Pick<PlannedTopic, 'topic' | 'logStartOffsets'>,
    records: readonly TracedRecord[],
    caveats: Caveat[],
  ): Promise<TracedTopic['readers']> {
    if (records.length === 0) return []
    const { client, signal } = this.#context
    const outage = new Outage(() => [client], { signal })
    try {
      this.#groups ??= this.#readGroups(outage)
      const traffic = await this.#groups
      caveats.push(...selectCaveats(traffic.caveats, 'groups'))
      const groupIds = traffic.groups
        .filter(({ topics }) => topics.some((each) => each.topic === topic))
        .map(({ groupId }) => groupId)
      const { readersPerTopic } = TRACE_LIMITS
      if (groupIds.length > readersPerTopic)
        caveats.push(incomplete('limited', `Only ${readersPerTopic} of ${groupIds.length} groups are shown.`))
      const options = { signal, timeoutMs: COORDINATOR_TIMEOUT_MS }
      const groups = await outage.outlast(
        () => readGroupsWithOffsets(client, groupIds.slice(0, readersPerTopic), options),
        listPassingErrors,
      )
      const unread = groups.find(({ error }) => error instanceof SilentBrokerError)?.error
      if (unread)
        caveats.push(incomplete('unreadable', `Some of its groups could not be read: ${unread.message}`))
      return groups.map(({ group, offsets }) => {
        const byPartition = Map.groupBy(
          offsets.filter((row) => row.topic === topic),
          (row) => row.partition,
        )
        const countAhead = ({ partition, offset }: TracedRecord) => {
          const committed = byPartition.get(partition)?.[0]?.offset ?? null
          if (committed === null) return 'unknown'
          // Deleted records are not ahead of anything.
          const position = Math.max(clampInt64(committed), logStartOffsets.get(partition) ?? 0)
          return position > offset ? null : offset - position
        }
        return { groupId: group.groupId, aheadCounts: records.map(countAhead) }
      })
    } catch (error) {
      caveats.push(toFailureCaveat(error, `Its groups could not be read: ${describeError(error)}`))
      return []
    }
  }
}

/** The groups of a broker that is known to be silent are reported as missing, and are not worth a wait. */
function listPassingErrors(results: readonly { readonly error: unknown }[]): unknown[] {
  return results.map(({ error }) => error).filter((error) => !(error instanceof SilentBrokerError))
}

function listFailures(progress: Share['progress']): Caveat[] {
  return progress?.caveats.filter(({ code }) => code === 'unreadable') ?? []
}

/** A scan that has read nothing spends no share, so it waits for a broker as long as any read does. */
function isShareSpent({ progress, budget }: Share): boolean {
  if (progress === undefined || progress.scannedBytes === 0) return false
  return progress.elapsedMs >= budget.durationMs || progress.scannedBytes >= budget.sizeBytes
}

function toTopicEvent(topic: string, caveats: readonly Caveat[]): Extract<TraceEvent, { type: 'topic' }> {
  const sentences = caveats.map((caveat) => ({ ...caveat, message: asSentence(caveat.message) }))
  return { type: 'topic', topic, records: [], readers: [], caveats: sentences, wasSearched: false }
}
