/** Computes the segments of the membership timeline from the sampled members of a group. */
import type { MemberSpan } from '#contract/history'

/** A period in which the group had the same client ids. */
export interface MemberSegment {
  readonly fromMs: number
  readonly toMs: number
  /** The client ids, see `clientsText`. */
  readonly label: string
}

/** Maximum number of client ids in a label. */
const MAX_LABEL_CLIENTS = 3

/**
 * Returns the periods in which the group had members. Adjacent spans with the same client ids merge into one segment,
 * for example when only the number of members has changed.
 */
export function memberSegments(spans: readonly MemberSpan[]): readonly MemberSegment[] {
  const segments: MemberSegment[] = []
  for (const { fromMs, toMs, members } of spans) {
    if (members.length === 0) continue
    const label = clientsText(members.map(({ clientId }) => clientId))
    const last = segments.at(-1)
    if (last?.toMs === fromMs && last.label === label) segments[segments.length - 1] = { ...last, toMs }
    else segments.push({ fromMs, toMs, label })
  }
  return segments
}

/** Returns the times at which clients started or stopped reading, in ascending order. */
export function changeTimes(
  spans: readonly MemberSpan[],
  segments: readonly MemberSegment[],
): readonly number[] {
  const [first] = spans
  const last = spans.at(-1)
  const times = new Set(segments.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))
  // The times of the first and the last sample are not changes.
  return [...times].filter((timeMs) => timeMs !== first?.fromMs && timeMs !== last?.toMs)
}

/**
 * Lists the distinct client ids. Ids that differ only in their numeric suffix collapse into one pattern, such as
 * `app-*`.
 */
export function clientsText(clientIds: readonly string[]): string {
  const idsByStem = new Map<string, Set<string>>()
  for (const clientId of clientIds) {
    const stem = clientId.replace(/(?<=[-_])\d+$/, '')
    idsByStem.set(stem, (idsByStem.get(stem) ?? new Set()).add(clientId))
  }
  const names = [...idsByStem].map(([stem, ids]) => (ids.size === 1 ? [...ids].join() : `${stem}*`)).sort()
  const namesText = names.slice(0, MAX_LABEL_CLIENTS).join(', ')
  return names.length > MAX_LABEL_CLIENTS ? `${namesText} +${names.length - MAX_LABEL_CLIENTS}` : namesText
}
