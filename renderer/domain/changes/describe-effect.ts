import { listMessages } from '#contract/caveat'
import type { ChangePreview } from '#contract/kafka/changes'

/** Returns the consequence of a change, what a cluster-wide change affects, and its risks. */
export function describeEffect({ consequence, affects, caveats }: ChangePreview): string {
  return [
    consequence,
    ...(affects === undefined ? [] : [`It affects ${affects}.`]),
    ...listMessages(caveats),
  ].join(' ')
}
