import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatInteger } from '#broker/data'
import type { Choice } from '#contract/errors'
import { type Copy, CopySpec, type CopySpecInput, MAX_SKIPPED_RECORDS } from '#contract/kafka/copy'
import type { ScanInput } from '#contract/kafka/messages'
import { type Allowance, withAllowance } from '#contract/types/write-plan'
import { withMatchingCase } from '#logic/filter/letter-case'
import { useAction, useTask } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import {
  asFolderTarget,
  createFileTarget,
  ExportFields,
  rememberFolder,
  ShowFileButton,
} from '../../domain/copy/export-fields.tsx'
import { isFinished, useCopies } from '../../domain/copy/use-copies.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogCancel } from '../../ui/dialog.tsx'
import { Notice } from '../../ui/notice.tsx'
import { Progress } from '../../ui/progress.tsx'

export interface ExportDialogProps {
  readonly scan: ScanInput
  readonly isFiltered: boolean
  readonly onClose: () => void
}

/**
 * Exports all matching records in the selected offset range. The export continues even if the user closes
 * the dialog or the page.
 */
export function ExportDialog({ scan, isFiltered, onClose }: ExportDialogProps) {
  const [target, setTarget] = useState(createFileTarget)
  const [choices, setChoices] = useState<readonly Choice[]>([])
  const matchesCase = choices.some(({ option }) => option === 'caseSensitive')
  const isLive = scan.from.type === 'live'
  const isMasking = useMaskingKey() !== ''
  const selection = {
    source: {
      ...scan,
      type: 'topic',
      from: isLive ? { type: 'earliest' } : scan.from,
    },
    filters: matchesCase ? scan.filters.map(withMatchingCase) : scan.filters,
    allow: choices.reduce<Allowance[]>((allow, choice) => withAllowance(allow, choice), []),
    predicate: scan.predicate,
    maxSkipped: MAX_SKIPPED_RECORDS,
  } satisfies Omit<CopySpecInput, 'target'>
  const startExport = useAction({
    run: ({ client }) => client.copy.export({ ...selection, target: asFolderTarget(target) }),
    onSuccess: () => rememberFolder(target),
  })
  const started = startExport.data
  const copy = useCopies()?.find(({ id }) => id === started?.id)
  const rangeText = `all records ${isLive ? 'that the topic has now' : 'in the selected range'}`
  return (
    <Dialog
      name="messages/export"
      isOpen
      title={`Export ${scan.topic}`}
      onClose={onClose}
      onSubmit={() => started === undefined && !startExport.isPending && startExport.mutate()}
      result={
        <>
          {startExport.isError && (
            <FailureNotice
              error={startExport.error}
              onChoose={(choice) => {
                setChoices([...choices, choice])
                startExport.reset()
              }}
            />
          )}
          {copy !== undefined && <ExportStatus copy={copy} />}
        </>
      }
      footer={
        <>
          <div className="fill" />
          {started !== undefined && copy !== undefined && isFinished(copy) && (
            <ShowFileButton path={started.filePath} />
          )}
          <DialogCancel onCancel={onClose}>{started === undefined ? 'Cancel' : 'Close'}</DialogCancel>
          {started === undefined && (
            <Button type="submit" variant="primary" isBusy={startExport.isPending}>
              Export
            </Button>
          )}
        </>
      }
    >
      <div className="export-fields">
        <p>
          {isFiltered ? `Searches ${rangeText} and exports every match` : `Exports ${rangeText}`}, including
          the {isMasking ? 'masked' : 'complete'} key, value and headers.
        </p>
        {isMasking && <ReadableFields selection={selection} />}
        <ExportFields target={target} onChange={setTarget} />
      </div>
    </Dialog>
  )
}

/** Lists what stays readable in a masked file. That depends neither on its format nor on its folder. */
function ReadableFields({ selection }: { readonly selection: Omit<CopySpecInput, 'target'> }) {
  const client = useClient()
  const { data: plan, error } = useQuery({
    queryKey: ['copy', 'plan', useMaskingKey(), selection],
    queryFn: ({ signal }) =>
      client.copy.plan(CopySpec.parse({ ...selection, target: { ...createFileTarget(), path: '' } }), {
        signal,
      }),
    retry: false,
    gcTime: 0,
    refetchOnWindowFocus: false,
  })
  if (error !== null)
    return <Notice>Loupe cannot list the fields that stay readable. {errorMessage(error)}</Notice>
  if (plan === undefined) return <p className="muted">Looking for the fields that stay readable…</p>
  return <CaveatNotes caveats={plan.caveats} />
}

/** Shows the progress of the export, or its result after it has finished. */
function ExportStatus({ copy }: { readonly copy: Copy }) {
  const { mutate } = useTask()
  const { id, state, message, progress, choices = [] } = copy
  const control = (action: 'resume' | 'cancel', choice?: (typeof choices)[number]) =>
    mutate(async (client) => {
      if (choice !== undefined) await client.copy.adjust({ id, choice })
      await client.copy.control({ id, action })
    })
  if (isFinished(copy)) return <p>{message}</p>
  return (
    <>
      {message !== null && <p className="export-problem">{message}</p>}
      <div className="export-running">
        <div className="fill">
          <Progress ratio={progress.fraction} label="Exported" />
        </div>
        <span className="secondary nowrap">{formatInteger(progress.counts.written)} written</span>
        {choices.map((choice) => (
          <Button key={choice.label} isSmall onClick={() => control('resume', choice)}>
            {choice.label}
          </Button>
        ))}
        {(state === 'failed' || state === 'paused') && choices.length === 0 && (
          <Button isSmall onClick={() => control('resume')}>
            Resume
          </Button>
        )}
        <Button isSmall onClick={() => control('cancel')}>
          Stop
        </Button>
      </div>
    </>
  )
}
