/** What the simulation knows of a group, without a look at anything that Loupe has read. */
import type { SimulatedGroup } from './simulated-group.ts'
import type { SimulatedLog } from './simulated-log.ts'

/**
 * `held` waits behind an open transaction, and `paused` has called `pause()`. `stopped` has a partition without a living
 * consumer, also during a rebalance. `behind` works on a backlog.
 */
export const TRUTHS = ['healthy', 'behind', 'stuck', 'held', 'paused', 'stopped'] as const
export type Truth = (typeof TRUTHS)[number]

/** A healthy consumer handles each record within this time. */
const MAX_HEALTHY_SECONDS = 3

export function findTruth(group: SimulatedGroup, second: number): Truth {
  const logs = listSubscribed(group)
  if (group.logs.some((log) => isAtBadRecord(group, log))) return 'stuck'
  if (logs.some((log) => isHeld(group, log))) return 'held'
  if (group.consumers.some(({ state }) => state === 'paused')) return 'paused'
  if (logs.some((log) => group.findOwner(log)?.state !== 'running' || !log.hasLeader)) return 'stopped'
  return logs.some((log) => findUnreadSeconds(group, log, second) > MAX_HEALTHY_SECONDS)
    ? 'behind'
    : 'healthy'
}

export function listSubscribed({ logs, topics, consumers }: SimulatedGroup): SimulatedLog[] {
  return logs.filter(({ topic }) => [{ topics }, ...consumers].some((each) => each.topics.includes(topic)))
}

/** True if a consumer has met the bad record of this partition, and would meet it again. */
export function isAtBadRecord(group: SimulatedGroup, log: SimulatedLog): boolean {
  return (
    hasMetBadRecord(group, log) &&
    listSubscribed(group).includes(log) &&
    findPosition(group, log) <= (log.badOffset ?? -1) &&
    log.startOffset <= (log.badOffset ?? -1)
  )
}

/** True until the group has committed beyond a bad record that it has met. Only then can anyone see that it has ended. */
export function hasMetBadRecord(group: SimulatedGroup, log: SimulatedLog): boolean {
  return group.badSinceSecond.has(log) && (group.commits.get(log) ?? 0) <= (log.badOffset ?? -1)
}

export function isHeld(group: SimulatedGroup, log: SimulatedLog): boolean {
  return group.settings.readsCommitted && log.findRecord(findPosition(group, log)) === log.openOffset
}

/** The age of the oldest record that no consumer has handled, or 0. */
export function findUnreadSeconds(group: SimulatedGroup, log: SimulatedLog, second: number): number {
  return second - (log.entries[log.findRecord(findPosition(group, log))]?.second ?? second)
}

/** The age of the oldest record after the committed offset, or 0. */
export function findDelaySeconds(group: SimulatedGroup, log: SimulatedLog, second: number): number {
  return (
    second -
    (log.entries[log.findRecord(group.commits.get(log) ?? findPosition(group, log))]?.second ?? second)
  )
}

function findPosition(group: SimulatedGroup, log: SimulatedLog): number {
  const start = group.settings.startsAt === 'latest' ? log.endOffset : 0
  return group.findOwner(log)?.positions.get(log)?.offset ?? group.commits.get(log) ?? start
}
