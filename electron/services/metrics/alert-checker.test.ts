import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { exactFigure, unknownFigure } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { AlertRule } from '#contract/kafka/metrics'
import { historySamples } from './admin-samples.ts'
import { AlertChecker } from './alert-checker.ts'
import { describeAlerts } from './describe-alerts.ts'
import { toVerdictSamples } from './verdict-samples.ts'

const STEP_MS = 10_000
const GROUPS = ['bill', 'billing', 'billing-eu', 'rebill', 'mail']
const LAG_RULE = AlertRule.parse({
  id: 'lag',
  name: 'Lag',
  metric: 'group_lag',
  item: '',
  comparison: 'above',
  threshold: 10,
  forMs: 0,
  severity: 'warning',
  isEnabled: true,
  silencedUntilMs: 0,
})

it('dates a firing alert from its start, also after a restart', () => {
  const samples = [{ metric: 'group_lag', node: '', item: 'billing', value: 20 }]
  const first = new AlertChecker([])
  first.check([LAG_RULE], samples, STEP_MS)
  const second = new AlertChecker(first.history)
  second.check([LAG_RULE], samples, 9 * STEP_MS)
  expect(second.breachOf(LAG_RULE)?.sinceMs).toBe(STEP_MS)
})

it.each(listSeeds(20))('tells a receiver of each series that stays beyond the threshold, seed %d', (seed) => {
  const random = new SeededRandom(seed)
  const stepCount = random.below(3)
  const [item = '', ...watched] =
    [
      ['', ...GROUPS],
      ['bill*', 'bill', 'billing', 'billing-eu'],
      ['*i*l', 'bill', 'rebill', 'mail'],
      ['bill', 'bill'],
    ][random.below(4)] ?? []
  const rule = { ...LAG_RULE, item, forMs: stepCount * STEP_MS }
  const checker = new AlertChecker([])
  const heard = new Set<string>()
  const highCounts = new Map<string, number>()
  for (let step = 1; step <= 100; step += 1) {
    const samples = GROUPS.map((group) => ({
      metric: 'group_lag',
      node: '',
      item: group,
      value: random.below(20),
      uncommittedCount: random.below(2) * 5,
    }))
    for (const { item: group, value, uncommittedCount } of samples)
      highCounts.set(group, value + uncommittedCount > 10 ? (highCounts.get(group) ?? 0) + 1 : 0)
    for (const { subject, endedAtMs } of checker.check([rule], samples, step * STEP_MS)) {
      expect(heard.has(subject)).toBe(endedAtMs !== null)
      if (!heard.delete(subject)) heard.add(subject)
    }
    expect(heard).toEqual(new Set(watched.filter((group) => (highCounts.get(group) ?? 0) > stepCount)))
  }
})

it('names the record of a stuck group, and does not resolve its alert while the verdict is unknown', () => {
  const base = {
    item: '',
    comparison: 'above',
    forMs: 0,
    severity: 'warning',
    isEnabled: true,
    silencedUntilMs: 0,
  } as const
  const rules = [
    { ...base, id: 'stuck', name: 'Stuck', metric: 'group_stuck', threshold: 0 },
    { ...base, id: 'delay', name: 'Delay', metric: 'group_delay', threshold: 300 },
  ] as const
  const checker = new AlertChecker([])
  const check = (verdict: Partial<GroupStats['verdict']>, seconds: number | null) => {
    const delay = seconds === null ? unknownFigure('', 0) : exactFigure(seconds, 0)
    const group = { groupId: 'billing', delay, verdict } as GroupStats // the samples need no other field
    return checker
      .check(rules, toVerdictSamples([group]), 0)
      .map((alert) => describeAlerts(alert, [alert], 'Far').body)
  }
  expect(check({ kind: 'slow' }, 299)).toEqual([])
  expect(check({ kind: 'stuck', stuckAt: { topic: 'orders', partition: 2, offset: 7 } }, 600)).toEqual([
    'Far, billing: has not advanced past offset 7 of orders-2',
    'Far, billing: 10 min',
  ])
  expect(check({ kind: 'unknown' }, null)).toEqual([])
  expect(check({ kind: 'stopped' }, 700)).toEqual(['Far, billing: stopped'])
  expect(check({ kind: 'keepsUp' }, 0)).toEqual(['Far, billing is within the threshold again.'])
})

it('ends the alert of a group at once when Kafka no longer lists it', () => {
  const checker = new AlertChecker([])
  checker.check([LAG_RULE], [{ metric: 'group_lag', node: '', item: 'billing', value: 11 }], 0)
  expect(checker.check([LAG_RULE], [], STEP_MS)).toEqual([])
  checker.groupIds = new Set(['mail'])
  expect(checker.check([LAG_RULE], [], 2 * STEP_MS)).toMatchObject([
    { endReason: 'Kafka no longer lists the group.' },
  ])
})

it.each([
  ['', 'noData'],
  ['bill*', 'noData'],
  ['billing', 'ok'],
])('does not vouch for the groups of a silent coordinator: the rule for %j is %s', (item, state) => {
  const rule = { ...LAG_RULE, item }
  const stateWith = (lacksGroups: boolean) => {
    const row = { groupId: 'billing', topic: '', partition: -1, consumedCount: 0, producedCount: 0 }
    const round = { seconds: 0, groups: [], samples: [{ ...row, lagRecords: 1 }], rebalancedGroupIds: [] }
    const checker = new AlertChecker([])
    checker.check([rule], historySamples({ ...round, lacksGroups }, []), 0)
    return checker.stateOf(rule)
  }
  expect([stateWith(false), stateWith(true)]).toEqual(['ok', state])
})

it.each([
  [{ metric: 'group_lag', value: 895 }, '895 records'],
  [{ metric: 'group_lag', value: 895, uncommittedCount: 3_000 }, 'at least 895 records'],
  [{ metric: 'group_delay', value: 5_500, isLowerBound: true }, 'at least 1 h'],
])('says whether the value of an alert is a lower bound: %j', (sample, text) => {
  const rule = { ...LAG_RULE, metric: sample.metric }
  const alerts = new AlertChecker([]).check([rule], [{ ...sample, node: '', item: 'billing' }], 0)
  expect(alerts.map((alert) => describeAlerts(alert, alerts, 'Far').body)).toEqual([`Far, billing: ${text}`])
})

it.each([
  ['request_time_p99', 'Produce', 0, 'ok'],
  ['request_time_p99', 'Produce', 5, 'noData'],
  ['remote_copy_lag', '', 0, 'ok'],
  ['remote_copy_lag', '', null, 'noData'],
  ['under_min_isr', '', 0, 'noData'],
])('says of %s without samples, for %j at %j produce requests a second: %s', (metric, item, rate, state) => {
  const rule = { ...LAG_RULE, metric, item }
  const checker = new AlertChecker([])
  checker.check(
    [rule],
    rate === null ? [] : [{ metric: 'requests', node: '1', item: 'Produce', value: rate }],
    STEP_MS,
  )
  expect(checker.stateOf(rule)).toBe(state)
})
