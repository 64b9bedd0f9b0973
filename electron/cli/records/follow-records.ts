/** `loupe consume --follow`: the tail starts at the offsets where the scan has ended, so that no record is missed or repeated. */

import type { ScanRange, TopicsScan, WholeRecord } from '#contract/kafka/messages'
import type { TopicSummary } from '#contract/kafka/topics'
import { continueScan } from '#logic/records/scan-topics'
import type { ClusterCall } from '../call.ts'
import type { Flags } from '../flags.ts'
import type { TopicChoice } from './choose-topics.ts'
import type { ReadProgress } from './read-records.ts'
import { createTailReporter } from './tail-reporter.ts'

export interface Tail {
  /** Returns the scan of these topics. */
  readonly toInput: (names: readonly string[]) => Promise<TopicsScan & { readonly includesBytes?: boolean }>
  readonly choice: TopicChoice
  /** Returns false at the limit. */
  readonly print: (records: readonly WholeRecord[]) => Promise<boolean>
}

/** `scanned` is null if there was no topic to scan. */
export async function followRecords(call: ClusterCall<Flags>, tail: Tail, scanned: ReadProgress | null) {
  const { terminal, options } = call
  const { choice } = tail
  let ranges: ScanRange[] = (scanned?.partitions ?? []).map(
    ({ topic, partition, toOffset, position, error }) => ({
      topic,
      partition,
      from: error === null ? toOffset : position,
      to: Number.MAX_SAFE_INTEGER,
    }),
  )
  let logs = scanned?.logs
  // The tail meets the failures of the scan again, which were reported.
  const report = createTailReporter(terminal, {
    reported: scanned?.caveats.filter(({ code }) => code === 'unreadable'),
  })
  // A topic that has failed was reported, and has no offsets at which a tail could start.
  const names = choice.names.filter((name) => ranges.some(({ topic = name }) => topic === name))
  /** A new topic is read from its start. */
  const add = (topics: readonly TopicSummary[]) => {
    for (const { name: topic, partitionCount } of topics) {
      if (names.includes(topic)) continue // it was created between the list and the scan
      names.push(topic)
      for (let partition = 0; partition < partitionCount; partition += 1)
        ranges.push({ topic, partition, from: 0, to: Number.MAX_SAFE_INTEGER })
    }
  }
  /** Returns true to start again with more topics. Only a progress event tells how far the printed records reach. */
  const follow = async () => {
    const input = await tail.toInput(names)
    const filters = [...input.filters, ...toTimeFilters(input.from)]
    const live = continueScan({ ...input, from: { type: 'live' }, filters } as const, { ranges, logs })
    for await (const event of call.backend.client.messages.read(live, options)) {
      if (event.type === 'records' && !(await tail.print(event.records))) return false
      if (event.type !== 'progress') continue
      ranges = event.rest
      logs = event.logs
      report(event)
      const topics = await choice.findNew()
      if (topics.length === 0) continue
      add(topics)
      return true
    }
    return false
  }
  if (names.length === 0) add(await choice.waitForNew(options.signal))
  while (await follow());
}

/** A live tail has no start time, but a record that arrives late must still lie in the range. */
function toTimeFilters(from: TopicsScan['from']): TopicsScan['filters'] {
  if (from.type !== 'timestamp') return []
  const comparison = { operator: 'atLeast', isNegated: false, isCaseSensitive: true } as const
  return [{ ...comparison, target: { type: 'time', isExplicit: true }, value: String(from.timestampMs) }]
}
