/** Tells where a group stood at a time, from stretches of `__consumer_offsets`. What they do not prove stays unknown. */
import { partitionKey } from '#broker/base'
import { listEvents, type Stretch } from '../../../engines/cluster/index.ts'

/** What was read of one partition of `__consumer_offsets`. The last stretch reaches the end of the log. */
export interface GroupLog {
  readonly stretches: readonly Stretch[]
  /** Nothing is known before this time, because the log is compacted there, or was not read. */
  readonly fromMs: number
  /** True if it is one stretch, from the first record that the partition ever had. */
  readonly isWhole: boolean
}

interface Commit {
  readonly timeMs: number
  /** Null if the offset was deleted. */
  readonly offset: number | null
  readonly stretchIndex: number
}

/** The commit was `offset`, or up to `doubtCount` more. `offset` is null if there was none. */
export interface PastCommit {
  readonly offset: number | null
  readonly doubtCount: number
}

/** By `partitionKey`, oldest first. */
export type CommitLists = ReadonlyMap<string, readonly Commit[]>

export function listCommits(stretches: readonly Stretch[], groupId: string): CommitLists {
  const commits = stretches.flatMap((stretch, stretchIndex) =>
    listEvents(stretch, groupId).flatMap(({ timeMs, record }) =>
      record.type === 'offset'
        ? {
            key: partitionKey(record),
            timeMs,
            stretchIndex,
            offset: record.value && Number(record.value.offset),
          }
        : [],
    ),
  )
  return Map.groupBy(commits, ({ key }) => key)
}

/** `commits` are those of one partition, and `currentOffset` is its commit today. Returns undefined if the log does not tell. */
export function findPastCommit(
  { stretches, isWhole }: GroupLog,
  { commits, currentOffset }: { readonly commits: readonly Commit[]; readonly currentOffset: number },
  timeMs: number,
): PastCommit | undefined {
  const index = commits.findLastIndex((commit) => commit.timeMs <= timeMs)
  const [before, after] = [commits[index], commits[index + 1]]
  const isInTail = timeMs >= (stretches.at(-1)?.fromMs ?? Infinity)
  if (after === undefined && isInTail) return { offset: currentOffset, doubtCount: 0 }
  if (before === undefined) return isWhole ? { offset: null, doubtCount: 0 } : undefined
  const isRead =
    before.stretchIndex === stretches.length - 1 || timeMs <= (stretches[before.stretchIndex]?.toMs ?? 0)
  if (isRead) return { offset: before.offset, doubtCount: 0 }
  // Between two readings, a commit lies between theirs, unless a reset has come and gone.
  const nextOffset = after === undefined ? currentOffset : after.offset
  if (before.offset === null || nextOffset === null || nextOffset < before.offset) return undefined
  return { offset: before.offset, doubtCount: nextOffset - before.offset }
}

/**
 * Returns the gaps in which partitions have stopped or started again, each as the index of the stretch before it. Those of
 * the longest standstills come first.
 */
export function findEdges(
  stretches: readonly Stretch[],
  {
    commits,
    currentOffsets,
  }: { readonly commits: CommitLists; readonly currentOffsets: ReadonlyMap<string, number> },
): number[] {
  const weights = new Map<number, number>()
  const tailIndex = stretches.length - 1
  const add = (index: number, weight: number) => weights.set(index, (weights.get(index) ?? 0) + weight)
  for (const [key, currentOffset] of currentOffsets) {
    const own = commits.get(key) ?? []
    for (const [index, { timeMs, offset, stretchIndex }] of own.entries()) {
      const next = own[index + 1]
      const nextIndex = next?.stretchIndex ?? Infinity
      // A single stretch without a commit can lie between two regular ones.
      if (stretchIndex === tailIndex || nextIndex - stretchIndex <= 2) continue
      if (offset === (next === undefined ? currentOffset : next.offset)) continue
      const silenceMs = (next?.timeMs ?? stretches[tailIndex]?.toMs ?? 0) - timeMs
      add(stretchIndex, silenceMs)
      if (next !== undefined) add(nextIndex - 1, silenceMs)
    }
  }
  return [...weights].sort((a, b) => b[1] - a[1]).map(([index]) => index)
}
