import { useEffect, useRef, useState } from 'react'
import type { GroupDetail } from '#contract/kafka/groups'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { nowMs } from '../../lib/now.ts'
import type { OffsetResetProps } from '../../navigation/feature.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { useFieldProblem } from '../../ui/fields/field-problems.ts'
import { Skeleton } from '../../ui/skeleton.tsx'
import { createDraft, ResetDraft, ResetSearch, toAppliedDraft } from './draft.ts'
import { LiveBanner } from './live-banner.tsx'
import { hasMovedSince, withAppliedResult } from './plan-rows.ts'
import { PlanView } from './plan-view.tsx'
import { ResetHeader } from './reset-header.tsx'
import { StrategyBar } from './strategy-bar.tsx'
import { useResetPlan } from './use-plan.ts'
import { useAppliedReset, useReset } from './use-reset.ts'
import './offset-reset.css'

const PREVIEW_TEXT = 'This is only a preview. To apply a reset, first choose where the group starts.'
const MEMBERS_POLL_INTERVAL_MS = 1_000

/** The page where the user resets a group's committed offsets by choosing positions on a time axis. */
export function OffsetResetPage({ groupId }: OffsetResetProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [draft, setDraft] = useDraft(groupId)
  const [previewDraft, setPreviewDraft] = useState<ResetDraft | null>(null)
  const visibleDraft = previewDraft ?? draft
  const [appliedReset] = useAppliedReset()
  const isApplied = appliedReset !== null
  const planQuery = useResetPlan(groupId, visibleDraft, {
    isEnabled: !isApplied,
    isDragging: previewDraft !== null,
  })
  const page = useRef<HTMLElement>(null)
  const fieldProblem = useFieldProblem(page)
  const reset = useReset({ groupId, draft, query: planQuery, fieldProblem })
  const group = useGroup(groupId)
  const members = group?.members ?? planQuery.plan?.members ?? []
  // Consumers commit their offsets when they stop, so reload the plan after the last member has left.
  const { refetch } = planQuery
  const isPlanStale = members.length === 0 && (planQuery.plan?.members.length ?? 0) > 0 && !isApplied
  useEffect(() => {
    if (isPlanStale) refetch()
  }, [isPlanStale, refetch])
  const plannedOffsets = isApplied
    ? withAppliedResult(appliedReset.planned, appliedReset.result)
    : planQuery.plan?.partitions
  const leavePage = () => openPage(routes.group(connectionId, groupId))
  const changeDraft = (next: ResetDraft) => {
    // Cancel a reset that is waiting for the group to become empty, because it would apply the previous plan.
    if (reset.membersToWaitFor !== null) reset.stopWaiting()
    reset.dismissProblem()
    setDraft({ ...next, isUntouched: false })
  }
  return (
    <section
      data-form="groups/offset-reset"
      ref={page}
      className="page reset-page"
      tabIndex={-1} // focusable, so that Escape still works after a click on the page background
      onKeyDown={(event) => {
        // If a drop-down is open, Escape closes only the drop-down.
        const isDropDownOpen = event.target instanceof Element && event.target.ariaExpanded === 'true'
        if (event.key === 'Escape' && !event.defaultPrevented && !isDropDownOpen) reset.cancel(leavePage)
      }}
    >
      <ResetHeader groupId={groupId} reset={reset} memberCount={members.length} onLeave={leavePage} />
      <LiveBanner
        members={members}
        reset={reset}
        hasMoved={isApplied && group !== undefined && hasMovedSince(appliedReset.result, group)}
        caveats={planQuery.plan?.caveats.filter(({ subject }) => subject !== 'topics')}
        isNewGroup={plannedOffsets?.every(({ committedOffset }) => committedOffset === null) ?? false}
      />
      <StrategyBar
        groupId={groupId}
        draft={visibleDraft}
        isDisabled={isApplied}
        disabledReason={draft.isUntouched && !isApplied && fieldProblem === null ? PREVIEW_TEXT : null}
        onChange={changeDraft}
      />
      {plannedOffsets !== undefined && (
        <PlanView
          groupId={groupId}
          partitions={plannedOffsets}
          draft={isApplied ? toAppliedDraft(draft, appliedReset.result.appliedAtMs) : visibleDraft}
          isDragging={previewDraft !== null}
          isApplied={isApplied}
          isDraftComplete={isApplied || planQuery.input !== null}
          isOutdated={planQuery.isOutdated && !isApplied}
          problem={planQuery.error}
          plan={planQuery.plan}
          onChange={changeDraft}
          onPreview={setPreviewDraft}
        />
      )}
      {plannedOffsets === undefined && planQuery.error !== null && (
        <LoadFailure what="The plan" error={planQuery.error} onRetry={planQuery.refetch} />
      )}
      {plannedOffsets === undefined && planQuery.error === null && (
        <div className="reset-loading">
          <Skeleton width={280} height={32} />
          <Skeleton width="100%" height={160} />
        </div>
      )}
    </section>
  )
}

/**
 * Returns the reset settings (the draft) of this tab, and their setter. Once the draft has changed, the tab stays open
 * when the user navigates elsewhere.
 */
function useDraft(groupId: string): readonly [ResetDraft, (draft: ResetDraft) => void] {
  const { path, search } = useCurrentPage()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [initialDraft] = useState(() => createDraft(nowMs(), ResetSearch.parse(search)))
  const [draft, setDraft] = usePageState('reset.draft', initialDraft, parseDraft)
  const changeDraft = (next: ResetDraft) => {
    keepTabOpen(path)
    setDraft(next)
  }
  // If the URL contains a time, apply it to the draft once. The time is then removed from the URL.
  const { at } = ResetSearch.parse(search)
  useEffect(() => {
    if (at === null) return
    setDraft({ ...draft, strategy: 'time', timestampMs: at, moved: [], isUntouched: false })
    openPage(routes.group(connectionId, groupId, { view: 'reset' }), { replaces: true })
  }, [at, draft, setDraft, openPage, connectionId, groupId])
  return [draft, changeDraft]
}

function parseDraft(value: unknown): ResetDraft | null {
  return ResetDraft.safeParse(value).data ?? null
}

/** Returns undefined while the group loads. A group that does not exist has no members and no offsets. */
function useGroup(groupId: string): Pick<GroupDetail, 'members' | 'partitions' | 'sampledAtMs'> | undefined {
  const connectionId = useConnectionId()
  const watch = useContractStream('groups.watch', {
    connectionId,
    groupId,
    intervalMs: MEMBERS_POLL_INTERVAL_MS,
  })
  const { latest, error } = useLatest(watch)
  return error?.code === 'not-found' ? { members: [], partitions: [], sampledAtMs: 0 } : (latest ?? undefined)
}
