import { keepPreviousData, queryOptions, useQuery } from '@tanstack/react-query'
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { AppReader } from '#contract'
import type { ResetStrategy } from '#contract/kafka/offsets'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { nowMs } from '../../lib/now.ts'
import { type ResetDraft, toResetStrategy } from './draft.ts'
import type { MatchContext } from './match-strategy.ts'

export type PlanInput = Parameters<AppReader['offsets']['plan']>[0] & { readonly connectionId: ConnectionId }
export type ResetPlan = Awaited<ReturnType<AppReader['offsets']['plan']>>

/**
 * Minimum time between requests for the reset plan, for example while the user drags a marker. A new request cancels
 * the previous one.
 */
const MIN_REQUEST_INTERVAL_MS = 150
/** How often the plan is refreshed. The committed offsets and log end offsets can change while the page is open. */
const PLAN_REFRESH_INTERVAL_MS = 5_000

/**
 * A plan request that changes no offset. It loads the group's current offsets while the strategy still lacks a value.
 */
const NO_CHANGE_INPUT: Pick<PlanInput, 'strategy' | 'selected' | 'moved'> = {
  strategy: { type: 'latest' },
  selected: [],
  moved: [],
}

export interface PlanQuery {
  /** The most recently loaded plan. It may still belong to the previous reset settings (see `isOutdated`). */
  readonly plan: ResetPlan | undefined
  readonly error: Error | null
  /** True while the plan for the current reset settings has not loaded yet. */
  readonly isOutdated: boolean
  readonly refetch: () => void
  /** The plan request for the current reset settings. Null until the user has entered a value for the strategy. */
  readonly input: PlanInput | null
}

/** Loads the reset plan for a draft. If `isEnabled` is false, returns the last loaded plan without fetching. */
export function useResetPlan(
  groupId: string,
  draft: ResetDraft,
  { isEnabled, isDragging }: { readonly isEnabled: boolean; readonly isDragging: boolean },
): PlanQuery {
  const client = useClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const input = useMemo(
    () => planInput({ connectionId, groupId }, draft, { timeZone, nowMs: nowMs() }),
    [connectionId, groupId, draft, timeZone],
  )
  const requestedInput = useMemo(
    () => ({
      ...(input ?? { connectionId, groupId, topics: draft.topics, ...NO_CHANGE_INPUT }),
      ...(isDragging && { isDragging }),
    }),
    [input, connectionId, groupId, draft.topics, isDragging],
  )
  const throttledInput = useThrottled(requestedInput, MIN_REQUEST_INTERVAL_MS)
  // Only the first plan of the page, and a refresh, ask again for what the cluster has refused.
  const hasAsked = useRef(false)
  const { data, error, isPlaceholderData, refetch } = useQuery({
    ...planQuery(client, throttledInput),
    queryFn: ({ signal }) => {
      const isPoll = hasAsked.current
      hasAsked.current = true
      return client.offsets.plan({ ...throttledInput, isPoll }, { signal })
    },
    enabled: isEnabled,
    placeholderData: keepPreviousData,
    refetchInterval: needsRecordScan(throttledInput.strategy) ? false : PLAN_REFRESH_INTERVAL_MS,
  })
  const refresh = useCallback(() => {
    hasAsked.current = false
    void refetch()
  }, [refetch])
  return {
    plan: data,
    error,
    isOutdated: throttledInput !== requestedInput || isPlaceholderData,
    refetch: refresh,
    input,
  }
}

export function planQuery(client: AppReader, input: PlanInput) {
  return queryOptions({
    queryKey: [...groupQueries.all(input.connectionId), 'reset-plan', input],
    queryFn: ({ signal }) => client.offsets.plan(input, { signal }),
    retry: false,
  })
}

export function planInput(
  group: { readonly connectionId: ConnectionId; readonly groupId: string },
  draft: ResetDraft,
  context: MatchContext,
): PlanInput | null {
  const strategy = toResetStrategy(draft, context)
  const { topics, selected, moved } = draft
  return strategy === null ? null : { ...group, strategy, topics, selected, moved }
}

/**
 * Returns true if the strategy has to scan records. Such a plan is slow to compute, so it is not refreshed
 * periodically.
 */
function needsRecordScan({ type }: ResetStrategy): boolean {
  return type === 'match'
}

/** Returns a copy of `value` that is updated at most once per interval. */
function useThrottled<T>(value: T, intervalMs: number): T {
  const [throttledValue, setThrottledValue] = useState(value)
  const updatedAtMs = useRef(0)
  useEffect(() => {
    const waitMs = Math.max(0, updatedAtMs.current + intervalMs - performance.now())
    const timer = setTimeout(() => {
      updatedAtMs.current = performance.now()
      setThrottledValue(value)
    }, waitMs)
    return () => clearTimeout(timer)
  }, [value, intervalMs])
  return throttledValue
}
