/**
 * Loads the statistics of topics or groups, such as size and lag, in batches. Statistics of visible rows are loaded
 * first. Statistics of other rows are loaded only if a sort order or a filter needs them. Pages share the statistics in
 * the query cache.
 */
import { type QueryKey, replaceEqualDeep, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { nowMs } from '../lib/now.ts'

/** Refresh interval for off-screen rows, when sorting or filtering needs their statistics. */
const BACKGROUND_AGE_MS = 60_000
const IDLE_PAUSE_MS = 500
const SLOW_AFTER_MS = 4_000
const ERROR_PAUSE_MS = 5_000

export interface LoadedStats<T> {
  readonly stats: T
  readonly readAtMs: number
}

export type LoadedStatsByName<T> = ReadonlyMap<string, LoadedStats<T>>

/** The source of the statistics. Must be stable (useMemo), because a new source loads all statistics again. */
export interface StatsSource<T> {
  readonly queryKey: QueryKey
  readonly maxBatch: number
  /** Maximum age of the statistics of visible rows. */
  readonly visibleMaxAgeMs: number
  readonly read: (names: string[], signal: AbortSignal) => Promise<readonly T[]>
  readonly nameOf: (stats: T) => string
}

export interface StatsRequest {
  /** Names in the visible rows. */
  readonly visibleNames: readonly string[]
  /** All names. Used only if `needsAll` is true. */
  readonly allNames: readonly string[]
  readonly needsAll: boolean
}

export interface StatsView<T> {
  readonly byName: LoadedStatsByName<T>
  /** The error of the last batch, or null. */
  readonly error: unknown
  /** True if the current batch takes longer than `SLOW_AFTER_MS`. */
  readonly isLate: boolean
}

export function useBatchedStats<T>(source: StatsSource<T>, request: StatsRequest): StatsView<T> {
  const { visibleNames, allNames, needsAll } = request
  const queryClient = useQueryClient()
  const [error, setError] = useState<unknown>(null)
  const [isLate, setIsLate] = useState(false)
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
      next: () => nextBatch(source, readCache(), { visibleNames, allNames, needsAll }),
      onRead: (batch) => {
        setError(null)
        queryClient.setQueryData<LoadedStatsByName<T>>(source.queryKey, addBatch(source, readCache(), batch))
      },
      onError: setError,
      onLate: setIsLate,
    })
    return () => controller.abort()
  }, [source, queryClient, visibleNames, allNames, needsAll])
  return { byName: data, error, isLate }
}

/**
 * Returns the names to load next. Visible rows with missing or stale statistics come first. Returns an empty list if
 * all statistics are up to date.
 */
function nextBatch<T>(
  { visibleMaxAgeMs, maxBatch }: StatsSource<T>,
  cached: LoadedStatsByName<T>,
  { visibleNames, allNames, needsAll }: StatsRequest,
): string[] {
  const now = nowMs()
  const isOlderThan = (maxAgeMs: number) => (name: string) =>
    now - (cached.get(name)?.readAtMs ?? 0) > maxAgeMs
  const visible = visibleNames.filter(isOlderThan(visibleMaxAgeMs)).slice(0, maxBatch)
  if (visible.length > 0 || !needsAll) return visible
  const missing = allNames.filter((name) => !cached.has(name)).slice(0, maxBatch)
  return missing.length > 0 ? missing : allNames.filter(isOlderThan(BACKGROUND_AGE_MS)).slice(0, maxBatch)
}

function addBatch<T>(
  { nameOf }: StatsSource<T>,
  cached: LoadedStatsByName<T>,
  batch: readonly T[],
): LoadedStatsByName<T> {
  const readAtMs = nowMs()
  const next = new Map(cached)
  for (const stats of batch) {
    const name = nameOf(stats)
    // Keep the old object if nothing changed, so that the row does not re-render.
    next.set(name, { stats: replaceEqualDeep(cached.get(name)?.stats, stats), readAtMs })
  }
  return next
}

interface StatsLoader<T> {
  readonly source: StatsSource<T>
  readonly signal: AbortSignal
  readonly next: () => string[]
  readonly onRead: (batch: readonly T[]) => void
  readonly onError: (error: unknown) => void
  readonly onLate: (isLate: boolean) => void
}

async function loadRepeatedly<T>(loader: StatsLoader<T>): Promise<void> {
  const { source, signal, next, onRead, onError, onLate } = loader
  while (!signal.aborted) {
    const names = document.hidden ? [] : next()
    if (names.length === 0) {
      await wait(IDLE_PAUSE_MS, signal)
      continue
    }
    const timer = setTimeout(() => onLate(true), SLOW_AFTER_MS)
    try {
      const batch = await source.read(names, signal)
      if (!signal.aborted) onRead(batch)
    } catch (error) {
      // The caller of `useBatchedStats` shows the error.
      if (!signal.aborted) onError(error)
      await wait(ERROR_PAUSE_MS, signal)
    } finally {
      clearTimeout(timer)
      if (!signal.aborted) onLate(false)
    }
  }
}

function wait(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const finish = () => {
      clearTimeout(timer)
      signal.removeEventListener('abort', finish)
      resolve()
    }
    const timer = setTimeout(finish, ms)
    signal.addEventListener('abort', finish)
  })
}
