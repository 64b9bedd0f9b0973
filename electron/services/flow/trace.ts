/**
 * Searches topics for one value with the message search, which decodes and masks records in the reader thread. A topic
 * that fails or reaches a limit is reported with the reason, and the trace continues with the others.
 */

import { groupBy } from '#broker/base/group-by'
import { clampInt64 } from '#broker/base/int64'
import { describeError } from '#broker/base/logger'
import type { AppServices } from '#contract'
import { type Caveat, incomplete } from '#contract/caveat'
import type { TracedRecord, TracedTopic, TraceEvent } from '#contract/flow'
import type { PayloadFormats, ReadEvent } from '#contract/messages'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import { Outage, outlastOutage } from '../shared/cluster/outage.ts'
import type { Traffic } from '../shared/cluster/traffic.ts'
import { COORDINATOR_TIMEOUT_MS, readGroupsWithOffsets } from '../shared/offsets/group-offsets.ts'
import { inParallel } from '../shared/runtime/in-parallel.ts'
import { asSentence } from '../shared/runtime/sentence.ts'
import { watchValue } from '../shared/runtime/watch.ts'
import { type PlannedTopic, planTrace } from './plan-trace.ts'
import { TracedValue } from './traced-value.ts'

const TRACE_LIMITS = {
  /** Above this many records, the user must confirm the trace. */
  unconfirmedRecords: 1_000_000,
  /** Each topic gets an equal share of the records that a trace may read, if it needs one. The newest are read. */
  readRecords: 50_000_000,
  matchesPerTopic: 100,
  matches: 1_000,
  readersPerTopic: 100,
  parallelTopics: 4,
}

type TraceInput = Parameters<AppServices['flow']['trace']>[0]

export interface TraceContext {
  readonly client: ClusterView
  readonly read: AppServices['messages']['read']
  readonly readGroups: (signal: AbortSignal) => Promise<Traffic>
  readonly readFormats: (topic: string) => Promise<PayloadFormats>
  readonly signal: AbortSignal
}

export async function* trace(input: TraceInput, context: TraceContext): AsyncGenerator<TraceEvent> {
  const plan = await planTrace(
    outlastOutage(context.client, { signal: context.signal }),
    input,
    context.signal,
  )
  const topics = plan.filter(({ ranges }) => ranges.length > 0)
  const recordCount = topics.reduce((sum, topic) => sum + topic.recordCount, 0)
  const isTooLarge = !input.allowsLarge && recordCount > TRACE_LIMITS.unconfirmedRecords
  yield { type: 'plan', topicCount: plan.length, recordCount, isTooLarge }
  if (isTooLarge) return
  for (const { topic, ranges, problem } of plan)
    if (ranges.length === 0 && problem !== null)
      yield toTopicEvent(topic, [incomplete('unreadable', problem)])
  const controller = new AbortController()
  const signal = AbortSignal.any([context.signal, controller.signal])
  // There is at most one event per topic, and a slow caller gets only the latest progress.
  const topicEvents: TraceEvent[] = []
  let progressEvents: TraceEvent[] = []
  let isDone = false
  const start = (notify: () => void) => {
    const run = new TraceRun(input, { ...context, signal }, (event) => {
      if (event.type === 'progress') progressEvents = [event]
      else topicEvents.push(event)
      notify()
    })
    void run.search(topics).then(() => {
      isDone = true
      notify()
    })
    return () => controller.abort()
  }
  const take = () => ({ events: [...topicEvents.splice(0), ...progressEvents.splice(0)], isLast: isDone })
  for await (const { events, isLast } of watchValue(take, start, signal)) {
    yield* events
    if (isLast) return
  }
}

class TraceRun {
  readonly #input: TraceInput
  readonly #context: TraceContext
  readonly #emit: (event: TraceEvent) => void
  readonly #value: TracedValue
  #groups: Promise<Traffic> | null = null
  #readCount = 0
  #matchCount = 0

  constructor(input: TraceInput, context: TraceContext, emit: (event: TraceEvent) => void) {
    this.#input = input
    this.#context = context
    this.#emit = emit
    this.#value = new TracedValue(input.value)
  }

  /** Never rejects. Small topics come first, so that the large ones can share the records that remain. */
  async search(topics: readonly PlannedTopic[]): Promise<void> {
    let remainingCount = TRACE_LIMITS.readRecords
    const shares = topics
      .toSorted((a, b) => a.recordCount - b.recordCount)
      .map((topic, index) => {
        const readLimit = Math.min(topic.recordCount, Math.floor(remainingCount / (topics.length - index)))
        remainingCount -= readLimit
        return { ...topic, readLimit }
      })
    await inParallel(shares, TRACE_LIMITS.parallelTopics, async (topic) => {
      if (this.#context.signal.aborted) return
      if (this.#matchCount < TRACE_LIMITS.matches) await this.#searchTopic(topic)
      else
        this.#emit(
          toTopicEvent(topic.topic, [
            incomplete('limited', `The trace stops after ${TRACE_LIMITS.matches} matches.`),
          ]),
        )
    })
  }

  async #searchTopic({
    topic,
    topicId,
    ranges,
    logStartOffsets,
    recordCount,
    problem,
    readLimit,
  }: PlannedTopic & { readLimit: number }): Promise<void> {
    const { read, readFormats, signal } = this.#context
    const records: TracedRecord[] = []
    const caveats = problem === null ? [] : [incomplete('unreadable', problem)]
    let progress: Extract<ReadEvent, { type: 'progress' }> | undefined
    try {
      const scan = {
        connectionId: this.#input.connectionId,
        topic,
        from: { type: 'earliest' },
        to: { type: 'latest' },
        order: 'newest',
        isolation: 'readCommitted',
        predicate: '',
        filters: this.#value.filters,
        ranges,
        topicId,
        limit: TRACE_LIMITS.matchesPerTopic,
        readLimit: readLimit < recordCount ? readLimit : null,
        formats: await readFormats(topic),
      } as const
      for await (const event of read({ ...scan, partitions: [] }, { signal })) {
        if (event.type === 'records')
          records.push(...event.records.map((record) => this.#value.describe(record)))
        else if (event.type === 'progress') {
          this.#readCount += event.scannedRecords - (progress?.scannedRecords ?? 0)
          progress = event
          if (event.scannedRecords > 0) this.#emit({ type: 'progress', readCount: this.#readCount })
        } else if (event.reason === 'limit' || scan.readLimit !== null)
          caveats.push(
            incomplete(
              'limited',
              records.length >= TRACE_LIMITS.matchesPerTopic
                ? `Only the newest ${records.length} matches are shown.`
                : `Only the newest ${readLimit} of ${recordCount} records were read.`,
            ),
          )
      }
    } catch (error) {
      caveats.push(incomplete('unreadable', describeError(error)))
    }
    this.#matchCount += records.length
    caveats.push(...(progress?.caveats ?? []))
    const readers = await this.#readReaders({ topic, logStartOffsets }, records, caveats)
    const wasSearched = records.length > 0 || (progress?.scannedRecords ?? 0) > 0
    if (records.length > 0 || caveats.length > 0)
      this.#emit({ ...toTopicEvent(topic, caveats), records, readers, wasSearched })
  }

  async #readGroups(outage: Outage): Promise<Traffic> {
    const { client, readGroups, signal } = this.#context
    if (client.link === null) return readGroups(signal)
    // `readGroups` reports a failed check of the rights, or a broker that is away, as a gap, and does not wait.
    const mayHide = await outage.outlast(() => client.rights.checkList('groups', signal)).catch(() => true)
    const traffic = await outage.outlast(() => readGroups(signal))
    if ((traffic.groupGaps?.length ?? 0) <= Number(mayHide)) return traffic
    await outage.outlast(
      () => client.admin.listGroups({ signal }),
      ({ failedBrokers }) => failedBrokers.map(({ error }) => error),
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
      caveats.push(...(traffic.groupGaps ?? []).map((reason) => incomplete('unknown', reason)))
      const groupIds = traffic.groups
        .filter(({ topics }) => topics.some((each) => each.topic === topic))
        .map(({ groupId }) => groupId)
      const { readersPerTopic } = TRACE_LIMITS
      if (groupIds.length > readersPerTopic)
        caveats.push(incomplete('limited', `Only ${readersPerTopic} of ${groupIds.length} groups are shown.`))
      const options = { signal, timeoutMs: COORDINATOR_TIMEOUT_MS }
      const groups = await outage.outlast(
        () => readGroupsWithOffsets(client, groupIds.slice(0, readersPerTopic), options),
        (results) => results.map(({ error }) => error),
      )
      return groups.map(({ group, offsets }) => {
        const byPartition = groupBy(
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
      caveats.push(incomplete('unknown', `Its groups could not be read: ${describeError(error)}`))
      return []
    }
  }
}

function toTopicEvent(topic: string, caveats: readonly Caveat[]): Extract<TraceEvent, { type: 'topic' }> {
  const sentences = caveats.map((caveat) => ({ ...caveat, message: asSentence(caveat.message) }))
  return { type: 'topic', topic, records: [], readers: [], caveats: sentences, wasSearched: false }
}
