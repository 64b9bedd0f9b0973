import type { ChangePreview } from '#contract/changes'

/** Returns the consequence of a change, and what a cluster-wide change affects. */
export function describeEffect({ consequence, affects }: ChangePreview): string {
  return affects === undefined ? consequence : `${consequence} It affects ${affects}.`
}
