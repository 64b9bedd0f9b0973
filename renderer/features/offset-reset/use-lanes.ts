/** Loads the timelines (lanes) of the visible partitions, and chooses the time window that the axis shows. */
import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { connectionKey } from '../../domain/queries.ts'
import { nowMs } from '../../lib/now.ts'
import { type PartitionId, partitionKey, type ResetDraft, resetTimeMs } from './draft.ts'
import { type Lane, laneOf, timeAtOffset } from './lane-shape.ts'
import { type AxisRange, fitWindow, rangeWindow, type TimeWindow } from './time-axis.ts'

/** Maximum number of partitions per request. */
const CHUNK_SIZE = 50
const BUCKET_COUNT = 90
/** Number of buckets in the overview of the whole log. The overview is used to choose the time window. */
const OVERVIEW_BUCKET_COUNT = 60
/** How often the end of the axis advances to the current time. */
const AXIS_INTERVAL_MS = 60_000
/** Time span of the axis while no record timestamp is known. */
const EMPTY_AXIS_MS = 3_600_000

export type Lanes = ReadonlyMap<string, Lane>

const NO_LANES: Lanes = new Map()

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
  readonly overview: Lanes
}

export function useAxisWindow({ partitions, draft, range, isDragging }: AxisInput): AxisWindow {
  const now = useCurrentTime(isDragging)
  const lanes = useOverview(partitions, now)
  const startTimesMs = [...lanes.values()].flatMap(({ startMs }) => (startMs === null ? [] : [startMs]))
  const earliestMs = startTimesMs.length === 0 ? now - EMPTY_AXIS_MS : Math.min(now, ...startTimesMs)
  const commonMs = resetTimeMs(draft, now)
  const commonTimeMs =
    commonMs === null
      ? null
      : Math.min(now, Math.max(commonMs, commonMs === Number.NEGATIVE_INFINITY ? earliestMs : commonMs))
  const [fittedWindow, setFittedWindow] = useState<TimeWindow | null>(null)
  // Until the user enters a value for the strategy, the plan selects no partition. In that case, fit the window to the
  // committed offsets of all partitions.
  const isAnySelected = partitions.some(({ isSelected }) => isSelected)
  const markerTimesMs = partitions.flatMap((plannedOffset) => {
    const lane = lanes.get(partitionKey(plannedOffset))
    if (lane === undefined || (isAnySelected && !plannedOffset.isSelected)) return []
    return [plannedOffset.committedOffset, plannedOffset.newOffset].flatMap((offset) =>
      offset === null ? [] : [timeAtOffset(lane, Number(offset))],
    )
  })
  const firstMs = Math.min(now, commonTimeMs ?? now, ...markerTimesMs)
  const window =
    isDragging && fittedWindow !== null
      ? fittedWindow
      : fitWindow(fittedWindow, { firstMs, earliestMs, nowMs: now })
  if (window !== fittedWindow) setFittedWindow(window)
  return {
    window: range === 'fit' ? window : rangeWindow(range, { earliestMs, nowMs: now }),
    earliestMs,
    nowMs: now,
    commonTimeMs,
    overview: lanes,
  }
}

/** Returns the current time, and updates it every minute unless `isPaused` is true. */
function useCurrentTime(isPaused: boolean): number {
  const [now, setNow] = useState(nowMs)
  useEffect(() => {
    if (isPaused) return
    const timer = setInterval(() => setNow(nowMs()), AXIS_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [isPaused])
  return now
}

/** Loads coarse timelines of the whole log for the first `CHUNK_SIZE` partitions. */
function useOverview(partitions: readonly PlannedOffset[], toMs: number): Lanes {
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
      return toLanes(await client.offsets.lanes(input, { signal }))
    },
    enabled: firstPartitions.length > 0,
    placeholderData: keepPreviousData,
  })
  return data ?? NO_LANES
}

/**
 * Loads timelines in chunks of `CHUNK_SIZE` partitions, and skips chunks with no visible partition. While a chunk
 * loads, returns its timelines from the previous window or from the overview.
 */
export function useLanes(
  partitions: readonly PartitionId[],
  { visible, axisWindow }: { readonly visible: ReadonlySet<string>; readonly axisWindow: AxisWindow },
): Lanes {
  const { window, overview } = axisWindow
  const client = useClient()
  const connectionId = useConnectionId()
  const chunks: PartitionId[][] = []
  for (let chunkStart = 0; chunkStart < partitions.length; chunkStart += CHUNK_SIZE) {
    const chunk = partitions.slice(chunkStart, chunkStart + CHUNK_SIZE)
    if (chunk.some((id) => visible.has(partitionKey(id))))
      chunks.push(chunk.map(({ topic, partition }) => ({ topic, partition })))
  }
  const loadedLanes = useQueries({
    queries: chunks.map((chunk) => ({
      queryKey: [...connectionKey(connectionId), 'reset-lanes', window, chunk],
      queryFn: async ({ signal }: { readonly signal: AbortSignal }) => {
        const input = { connectionId, partitions: chunk, ...window, bucketCount: BUCKET_COUNT }
        return toLanes(await client.offsets.lanes(input, { signal }))
      },
      staleTime: AXIS_INTERVAL_MS,
    })),
    combine: mergeLanes,
  })
  const previousLanes = useRef(NO_LANES)
  const lanes = useMemo(() => {
    const availableLanes = partitions.flatMap((id) => {
      const key = partitionKey(id)
      const lane = loadedLanes.get(key) ?? previousLanes.current.get(key) ?? overview.get(key)
      return lane === undefined ? [] : [[key, lane] as const]
    })
    return new Map(availableLanes)
  }, [partitions, loadedLanes, overview])
  useEffect(() => {
    previousLanes.current = lanes
  }, [lanes])
  return lanes
}

function toLanes(output: Parameters<typeof laneOf>[1] & { readonly lanes: readonly LaneRow[] }): Lanes {
  return new Map(output.lanes.map((row) => [partitionKey(row), laneOf(row, output)]))
}

type LaneRow = Parameters<typeof laneOf>[0]

function mergeLanes(results: readonly { readonly data: Lanes | undefined }[]): Lanes {
  return new Map(results.flatMap(({ data }) => [...(data ?? NO_LANES)]))
}
