/**
 * Builds the event list of a group: membership changes, periods without members, and changes that the user made in
 * Loupe.
 */

import { formatDuration, plural } from '#broker/data'
import type { ActivityEntry } from '#contract/app/activity'
import type { MemberSpan } from '#contract/kafka/history'
import { clientsText } from '../../domain/groups/member-segments.ts'

export interface GroupEvent {
  readonly key: string
  readonly timeMs: number
  /** Set if the event lies in a gap of the samples. It happened between `timeMs` and this time. */
  readonly latestMs?: number
  readonly text: string
  /** More details, for the tooltip. */
  readonly detail: string | null
}

/** Maximum number of listed events. */
export const MAX_GROUP_EVENTS = 100

/** Returns the latest events, newest first. Ignores the entries of `activity` that belong to other resources. */
export function groupEvents(
  groupId: string,
  spans: readonly MemberSpan[],
  activity: readonly ActivityEntry[],
): readonly GroupEvent[] {
  const activityEvents = activity
    .filter(({ objectName, kind, error }) => objectName === groupId && kind === 'change' && error === null)
    .map(({ id, timeMs, action, after }) => ({ key: `change ${id}`, timeMs, text: action, detail: after }))
  return [...memberEvents(spans), ...activityEvents]
    .toSorted((left, right) => right.timeMs - left.timeMs)
    .slice(0, MAX_GROUP_EVENTS)
}

function memberEvents(spans: readonly MemberSpan[]): readonly GroupEvent[] {
  return spans.flatMap((span, index) => {
    const previousSpan = spans[index - 1]
    // If there is a gap in the samples before this span, it is unknown which members joined or left.
    if (previousSpan?.toMs !== span.fromMs) return []
    const { fromMs, changedAfterMs } = span
    const text =
      span.members.length === 0 ? emptyText(span, spans[index + 1]) : membershipChangeText(previousSpan, span)
    const detail = span.members.map(({ clientId, host }) => `${clientId} (${host})`).join('\n')
    const time =
      changedAfterMs === undefined ? { timeMs: fromMs } : { timeMs: changedAfterMs, latestMs: fromMs }
    return [{ key: `members ${fromMs}`, ...time, text, detail: detail === '' ? null : detail }]
  })
}

function emptyText(span: MemberSpan, nextSpan: MemberSpan | undefined): string {
  // A consumer that crashes at once can join and leave between two samples.
  if (nextSpan === undefined) return 'No member seen since then'
  const durationMs = (nextSpan.changedAfterMs ?? span.toMs) - span.fromMs
  if (durationMs === 0) return 'Empty'
  const touchesGap =
    (span.changedAfterMs ?? nextSpan.changedAfterMs) !== undefined || nextSpan.fromMs > span.toMs
  return `Empty for ${touchesGap ? 'at least ' : ''}${formatDuration(durationMs)}`
}

function membershipChangeText({ members: previousMembers }: MemberSpan, { members }: MemberSpan): string {
  const joinedClients = clientsText(clientIdsNotIn(members, previousMembers))
  const departedClients = clientsText(clientIdsNotIn(previousMembers, members))
  const memberCountText = plural(members.length, 'member')
  if (departedClients === '') return `${joinedClients} joined, ${memberCountText}`
  if (joinedClients === '') return `${departedClients} left, ${memberCountText}`
  return joinedClients === departedClients
    ? `${joinedClients} restarted, ${memberCountText}`
    : `${joinedClients} replaced ${departedClients}`
}

/** Returns the client ids of the members that are not in `otherMembers`. */
function clientIdsNotIn(members: MemberSpan['members'], otherMembers: MemberSpan['members']): string[] {
  const memberKey = ({ clientId, host }: MemberSpan['members'][number]) => `${clientId}\n${host}`
  const unmatchedKeys = otherMembers.map(memberKey)
  return members.flatMap((member) => {
    const index = unmatchedKeys.indexOf(memberKey(member))
    if (index < 0) return [member.clientId]
    unmatchedKeys.splice(index, 1)
    return []
  })
}
