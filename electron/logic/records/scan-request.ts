/** Builds the scan request from the filter and range settings of the message browser (`MessagesView`). */

import { isFiltered, MAX_CONDITIONS, type MessagesView } from '#contract/app/views'
import { type TopicsScan } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import type { Condition } from '#contract/types/condition'
import type { RecordFilter } from '#contract/types/record-filter'
import { SEARCH_BUDGET } from '#contract/types/search-plan'
import type { ConnectionId } from '#contract/values'
import { toRecordFilters } from '../filter/condition.ts'
import { parsePartitions } from './partition-text.ts'
import { parseEnd, parseStart, withLogEnd } from './range.ts'

/** Maximum number of records that a search reads which the user has not asked for, such as one for a hint. */
export const SEARCH_READ_LIMIT = 10_000

/** A search stops after this many matches. The user can then continue it. */
const MAX_MATCHES = 10_000

/** What a scan needs beside the view. */
export interface RequestContext {
  readonly connectionId: ConnectionId
  readonly topics: TopicsScan['topics']
  readonly partitionCount: number
  /** The row limit of an unfiltered scan, from the settings. */
  readonly rowLimit: number
  readonly timeZone: string
  readonly nowMs: number
  readonly formats: PayloadFormats
  readonly readsToLogEnd?: boolean
}

/** A scan, or why there is none. */
export type ScanRequestResult =
  | { readonly isReady: true; readonly input: TopicsScan }
  /** The filter or range settings are invalid. */
  | { readonly isReady: false; readonly problem: string }

/** Returns the scan that reads the records of a view. */
export function buildScanRequest(view: MessagesView, context: RequestContext): ScanRequestResult {
  const from = view.isLive ? ({ type: 'live' } as const) : parseStart(view.range.from, context)
  const to = view.isLive ? ({ type: 'latest' } as const) : parseEnd(view.range.to, context, view.range.from)
  const partitions = partitionsToRead(view, context)
  const filters = toRecordFilters(view.conditions, { ...context, isCaseSensitive: view.isCaseSensitive })
  const problem = [from, to, partitions, ...filters].find((parseResult) => typeof parseResult === 'string')
  if (
    typeof from === 'string' ||
    typeof to === 'string' ||
    typeof partitions === 'string' ||
    problem !== undefined
  ) {
    return { isReady: false, problem: String(problem) }
  }
  if (filters.length > MAX_CONDITIONS)
    return { isReady: false, problem: `A filter can have at most ${MAX_CONDITIONS} conditions. Remove some.` }
  const hasConditions = isFiltered(view)
  return {
    isReady: true,
    input: {
      connectionId: context.connectionId,
      topics: context.topics,
      from,
      to: withLogEnd(to, context.readsToLogEnd),
      ...(to.type === 'timestamp' && { readsTailLast: true }),
      order: view.order,
      partitions: [...partitions],
      ...(hasConditions && !view.isLive && { likelyFirst: { partitioner: view.keyPartitioner } }),
      limit: hasConditions ? MAX_MATCHES : context.rowLimit,
      readLimit: null,
      ...(hasConditions && view.scope === 'newest' && !view.isLive && { budget: SEARCH_BUDGET }),
      filters: filters as RecordFilter[], // safe: any error string caused an early return above
      predicate: view.predicate,
      isolation: view.hasUncommitted ? 'readUncommitted' : 'readCommitted',
      formats: context.formats,
      readsWideValues: true,
      ...(view.isLive && { skipsAhead: true }),
    },
  }
}

/**
 * Returns the partitions to read, or an error message. A `partition = …` condition restricts the scan to one
 * partition.
 */
function partitionsToRead(view: MessagesView, context: RequestContext): readonly number[] | string {
  const { partitionCount, topics } = context
  const selectedPartitions = parsePartitions(view.partitions, partitionCount)
  if (selectedPartitions === null)
    return `Enter partitions from 0 to ${partitionCount - 1}, for example 3, 7-12.`
  const requiredPartitions = view.conditions
    .filter((condition) => isEqualityCondition(condition) && condition.target.type === 'partition')
    .map(({ value }) => Number(value))
  const nonexistentPartition = requiredPartitions.find((partition) => partition >= partitionCount)
  if (nonexistentPartition !== undefined)
    return `${topics.length > 1 ? `None of the ${topics.length} topics has a` : `${topics[0]?.topic} has no`} partition ${nonexistentPartition}. The last partition is ${partitionCount - 1}.`
  const [requiredPartition] = requiredPartitions
  if (requiredPartition === undefined) return selectedPartitions
  return selectedPartitions.length === 0 || selectedPartitions.includes(requiredPartition)
    ? [requiredPartition]
    : `Only records of partition ${requiredPartition} can match, but other partitions are selected in Options.`
}

function isEqualityCondition({ operator, isNegated, or }: Condition): boolean {
  return operator === 'equals' && !isNegated && or === undefined
}
