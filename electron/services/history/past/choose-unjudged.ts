/** Chooses the groups of a list whose past is worth a read. */
import { DAY_MS } from '#broker/base'
import { numberOf } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import type { VerdictCause } from '#contract/types/verdict'
import type { GroupSample, OffsetsSnapshot } from '../read-snapshot.ts'
import { REPLAY_MS } from './past-group.ts'

const MAX_RUNNING_GROUPS = 20
/** A crash loop is without members most of the time. So are most groups of a cluster, and they are not worth a read. */
const MAX_STOPPED_GROUPS = 5

/** The verdicts that more watching would change. */
const OPEN_CAUSES: readonly VerdictCause[] = [
  'watching',
  'rebalancing',
  'checkpoints',
  'noCommit',
  'noMembers',
]

/** `stats` are those of the snapshot's groups, in its order. `omitted` are the groups beyond the limits. */
export function chooseUnjudged(
  { groups, timeMs }: OffsetsSnapshot,
  stats: readonly GroupStats[],
): { readonly chosen: GroupSample[]; readonly omitted: GroupSample[] } {
  const open = stats
    .flatMap(({ verdict, delay, lag }, index) => {
      const group = groups[index]
      const isNew = timeMs - (group?.progress?.watchedSinceMs ?? 0) < REPLAY_MS
      const isAbandoned = group?.members.length === 0 && (numberOf(delay) ?? 0) * 1_000 >= DAY_MS
      // The answer for a single group is worth a read also before that is a minute behind.
      const isBehind = verdict.needsAttention || (groups.length === 1 && Boolean(numberOf(lag)))
      const isOpen = isBehind && OPEN_CAUSES.includes(verdict.cause) && isNew && !isAbandoned
      return group && isOpen ? { group, lagCount: numberOf(lag) ?? 0 } : []
    })
    .sort((a, b) => b.lagCount - a.lagCount)
    .map(({ group }) => group)
  const running = open.filter(({ members }) => members.length > 0)
  const stopped = open.filter(({ members }) => members.length === 0)
  return {
    chosen: [...running.slice(0, MAX_RUNNING_GROUPS), ...stopped.slice(0, MAX_STOPPED_GROUPS)],
    omitted: [...running.slice(MAX_RUNNING_GROUPS), ...stopped.slice(MAX_STOPPED_GROUPS)],
  }
}
