/** Remembers who has been in a group, and which topics they have wanted. Kafka tells that only of a stable group. */
import type { GroupReading } from '../group-reading.ts'

const MAX_DEPARTURES = 20

interface Member {
  /** The first snapshot with the member. */
  readonly joinedAtMs: number
  /** Null until Loupe has seen its subscription. */
  readonly topics: readonly string[] | null
}

interface Departure extends Member {
  /** The first snapshot without the member. */
  readonly leftAtMs: number
  /** As in `ConsumerProgress`. */
  readonly toiledAtMs: number
}

export interface Membership {
  /** By id. */
  readonly members: ReadonlyMap<string, Member>
  /** The latest first. */
  readonly departures: readonly Departure[]
  /** The first snapshot after the last member has left. Null while the group has members, or was never seen with any. */
  readonly stoppedAtMs: number | null
  /** The topics of each member of the last stable group. Null if Loupe has never seen one. */
  readonly subscriptions: readonly (readonly string[])[] | null
  /** Their topics, and those whose consumers have all gone while others stay. */
  readonly topics: ReadonlySet<string> | null
}

export function trackMembership(
  last: Membership | undefined,
  group: Pick<GroupReading, 'memberIds' | 'subscriptions'>,
  {
    timeMs,
    findToiledAtMs,
  }: { readonly timeMs: number; readonly findToiledAtMs: (memberId: string) => number },
): Membership {
  const members = new Map(
    group.memberIds?.map((id, index): [string, Member] => {
      const { joinedAtMs = timeMs, topics = null } = last?.members.get(id) ?? {}
      return [id, { joinedAtMs, topics: group.subscriptions?.[index] ?? topics }]
    }),
  )
  const gone = [...(last?.members ?? [])]
    .filter(([id]) => !members.has(id))
    .map(([id, member]) => ({ ...member, leftAtMs: timeMs, toiledAtMs: findToiledAtMs(id) }))
  return {
    members,
    departures: [...gone, ...(last?.departures ?? [])].slice(0, MAX_DEPARTURES),
    stoppedAtMs: members.size > 0 ? null : (last?.stoppedAtMs ?? (gone.length > 0 ? timeMs : null)),
    subscriptions: group.subscriptions ?? last?.subscriptions ?? null,
    topics: group.subscriptions ? findTopics(last, group.subscriptions) : (last?.topics ?? null),
  }
}

/** True if the group does not read this topic any more. */
export function isLeftOver({ topics }: Pick<Membership, 'topics'>, topic: string): boolean {
  return topics?.has(topic) === false
}

/** A service that drops one of its topics keeps others. If a whole subscription is gone, a service is missing. */
function findTopics(
  last: Membership | undefined,
  subscriptions: readonly (readonly string[])[],
): Set<string> {
  const subscribed = new Set(subscriptions.flat())
  const lastSubscriptions = last?.subscriptions ?? []
  const lastSubscribed = new Set(lastSubscriptions.flat())
  const missed = [...(last?.topics ?? [])].filter((topic) => !lastSubscribed.has(topic))
  const lost = lastSubscriptions.filter((topics) => !topics.some((topic) => subscribed.has(topic)))
  return new Set([...subscribed, ...missed, ...lost.flat()])
}
