/**
 * Parses the filter of the group list: words in the group id, operators such as `state:empty`, `lag:>0`,
 * `topic:orders`, `members:0` and `kind:consumer`, and the keywords `lagging`, `empty` and `rebalancing`.
 */

import { numberOf } from '#contract/figure'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'
import {
  type Filter,
  type FilterCondition,
  type FilterLanguage,
  type FilterPreset,
  numberOperator,
  parseFilter,
  textOperator,
} from '../../domain/lists/filter-text.ts'
import { type GroupRow, lagOfRow } from './group-row.ts'
import { kindText } from './group-text.ts'

const withoutStats = { needsStats: false } as const
const withStats = { needsStats: true } as const

/** The group states during a rebalance, for both the classic protocol and the consumer protocol (KIP-848). */
const REBALANCING_STATES: ReadonlySet<string> = new Set([
  'PreparingRebalance',
  'CompletingRebalance',
  'Assigning',
  'Reconciling',
])

const GROUP_FILTER_LANGUAGE: FilterLanguage<GroupRow, FilterCondition<GroupRow>> = {
  textOf: ({ group }) => group.groupId,
  keywords: {
    empty: { test: ({ group }) => group.state === 'Empty' },
    rebalancing: { test: ({ group }) => REBALANCING_STATES.has(group.state) },
    lagging: {
      test: (row) => (numberOf(lagOfRow(row)) ?? 0) > 0 || row.sampledStats?.uncommittedText !== undefined,
      needsStats: true,
    },
  },
  operators: {
    state: textOperator<GroupRow>({
      valueOf: ({ group }) => [group.state, groupStateIndicator(group.state).label],
      ...withoutStats,
    }),
    kind: textOperator<GroupRow>({
      valueOf: ({ group }) => [group.kind, kindText(group.kind)],
      ...withoutStats,
    }),
    topic: textOperator<GroupRow>({ valueOf: ({ summary }) => summary?.topics ?? [], ...withStats }),
    lag: numberOperator<GroupRow>('lag', { valueOf: (row) => numberOf(lagOfRow(row)), ...withStats }),
    members: numberOperator<GroupRow>('members', {
      valueOf: ({ summary }) => summary?.memberCount,
      ...withStats,
    }),
    coordinator: numberOperator<GroupRow>('coordinator', {
      valueOf: ({ summary }) => summary?.coordinatorId,
      ...withStats,
    }),
  },
}

export function parseGroupFilter(text: string): Filter<GroupRow> {
  return parseFilter(text, GROUP_FILTER_LANGUAGE)
}

export const GROUP_FILTER_PRESETS: readonly FilterPreset[] = [
  { label: 'With lag', filter: 'lagging' },
  { label: 'With high lag', filter: 'lag:>10000' },
  { label: 'Without members', filter: 'state:empty' },
  { label: 'Rebalancing', filter: 'rebalancing' },
]
