/** Computes the segments of the membership timeline from the sampled members of a group. */
import type { MemberSpan } from '#contract/kafka/history'

/** A period in which the group had the same client ids. */
export interface MemberSegment {
  readonly fromMs: number
  readonly toMs: number
  /** The client ids, formatted by `clientsText`. */
  readonly label: string
}

/** Maximum number of client ids in a label. */
const MAX_LABEL_CLIENTS = 3

/**
 * Returns the periods in which the group had members. Adjacent spans with the same label are merged into one segment.
 * This happens, for example, if only the number of members has changed.
 */
export function memberSegments(spans: readonly MemberSpan[]): readonly MemberSegment[] {
  const segments: MemberSegment[] = []
  for (const { fromMs, toMs, members } of spans) {
    if (members.length === 0) continue
    const label = clientsText(members.map(({ clientId }) => clientId))
    const previousSegment = segments.at(-1)
    if (previousSegment?.toMs === fromMs && previousSegment.label === label)
      segments[segments.length - 1] = { ...previousSegment, toMs }
    else segments.push({ fromMs, toMs, label })
  }
  return segments
}

/** Returns the times at which clients joined or left the group, in ascending order. */
export function membershipChangeTimes(
  spans: readonly MemberSpan[],
  segments: readonly MemberSegment[],
): readonly number[] {
  const edgesMs = new Set(segments.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))
  // Where no span touches the one before, only the samples begin or end.
  return spans.flatMap(({ fromMs }, index) =>
    spans[index - 1]?.toMs === fromMs && edgesMs.has(fromMs) ? fromMs : [],
  )
}

/**
 * Lists the distinct client ids. Ids that differ only in their numeric suffix collapse into one pattern, such as
 * `app-*`.
 */
export function clientsText(clientIds: readonly string[]): string {
  const idsByPrefix = new Map<string, Set<string>>()
  for (const clientId of clientIds) {
    const prefix = clientId.replace(/(?<=[-_])\d+$/, '')
    idsByPrefix.set(prefix, (idsByPrefix.get(prefix) ?? new Set()).add(clientId))
  }
  const names = [...idsByPrefix]
    .map(([prefix, ids]) => (ids.size === 1 ? [...ids].join() : `${prefix}*`))
    .sort()
  const namesText = names.slice(0, MAX_LABEL_CLIENTS).join(', ')
  return names.length > MAX_LABEL_CLIENTS ? `${namesText} +${names.length - MAX_LABEL_CLIENTS}` : namesText
}
