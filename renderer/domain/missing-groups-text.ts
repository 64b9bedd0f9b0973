import { plural } from '../lib/format-number.ts'

/**
 * Returns a warning that the groups coordinated by the unreachable brokers may be missing. Returns null if every
 * broker responded.
 */
export function missingGroupsText(unreachable: readonly number[]): string | null {
  if (unreachable.length === 0) return null
  return unreachable.length === 1
    ? `Broker ${unreachable[0]} is down or does not respond. Groups that it coordinates may be missing.`
    : `Brokers ${unreachable.join(', ')} are down or do not respond. Groups that they coordinate may be missing.`
}

/** Returns `8 groups`, `≥ 8 groups` if groups may be missing, or `no group known`. */
export function groupCountText(count: number, isPartial: boolean, noun = 'group'): string {
  if (!isPartial) return plural(count, noun)
  return count === 0 ? `no ${noun} known` : `≥ ${plural(count, noun)}`
}
