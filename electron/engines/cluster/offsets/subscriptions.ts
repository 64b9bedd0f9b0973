/** Says which topics the members of a group want to read. Offsets in any other topic are left over. */
import type { GroupDescription } from '#broker/client'

/** The part of a group that tells its topics. */
export type Subscriber = Pick<GroupDescription, 'members' | 'state'>

/** Returns the topics that a member is known to subscribe to, or to be assigned. */
export function listMemberTopics({
  subscribedTopics = [],
  assignment,
  modern,
}: GroupDescription['members'][number]): string[] {
  const assigned = [...assignment, ...(modern?.targetAssignment ?? [])].map(({ topic }) => topic)
  return [...new Set([...subscribedTopics, ...(modern?.subscribedTopics ?? []), ...assigned])]
}

/**
 * Returns all topics that the members subscribe to. Null if that is unknown: the group has no members, they are no
 * consumers, or it rebalances, during which Kafka hides classic subscriptions and resolves regular expressions.
 */
export function findSubscribedTopics({ members, state }: Subscriber): ReadonlySet<string> | null {
  const isKnown = members.every(({ subscribedTopics, modern }) =>
    modern === null ? subscribedTopics !== undefined : modern.subscribedRegex === null || state === 'Stable',
  )
  const topics = new Set(members.flatMap(listMemberTopics))
  return isKnown && topics.size > 0 ? topics : null
}
