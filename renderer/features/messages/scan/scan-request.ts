/** Creates the scan for a view. */
import type { PayloadFormats, RecordFilter, ScanInput } from '#contract/messages'
import type { ConnectionId } from '#contract/values'
import { parsePartitions } from '../../../domain/partition-picker-text.ts'
import { type Condition, filterOf } from '../../../domain/record-filter/condition.ts'
import type { TimeZone } from '../../../lib/format-time.ts'
import { parseEnd, parseStart } from '../range/range.ts'
import { isFiltered, type MessagesView } from '../view.ts'

/** Number of records that a search reads if the user does not select the whole range. */
export const NEWEST_RECORDS = 10_000

/** Maximum number of matches of a search. The user can then continue the search. */
const MAX_MATCHES = 10_000

export interface RequestContext {
  readonly connectionId: ConnectionId
  readonly topic: string
  readonly partitionCount: number
  /** The row limit of an unfiltered scan, from the settings. */
  readonly rowLimit: number
  readonly timeZone: TimeZone
  readonly nowMs: number
  /** The partition that holds the key of a `key = …` condition; null if it is unknown. */
  readonly keyPartition: number | null
  readonly formats: PayloadFormats
}

export type ScanRequest =
  | { readonly isReady: true; readonly input: ScanInput }
  /** The view contains invalid input. */
  | { readonly isReady: false; readonly problem: string }

export function requestOf(view: MessagesView, context: RequestContext): ScanRequest {
  const from = view.isLive ? ({ type: 'live' } as const) : parseStart(view.range.from, context)
  const to = view.isLive ? ({ type: 'latest' } as const) : parseEnd(view.range.to, context)
  const partitions = partitionsOf(view, context)
  const filters = view.conditions.map((condition) =>
    filterOf(condition, { ...context, isCaseSensitive: view.isCaseSensitive }),
  )
  const problem = [from, to, partitions, ...filters].find((one) => typeof one === 'string')
  if (
    typeof from === 'string' ||
    typeof to === 'string' ||
    typeof partitions === 'string' ||
    problem !== undefined
  ) {
    return { isReady: false, problem: String(problem) }
  }
  const hasConditions = isFiltered(view)
  return {
    isReady: true,
    input: {
      connectionId: context.connectionId,
      topic: context.topic,
      from,
      to,
      order: view.order,
      partitions: [...partitions],
      limit: hasConditions ? MAX_MATCHES : context.rowLimit,
      readLimit: hasConditions && view.scope === 'newest' ? NEWEST_RECORDS : null,
      filters: filters as RecordFilter[], // safe: any error string caused an early return above
      predicate: view.predicate,
      isolation: view.hasUncommitted ? 'readUncommitted' : 'readCommitted',
      formats: context.formats,
    },
  }
}

/** Returns the key that all matches have, or null if the matches can have different keys. */
export function requiredKey({ conditions }: MessagesView): string | null {
  return conditions.find((condition) => isEqual(condition) && condition.target.type === 'key')?.value ?? null
}

/**
 * Returns the partitions to read, or a description of the problem. With a condition on a partition or a key, only one
 * partition is read.
 */
function partitionsOf(view: MessagesView, context: RequestContext): readonly number[] | string {
  const { partitionCount, keyPartition } = context
  const selected = parsePartitions(view.partitions, partitionCount)
  if (selected === null) return `Enter partitions from 0 to ${partitionCount - 1}, for example 3, 7-12.`
  const required = view.conditions
    .filter((condition) => isEqual(condition) && condition.target.type === 'partition')
    .map(({ value }) => Number(value))
  if (keyPartition !== null) required.push(keyPartition)
  const missing = required.find((partition) => partition >= partitionCount)
  if (missing !== undefined)
    return `${context.topic} has no partition ${missing}. The last partition is ${partitionCount - 1}.`
  const [first] = required
  if (first === undefined) return selected
  return selected.length === 0 || selected.includes(first)
    ? [first]
    : `Only records of partition ${first} can match, but other partitions are selected in Options.`
}

function isEqual({ operator, isNegated }: Condition): boolean {
  return operator === 'equals' && !isNegated
}
