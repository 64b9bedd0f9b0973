/** The periods in which a group had the same members. */
import type { MemberSpan } from '#contract/kafka/history'
import type { StoredMemberSpan } from './history-store.ts'
import { MAX_GAP_MS, membershipKey } from './sampler.ts'

/** If a change lies between two samples that are no further apart, the later one counts as its time. */
const MAX_EXACT_GAP_MS = 30_000

/**
 * The sampler ends all spans when it turns from one group or page to another. That is no event of the group, so a short
 * pause counts as the time between two samples.
 */
export function joinMemberSpans(storedSpans: readonly StoredMemberSpan[]): MemberSpan[] {
  const spans: MemberSpan[] = []
  for (const { sinceSeconds, untilSeconds, members } of storedSpans) {
    const span = { fromMs: sinceSeconds * 1_000, toMs: untilSeconds * 1_000, members: [...members] }
    const previous = spans.at(-1)
    if (previous === undefined || span.fromMs - previous.toMs > MAX_GAP_MS) spans.push(span)
    else if (membershipKey(previous.members) === membershipKey(members)) previous.toMs = span.toMs
    else {
      const isAfterGap = span.fromMs - previous.toMs > MAX_EXACT_GAP_MS
      spans.push(isAfterGap ? { ...span, changedAfterMs: previous.toMs } : span)
      previous.toMs = span.fromMs
    }
  }
  return spans
}
