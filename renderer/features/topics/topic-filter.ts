/**
 * The syntax of the topic filter. A word selects topics whose names contain it, and `-word` excludes them.
 * Comparisons are written as `rf:<3` or `size:>10MB`. Keywords such as `empty` and `internal` select topics by their
 * state. A quoted word is never a keyword.
 */
import { isZero, numberOf } from '#contract/figure'
import type { TopicSummary } from '#contract/kafka/topics'
import {
  type FilterCondition,
  type FilterLanguage,
  type FilterPreset,
  numberOperator,
  parseFilter,
  textOperator,
  tokenizeFilter,
} from '../../domain/lists/filter-text.ts'
import type { TopicRow } from './topic-row.ts'

export interface TopicFilter {
  readonly test: (row: TopicRow) => boolean
  readonly needsStats: boolean
  /** True if the list must include internal topics. */
  readonly includesInternal: boolean
  /** True if a group that Loupe cannot read could change the result. */
  readonly needsAllGroups: boolean
  readonly problem: string | null
}

interface TopicCondition extends FilterCondition<TopicRow> {
  readonly includesInternal?: boolean
  readonly needsAllGroups?: boolean
}

const WITHOUT_STATS = { needsStats: false } as const
const WITH_STATS = { needsStats: true } as const

const TOPIC_FILTER_LANGUAGE: FilterLanguage<TopicRow, TopicCondition> = {
  textOf: ({ topic }) => topic.name,
  keywords: {
    empty: { test: ({ stats }) => isZero(stats?.records), needsStats: true },
    idle: { test: ({ stats }) => stats?.recordsPerSec === 0, needsStats: true },
    internal: { test: ({ topic }) => topic.isInternal, includesInternal: true },
    unhealthy: { test: ({ topic }) => isUnhealthy(topic) },
    'under-replicated': { test: ({ topic }) => topic.underReplicatedCount > 0 },
    unused: { test: ({ lag }) => lag === null, needsAllGroups: true },
  },
  operators: {
    rf: numberOperator<TopicRow>('rf', { valueOf: ({ topic }) => topic.replicationFactor, ...WITHOUT_STATS }),
    partitions: numberOperator<TopicRow>('partitions', {
      valueOf: ({ topic }) => topic.partitionCount,
      ...WITHOUT_STATS,
    }),
    size: numberOperator<TopicRow>('size', { valueOf: ({ stats }) => numberOf(stats?.size), ...WITH_STATS }),
    records: numberOperator<TopicRow>('records', {
      valueOf: ({ stats }) => numberOf(stats?.records),
      ...WITH_STATS,
    }),
    rate: numberOperator<TopicRow>('rate', {
      valueOf: ({ stats }) => stats?.recordsPerSec,
      ...WITH_STATS,
    }),
    lag: numberOperator<TopicRow>('lag', { valueOf: ({ lag }) => numberOf(lag?.lag), ...WITHOUT_STATS }),
    group: textOperator<TopicRow>({ valueOf: ({ lag }) => (lag ? [lag.groupId] : []), ...WITHOUT_STATS }),
    minisr: numberOperator<TopicRow>('minisr', {
      valueOf: ({ stats }) => stats?.minInSyncReplicas,
      ...WITH_STATS,
    }),
    cleanup: textOperator<TopicRow>({
      valueOf: ({ stats }) => (typeof stats?.cleanupPolicy === 'string' ? [stats.cleanupPolicy] : []),
      ...WITH_STATS,
    }),
  },
}

export function parseTopicFilter(text: string): TopicFilter {
  const { conditions, ...filter } = parseFilter(text, TOPIC_FILTER_LANGUAGE)
  return {
    ...filter,
    needsAllGroups: conditions.some((condition) => 'needsAllGroups' in condition),
    // Names of internal topics start with an underscore.
    includesInternal:
      tokenizeFilter(text).some((word) => word.startsWith('_')) ||
      conditions.some((condition) => 'includesInternal' in condition && condition.includesInternal === true),
  }
}

export function isUnhealthy(topic: TopicSummary): boolean {
  return topic.leaderlessCount > 0 || topic.underReplicatedCount > 0
}

export const FILTER_PRESETS: readonly FilterPreset[] = [
  { label: 'Under-replicated', filter: 'under-replicated' },
  { label: 'With lag', filter: 'lag:>0' },
  { label: 'Unused', filter: 'unused' },
  { label: 'Empty', filter: 'empty' },
  { label: 'Compacted', filter: 'cleanup:compact' },
  { label: 'Internal', filter: 'internal' },
]
