import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { AlertRule } from '#contract/metrics'
import { AlertChecker } from './alert-checker.ts'

const STEP_MS = 10_000
const GROUPS = ['bill', 'billing', 'billing-eu', 'rebill', 'mail']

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
  const rule = AlertRule.parse({
    id: 'lag',
    name: 'Lag',
    metric: 'group_lag',
    item,
    comparison: 'above',
    threshold: 10,
    forMs: stepCount * STEP_MS,
    severity: 'warning',
    isEnabled: true,
    silencedUntilMs: 0,
  })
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
