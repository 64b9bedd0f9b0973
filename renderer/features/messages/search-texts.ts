/** Labels for the two search options: up to the budget, or the whole range with its estimated cost. */

import { formatBytes, formatDuration, plural } from '#broker/data'
import { SEARCH_BUDGET } from '#contract/types/search-plan'
import type { SearchTexts } from '../../domain/record-filter/suggestion-list.tsx'

/** The estimated cost of searching the whole range. Unknown values are null. */
export interface SearchCost {
  readonly records: number | null
  readonly bytes: number | null
  readonly ms: number | null
  /** The label of the selected range, for example `Last 7 days`. */
  readonly rangeLabel: string
  readonly isSeveral?: boolean
  readonly isLive: boolean
  readonly order: 'newest' | 'oldest'
}

export function searchTexts(cost: SearchCost): SearchTexts {
  return {
    newest: limitedSearchLabel(cost),
    wholeRange: wholeRangeLabel(cost),
    wholeRangeCost: formatCost(cost),
  }
}

function limitedSearchLabel({ isLive, order }: SearchCost): string {
  if (isLive) return 'New records'
  const { sizeBytes, durationMs } = SEARCH_BUDGET
  return `${order === 'newest' ? 'Newest' : 'Oldest'} first, up to ${formatBytes(sizeBytes)} or ${formatDuration(durationMs)}`
}

function wholeRangeLabel({ rangeLabel, isSeveral }: SearchCost): string {
  if (rangeLabel !== 'All time') return `All of: ${rangeLabel.toLowerCase()}`
  return isSeveral ? 'All records of the topics' : 'The whole topic'
}

function formatCost({ records, bytes, ms }: SearchCost): string {
  return [
    records === null ? [] : plural(records, 'record'),
    bytes === null ? [] : formatBytes(bytes),
    ms === null ? [] : `about ${formatDuration(Math.max(1_000, Math.round(ms / 1_000) * 1_000))}`,
  ]
    .flat()
    .join(', ')
}
