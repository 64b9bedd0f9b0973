/** A copy that was started. Its form shows the definition, and only the speed can change. */

import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Ellipsis, Pause, Play } from 'lucide-react'
import { useState } from 'react'
import type { Copy, CopySpec } from '#contract/kafka/copy'
import { useTask } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { type CopyDraft, useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { ShowFileButton } from '../../domain/copy/export-fields.tsx'
import { isFinished } from '../../domain/copy/use-copies.ts'
import { refreshMessages } from '../../domain/records/refresh-messages.ts'
import { errorMessage, isBlockingFailure, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { CopyLayout } from './copy-layout.tsx'
import { toDraft } from './draft-spec.ts'
import { ProgressPane } from './progress-pane.tsx'
import { Notices } from './result-tables.tsx'

const NO_UPLOAD = { status: null, open: () => {} }

export function StartedCopy({ copy, copies }: { readonly copy: Copy; readonly copies: readonly Copy[] }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const openPage = useOpenPage()
  const openCopy = useOpenCopy()
  const { id, state } = copy
  const detail = useQuery({
    queryKey: ['copy', 'get', id, copy.progress.counts.skipped],
    queryFn: ({ signal }) => client.copy.get({ id }, { signal }),
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
  const [adjustments, setAdjustments] = useState<Partial<Pick<CopySpec, 'speed' | 'maxSkipped'>>>({})
  const [isCancelling, setIsCancelling] = useState(false)
  const request = useTask()
  const control = (action: 'pause' | 'resume' | 'cancel') =>
    request.mutate((client) => client.copy.control({ id, action }))
  if (isBlockingFailure(detail))
    return <LoadFailure what="The copy" error={detail.error} onRetry={() => void detail.refetch()} />
  if (detail.data === undefined) return null
  const spec = { ...detail.data.spec, ...adjustments }
  const { target } = spec
  const draft = toDraft(spec, { connectionId, timeZone })
  const adjust = ({ speed = spec.speed, maxSkipped = spec.maxSkipped }: Partial<CopyDraft>) => {
    setAdjustments({ speed, maxSkipped })
    request.mutate((client) => client.copy.adjust({ id, speed, maxSkipped }))
  }
  const skippedRecords = detail.data.skipped.flatMap(({ partition, offset }) =>
    partition === null
      ? []
      : (draft.records?.find((record) => record.partition === partition && record.offset === offset) ?? {
          partition,
          offset,
        }),
  )
  const isStopped = state === 'paused' || state === 'failed'
  const menuEntries = [
    { id: 'again', label: 'New copy with these settings', onSelect: () => openCopy(draft) },
    {
      id: 'cancel',
      label: 'Cancel the copy…',
      isDanger: true,
      disabledReason: isFinished(copy) ? 'The copy has ended.' : null,
      onSelect: () => setIsCancelling(true),
    },
  ]
  return (
    <CopyLayout
      {...{ draft, state, copies }}
      plan={undefined}
      fileLayout={detail.data.file}
      upload={NO_UPLOAD}
      onChange={adjust}
      actions={
        <>
          {isFinished(copy) && skippedRecords.length > 0 && (
            <Button onClick={() => openCopy({ ...draft, records: skippedRecords })}>Retry skipped</Button>
          )}
          {target.type === 'file' && isFinished(copy) && <ShowFileButton path={target.path} />}
          {target.type === 'topic' && (
            <Button
              variant={state === 'done' ? 'primary' : 'quiet'}
              onClick={() => {
                refreshMessages(target.connectionId, target.topic)
                openPage(routes.topic(target.connectionId, target.topic))
              }}
            >
              Open the target
            </Button>
          )}
          {!isFinished(copy) && (
            <Button
              icon={isStopped ? <Play size={13} /> : <Pause size={13} />}
              onClick={() => control(isStopped ? 'resume' : 'pause')}
            >
              {isStopped ? 'Resume' : 'Pause'}
            </Button>
          )}
          <MenuButton position="bottom-end" label="Copy actions" entries={menuEntries}>
            <IconButton label="Copy actions" icon={<Ellipsis size={16} />} />
          </MenuButton>
        </>
      }
    >
      {request.isError && (
        <div className="copy-summary">
          <Notices problem={errorMessage(request.error)} caveats={[]} />
        </div>
      )}
      <ProgressPane
        copy={copy}
        spec={spec}
        skipped={detail.data.skipped}
        onChoose={(choice) =>
          request.mutate((client) =>
            client.copy.adjust({ id, choice }).then(() => client.copy.control({ id, action: 'resume' })),
          )
        }
      />
      {isCancelling && (
        <ConfirmDialog
          name="copy/cancel-the-copy"
          title="Cancel the copy"
          confirmLabel="Stop for good"
          isDanger
          onCancel={() => setIsCancelling(false)}
          onConfirm={() => {
            setIsCancelling(false)
            control('cancel')
          }}
        >
          Records that have already been written remain in the target. A cancelled copy cannot be resumed.
        </ConfirmDialog>
      )}
    </CopyLayout>
  )
}
