import { keepPreviousData, queryOptions, useQuery } from '@tanstack/react-query'
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { AppClient } from '#contract'
import type { ResetStrategy } from '#contract/offsets'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { groupQueries } from '../../domain/queries.ts'
import { useSettings } from '../../domain/settings-context.tsx'
import { nowMs } from '../../lib/now.ts'
import { type ResetDraft, strategyOf } from './draft.ts'
import type { MatchContext } from './match-strategy.ts'

export type PlanInput = Parameters<AppClient['offsets']['plan']>[0] & { readonly connectionId: ConnectionId }
export type ResetPlan = Awaited<ReturnType<AppClient['offsets']['plan']>>

/** While the user drags a mark, the plan is requested at this interval. A new request cancels the previous one. */
const MIN_REQUEST_INTERVAL_MS = 150
/** Refresh interval of the plan, because the committed offsets and the log end offsets change. */
const PLAN_INTERVAL_MS = 5_000

/** A no-op plan. It loads the current offsets of the group until the user has entered a value for the strategy. */
const NO_CHANGE: Pick<PlanInput, 'strategy' | 'selected' | 'moved'> = {
  strategy: { type: 'latest' },
  selected: [],
  moved: [],
}

export interface PlanQuery {
  /** The latest plan. It can be the plan of the previous draft. */
  readonly plan: ResetPlan | undefined
  readonly error: Error | null
  /** True while the plan of the current draft is missing. */
  readonly isOutdated: boolean
  readonly refetch: () => void
  /** Requests the plan of the current draft. Null while its strategy has no value. */
  readonly input: PlanInput | null
}

/** @param isEnabled False keeps the last plan. */
export function useResetPlan(groupId: string, draft: ResetDraft, isEnabled: boolean): PlanQuery {
  const client = useClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const input = useMemo(
    () => planInput({ connectionId, groupId }, draft, { timeZone, nowMs: nowMs() }),
    [connectionId, groupId, draft, timeZone],
  )
  const requestedInput = useMemo(
    () => input ?? { connectionId, groupId, topics: draft.topics, ...NO_CHANGE },
    [input, connectionId, groupId, draft.topics],
  )
  const throttledInput = useThrottled(requestedInput, MIN_REQUEST_INTERVAL_MS)
  const { data, error, isPlaceholderData, refetch } = useQuery({
    ...planQuery(client, throttledInput),
    enabled: isEnabled,
    placeholderData: keepPreviousData,
    refetchInterval: isSearch(throttledInput.strategy) ? false : PLAN_INTERVAL_MS,
  })
  const refresh = useCallback(() => void refetch(), [refetch])
  return {
    plan: data,
    error,
    isOutdated: throttledInput !== requestedInput || isPlaceholderData,
    refetch: refresh,
    input,
  }
}

export function planQuery(client: AppClient, input: PlanInput) {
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
  const strategy = strategyOf(draft, context)
  const { topics, selected, moved } = draft
  return strategy === null ? null : { ...group, strategy, topics, selected, moved }
}

/** A search reads records, which can take long. */
function isSearch({ type }: ResetStrategy): boolean {
  return type === 'match'
}

/** The value, updated at most once per interval. */
function useThrottled<T>(value: T, intervalMs: number): T {
  const [throttled, setThrottled] = useState(value)
  const updatedAtMs = useRef(0)
  useEffect(() => {
    const waitMs = Math.max(0, updatedAtMs.current + intervalMs - performance.now())
    const timer = setTimeout(() => {
      updatedAtMs.current = performance.now()
      setThrottled(value)
    }, waitMs)
    return () => clearTimeout(timer)
  }, [value, intervalMs])
  return throttled
}
