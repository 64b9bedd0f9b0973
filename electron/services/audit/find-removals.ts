/** Finds out which records of an audit retention or compaction may have removed. */
import type { AuditOptions } from '#broker/applications/model/audit'
import type { AuditedCluster } from './audited-cluster.ts'
import { type LogReader, listPositions, type Offsets, offsetOf, toOffsets } from './read-logs.ts'

export interface Removals {
  /** The offsets of the input topics that are gone. Markers of transactions have offsets too. */
  readonly removedInputCount: number
  /** Those of them that the group had not read. */
  readonly unreadInputCount: number
  /** Retention may have removed the outputs of the inputs up to this time. */
  readonly removedUntilMs: number | null
  readonly compactedTopics: readonly string[]
  /** The topics whose cleanup policy the login may not read. */
  readonly uncheckedTopics: readonly string[]
}

export async function findRemovals(
  { from, to, deadLetters = [], startOffsets = [], sinceMs }: AuditOptions,
  source: { readonly cluster: AuditedCluster; readonly logs: LogReader; readonly committed: Offsets | null },
): Promise<Removals> {
  const { cluster, logs, committed } = source
  const topics = [...from, ...to, ...deadLetters]
  const [logStarts, policies] = await Promise.all([logs.starts(), cluster.readCleanupPolicies(topics)])
  const starts = toOffsets(startOffsets)
  const listTrimmed = (names: readonly string[]) =>
    listPositions(logStarts, names).flatMap((position) => {
      const count = position.offset - Math.max(0, offsetOf(starts, position))
      return count > 0 ? { ...position, count } : []
    })
  const inputs = listTrimmed(from)
  const timesMs = await logs.firstTimestamps(listTrimmed([...to, ...deadLetters]))
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0)
  return {
    removedInputCount: sum(inputs.map(({ count }) => count)),
    unreadInputCount: sum(
      inputs.map((input) => {
        const offset = committed === null || sinceMs !== undefined ? -1 : offsetOf(committed, input)
        return offset < 0 ? 0 : Math.min(input.count, Math.max(0, input.offset - offset))
      }),
    ),
    removedUntilMs:
      timesMs.length === 0
        ? null
        : timesMs.reduce<number>((last, timeMs) => Math.max(last, timeMs ?? cluster.clock.nowMs()), 0),
    compactedTopics: topics.filter((_, index) => policies[index]?.includes('compact')),
    uncheckedTopics: topics.filter((_, index) => policies[index] === null),
  }
}
