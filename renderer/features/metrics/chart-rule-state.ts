/** Decides the dot beside the current value of a chart. */
import { matchesPattern } from '#broker/data'
import type { AlertListing } from '#contract/kafka/metrics'
import type { Chart } from './dashboards.ts'

type Rule = Pick<AlertListing['rules'][number], 'metric' | 'item' | 'state'>

/** Returns the worst state of all rules that watch a series of the chart. `ok` needs a rule for the whole chart. */
export function findChartRuleState(
  { queries, item }: Pick<Chart, 'queries' | 'item'>,
  rules: readonly Rule[],
) {
  const states = rules
    .filter((rule) => queries.some(({ metric }) => metric === rule.metric))
    .filter(
      (rule) =>
        rule.item === '' ||
        (item !== '' && matchesPattern(item, rule.item)) ||
        (item === '' && rule.state !== 'ok'),
    )
    .map(({ state }) => state)
  return (['firing', 'pending', 'ok'] as const).find((state) => states.includes(state))
}
