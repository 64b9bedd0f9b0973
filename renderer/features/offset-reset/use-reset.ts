/** The actions of the reset page: apply, apply when the group is empty, stop waiting, undo. */
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect } from 'react'
import { z } from 'zod'
import { AppError } from '#contract/errors'
import { OffsetsResult, PlannedOffset } from '#contract/offsets'
import { useClient } from '../../bridge/client-context.tsx'
import { useLatest } from '../../bridge/use-stream.ts'
import { useConnection } from '../../domain/connection-context.tsx'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { assertAllChanged } from '../../domain/offsets-result.ts'
import { groupQueries } from '../../domain/queries.ts'
import { useSettings } from '../../domain/settings-context.tsx'
import { plural } from '../../lib/format-number.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { keyOf, missingValueText, type ResetDraft, reasonOf } from './draft.ts'
import { totalsOf } from './plan-rows.ts'
import { listNames } from './plan-text.ts'
import { type PlanQuery, planQuery } from './use-plan.ts'

/** A change that was applied, with the plan before it. */
export const AppliedReset = z.object({ result: OffsetsResult, planned: z.array(PlannedOffset) })
export type AppliedReset = z.infer<typeof AppliedReset>

/** A reset that waits until the group is empty. */
const ScheduledReset = z.object({ previousSnapshotId: z.string().nullable() })

/** A failed action. The title is for example `Not restored:`. */
export interface ResetProblem {
  readonly title: string
  readonly text: string
}

export interface Reset {
  readonly applied: AppliedReset | null
  /** Number of members that must leave before the scheduled reset runs. Null if no reset is scheduled. */
  readonly waitingFor: number | null
  readonly apply: () => void
  readonly applyWhenEmpty: () => void
  readonly stopWaiting: () => void
  readonly undo: () => void
  /** Forgets the applied change, so that the next reset can start. */
  readonly finish: () => void
  readonly isBusy: boolean
  readonly problem: ResetProblem | null
  /** Clears the error of the last action. */
  readonly dismiss: () => void
  /** The reason why the plan cannot be applied, or null. */
  readonly disabledReason: string | null
}

/** The applied change of this tab, until the user closes it. */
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
  const queries = useQueryClient()
  const { id: connectionId, name } = useConnection()
  const { timeZone } = useSettings().settings
  const { confirm, readOnlyReason } = useGuardedAction()
  const [applied, setApplied] = useAppliedReset()
  const waiting = useWaiting(groupId, (result) => {
    if (query.plan === undefined) return false
    setApplied({ result, planned: query.plan.partitions })
    return true
  })
  const reason = reasonOf(draft, timeZone)
  const group = { connectionId, groupId }
  const refresh = () => queries.invalidateQueries({ queryKey: groupQueries.all(connectionId) })

  const plannedChange = async (when: 'now' | 'when-empty') => {
    if (query.input === null || query.plan === undefined) return null
    const plan = await queries.fetchQuery({ ...planQuery(client, query.input), staleTime: 0 })
    // Check only an immediate reset. Active members keep committing, and a scheduled reset computes a new plan.
    if (when === 'now') assertSameCommits(query.plan.partitions, plan.partitions)
    const changes = plan.partitions.flatMap(({ topic, partition, committedOffset, newOffset }) =>
      newOffset === null || newOffset === committedOffset
        ? []
        : [{ topic, partition, expectedOffset: committedOffset, offset: newOffset }],
    )
    if (changes.length === 0) throw new AppError('invalid-input', 'This plan changes no offset.')
    const { readAgainCount, skippedCount } = totalsOf(plan.partitions)
    const answer = await confirm({
      title: 'Reset offsets',
      description: `${groupId} on ${name} reads ${countText(readAgainCount)} again and skips ${countText(skippedCount)}. The offsets of ${plural(changes.length, 'partition')} change.`,
      confirmLabel: 'Apply',
      objectName: groupId,
    })
    return answer === null ? null : { input: query.input, plan, changes, answer }
  }
  const application = useMutation({
    mutationFn: async () => {
      const change = await plannedChange('now')
      if (change === null) return
      const offsets = change.changes
      const result = await client.offsets.apply({ ...group, offsets, reason, ...change.answer })
      setApplied({ result, planned: change.plan.partitions })
      void refresh()
    },
  })
  const scheduling = useMutation({
    mutationFn: async () => {
      const change = await plannedChange('when-empty')
      if (change === null) return
      await client.offsets.applyWhenEmpty({ ...change.input, reason, ...change.answer })
      waiting.remember()
    },
  })
  const restoration = useMutation({
    mutationFn: async ({ snapshotId, partitions }: OffsetsResult) => {
      const answer = await confirm({
        title: 'Undo reset',
        description: `Restores the offsets and metadata of ${groupId} on ${name} from before the reset.`,
        confirmLabel: 'Undo',
        objectName: groupId,
      })
      if (answer === null) return
      const expected = partitions.filter(({ error }) => error === null)
      const restored = await client.offsets.restore({ ...group, snapshotId, expected, ...answer })
      void refresh()
      assertAllChanged(restored)
      setApplied(null)
    },
  })
  const changes = [application, scheduling, restoration]
  const failure = changes.find(({ isError }) => isError)
  const title = failure === restoration ? 'Not restored:' : 'Not changed:'
  const text = failure === undefined ? waiting.problem : errorMessage(failure.error)
  const dismiss = () => {
    for (const change of changes) if (change.isError) change.reset()
  }
  const start = (run: () => void) => {
    dismiss()
    run()
  }
  return {
    applied,
    waitingFor: waiting.memberCount,
    apply: () => start(() => application.mutate()),
    applyWhenEmpty: () => start(() => scheduling.mutate()),
    stopWaiting: waiting.stop,
    undo: () => {
      if (applied !== null) start(() => restoration.mutate(applied.result))
    },
    finish: () => setApplied(null),
    isBusy: changes.some(({ isPending }) => isPending),
    problem: text === null ? null : { title, text },
    dismiss,
    disabledReason: readOnlyReason ?? (applied === null ? planProblem(input) : null),
  }
}

/** The user can apply only the plan that the page shows. */
function planProblem({ draft, query, fieldProblem }: ResetInput): string | null {
  if (fieldProblem !== null) return fieldProblem
  if (query.input === null) return missingValueText(draft)
  return query.isOutdated ? 'Wait for the plan, and check it.' : null
}

/** @throws AppError invalid-input if another client or window has changed the group since the page showed its plan. */
function assertSameCommits(shown: readonly PlannedOffset[], current: readonly PlannedOffset[]): void {
  const shownOffsets = new Map(shown.map((row) => [keyOf(row), row.committedOffset]))
  const changed = current.filter(
    (row) => row.isSelected && shownOffsets.get(keyOf(row)) !== row.committedOffset,
  )
  if (changed.length === 0) return
  throw new AppError(
    'invalid-input',
    `The plan for ${listNames(changed.map(keyOf))} was out of date. Check the new plan, and apply it again.`,
  )
}

interface WaitingReset {
  readonly memberCount: number | null
  readonly problem: string | null
  /** Call it after the change was scheduled, to receive its result. */
  readonly remember: () => void
  readonly stop: () => void
}

/** @param onApplied Returns false if the page cannot show the result yet. */
function useWaiting(groupId: string, onApplied: (result: OffsetsResult) => boolean): WaitingReset {
  const client = useClient()
  const { id: connectionId } = useConnection()
  const openStream = useCallback(
    (signal: AbortSignal) => client.offsets.waiting({ connectionId, groupId }, { signal }),
    [client, connectionId, groupId],
  )
  const { latest } = useLatest(openStream)
  const [expected, setExpected] = usePageState<z.infer<typeof ScheduledReset> | null>(
    'reset.waiting',
    null,
    parseWaiting,
  )
  useEffect(() => {
    const result = latest?.state === 'applied' ? latest.result : null
    if (expected === null || result === null || result.snapshotId === expected.previousSnapshotId) return
    if (onApplied(result)) setExpected(null)
  }, [latest, expected, setExpected, onApplied])
  return {
    memberCount: latest?.state === 'waiting' ? (latest.memberCount ?? 0) : null,
    problem: expected !== null && latest?.state === 'failed' ? latest.error : null,
    remember: () => setExpected({ previousSnapshotId: latest?.result?.snapshotId ?? null }),
    stop: () => {
      setExpected(null)
      void client.offsets.stopWaiting({ connectionId, groupId })
    },
  }
}

function countText(count: number): string {
  return count === 0 ? 'no records' : plural(count, 'record')
}

function parseApplied(value: unknown): AppliedReset | null {
  return AppliedReset.safeParse(value).data ?? null
}

function parseWaiting(value: unknown): z.infer<typeof ScheduledReset> | null {
  return ScheduledReset.safeParse(value).data ?? null
}
