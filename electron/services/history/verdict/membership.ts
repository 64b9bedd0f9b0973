/** Remembers who has been in a group, and which topics they have wanted. Kafka tells that only of a stable group. */
import { MINUTE_MS } from '#broker/base'
import type { GroupReading } from '../group-reading.ts'

const MAX_DEPARTURES = 20
/** For how long a topic is missed whose consumers have gone while others stay. */
const MIN_MISSED_MS = MINUTE_MS
const MAX_MISSED_MS = 15 * MINUTE_MS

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
  /** The last snapshot of that group, or 0. */
  readonly stableAtMs: number
  /** The topics whose consumers have all gone while others stay, and the time at which each becomes left over. */
  readonly missedUntilMs: ReadonlyMap<string, number>
  /** The subscribed and the missed topics. */
  readonly topics: ReadonlySet<string> | null
}

export function trackMembership(
  last: Membership | undefined,
  group: Pick<GroupReading, 'memberIds' | 'subscriptions'>,
  {
    timeMs,
    firstSeenAtMs,
    findToiledAtMs,
  }: {
    readonly timeMs: number
    readonly firstSeenAtMs: number
    readonly findToiledAtMs: (memberId: string) => number
  },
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
  const { subscriptions } = group
  const oldestAtMs = [...members.values()].reduce((a, { joinedAtMs }) => Math.min(a, joinedAtMs), timeMs)
  const besideMs = oldestAtMs === firstSeenAtMs ? Infinity : (last?.stableAtMs ?? 0) - oldestAtMs
  const missedUntilMs =
    subscriptions && last ? findMissed(last, subscriptions, { timeMs, besideMs }) : last?.missedUntilMs
  return {
    members,
    stableAtMs: subscriptions ? timeMs : (last?.stableAtMs ?? 0),
    missedUntilMs: missedUntilMs ?? new Map(),
    departures: [...gone, ...(last?.departures ?? [])].slice(0, MAX_DEPARTURES),
    stoppedAtMs: members.size > 0 ? null : (last?.stoppedAtMs ?? (gone.length > 0 ? timeMs : null)),
    subscriptions: subscriptions ?? last?.subscriptions ?? null,
    topics: subscriptions
      ? new Set([...subscriptions.flat(), ...(missedUntilMs?.keys() ?? [])])
      : (last?.topics ?? null),
  }
}

/** True if the group does not read this topic any more. */
export function isLeftOver({ topics }: Pick<Membership, 'topics'>, topic: string): boolean {
  return topics?.has(topic) === false
}

/**
 * A service that drops one of its topics keeps others. If a whole subscription is gone, a service is missing, or has moved
 * to another topic. The longer the remaining members have run beside it, the longer it is missed. `besideMs` is negative
 * if none of them has. A group that was empty in between misses nothing.
 */
function findMissed(
  last: Membership,
  subscriptions: readonly (readonly string[])[],
  { timeMs, besideMs }: { readonly timeMs: number; readonly besideMs: number },
): Map<string, number> {
  const subscribed = new Set(subscriptions.flat())
  const lost = (besideMs < 0 && last.members.size === 0 ? [] : (last.subscriptions ?? []))
    .filter((topics) => !topics.some((topic) => subscribed.has(topic)))
    .flat()
  const untilMs = timeMs + Math.min(MAX_MISSED_MS, Math.max(MIN_MISSED_MS, besideMs))
  const kept = [...last.missedUntilMs].filter(([topic, endMs]) => endMs > timeMs && !subscribed.has(topic))
  return new Map([...kept, ...lost.map((topic) => [topic, untilMs] as const)])
}
