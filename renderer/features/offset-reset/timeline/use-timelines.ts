/** Loads the timelines of the visible partitions, and chooses the time window that the axis shows. */

import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { PartitionId } from '#broker/base'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useNow } from '../../../ui/use-now.ts'
import { partitionKey, type ResetDraft, resetTimeMs } from '../draft.ts'
import { type PartitionTimeline, timeAtOffset, toPartitionTimeline } from './partition-timeline.ts'
import { type AxisRange, fitWindow, type TimeWindow, windowForRange } from './time-axis.ts'

/** Maximum number of partitions per request. */
const CHUNK_SIZE = 50
const BUCKET_COUNT = 90
/** Number of buckets in the overview of the whole log. The overview is used to choose the time window. */
const OVERVIEW_BUCKET_COUNT = 60
/** How often the end of the axis advances to the current time. */
const AXIS_REFRESH_INTERVAL_MS = 60_000
/** Time span of the axis while no record timestamp is known. */
const DEFAULT_AXIS_SPAN_MS = 3_600_000

export type Timelines = ReadonlyMap<string, PartitionTimeline>

const NO_TIMELINES: Timelines = new Map()

export interface AxisInput {
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly range: AxisRange
  /** True while the user drags a marker. The time window is frozen during a drag. */
  readonly isDragging: boolean
}

export interface AxisWindow {
  readonly window: TimeWindow
  /** Timestamp of the oldest record. */
  readonly earliestMs: number
  readonly nowMs: number
  /** The time to which all selected partitions are reset, or null if there is no common time. */
  readonly commonTimeMs: number | null
  /** Coarse timelines that cover the whole log, for the first `CHUNK_SIZE` partitions. */
  readonly overview: Timelines
}

export function useAxisWindow({ partitions, draft, range, isDragging }: AxisInput): AxisWindow {
  const now = useNow(AXIS_REFRESH_INTERVAL_MS, !isDragging)
  const timelines = useOverview(partitions, now)
  const startTimesMs = [...timelines.values()].flatMap(({ startMs }) => (startMs === null ? [] : [startMs]))
  const earliestMs = startTimesMs.length === 0 ? now - DEFAULT_AXIS_SPAN_MS : Math.min(now, ...startTimesMs)
  const requestedTimeMs = resetTimeMs(draft, now)
  const commonTimeMs =
    requestedTimeMs === null
      ? null
      : Math.min(
          now,
          Math.max(
            requestedTimeMs,
            requestedTimeMs === Number.NEGATIVE_INFINITY ? earliestMs : requestedTimeMs,
          ),
        )
  const [fittedWindow, setFittedWindow] = useState<TimeWindow | null>(null)
  // Until the user enters a value for the strategy, the plan selects no partition. In that case, fit the window to the
  // committed offsets of all partitions.
  const isAnySelected = partitions.some(({ isSelected }) => isSelected)
  const markerTimesMs = partitions.flatMap((plannedOffset) => {
    const timeline = timelines.get(partitionKey(plannedOffset))
    if (timeline === undefined || (isAnySelected && !plannedOffset.isSelected)) return []
    return [plannedOffset.committedOffset, plannedOffset.newOffset].flatMap((offset) =>
      offset === null ? [] : [timeAtOffset(timeline, Number(offset))],
    )
  })
  const firstMs = Math.min(now, commonTimeMs ?? now, ...markerTimesMs)
  const window =
    isDragging && fittedWindow !== null
      ? fittedWindow
      : fitWindow(fittedWindow, { firstMs, earliestMs, nowMs: now })
  if (window !== fittedWindow) setFittedWindow(window)
  return {
    window: range === 'fit' ? window : windowForRange(range, { earliestMs, nowMs: now }),
    earliestMs,
    nowMs: now,
    commonTimeMs,
    overview: timelines,
  }
}

/** Loads coarse timelines of the whole log for the first `CHUNK_SIZE` partitions. */
function useOverview(partitions: readonly PlannedOffset[], toMs: number): Timelines {
  const client = useClient()
  const connectionId = useConnectionId()
  const firstPartitions = partitions
    .slice(0, CHUNK_SIZE)
    .map(({ topic, partition }) => ({ topic, partition }))
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'reset-overview', toMs, firstPartitions],
    queryFn: async ({ signal }) => {
      const bucketCount = OVERVIEW_BUCKET_COUNT
      const input = { connectionId, partitions: firstPartitions, fromMs: null, toMs, bucketCount }
      return toTimelines(await client.offsets.timelines(input, { signal }))
    },
    enabled: firstPartitions.length > 0,
    placeholderData: keepPreviousData,
  })
  return data ?? NO_TIMELINES
}

/**
 * Loads timelines in chunks of `CHUNK_SIZE` partitions, and skips chunks with no visible partition. While a chunk
 * loads, returns its timelines from the previous window or from the overview.
 */
export function useTimelines(
  partitions: readonly PartitionId[],
  { visibleKeys, axisWindow }: { readonly visibleKeys: ReadonlySet<string>; readonly axisWindow: AxisWindow },
): Timelines {
  const { window, overview } = axisWindow
  const client = useClient()
  const connectionId = useConnectionId()
  const chunks: PartitionId[][] = []
  for (let chunkStart = 0; chunkStart < partitions.length; chunkStart += CHUNK_SIZE) {
    const chunk = partitions.slice(chunkStart, chunkStart + CHUNK_SIZE)
    if (chunk.some((id) => visibleKeys.has(partitionKey(id))))
      chunks.push(chunk.map(({ topic, partition }) => ({ topic, partition })))
  }
  const loadedTimelines = useQueries({
    queries: chunks.map((chunk) => ({
      queryKey: [...connectionKey(connectionId), 'reset-timelines', window, chunk],
      queryFn: async ({ signal }: { readonly signal: AbortSignal }) => {
        const input = { connectionId, partitions: chunk, ...window, bucketCount: BUCKET_COUNT }
        return toTimelines(await client.offsets.timelines(input, { signal }))
      },
      staleTime: AXIS_REFRESH_INTERVAL_MS,
    })),
    combine: mergeTimelines,
  })
  const previousTimelines = useRef(NO_TIMELINES)
  const timelines = useMemo(() => {
    const availableTimelines = partitions.flatMap((id) => {
      const key = partitionKey(id)
      const timeline = loadedTimelines.get(key) ?? previousTimelines.current.get(key) ?? overview.get(key)
      return timeline === undefined ? [] : [[key, timeline] as const]
    })
    return new Map(availableTimelines)
  }, [partitions, loadedTimelines, overview])
  useEffect(() => {
    previousTimelines.current = timelines
  }, [timelines])
  return timelines
}

function toTimelines(
  output: Parameters<typeof toPartitionTimeline>[1] & { readonly timelines: readonly TimelineData[] },
): Timelines {
  return new Map(output.timelines.map((row) => [partitionKey(row), toPartitionTimeline(row, output)]))
}

type TimelineData = Parameters<typeof toPartitionTimeline>[0]

function mergeTimelines(results: readonly { readonly data: Timelines | undefined }[]): Timelines {
  return new Map(results.flatMap(({ data }) => [...(data ?? NO_TIMELINES)]))
}
