import { describe, expect, it } from 'vitest'
import { exactFigure, unknownFigure } from '#contract/figure'
import type { GroupListing, GroupSummary } from '#contract/kafka/groups'
import { GROUP_FILTER_PRESETS, parseGroupFilter } from './group-filter.ts'
import type { GroupRow } from './group-row.ts'

const row = (group: Partial<GroupListing> = {}, summary: Partial<GroupSummary> | null = {}): GroupRow => ({
  sampledStats: undefined,
  group: {
    groupId: 'order-fulfilment',
    state: 'Stable',
    protocolType: 'consumer',
    kind: 'classic',
    ...group,
  },
  summary:
    summary === null
      ? undefined
      : {
          groupId: 'order-fulfilment',
          memberCount: 2,
          topics: ['orders', 'payments'],
          lag: exactFigure(120, 0),
          caveats: [],
          coordinatorId: 3,
          error: null,
          ...summary,
        },
})

describe('parseGroupFilter', () => {
  it.each([
    '',
    'FULFIL',
    'order -clicks',
    'state:stable',
    'lag:>0',
    'lag:>=120 members:2',
    'topic:orders',
    'kind:classic',
    'coordinator:3',
    'lagging',
    'lag:>',
    'topic:',
  ])('matches the group for %j', (text) => {
    expect(parseGroupFilter(text).test(row())).toBe(true)
  })

  it.each(['clicks', '-order', 'state:empty', 'lag:>1000', 'topic:clicks', 'empty', 'members:0'])(
    'does not match the group for %j',
    (text) => {
      expect(parseGroupFilter(text).test(row())).toBe(false)
    },
  )

  it('matches a state by its label and by its name in Kafka', () => {
    const rebalancingRow = row({ state: 'PreparingRebalance' })
    expect(parseGroupFilter('state:rebalance').test(rebalancingRow)).toBe(true)
    expect(parseGroupFilter('"preparing" state:preparing').test(rebalancingRow)).toBe(false)
    expect(parseGroupFilter('state:PreparingRebalance').test(rebalancingRow)).toBe(true)
  })

  it('does not match a group whose statistics are not loaded', () => {
    expect(parseGroupFilter('lag:<1000').test(row({}, null))).toBe(false)
    expect(parseGroupFilter('topic:orders').test(row({}, null))).toBe(false)
    expect(parseGroupFilter('lag:<1000').test(row({}, { lag: unknownFigure('', 0) }))).toBe(false)
  })

  it('sets `needsStats` only if a condition uses group statistics, such as the topics', () => {
    expect(parseGroupFilter('order state:empty').needsStats).toBe(false)
    expect(parseGroupFilter('topic:orders').needsStats).toBe(true)
  })

  it.each([
    ['age:3', 'Unknown operator age'],
    ['lag:much', 'is not a comparison'],
    ['constructor:1', 'Unknown operator constructor'],
  ])('reports a problem for %j', (text, problem) => {
    expect(parseGroupFilter(text).problem).toContain(problem)
  })

  it.each(GROUP_FILTER_PRESETS.map(({ filter }) => filter))('accepts the predefined filter %j', (filter) => {
    expect(parseGroupFilter(filter).problem).toBeNull()
  })
})
