/** Loads the recorded history of a consumer group: its members, and its read and write rates over time. */

import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { type GroupHistoryPoint, MAX_HISTORY_POINTS } from '#contract/kafka/history'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import {
  type MemberSegment,
  memberSegments,
  membershipChangeTimes,
} from '../../domain/groups/member-segments.ts'
import { historyQueries } from '../../domain/requests/queries.ts'
import type { TimeWindow } from './timeline/time-axis.ts'

/** Length of the recent period in which to look for the group's highest read rate. */
const RATES_SPAN_MS = 24 * 3_600_000

export interface ResetHistory {
  readonly segments: readonly MemberSegment[]
  /** Times at which clients joined or left the group. */
  readonly membershipChangeTimesMs: readonly number[]
  readonly points: readonly GroupHistoryPoint[]
}

const NO_POINTS: readonly GroupHistoryPoint[] = []

/** Returns the group's history. The result is empty while loading, or if no samples were recorded. */
export function useResetHistory(groupId: string, { fromMs, toMs }: TimeWindow): ResetHistory {
  const client = useClient()
  const connectionId = useConnectionId()
  const membersQuery = useQuery({
    ...contractQuery(client, 'history.members', { connectionId, groupId, fromMs, toMs }),
    retry: false,
    placeholderData: keepPreviousData,
  })
  const ratesQuery = useQuery({
    ...historyQueries.group(client, connectionId, {
      groupId,
      partition: null,
      pointCount: MAX_HISTORY_POINTS, // long intervals would hide the highest rate
      spanMs: RATES_SPAN_MS,
    }),
    retry: false,
  })
  return useMemo(() => {
    const spans = membersQuery.data ?? []
    const segments = memberSegments(spans)
    return {
      segments,
      membershipChangeTimesMs: membershipChangeTimes(spans, segments),
      points: ratesQuery.data?.points ?? NO_POINTS,
    }
  }, [membersQuery.data, ratesQuery.data])
}

/**
 * Returns the label of the clients that joined the group at `timeMs`, or null if none did. The join time can differ
 * from `timeMs` by less than one second, because `timeMs` is rounded.
 */
export function clientsJoinedAt(
  { segments, membershipChangeTimesMs }: ResetHistory,
  timeMs: number,
): string | null {
  const joinedSegment = segments.find(({ fromMs }) => Math.abs(fromMs - timeMs) < 1_000)
  return joinedSegment !== undefined && membershipChangeTimesMs.includes(joinedSegment.fromMs)
    ? joinedSegment.label
    : null
}
