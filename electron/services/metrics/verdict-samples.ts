/** Turns the delay and the verdict of each group into samples, so that an alert rule can watch them. */
import { numberOf } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { VERDICT_LABELS } from '#contract/types/verdict'
import type { Sample } from './sample.ts'

export const DELAY_METRIC = 'group_delay'
export const STUCK_METRIC = 'group_stuck'

/** A group without a known delay or verdict gets no sample, so an alert for it neither starts nor counts as resolved. */
export function toVerdictSamples(groups: readonly GroupStats[]): Sample[] {
  return groups.flatMap(({ groupId: item, delay, verdict: { kind, stuckAt } }) => {
    const samples: Sample[] = []
    const seconds = numberOf(delay)
    // An upper bound comes from a partition without a commit, whose consumer may have started at the end.
    if (seconds !== null)
      samples.push({
        metric: DELAY_METRIC,
        node: '',
        item,
        ...(delay.kind === 'atMost'
          ? { value: 0, uncommittedCount: seconds }
          : { value: seconds, isLowerBound: delay.kind === 'atLeast' }),
      })
    if (kind !== 'unknown')
      samples.push({
        metric: STUCK_METRIC,
        node: '',
        item,
        value: kind === 'stuck' ? 1 : 0,
        detail: stuckAt
          ? `has not advanced past offset ${stuckAt.offset} of ${stuckAt.topic}-${stuckAt.partition}`
          : VERDICT_LABELS[kind].toLowerCase(),
      })
    return samples
  })
}
