/** Reads the past of a group as its page does, and keeps what would be stored. */
import { systemRuntime } from '#broker/system'
import { ConnectionId } from '#contract/values'
import type { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import type { HistoryStore, StoredMemberSpan } from '../../services/history/history-store.ts'
import { PastReader } from '../../services/history/past/past-reader.ts'
import type { OffsetsSnapshot } from '../../services/history/read-snapshot.ts'
import { CommitTracker } from '../../services/history/verdict/commit-tracker.ts'

export async function recoverGroup(client: ClusterView, now: OffsetsSnapshot) {
  const lags: { readonly timeMs: number; readonly lagRecords: number | null }[] = []
  const spans: StoredMemberSpan[] = []
  const store: Pick<HistoryStore, 'readBuckets' | 'readMemberSpans' | 'addEarlier' | 'addSpans'> = {
    readBuckets: async () => [],
    readMemberSpans: async () => [],
    addSpans: async (_id, _groupId, added) => void spans.push(...added),
    addEarlier: async (_id, intervals) => {
      for (const { timeMs, samples } of intervals)
        for (const { partition, lagRecords } of samples) if (partition < 0) lags.push({ timeMs, lagRecords })
    },
  }
  const tracker = new CommitTracker()
  const snapshot = tracker.track(now)
  const reader = new PastReader(systemRuntime.clock)
  const request = {
    connectionId: ConnectionId.parse('far'),
    client,
    tracker,
    snapshot,
    groups: snapshot.groups,
  }
  // The cast is safe, because the reader calls no other method.
  await reader.read({ ...request, store: store as HistoryStore })
  const isUnread = snapshot.groups.some((group) => reader.isUnread(tracker, group))
  return { lags, spans, isUnread, problem: await reader.findProblem(tracker, now.groups[0]?.groupId ?? '') }
}
