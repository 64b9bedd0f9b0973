import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, skipToken, useQuery } from '@tanstack/react-query'
import { Play } from 'lucide-react'
import { useEffect, useMemo } from 'react'
import { plural } from '#broker/data'
import { listChoices } from '#contract/errors'
import { formatFigure } from '#contract/figure'
import type { Copy, CopyPlan, CopySpec } from '#contract/kafka/copy'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { CopyDraft, createDraft, DRAFT_STATE_NAME, droppedFiles } from '../../domain/copy/copy-draft.ts'
import { rememberFolder } from '../../domain/copy/export-fields.tsx'
import { FileDrop } from '../../domain/copy/file-drop.tsx'
import { useCopies } from '../../domain/copy/use-copies.ts'
import { useFileUpload } from '../../domain/copy/use-file-upload.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { nowMs } from '../../lib/now.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { Button } from '../../ui/button.tsx'
import { EmptyState, ErrorState } from '../../ui/empty-state.tsx'
import { applyChoice } from './apply-choice.ts'
import { CopyLayout } from './copy-layout.tsx'
import { toSpec } from './draft-spec.ts'
import { PlanPane } from './plan-pane.tsx'
import { StartedCopy } from './started-copy.tsx'

const PLAN_DELAY_MS = 300

const parseDraft = (stored: unknown) => CopyDraft.safeParse(stored).data ?? null

export function CopyPage() {
  const id = useCurrentPage().params['id'] ?? ''
  return <CopyPageContent key={id} id={id} />
}

function CopyPageContent({ id }: { readonly id: string }) {
  const [draft, setDraft] = usePageState(DRAFT_STATE_NAME, createDraft(useConnectionId()), parseDraft)
  const copies = useCopies()
  if (copies === undefined) return null
  const copy = copies.find((candidate) => candidate.id === (draft.copyId ?? id))
  if (copy !== undefined) return <StartedCopy copy={copy} copies={copies} />
  return (
    <DraftCopy
      id={id}
      draft={draft}
      copies={copies}
      onChange={(change) => setDraft({ ...draft, ...change })}
    />
  )
}

interface DraftCopyProps {
  readonly id: string
  readonly draft: CopyDraft
  readonly copies: readonly Copy[]
  readonly onChange: (change: Partial<CopyDraft>) => void
}

function DraftCopy({ id, draft, copies, onChange }: DraftCopyProps) {
  const { spec, previewSpec, planQuery, isOutdated } = usePlan(draft)
  const plan = typeof previewSpec === 'string' || planQuery.isError ? undefined : planQuery.data
  const { start, readOnlyReason } = useStart(draft, (copyId) => onChange({ copyId }))
  const upload = useFileUpload((path) => onChange({ sourceType: 'file', file: { type: 'file', path } }))
  useEffect(() => {
    const file = droppedFiles.get(id)
    if (file !== undefined && droppedFiles.delete(id)) upload.open(file)
  })
  const problem = planQuery.isError ? errorMessage(planQuery.error) : (plan?.problem ?? null)
  const disabledReason =
    readOnlyReason ??
    upload.status ??
    (typeof spec === 'string'
      ? spec
      : plan === undefined || isOutdated
        ? (problem ?? 'The preview is not ready yet.')
        : problem)
  return (
    <CopyLayout
      {...{ draft, plan, copies, upload }}
      state={null}
      planError={planQuery.error}
      onChange={(change) => {
        start.reset()
        // An allowance is for the records and the target that its refusal has named.
        const keepsAllowances = Object.keys(change).every((name) => name === 'speed' || name === 'maxSkipped')
        onChange(keepsAllowances ? change : { ...change, allow: undefined })
      }}
      actions={
        <Button
          variant="primary"
          icon={<Play size={13} aria-hidden="true" />}
          isBusy={start.isPending}
          disabledReason={disabledReason}
          onClick={() =>
            typeof spec !== 'string' &&
            start.mutate({ spec, plan }, { onError: () => void planQuery.refetch() })
          }
        >
          Start copying
        </Button>
      }
    >
      <FileDrop label="Drop the file to use it as the source" onDrop={upload.open} />
      {upload.status !== null || typeof previewSpec === 'string' ? (
        <EmptyState title="No preview yet">{upload.status ?? (typeof spec === 'string' && spec)}</EmptyState>
      ) : listChoices(planQuery.error).length > 0 ? (
        <FailureNotice error={planQuery.error} onChoose={(choice) => onChange(applyChoice(draft, choice))} />
      ) : planQuery.isError ? (
        <ErrorState
          title="The copy cannot be previewed"
          message={errorMessage(planQuery.error)}
          onRetry={() => void planQuery.refetch()}
        />
      ) : plan === undefined ? (
        <EmptyState title="Reading a sample…" />
      ) : (
        <PlanPane
          plan={plan}
          spec={previewSpec}
          missingText={describeMissing(spec, plan)}
          isOutdated={isOutdated}
          startProblem={start.isError ? errorMessage(start.error) : null}
        />
      )}
    </CopyLayout>
  )
}

/** Until the plan of a new target arrives, the plan is that of the earlier one, or of the export that stands in for it. */
function describeMissing(spec: CopySpec | string, plan: CopyPlan): string | null {
  if (typeof spec === 'string') return spec
  return (plan.topic === null) === (spec.target.type === 'file') ? null : 'Checking the target…'
}

function usePlan(draft: CopyDraft) {
  const client = useClient()
  const { timeZone } = useSettings().settings
  const spec = useMemo(() => toSpec(draft, { timeZone, nowMs: nowMs() }), [draft, timeZone])
  // The rules come before the target in the form, and need the fields. A preview of an export writes nothing either.
  const previewSpec = useMemo(
    () =>
      typeof spec === 'string'
        ? toSpec({ ...draft, targetType: 'file' }, { timeZone, nowMs: nowMs() })
        : spec,
    [spec, draft, timeZone],
  )
  const [plannedSpec] = useDebouncedValue(previewSpec, PLAN_DELAY_MS)
  const planQuery = useQuery({
    queryKey: ['copy', 'plan', useMaskingKey(), plannedSpec],
    queryFn:
      typeof plannedSpec === 'string' ? skipToken : ({ signal }) => client.copy.plan(plannedSpec, { signal }),
    placeholderData: keepPreviousData,
    retry: false,
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
  return {
    spec,
    previewSpec,
    planQuery,
    isOutdated: previewSpec !== plannedSpec || planQuery.isFetching,
  }
}

function useStart(draft: CopyDraft, onStarted: (copyId: string) => void) {
  const { confirm, readOnlyReason } = useGuardedAction(draft.topicTarget.connectionId)
  const start = useAction({
    run: async (
      { client },
      { spec, plan }: { readonly spec: CopySpec; readonly plan: CopyPlan | undefined },
    ) => {
      const recordCount = plan?.recordCount
      const { target } = spec
      if (target.type === 'file') {
        rememberFolder(draft.fileTarget)
        return client.copy.export({ ...spec, target, plannedSourceId: plan?.sourceId })
      }
      const answer = await confirm({
        title: 'Copy records',
        description: `Writes ${recordCount ? formatFigure(recordCount, (count) => plural(count, 'record')) : 'records'} to ${target.topic}. This cannot be undone.`,
        confirmLabel: 'Start copying',
        objectName: target.topic,
      })
      return (
        answer &&
        client.copy.start({
          ...spec,
          target,
          connectionId: target.connectionId,
          writePlan: plan?.topic?.writePlan,
          plannedSourceId: plan?.sourceId,
          ...answer,
        })
      )
    },
    onSuccess: (started) => started && onStarted(started.id),
  })
  return { start, readOnlyReason: draft.targetType === 'topic' ? readOnlyReason : null }
}
