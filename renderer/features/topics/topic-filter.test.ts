import { describe, expect, it } from 'vitest'
import { exactFigure } from '#contract/figure'
import type { TopicStats, TopicSummary } from '#contract/kafka/topics'
import { FILTER_PRESETS, parseTopicFilter } from './topic-filter.ts'
import type { TopicRow } from './topic-row.ts'

const topic = (overrides: Partial<TopicSummary> = {}): TopicSummary => ({
  name: 'shop.orders',
  topicId: null,
  isInternal: false,
  partitionCount: 6,
  replicationFactor: 3,
  leaderlessCount: 0,
  underReplicatedCount: 0,
  ...overrides,
})
const stats = (overrides: Partial<TopicStats> = {}): TopicStats => ({
  name: 'shop.orders',
  records: exactFigure(10, 0),
  size: exactFigure(20 * 1024 * 1024, 0),
  cleanupPolicy: 'compact,delete',
  retentionMs: 1,
  minInSyncReplicas: 2,
  recordsPerSec: 0,
  lastWriteMs: 1,
  error: null,
  ...overrides,
})
const lag = { topic: 'shop.orders', groupCount: 2, groupId: 'billing', lag: exactFigure(7, 0) }
const row = (overrides: Partial<TopicRow> = {}): TopicRow => ({
  topic: topic(),
  stats: stats(),
  lag,
  rates: undefined,
  ...overrides,
})
const matchesFilter = (text: string, summary = topic(), topicStats: TopicStats | undefined = stats()) =>
  parseTopicFilter(text).test(row({ topic: summary, stats: topicStats }))

describe('parseTopicFilter', () => {
  it.each([
    '',
    'ORDERS',
    'shop ord',
    '-payments',
    'rf:3',
    'rf:>=3 partitions:<10',
    'size:>10MB',
    'cleanup:compact',
    'min-isr:2',
    'idle',
    'lag:>0',
    'group:bill',
    'rf:',
    'size:>',
  ])('matches the topic for the filter %j', (text) => {
    expect(matchesFilter(text)).toBe(true)
  })

  it.each([
    'payments',
    '-orders',
    'rf:<3',
    'size:>10GB',
    'cleanup:nothing',
    'empty',
    'internal',
    'unhealthy',
    'under-replicated',
    'unused',
    'rate:>0',
  ])('does not match the topic for the filter %j', (text) => {
    expect(matchesFilter(text)).toBe(false)
  })

  it('does not match a topic if its statistics are not loaded', () => {
    expect(parseTopicFilter('size:<10GB').test(row({ stats: undefined }))).toBe(false)
  })

  it('treats a quoted keyword as text to find in the topic name', () => {
    expect(matchesFilter('"empty"', topic({ name: 'carts.empty' }))).toBe(true)
    expect(matchesFilter('-"empty"', topic({ name: 'carts.empty' }))).toBe(false)
  })

  it('selects topics with an out-of-sync replica for the keyword `unhealthy`', () => {
    expect(matchesFilter('unhealthy', topic({ underReplicatedCount: 1 }))).toBe(true)
  })

  it('matches the keyword `unused` only if the lag is loaded and no group reads the topic', () => {
    const { test } = parseTopicFilter('unused')
    expect([row({ lag: null }), row({ lag: undefined }), row()].map(test)).toEqual([true, false, false])
  })

  it('tells the page that `unused` depends on the groups that Loupe cannot read', () => {
    expect(['unused', 'empty', '"unused"'].map((text) => parseTopicFilter(text).needsAllGroups)).toEqual([
      true,
      false,
      false,
    ])
  })

  it('includes internal topics when a word starts with an underscore', () => {
    expect(parseTopicFilter('__consumer').includesInternal).toBe(true)
    expect(parseTopicFilter('consumer').includesInternal).toBe(false)
  })

  it('reports an invalid condition and ignores it', () => {
    expect(parseTopicFilter('nope:3').problem).toContain('Unknown operator nope')
    expect(parseTopicFilter('size:big').problem).toContain('is not a comparison')
    expect(matchesFilter('nope:3')).toBe(true)
  })

  it('sets `needsStats` only if a condition uses topic statistics', () => {
    expect(parseTopicFilter('shop rf:3').needsStats).toBe(false)
    expect(parseTopicFilter('empty').needsStats).toBe(true)
  })

  it.each(FILTER_PRESETS.map(({ filter }) => filter))('accepts the quick filter %j', (filter) => {
    expect(parseTopicFilter(filter).problem).toBeNull()
  })
})
