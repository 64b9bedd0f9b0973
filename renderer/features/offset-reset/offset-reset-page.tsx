import { useCallback, useEffect, useState } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useLatest } from '../../bridge/use-stream.ts'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { Failure } from '../../domain/describe-error.tsx'
import { nowMs } from '../../lib/now.ts'
import type { OffsetResetProps } from '../../navigation/feature.ts'
import { useCurrentPage, useOpenPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { routes } from '../../navigation/routes.ts'
import { keepTabOpen } from '../../navigation/tab-store.ts'
import { Skeleton } from '../../ui/skeleton.tsx'
import { FieldProblemContext } from './commit-field.tsx'
import { appliedDraft, createDraft, ResetDraft, ResetSearch } from './draft.ts'
import { LiveBanner } from './live-banner.tsx'
import { withResult } from './plan-rows.ts'
import { PlanView } from './plan-view.tsx'
import { ResetHeader } from './reset-header.tsx'
import { StrategyBar } from './strategy-bar.tsx'
import { type ResetPlan, useResetPlan } from './use-plan.ts'
import { useAppliedReset, useReset } from './use-reset.ts'
import './offset-reset.css'

const MEMBERS_INTERVAL_MS = 1_000

/** Resets the committed offsets of a group on a time axis. */
export function OffsetResetPage({ groupId }: OffsetResetProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [draft, setDraft] = useDraft(groupId)
  const [preview, setPreview] = useState<ResetDraft | null>(null)
  const visibleDraft = preview ?? draft
  const [applied] = useAppliedReset()
  const isApplied = applied !== null
  const query = useResetPlan(groupId, visibleDraft, !isApplied)
  const [fieldProblem, setFieldProblem] = useState<string | null>(null)
  const reset = useReset({ groupId, draft, query, fieldProblem })
  const members = useMembers(groupId) ?? query.plan?.members ?? []
  // Consumers commit when they stop, so reload the plan after the last member has left.
  const { refetch } = query
  const isPlanBehind = members.length === 0 && (query.plan?.members.length ?? 0) > 0 && !isApplied
  useEffect(() => {
    if (isPlanBehind) refetch()
  }, [isPlanBehind, refetch])
  const planned = isApplied ? withResult(applied.planned, applied.result) : query.plan?.partitions
  const leave = () => openPage(routes.group(connectionId, groupId))
  const change = (next: ResetDraft) => {
    // The scheduled reset still uses the previous plan.
    if (reset.waitingFor !== null) reset.stopWaiting()
    reset.dismiss()
    setDraft(next)
  }
  return (
    <section
      className="page reset-page"
      tabIndex={-1} // so that Escape also works after a click between the controls
      onKeyDown={(event) => {
        // Escape closes an open list first.
        const isListOpen = event.target instanceof Element && event.target.ariaExpanded === 'true'
        if (event.key === 'Escape' && !event.defaultPrevented && !isListOpen) leave()
      }}
    >
      <ResetHeader groupId={groupId} reset={reset} memberCount={members.length} onLeave={leave} />
      <LiveBanner
        members={members}
        reset={reset}
        isNew={planned?.every(({ committedOffset }) => committedOffset === null) ?? false}
      />
      <FieldProblemContext value={setFieldProblem}>
        <StrategyBar groupId={groupId} draft={visibleDraft} isDisabled={isApplied} onChange={change} />
      </FieldProblemContext>
      {planned !== undefined && (
        <PlanView
          groupId={groupId}
          partitions={planned}
          draft={isApplied ? appliedDraft(draft, applied.result.appliedAtMs) : visibleDraft}
          isDragging={preview !== null}
          isApplied={isApplied}
          isComplete={isApplied || query.input !== null}
          isOutdated={query.isOutdated && !isApplied}
          problem={query.error}
          plan={query.plan}
          onChange={change}
          onPreview={setPreview}
        />
      )}
      {planned === undefined && query.error !== null && (
        <Failure what="The plan" error={query.error} onRetry={query.refetch} />
      )}
      {planned === undefined && query.error === null && (
        <div className="reset-loading">
          <Skeleton width={280} height={32} />
          <Skeleton width="100%" height={160} />
        </div>
      )}
    </section>
  )
}

/** The draft of this tab. A tab with a changed draft stays open. */
function useDraft(groupId: string): readonly [ResetDraft, (draft: ResetDraft) => void] {
  const { path, search } = useCurrentPage()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [initial] = useState(() => createDraft(nowMs(), ResetSearch.parse(search)))
  const [draft, setDraft] = usePageState('reset.draft', initial, parseDraft)
  const change = (next: ResetDraft) => {
    keepTabOpen(path)
    setDraft(next)
  }
  // If the URL contains a time, apply it to the draft once. The time is then removed from the URL.
  const { at } = ResetSearch.parse(search)
  useEffect(() => {
    if (at === null) return
    setDraft({ ...draft, strategy: 'time', timestampMs: at, moved: [] })
    openPage(routes.group(connectionId, groupId, { view: 'reset' }), { replaces: true })
  }, [at, draft, setDraft, openPage, connectionId, groupId])
  return [draft, change]
}

function parseDraft(value: unknown): ResetDraft | null {
  return ResetDraft.safeParse(value).data ?? null
}

/** The members of the group. Undefined while they load, and for a group that does not exist. */
function useMembers(groupId: string): ResetPlan['members'] | undefined {
  const client = useClient()
  const connectionId = useConnectionId()
  const watch = useCallback(
    (signal: AbortSignal) =>
      client.groups.watch({ connectionId, groupId, intervalMs: MEMBERS_INTERVAL_MS }, { signal }),
    [client, connectionId, groupId],
  )
  const { latest, error } = useLatest(watch)
  return error?.code === 'not-found' ? [] : latest?.members
}
