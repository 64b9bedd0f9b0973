/** The totals above the tables of the overview. They are sums of the same readings that the rows show. */
import { type Caveat, explainCaveats } from '#contract/caveat'
import { exactFigure, type Figure, numberOf, sumFigures, withDoubt } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import type { TopicStats } from '#contract/kafka/topics'
import type { LoadedStatsByName } from '../../domain/lists/use-batched-stats.ts'

/** Returns null until a lag is known. A group without offsets has no lag. */
export function sumGroupLags(groups: readonly GroupStats[], caveats: readonly Caveat[]): Figure | null {
  const lags = groups.filter(({ topics }) => topics.length > 0).map(({ lag }) => lag)
  if (lags.length === 0) return null
  return withDoubt(
    sumFigures(lags, Number.POSITIVE_INFINITY),
    'atLeast',
    explainCaveats(caveats, 'topics', 'groups'),
  )
}

interface RateSources {
  readonly topicNames: readonly string[]
  readonly statsByName: LoadedStatsByName<TopicStats>
  /** The rate of the whole cluster in the latest sample of the history. */
  readonly sampledRate: Figure | null
  readonly caveats: readonly Caveat[]
}

/** Returns the records per second of all topics, or null until a rate is known. */
export function sumTopicRates({ topicNames, statsByName, sampledRate, caveats }: RateSources): Figure | null {
  const rates = topicNames.flatMap((name) => {
    const loaded = statsByName.get(name)
    return typeof loaded?.stats.recordsPerSec === 'number'
      ? exactFigure(loaded.stats.recordsPerSec, loaded.readAtMs)
      : []
  })
  const hiddenReason = explainCaveats(caveats, 'topics')
  if (rates.length === 0) return sampledRate && withDoubt(sampledRate, 'atLeast', hiddenReason)
  const sum = sumFigures(rates, Number.POSITIVE_INFINITY)
  if (rates.length === topicNames.length) return withDoubt(sum, 'atLeast', hiddenReason)
  const reason = 'The rates of the busiest topics are measured separately from the rate of the whole cluster.'
  const larger =
    sampledRate !== null && (numberOf(sampledRate) ?? 0) > (numberOf(sum) ?? 0) ? sampledRate : sum
  return withDoubt(withDoubt(larger, 'estimate', reason), 'atLeast', hiddenReason)
}
