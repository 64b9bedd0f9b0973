/** Reads the lag and the delay of all groups for a health check, also in a command, which has no samples. */
import type { AppServices } from '#contract'
import type { GroupStats } from '#contract/history'
import type { ConnectionId } from '#contract/values'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import { type HistoryDependencies, readGroupStats } from './history-service.ts'
import { readOffsetsSnapshot } from './read-snapshot.ts'

/** A check reads a cluster without rounds again after this time. */
const MAX_AGE_MS = 2_000

export interface LagSources extends HistoryDependencies {
  readonly history: () => AppServices['history']
  readonly client: (connectionId: ConnectionId) => ClusterView
}

/** `gaps` says why groups are missing, unless the app's sample has these reasons. */
export function createLagReader({ sampleNow, history, clock, ...sources }: LagSources) {
  return async (
    connectionId: ConnectionId,
    signal: AbortSignal,
  ): Promise<{ readonly groups: readonly GroupStats[]; readonly gaps: readonly string[] }> => {
    const client = sources.client(connectionId)
    if (await sampleNow?.(connectionId, { maxAgeMs: Math.max(MAX_AGE_MS, client.roundMs) }))
      return { groups: await history().groups({ connectionId }, { signal }), gaps: [] }
    const snapshot = await readOffsetsSnapshot(client, { nowMs: () => clock.nowMs(), signal })
    return {
      groups: await readGroupStats({ store: null, connectionId, snapshot, client }),
      gaps: snapshot.gaps ?? [],
    }
  }
}
