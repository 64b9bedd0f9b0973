/**
 * Loads the statistics of topics or groups, such as size and lag, in batches. Statistics of visible rows are loaded
 * first. Statistics of other rows are loaded only if a sort order or a filter needs them. The statistics are stored in
 * the query cache, so all pages share them.
 */

import { type QueryKey, replaceEqualDeep, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { roundMsOf } from '../../bridge/query-pace.ts'
import { nowMs } from '../../lib/now.ts'
import { wait } from '../../lib/wait.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

/** Refresh interval for off-screen rows, when sorting or filtering needs their statistics. */
const OFF_SCREEN_MAX_AGE_MS = 60_000
/** The same two limits for a remote cluster that is read in rounds. */
const PACED_VISIBLE_MAX_AGE_MS = 20_000
const ROUNDS_PER_OFF_SCREEN_READ = 8
const IDLE_POLL_INTERVAL_MS = 500
const SLOW_AFTER_MS = 4_000
const RETRY_BACKOFF_MS = 5_000
/** The query cache tells the page of new data in a later task. */
const RENDER_WAIT_MS = 50

export interface LoadedStats<T> {
  readonly stats: T
  readonly readAtMs: number
  /** True if no earlier read of these statistics is cached. */
  readonly isFirstRead?: boolean
}

export type LoadedStatsByName<T> = ReadonlyMap<string, LoadedStats<T>>

/** The source of the statistics. Memoize it with `useMemo`, because passing a different source restarts the loading. */
export interface StatsSource<T> {
  readonly queryKey: QueryKey
  readonly maxBatchSize: number
  /** Maximum age of the statistics of visible rows. */
  readonly visibleMaxAgeMs: number
  /** Replaces `visibleMaxAgeMs` after the first read, for statistics that contain a rate between two reads. */
  readonly firstReadMaxAgeMs?: number
  readonly fetchStats: (names: string[], signal: AbortSignal) => Promise<readonly T[]>
  readonly nameOf: (stats: T) => string
}

export interface StatsRequest {
  /** The names of the topics or groups in the visible rows. */
  readonly visibleNames: readonly string[]
  /** The names of all topics or groups in the list. Used only if `needsAllRows` is true. */
  readonly allNames: readonly string[]
  readonly needsAllRows: boolean
}

export interface StatsView<T> {
  readonly statsByName: LoadedStatsByName<T>
  /** The error of the last batch, or null. */
  readonly error: unknown
  /** True if the current batch takes longer than `SLOW_AFTER_MS`. */
  readonly isSlow: boolean
  /** True while `needsAllRows` is set and some rows still wait for their statistics. A filter can then miss rows. */
  readonly isLoadingAll: boolean
  /** When the oldest statistics of the visible rows were read. Infinity if none are loaded. */
  readonly oldestReadAtMs: number
  /** Reads the list again, and then the statistics of all its rows. For an export. */
  readonly readAll: (signal: AbortSignal) => Promise<void>
}

export function useBatchedStats<T>(source: StatsSource<T>, request: StatsRequest): StatsView<T> {
  const { visibleNames, allNames, needsAllRows } = request
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const [error, setError] = useState<unknown>(null)
  const [isSlow, setIsSlow] = useState(false)
  const { data } = useQuery<LoadedStatsByName<T>>({
    queryKey: source.queryKey,
    queryFn: () => new Map(),
    enabled: false,
    initialData: () => new Map(),
  })

  useEffect(() => {
    const controller = new AbortController()
    const readCache = () => queryClient.getQueryData<LoadedStatsByName<T>>(source.queryKey) ?? new Map()
    void loadRepeatedly({
      source,
      signal: controller.signal,
      getNextBatch: () => selectNextBatch(source, readCache(), { visibleNames, allNames, needsAllRows }),
      onBatchLoaded: (batch) => {
        setError(null)
        queryClient.setQueryData<LoadedStatsByName<T>>(source.queryKey, addBatch(source, readCache(), batch))
      },
      onError: setError,
      onSlowChange: setIsSlow,
    })
    return () => controller.abort()
  }, [source, queryClient, visibleNames, allNames, needsAllRows])
  const latestNames = useRef(allNames)
  useEffect(() => {
    latestNames.current = allNames
  })
  const readAll = async (signal: AbortSignal) => {
    await queryClient.refetchQueries({ queryKey: connectionKey(connectionId), type: 'active' })
    // A rate lies between two reads. The wait before the first lets the page show the new list.
    for (const waitMs of [RENDER_WAIT_MS, source.firstReadMaxAgeMs].filter((ms) => ms !== undefined)) {
      await wait(waitMs, signal)
      const names = latestNames.current
      const batches: (readonly T[])[] = []
      for (let start = 0; start < names.length; start += source.maxBatchSize)
        batches.push(await source.fetchStats(names.slice(start, start + source.maxBatchSize), signal))
      queryClient.setQueryData<LoadedStatsByName<T>>(source.queryKey, (cached = new Map()) =>
        addBatch(source, cached, batches.flat()),
      )
    }
    await wait(RENDER_WAIT_MS, signal)
  }
  const oldestReadAtMs = visibleNames.reduce(
    (oldestMs, name) => Math.min(oldestMs, data.get(name)?.readAtMs ?? oldestMs),
    Infinity,
  )
  const isLoadingAll = needsAllRows && error === null && allNames.some((name) => !data.has(name))
  return { statsByName: data, error, isSlow, isLoadingAll, oldestReadAtMs, readAll }
}

/**
 * Returns the names to load next. Visible rows with missing or stale statistics come first. Returns an empty list if
 * all statistics are up to date.
 */
function selectNextBatch<T>(
  { queryKey, maxBatchSize, ...source }: StatsSource<T>,
  cachedStats: LoadedStatsByName<T>,
  { visibleNames, allNames, needsAllRows }: StatsRequest,
): string[] {
  const roundMs = roundMsOf(queryKey)
  const visibleMaxAgeMs = Math.max(source.visibleMaxAgeMs, roundMs === 0 ? 0 : PACED_VISIBLE_MAX_AGE_MS)
  const offScreenMaxAgeMs = Math.max(OFF_SCREEN_MAX_AGE_MS, ROUNDS_PER_OFF_SCREEN_READ * roundMs)
  const { firstReadMaxAgeMs = visibleMaxAgeMs } = source
  const now = nowMs()
  const isOlderThan = (maxAgeMs: number) => (name: string) =>
    now - (cachedStats.get(name)?.readAtMs ?? 0) > maxAgeMs
  const staleVisibleNames = visibleNames
    .filter((name) =>
      isOlderThan(cachedStats.get(name)?.isFirstRead ? firstReadMaxAgeMs : visibleMaxAgeMs)(name),
    )
    .slice(0, maxBatchSize)
  if (staleVisibleNames.length > 0 || !needsAllRows) return staleVisibleNames
  const uncachedNames = allNames.filter((name) => !cachedStats.has(name)).slice(0, maxBatchSize)
  return uncachedNames.length > 0
    ? uncachedNames
    : allNames.filter(isOlderThan(offScreenMaxAgeMs)).slice(0, maxBatchSize)
}

function addBatch<T>(
  { nameOf }: StatsSource<T>,
  cachedStats: LoadedStatsByName<T>,
  batch: readonly T[],
): LoadedStatsByName<T> {
  const readAtMs = nowMs()
  const updatedStats = new Map(cachedStats)
  for (const stats of batch) {
    const name = nameOf(stats)
    // Keep the old object if nothing changed, so that the row does not re-render.
    updatedStats.set(name, {
      stats: replaceEqualDeep(cachedStats.get(name)?.stats, stats),
      readAtMs,
      isFirstRead: !cachedStats.has(name),
    })
  }
  return updatedStats
}

interface StatsLoopOptions<T> {
  readonly source: StatsSource<T>
  readonly signal: AbortSignal
  readonly getNextBatch: () => string[]
  readonly onBatchLoaded: (batch: readonly T[]) => void
  readonly onError: (error: unknown) => void
  readonly onSlowChange: (isSlow: boolean) => void
}

async function loadRepeatedly<T>(options: StatsLoopOptions<T>): Promise<void> {
  const { source, signal, getNextBatch, onBatchLoaded, onError, onSlowChange } = options
  while (!signal.aborted) {
    const names = document.hidden ? [] : getNextBatch()
    if (names.length === 0) {
      await wait(IDLE_POLL_INTERVAL_MS, signal)
      continue
    }
    const timer = setTimeout(() => onSlowChange(true), SLOW_AFTER_MS)
    try {
      const batch = await source.fetchStats(names, signal)
      if (!signal.aborted) onBatchLoaded(batch)
    } catch (error) {
      // The caller of `useBatchedStats` shows the error.
      if (!signal.aborted) onError(error)
      await wait(RETRY_BACKOFF_MS, signal)
    } finally {
      clearTimeout(timer)
      if (!signal.aborted) onSlowChange(false)
    }
  }
}
