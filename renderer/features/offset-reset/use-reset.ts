/** The actions of the reset page: apply, apply when the group is empty, stop waiting, undo. */

import { useQueryClient } from '@tanstack/react-query'
import { useEffect } from 'react'
import { z } from 'zod'
import { formatNames, plural } from '#broker/data'
import { AppError } from '#contract/errors'
import { type Figure, formatFigure, isZero } from '#contract/figure'
import { OffsetsResult, PlannedOffset } from '#contract/kafka/offsets'
import { requireResetResult, toResetInput } from '#logic/changes/single-change'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { describeReset, missingValueText, partitionKey, type ResetDraft } from './draft.ts'
import { describePartialUndo } from './partial-undo.ts'
import { calculateTotals } from './plan-rows.ts'
import { PLAN_IS_LOADING } from './plan-text.ts'
import { type PlanQuery, planQuery } from './use-plan.ts'

/** The result of an applied reset, together with the plan that it was based on. */
export const AppliedReset = z.object({ result: OffsetsResult, planned: z.array(PlannedOffset) })
export type AppliedReset = z.infer<typeof AppliedReset>

/** A reset that waits until the group is empty. */
const ScheduledReset = z.object({ previousSnapshotId: z.string().nullable() })

/** The error of a failed action, with a title such as `Not restored:`. */
export interface ResetProblem {
  readonly title: string
  readonly text: string
}

export interface Reset {
  readonly applied: AppliedReset | null
  /** Number of members that must leave before the scheduled reset runs. Null if no reset is scheduled. */
  readonly membersToWaitFor: number | null
  readonly apply: () => void
  readonly applyWhenEmpty: () => void
  readonly stopWaiting: () => void
  /** Stops what is running or waiting, and calls `onCancelled` unless the page has a result or an error to show. */
  readonly cancel: (onCancelled: () => void) => void
  readonly undo: () => void
  /** Clears the result of the applied reset, so that the user can start another one. */
  readonly clearResult: () => void
  /** True after Undo has restored all offsets, until the next change. */
  readonly isUndone: boolean
  readonly isBusy: boolean
  readonly problem: ResetProblem | null
  /** Clears the error of the last action. */
  readonly dismissProblem: () => void
  /** The reason why the plan cannot be applied, or null. */
  readonly disabledReason: string | null
}

/** Stores the result of the reset that was applied in this tab, until the user clicks Close. */
export function useAppliedReset() {
  return usePageState<AppliedReset | null>('reset.applied', null, parseApplied)
}

export interface ResetInput {
  readonly groupId: string
  readonly draft: ResetDraft
  readonly query: PlanQuery
  /** The validation error of the strategy's input field, or null. */
  readonly fieldProblem: string | null
}

export function useReset(input: ResetInput): Reset {
  const { groupId, draft, query } = input
  const client = useClient()
  const queryClient = useQueryClient()
  const { id: connectionId, name } = useConnection()
  const { timeZone } = useSettings().settings
  const { confirm, readOnlyReason } = useGuardedAction()
  const [applied, setApplied] = useAppliedReset()
  const scheduledReset = useScheduledReset(groupId, (result) => {
    if (query.plan === undefined) return false
    setApplied({ result, planned: query.plan.partitions })
    return true
  })
  const reason = describeReset(draft, timeZone)
  const group = { connectionId, groupId }
  const refresh = () => queryClient.invalidateQueries({ queryKey: groupQueries.all(connectionId) })

  const confirmPlan = async (when: 'now' | 'when-empty') => {
    if (query.input === null || query.plan === undefined) return null
    const { plan } = query
    const current = await queryClient.fetchQuery({ ...planQuery(client, query.input), staleTime: 0 })
    // While a scheduled reset waits, the members keep committing, so its plan is computed again when it runs.
    if (when === 'now') assertPlanHolds(plan.partitions, current.partitions)
    const unreadText = describeUnreadPartitions(current.partitions)
    if (unreadText !== null) throw new AppError('broker-error', unreadText)
    const changes = plan.partitions.flatMap(({ topic, partition, committedOffset, newOffset }) =>
      newOffset === null || newOffset === committedOffset
        ? []
        : [{ topic, partition, expectedOffset: committedOffset, offset: newOffset }],
    )
    if (changes.length === 0) throw new AppError('invalid-input', 'This plan does not change any offsets.')
    const { readAgain, skipped } = calculateTotals(plan.partitions)
    const confirmationResult = await confirm({
      title: 'Reset offsets',
      description: `${groupId} on ${name} will read ${formatRecordCount(readAgain)} again and skip ${formatRecordCount(skipped)}. The offsets of ${plural(changes.length, 'partition')} will change.`,
      confirmLabel: 'Apply',
      objectName: groupId,
    })
    return confirmationResult === null
      ? null
      : { input: query.input, plan, changes, answer: confirmationResult }
  }
  const applyMutation = useAction({
    run: async ({ client }) => {
      const confirmedPlan = await confirmPlan('now')
      if (confirmedPlan === null) return
      const offsets = confirmedPlan.changes
      const result = await client.changes
        .apply(
          toResetInput({
            ...group,
            offsets,
            reason,
            identity: confirmedPlan.plan.identity,
            ...confirmedPlan.answer,
          }),
        )
        .then(requireResetResult)
      setApplied({ result, planned: confirmedPlan.plan.partitions })
      void refresh()
    },
    onError: () => void refresh(), // the group can have changed since the plan
  })
  const scheduleMutation = useAction({
    run: async ({ client }) => {
      const confirmedPlan = await confirmPlan('when-empty')
      if (confirmedPlan === null) return
      await client.offsets.applyWhenEmpty({
        ...confirmedPlan.input,
        reason,
        boundTo: confirmedPlan.plan.identity,
        ...confirmedPlan.answer,
      })
      scheduledReset.expectResult()
    },
  })
  const undoMutation = useAction({
    run: async ({ client }, { snapshotId, partitions }: OffsetsResult) => {
      const confirmationResult = await confirm({
        title: 'Undo reset',
        description: `Restores the offsets and metadata of ${groupId} on ${name} from before the reset.`,
        confirmLabel: 'Undo',
        objectName: groupId,
      })
      if (confirmationResult === null) return { isUndone: false, problem: null }
      const expected = partitions.filter(({ error }) => error === null)
      const restoreResult = await client.offsets.restore({
        ...group,
        snapshotId,
        expected,
        ...confirmationResult,
      })
      void refresh()
      const partialUndo = describePartialUndo(restoreResult)
      if (partialUndo === null) setApplied(null)
      return { isUndone: partialUndo === null, problem: partialUndo }
    },
  })
  const mutations = [applyMutation, scheduleMutation, undoMutation]
  const failedMutation = mutations.find(({ isError }) => isError)
  const title = failedMutation === undoMutation ? 'Not restored:' : 'Not changed:'
  const text = failedMutation === undefined ? scheduledReset.problem : errorMessage(failedMutation.error)
  const dismissProblem = () => {
    for (const mutation of mutations) if (mutation.isError) mutation.reset()
    if (undoMutation.isSuccess) undoMutation.reset()
  }
  const startAction = (run: () => void) => {
    dismissProblem()
    run()
  }
  return {
    applied,
    membersToWaitFor: scheduledReset.memberCount,
    apply: () => startAction(() => applyMutation.mutate()),
    applyWhenEmpty: () => startAction(() => scheduleMutation.mutate()),
    stopWaiting: () => scheduledReset.stop(() => {}),
    cancel: (onCancelled) => {
      // A reset that is only being scheduled can still be stopped.
      const stop = () => scheduledReset.stop(onCancelled)
      if (scheduleMutation.isPending) void scheduleMutation.cancel().then(stop)
      else if (applyMutation.isPending)
        void applyMutation.cancel().then((isCancelled) => isCancelled && onCancelled())
      else if (scheduledReset.memberCount !== null) stop()
      else onCancelled()
    },
    undo: () => {
      if (applied !== null) startAction(() => undoMutation.mutate(applied.result))
    },
    clearResult: () => setApplied(null),
    isUndone: undoMutation.data?.isUndone === true,
    isBusy: mutations.some(({ isPending }) => isPending),
    problem: text === null ? (undoMutation.data?.problem ?? null) : { title, text },
    dismissProblem,
    disabledReason: readOnlyReason ?? (applied === null ? planProblem(input) : null),
  }
}

/** Returns the reason why Apply is disabled, or null. The user may apply only the plan that the page shows. */
function planProblem({ draft, query, fieldProblem }: ResetInput): string | null {
  if (fieldProblem !== null) return fieldProblem
  if (draft.isUntouched === true) return 'First choose where the group starts.'
  if (query.input === null) return missingValueText(draft)
  if (query.isOutdated) return PLAN_IS_LOADING
  return describeUnreadPartitions(query.plan?.partitions ?? [])
}

/** A reset of the other partitions alone would leave the group at two different times. */
function describeUnreadPartitions(partitions: readonly PlannedOffset[]): string | null {
  const count = partitions.filter(({ isSelected, error }) => isSelected && error !== null).length
  return count === 0
    ? null
    : `${plural(count, 'selected partition')} cannot be read. Deselect ${count === 1 ? 'it' : 'them'} to reset only the others.`
}

/** @throws AppError with code `invalid-input` if a committed offset has changed since the page showed its plan, or a new offset has left the log. */
function assertPlanHolds(
  displayedPlan: readonly PlannedOffset[],
  currentPlan: readonly PlannedOffset[],
): void {
  const displayedRows = new Map(displayedPlan.map((row) => [partitionKey(row), row]))
  const changedPartitions = currentPlan.filter((row) => {
    const { committedOffset, newOffset = null } = displayedRows.get(partitionKey(row)) ?? {}
    const isInLog =
      newOffset !== null && newOffset >= (row.startOffset ?? 0) && newOffset <= (row.endOffset ?? -1)
    return (
      row.isSelected && (committedOffset !== row.committedOffset || !(isInLog || newOffset === row.newOffset))
    )
  })
  if (changedPartitions.length === 0) return
  throw new AppError(
    'invalid-input',
    `The plan for ${formatNames(changedPartitions.map(partitionKey), { maxCount: 3 })} was out of date. Check the new plan, and apply it again.`,
  )
}

interface ScheduledResetStatus {
  readonly memberCount: number | null
  readonly problem: string | null
  /** Starts watching for the result. Call it after the reset was scheduled. */
  readonly expectResult: () => void
  /** Calls `onStopped` unless the reset has already been applied, or has failed. */
  readonly stop: (onStopped: () => void) => void
}

/**
 * Tracks a reset that waits for the group to become empty. `onApplied` must return false if the page cannot show the
 * result yet. The hook then calls `onApplied` again later.
 */
function useScheduledReset(
  groupId: string,
  onApplied: (result: OffsetsResult) => boolean,
): ScheduledResetStatus {
  const { id: connectionId } = useConnection()
  const openStream = useContractStream('offsets.waiting', { connectionId, groupId })
  const { latest } = useLatest(openStream)
  const stop = useAction({ run: ({ client }) => client.offsets.stopWaiting({ connectionId, groupId }) })
  const [pendingReset, setPendingReset] = usePageState<z.infer<typeof ScheduledReset> | null>(
    'reset.waiting',
    null,
    parseScheduledReset,
  )
  useEffect(() => {
    const result = latest?.state === 'applied' ? latest.result : null
    if (pendingReset === null || result === null || result.snapshotId === pendingReset.previousSnapshotId)
      return
    if (onApplied(result)) setPendingReset(null)
  }, [latest, pendingReset, setPendingReset, onApplied])
  return {
    memberCount: latest?.state === 'waiting' ? (latest.memberCount ?? 0) : null,
    problem: pendingReset !== null && latest?.state === 'failed' ? latest.error : null,
    expectResult: () => setPendingReset({ previousSnapshotId: latest?.result?.snapshotId ?? null }),
    stop: (onStopped) =>
      stop.mutate(undefined, {
        onSuccess: ({ isTooLate }) => {
          if (isTooLate) return
          setPendingReset(null)
          onStopped()
        },
      }),
  }
}

function formatRecordCount(count: Figure): string {
  return isZero(count) ? 'no records' : formatFigure(count, (value) => plural(value, 'record'))
}

function parseApplied(value: unknown): AppliedReset | null {
  return AppliedReset.safeParse(value).data ?? null
}

function parseScheduledReset(value: unknown): z.infer<typeof ScheduledReset> | null {
  return ScheduledReset.safeParse(value).data ?? null
}
