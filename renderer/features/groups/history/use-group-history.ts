import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { z } from 'zod'
import { DAY_MS, HOUR_MS, type PartitionId } from '#broker/base'
import { useClient } from '../../../bridge/client-context.tsx'
import { useContractStream } from '../../../bridge/contract-requests.ts'
import { useLatest } from '../../../bridge/use-stream.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { memberSegments, membershipChangeTimes } from '../../../domain/groups/member-segments.ts'
import { historyQueries } from '../../../domain/requests/queries.ts'
import { nowMs } from '../../../lib/now.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import { groupEvents } from '../group-events.ts'

const HistoryRange = z.enum(['1h', '6h', '24h', '7d'])
export type HistoryRange = z.infer<typeof HistoryRange>

const SPANS_MS: Readonly<Record<HistoryRange, number>> = {
  '1h': HOUR_MS,
  '6h': 6 * HOUR_MS,
  '24h': DAY_MS,
  '7d': 7 * DAY_MS,
}

/** Members and events are always loaded for the longest selectable time range. */
const EVENTS_SPAN_MS = SPANS_MS['7d']

const POINT_COUNT = 360

/**
 * Returns the sampled history of a group, or of one of its partitions. The selected time range is saved in the state of
 * the current tab.
 */
export function useGroupHistory(groupId: string, partition: PartitionId | null) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [range, setRange] = usePageState<HistoryRange>('history-range', '1h', parseRange)
  const request = { groupId, partition, pointCount: POINT_COUNT, spanMs: SPANS_MS[range] }
  const historyQuery = useQuery({
    ...historyQueries.group(client, connectionId, request),
    placeholderData: keepPreviousData,
  })
  const membersQuery = useQuery(historyQueries.members(client, connectionId, groupId, EVENTS_SPAN_MS))
  const [sinceMs] = useState(() => nowMs() - EVENTS_SPAN_MS)
  const watchActivity = useContractStream('activity.watch', {
    connectionId,
    search: groupId,
    show: 'changes',
    sinceMs,
  })
  const activity = useLatest(watchActivity).latest
  return {
    range,
    setRange,
    history: historyQuery.data,
    error: historyQuery.error,
    ...useMemo(() => {
      const spans = membersQuery.data ?? []
      const segments = memberSegments(spans)
      return {
        segments,
        observedSinceMs:
          spans.length === 0
            ? null
            : spans.reduce((oldestMs, { fromMs }) => Math.min(oldestMs, fromMs), Infinity),
        membershipChangeTimesMs: membershipChangeTimes(spans, segments),
        events: groupEvents(groupId, spans, activity?.entries ?? []),
      }
    }, [groupId, membersQuery.data, activity]),
  }
}

function parseRange(value: unknown): HistoryRange | null {
  return HistoryRange.safeParse(value).data ?? null
}
