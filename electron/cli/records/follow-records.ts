/** `loupe consume --follow`: the tail starts at the offsets where the scan has ended, so that no record is missed or repeated. */

import { systemRuntime } from '#broker'
import { delay } from '#broker/base/clock'
import type { Caveat } from '#contract/caveat'
import type { ScanInput, ScanRange, WholeRecord } from '#contract/messages'
import type { TopicSummary } from '#contract/topics'
import type { ClusterCall } from '../call.ts'
import { createWaitReporter } from '../connection/wait-for-registry.ts'
import type { Flags } from '../flags.ts'
import { describeCaveat } from '../watch-caveats.ts'
import type { TopicChoice } from './choose-topics.ts'
import type { ReadProgress } from './read-records.ts'

/** Not every broker knows a new topic at once. */
const NEW_TOPIC_RETRIES = { count: 5, pauseMs: 500 }

export interface Tail {
  /** Returns the scan of these topics, or without them that of the command's one topic. */
  readonly toInput: (names?: readonly string[]) => Promise<ScanInput & { readonly includesBytes?: boolean }>
  readonly choice: TopicChoice | null
  /** Returns false at the limit. */
  readonly print: (records: readonly WholeRecord[]) => Promise<boolean>
}

/** `scanned` is null if there was no topic to scan. */
export async function followRecords(call: ClusterCall<Flags>, tail: Tail, scanned: ReadProgress | null) {
  const { terminal, options } = call
  const { choice } = tail
  const reportWait = createWaitReporter(terminal)
  let ranges: ScanRange[] = (scanned?.partitions ?? []).map(
    ({ topic, partition, toOffset, position, error }) => ({
      topic,
      partition,
      from: error === null ? toOffset : position,
      to: Number.MAX_SAFE_INTEGER,
    }),
  )
  let topicId = scanned?.topicId
  let reportedCaveats: string[] = []
  // The tail meets the failures of the scan again, which were reported.
  const scanFailures = new Set(
    scanned?.caveats.flatMap(({ code, message }) => (code === 'unreadable' ? message : [])),
  )
  // A topic that has failed was reported, and has no offsets at which a tail could start.
  let names = choice?.names.filter((name) => ranges.some(({ topic }) => topic === name))
  let retryCount = 0
  /** A new topic is read from its start. */
  const add = (topics: readonly TopicSummary[]) => {
    retryCount = NEW_TOPIC_RETRIES.count
    for (const { name: topic, partitionCount } of topics) {
      if (names?.includes(topic)) continue // it was created between the list and the scan
      names = [...(names ?? []), topic]
      for (let partition = 0; partition < partitionCount; partition += 1)
        ranges.push({ topic, partition, from: 0, to: Number.MAX_SAFE_INTEGER })
    }
  }
  /** Returns true to start again with other topics. Only a progress event tells how far the printed records reach. */
  const follow = async () => {
    const input = await tail.toInput(names)
    const filters = [...input.filters, ...toTimeFilters(input.from)]
    const live = { ...input, from: { type: 'live' }, ranges, topicId, filters } as const
    for await (const event of call.backend.client.messages.read(live, options)) {
      if (event.type === 'records' && !(await tail.print(event.records))) return false
      if (event.type !== 'progress') continue
      ranges = event.rest
      topicId = event.topicId
      if (event.failedTopics?.length && retryCount > 0) {
        retryCount -= 1
        await delay(systemRuntime.clock, NEW_TOPIC_RETRIES.pauseMs, options.signal)
        return true
      }
      reportWait(event.waitingFor)
      // A count that grows is no news.
      const toKey = ({ code, message }: Caveat) =>
        code === 'unreadable' || code === 'replaced' ? message : code
      for (const caveat of event.caveats)
        if (!scanFailures.delete(caveat.message) && !reportedCaveats.includes(toKey(caveat)))
          terminal.note(describeCaveat(caveat))
      reportedCaveats = event.caveats.map(toKey)
      const topics = (await choice?.findNew()) ?? []
      if (topics.length === 0) continue
      add(topics)
      return true
    }
    return false
  }
  if (choice !== null && names?.length === 0) add(await choice.waitForNew(options.signal))
  while (await follow());
}

/** A live tail has no start time, but a record that arrives late must still lie in the range. */
function toTimeFilters(from: ScanInput['from']): ScanInput['filters'] {
  if (from.type !== 'timestamp') return []
  const comparison = { operator: 'atLeast', isNegated: false, isCaseSensitive: true } as const
  return [{ ...comparison, target: { type: 'time' }, value: String(from.timestampMs) }]
}
