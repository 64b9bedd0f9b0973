/** Loads the lanes of visible partitions, and selects the window of the time axis. */
import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { connectionKey } from '../../domain/queries.ts'
import { nowMs } from '../../lib/now.ts'
import { keyOf, type PartitionId, type ResetDraft, timeOf } from './draft.ts'
import { type Lane, laneOf, timeAtOffset } from './lane-shape.ts'
import { type AxisRange, fitWindow, rangeWindow, type TimeWindow } from './time-axis.ts'

/** Partitions in one request. */
const CHUNK_SIZE = 50
const BUCKET_COUNT = 90
/** Buckets of the whole log, which is only used to choose the window. */
const OVERVIEW_BUCKET_COUNT = 60
/** The end of the axis moves at this interval. */
const AXIS_INTERVAL_MS = 60_000
/** Start of the axis while no record is known. */
const EMPTY_AXIS_MS = 3_600_000

export type Lanes = ReadonlyMap<string, Lane>

const NO_LANES: Lanes = new Map()

export interface AxisInput {
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly range: AxisRange
  /** The window does not change while the user drags a mark. */
  readonly isDragging: boolean
}

export interface AxisWindow {
  readonly window: TimeWindow
  /** Time of the first record. */
  readonly earliestMs: number
  readonly nowMs: number
  /** Time of the flag; null if the partitions have no common start time. */
  readonly flagMs: number | null
  /** The whole log of the first partitions. */
  readonly overview: Lanes
}

export function useAxisWindow({ partitions, draft, range, isDragging }: AxisInput): AxisWindow {
  const now = useMinute(isDragging)
  const lanes = useOverview(partitions, now)
  const startTimesMs = [...lanes.values()].flatMap(({ startMs }) => (startMs === null ? [] : [startMs]))
  const earliestMs = startTimesMs.length === 0 ? now - EMPTY_AXIS_MS : Math.min(now, ...startTimesMs)
  const commonMs = timeOf(draft, now)
  const flagMs =
    commonMs === null
      ? null
      : Math.min(now, Math.max(commonMs, commonMs === Number.NEGATIVE_INFINITY ? earliestMs : commonMs))
  const [fitted, setFitted] = useState<TimeWindow | null>(null)
  // While a strategy has no value, the plan selects no partition. The committed offsets are then visible.
  const isAnySelected = partitions.some(({ isSelected }) => isSelected)
  const marks = partitions.flatMap((planned) => {
    const lane = lanes.get(keyOf(planned))
    if (lane === undefined || (isAnySelected && !planned.isSelected)) return []
    return [planned.committedOffset, planned.newOffset].flatMap((offset) =>
      offset === null ? [] : [timeAtOffset(lane, Number(offset))],
    )
  })
  const firstMs = Math.min(now, flagMs ?? now, ...marks)
  const window =
    isDragging && fitted !== null ? fitted : fitWindow(fitted, { firstMs, earliestMs, nowMs: now })
  if (window !== fitted) setFitted(window)
  return {
    window: range === 'fit' ? window : rangeWindow(range, { earliestMs, nowMs: now }),
    earliestMs,
    nowMs: now,
    flagMs,
    overview: lanes,
  }
}

/** The current time, updated every minute. */
function useMinute(isPaused: boolean): number {
  const [now, setNow] = useState(nowMs)
  useEffect(() => {
    if (isPaused) return
    const timer = setInterval(() => setNow(nowMs()), AXIS_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [isPaused])
  return now
}

/** Lanes of the whole log for the first partitions. */
function useOverview(partitions: readonly PlannedOffset[], toMs: number): Lanes {
  const client = useClient()
  const connectionId = useConnectionId()
  const first = partitions.slice(0, CHUNK_SIZE).map(({ topic, partition }) => ({ topic, partition }))
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), 'reset-overview', toMs, first],
    queryFn: async ({ signal }) => {
      const bucketCount = OVERVIEW_BUCKET_COUNT
      const input = { connectionId, partitions: first, fromMs: null, toMs, bucketCount }
      return toLanes(await client.offsets.lanes(input, { signal }))
    },
    enabled: first.length > 0,
    placeholderData: keepPreviousData,
  })
  return data ?? NO_LANES
}

/** The lanes of the chunks that contain visible partitions. Until they are loaded, returns the lanes of the previous window or of the whole log. */
export function useLanes(
  partitions: readonly PartitionId[],
  { visible, axisWindow }: { readonly visible: ReadonlySet<string>; readonly axisWindow: AxisWindow },
): Lanes {
  const { window, overview } = axisWindow
  const client = useClient()
  const connectionId = useConnectionId()
  const chunks: PartitionId[][] = []
  for (let at = 0; at < partitions.length; at += CHUNK_SIZE) {
    const chunk = partitions.slice(at, at + CHUNK_SIZE)
    if (chunk.some((id) => visible.has(keyOf(id))))
      chunks.push(chunk.map(({ topic, partition }) => ({ topic, partition })))
  }
  const loaded = useQueries({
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
  const previous = useRef(NO_LANES)
  const lanes = useMemo(() => {
    const availableLanes = partitions.flatMap((id) => {
      const key = keyOf(id)
      const lane = loaded.get(key) ?? previous.current.get(key) ?? overview.get(key)
      return lane === undefined ? [] : [[key, lane] as const]
    })
    return new Map(availableLanes)
  }, [partitions, loaded, overview])
  useEffect(() => {
    previous.current = lanes
  }, [lanes])
  return lanes
}

function toLanes(output: Parameters<typeof laneOf>[1] & { readonly lanes: readonly LaneRow[] }): Lanes {
  return new Map(output.lanes.map((row) => [keyOf(row), laneOf(row, output)]))
}

type LaneRow = Parameters<typeof laneOf>[0]

function mergeLanes(results: readonly { readonly data: Lanes | undefined }[]): Lanes {
  return new Map(results.flatMap(({ data }) => [...(data ?? NO_LANES)]))
}
