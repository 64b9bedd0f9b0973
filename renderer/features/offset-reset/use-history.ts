/** The members and the rates of a group over time, from its samples. */
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { type GroupPoint, MAX_HISTORY_POINTS } from '#contract/history'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { changeTimes, type MemberSegment, memberSegments } from '../../domain/member-segments.ts'
import { historyQueries } from '../../domain/queries.ts'
import type { TimeWindow } from './time-axis.ts'

/** The group's read speed is estimated from the rates in this period. */
const RATES_SPAN_MS = 24 * 3_600_000

export interface ResetHistory {
  readonly segments: readonly MemberSegment[]
  /** Times at which clients started or stopped reading. */
  readonly changesMs: readonly number[]
  readonly points: readonly GroupPoint[]
}

const NO_POINTS: readonly GroupPoint[] = []

/** Empty while it loads, and without samples. */
export function useResetHistory(groupId: string, { fromMs, toMs }: TimeWindow): ResetHistory {
  const client = useClient()
  const connectionId = useConnectionId()
  const members = useQuery({
    queryKey: [...historyQueries.all(connectionId), 'reset-members', groupId, fromMs, toMs],
    queryFn: ({ signal }) => client.history.members({ connectionId, groupId, fromMs, toMs }, { signal }),
    retry: false,
    placeholderData: keepPreviousData,
  })
  const rates = useQuery({
    ...historyQueries.group(client, connectionId, {
      groupId,
      partition: null,
      pointCount: MAX_HISTORY_POINTS, // long intervals would hide the highest rate
      spanMs: RATES_SPAN_MS,
    }),
    retry: false,
  })
  return useMemo(() => {
    const spans = members.data ?? []
    const segments = memberSegments(spans)
    return { segments, changesMs: changeTimes(spans, segments), points: rates.data?.points ?? NO_POINTS }
  }, [members.data, rates.data])
}

/**
 * The clients that started to read at a time, or null. Compares whole seconds, because the selected time is rounded.
 */
export function joinedAt({ segments, changesMs }: ResetHistory, timeMs: number): string | null {
  const joined = segments.find(({ fromMs }) => Math.abs(fromMs - timeMs) < 1_000)
  return joined !== undefined && changesMs.includes(joined.fromMs) ? joined.label : null
}
