import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Lock } from 'lucide-react'
import { useState } from 'react'
import { formatBytes, plural } from '#broker/data'
import { AppError } from '#contract/errors'
import { ExactCopySpec } from '#contract/kafka/exact-copy'
import { formatPlace } from '#logic/copies/describe-copy'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { nowMs } from '../../lib/now.ts'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { useJobs } from '../app-state/jobs-context.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { CaveatNotes } from '../caveats/caveat-notes.tsx'
import { useConnection } from '../connection/connection-context.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { forOwnShell } from '../values/shell-text.ts'
import { MaskingSection } from './masking-section.tsx'
import { RangeSection } from './range-section.tsx'
import {
  createDraft,
  type DraftProps,
  formatCommand,
  type ReproduceDraft,
  type ReproduceRequest,
  toChoices,
  toSpec,
} from './reproduce-draft.ts'
import { ReproduceResult } from './reproduce-result.tsx'
import { TopicsSection } from './topics-section.tsx'
import './reproduce.css'

const PLAN_DELAY_MS = 400
/** A plan is a moment of the source, so nothing but a change of the draft reads it again. */
const READ_ONCE = { staleTime: Number.POSITIVE_INFINITY, gcTime: 0, retry: false } as const

/** "Reproduce locally": an exact copy of a part of the current connection. */
export function ReproduceDialog({
  request,
  onClose,
}: {
  readonly request: ReproduceRequest
  readonly onClose: () => void
}) {
  const { id: sourceId, name: sourceName } = useConnection()
  const [draft, setDraft] = useState(() => createDraft(request))
  const { spec, plan, preview, isSettled } = usePlan(draft)
  const start = useAction({
    run: ({ client }, overwrites: boolean) =>
      client.exactCopy.start({
        sourceId,
        planId: plan.data?.id ?? '',
        file: draft.target === 'file' ? { path: draft.fileName.trim(), overwrites } : null,
        isMasked: draft.isMasked,
        ...toChoices(draft),
      }),
    onError: (error) => error instanceof AppError && error.code === 'not-found' && void plan.refetch(),
  })
  const job = useJobs().find(({ id }) => id === start.data?.jobId)
  const subject = request.record ? formatPlace(request.record) : request.groupId
  const title = subject ? `Reproduce ${subject} locally` : 'Reproduce locally'
  const hasFailed = job?.state === 'failed' || job?.state === 'stopped'
  if (start.data !== undefined && !hasFailed)
    return <ReproduceResult title={title} {...start.data} job={job} onClose={onClose} />
  const onChange: DraftProps['onChange'] = (change) => {
    setDraft({ ...draft, ...change })
    start.reset()
  }
  const error = start.error ?? plan.error
  const problem = error === null ? job?.result : errorMessage(error)
  const isTaken = start.error instanceof AppError && start.error.code === 'already-exists'
  const shown = typeof spec === 'string' ? undefined : plan.data
  const command = typeof spec === 'string' ? null : forOwnShell(formatCommand(sourceName, spec, draft))
  const findObstacle = () => {
    if (typeof spec === 'string') return spec
    if (draft.target === 'file' && draft.fileName.trim() === '') return 'Enter a file name.'
    return plan.isError ? 'The source cannot be read.' : isSettled ? null : 'Reading the source…'
  }
  return (
    <Dialog
      name="reproduce/start"
      isOpen
      title={title}
      width={1_064}
      onClose={onClose}
      result={
        problem && (
          <DialogProblem>
            {problem}{' '}
            {plan.isError && (
              <Button isSmall onClick={() => void plan.refetch()}>
                Try again
              </Button>
            )}
          </DialogProblem>
        )
      }
      footer={
        <DialogFooter
          confirmLabel={
            isTaken ? 'Replace the file' : draft.target === 'file' ? 'Save the file' : 'Start the cluster'
          }
          isBusy={start.isPending}
          disabledReason={findObstacle()}
          onCancel={onClose}
          onConfirm={() => start.mutate(isTaken)}
          aside={
            <div className="reproduce-total">
              <strong role="status">
                {shown &&
                  `The copy contains about ${plural(shown.recordCount, 'record')}, ${formatBytes(shown.sizeBytes)}.`}
              </strong>
              <span className="secondary">
                <Lock size={12} aria-hidden="true" /> Loupe only reads from {sourceName}. It does not join a
                group or change any offsets.
              </span>
            </div>
          }
        />
      }
    >
      <p className="secondary">
        The copy keeps <strong>the same offsets, schema ids and group position</strong>, so your application
        starts at the record where it is stuck.
      </p>
      <div className="reproduce-halves">
        <div className="reproduce-content">
          <RangeSection
            draft={draft}
            onChange={onChange}
            plan={shown}
            isGroupFixed={!request.record && Boolean(request.groupId)}
          />
          <TopicsSection draft={draft} onChange={onChange} plan={shown} />
          {shown && (
            <p className="secondary">
              <strong>Schemas and configs</strong> The copy includes{' '}
              {plural(shown.schemaCount, 'schema version')} and the configs of{' '}
              {plural(shown.topics.length, 'topic')}, if you have permission to read them.
            </p>
          )}
          <CaveatNotes caveats={shown?.caveats} />
        </div>
        <MaskingSection draft={draft} onChange={onChange} focus={shown?.focus ?? null} preview={preview} />
      </div>
      <TargetChoice draft={draft} onChange={onChange} />
      {command !== null && (
        <p className="row reproduce-command">
          <span className="muted nowrap">As a command</span>
          <span className="mono truncate fill">{command}</span>
          <CopyButton isSmall text={command} what="command" />
        </p>
      )}
    </Dialog>
  )
}

function usePlan(draft: ReproduceDraft) {
  const client = useClient()
  const { id: sourceId } = useConnection()
  const { timeZone, maskingRules, isMasking } = useSettings().settings
  const [openedAtMs] = useState(nowMs)
  const spec = toSpec(draft, { timeZone, nowMs: openedAtMs })
  const specText = JSON.stringify(spec)
  const [settledText] = useDebouncedValue(specText, PLAN_DELAY_MS)
  const settled = ExactCopySpec.safeParse(JSON.parse(settledText)).data
  const plan = useQuery({
    ...contractQuery(client, 'exactCopy.plan', { ...settled, sourceId }),
    ...READ_ONCE,
    enabled: settled !== undefined,
    placeholderData: keepPreviousData,
  })
  const input = { ...toChoices(draft), sourceId, planId: plan.data?.id ?? '' }
  const preview = useQuery({
    ...READ_ONCE,
    queryKey: ['exactCopy', 'preview', input, maskingRules, isMasking],
    queryFn: ({ signal }) => client.exactCopy.preview(input, { signal }),
    enabled: plan.data !== undefined && draft.isMasked,
    // A new rule must not close the list of fields. Values from before masking was turned on must go.
    placeholderData: (previous, query) => (query?.queryKey.at(-1) === isMasking ? previous : undefined),
  })
  const isSettled = specText === settledText && plan.isSuccess && !plan.isFetching && !plan.isPlaceholderData
  return { spec, plan, preview, isSettled }
}

function TargetChoice({ draft, onChange }: DraftProps) {
  const choice = (target: ReproduceDraft['target'], label: string, help: string) => (
    <label>
      <input
        type="radio"
        name="reproduce-target"
        checked={draft.target === target}
        onChange={() => onChange({ target })}
      />
      <strong>{label}</strong>
      <span className="secondary">{help}</span>
    </label>
  )
  return (
    <div className="reproduce-target" role="radiogroup" aria-label="Copy it to">
      <h3>Copy it to</h3>
      <div>
        {choice(
          'cluster',
          'A new local cluster',
          'The cluster starts immediately, and Loupe shows its address.',
        )}
      </div>
      <div>
        {choice('file', 'A file for tests', 'A name in Downloads, or a full path.')}
        <TextField
          ariaLabel="File"
          isData
          value={draft.fileName}
          onChange={(fileName) => onChange({ fileName, target: 'file' })}
        />
      </div>
    </div>
  )
}
