/** The events of a group: changes of its members, times without members, and changes made with Loupe. */
import type { ActivityEntry } from '#contract/activity'
import type { MemberSpan } from '#contract/history'
import { clientsText } from '../../domain/member-segments.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { plural } from '../../lib/format-number.ts'

export interface GroupEvent {
  readonly key: string
  readonly timeMs: number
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
  const changes = activity
    .filter(({ objectName, kind, error }) => objectName === groupId && kind === 'change' && error === null)
    .map(({ id, timeMs, action, after }) => ({ key: `change ${id}`, timeMs, text: action, detail: after }))
  return [...memberEvents(spans), ...changes]
    .toSorted((left, right) => right.timeMs - left.timeMs)
    .slice(0, MAX_GROUP_EVENTS)
}

function memberEvents(spans: readonly MemberSpan[]): readonly GroupEvent[] {
  return spans.flatMap((span, index) => {
    const before = spans[index - 1]
    // If there is a gap in the samples before this span, it is unknown which members joined or left.
    if (before?.toMs !== span.fromMs) return []
    const isCurrent = index === spans.length - 1
    const text =
      span.members.length === 0
        ? `Empty ${isCurrent ? 'since then' : `for ${formatDuration(span.toMs - span.fromMs)}`}`
        : changeText(before, span)
    const detail = span.members.map(({ clientId, host }) => `${clientId} (${host})`).join('\n')
    return [
      { key: `members ${span.fromMs}`, timeMs: span.fromMs, text, detail: detail === '' ? null : detail },
    ]
  })
}

function changeText({ members: before }: MemberSpan, { members }: MemberSpan): string {
  const joinedClients = clientsText(withoutMembers(members, before))
  const departedClients = clientsText(withoutMembers(before, members))
  const count = plural(members.length, 'member')
  if (departedClients === '') return `${joinedClients} joined, ${count}`
  if (joinedClients === '') return `${departedClients} left, ${count}`
  return joinedClients === departedClients
    ? `${joinedClients} restarted, ${count}`
    : `${joinedClients} replaced ${departedClients}`
}

/** Returns the client ids of the members that are not in `others`. */
function withoutMembers(members: MemberSpan['members'], others: MemberSpan['members']): string[] {
  const keyOf = ({ clientId, host }: MemberSpan['members'][number]) => `${clientId}\n${host}`
  const remaining = others.map(keyOf)
  return members.flatMap((member) => {
    const index = remaining.indexOf(keyOf(member))
    if (index < 0) return [member.clientId]
    remaining.splice(index, 1)
    return []
  })
}
