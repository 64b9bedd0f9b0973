import { useState } from 'react'
import { plural } from '#broker/data'
import type { Choice } from '#contract/errors'
import type { TopicsScan } from '#contract/kafka/messages'
import { withAllowance } from '#contract/types/write-plan'
import { withMatchingCase } from '#logic/filter/letter-case'
import { useAction } from '../../bridge/actions/use-action.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import {
  createFileTarget,
  ExportFields,
  rememberFolder,
  ShowFileButton,
} from '../../domain/copy/export-fields.tsx'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogCancel } from '../../ui/dialog.tsx'
import type { ExportDialogProps } from './export-dialog.tsx'

/** Exports the matches of several topics to one file. Closing the dialog cancels the export. */
export function ExportTopicsDialog({
  scan,
  isFiltered,
  onClose,
}: Omit<ExportDialogProps, 'scan'> & { readonly scan: TopicsScan }) {
  const [target, setTarget] = useState(createFileTarget)

  const isLive = scan.from.type === 'live'
  const isMasking = useMaskingKey() !== ''
  const { data, error, isPending, mutate } = useAction({
    run: ({ client }, choice: Choice | null) => {
      const { path: folder, format, csvForm } = target
      const from = isLive ? ({ type: 'earliest' } as const) : scan.from
      const filters = choice?.option === 'caseSensitive' ? scan.filters.map(withMatchingCase) : scan.filters
      return client.messages.export({
        scan: { ...scan, from, filters },
        allow: choice === null ? [] : withAllowance([], choice),
        folder,
        csvForm,
        format: format === 'parquet' ? 'ndjson' : format, // the dialog does not offer it
      })
    },
    onSuccess: () => rememberFolder(target),
  })
  return (
    <Dialog
      name="messages/export-topics"
      isOpen
      title={`Export ${scan.topics.length} topics`}
      onClose={onClose}
      onSubmit={() => data === undefined && !isPending && mutate(null)}
      result={
        <>
          {error !== null && <FailureNotice error={error} onChoose={mutate} />}
          {isPending && <p role="status">Exporting. Closing this dialog cancels the export.</p>}
          {data && (
            <p>
              Exported {plural(data.recordCount, 'record')} to {data.filePath}.
            </p>
          )}
          {data && <CaveatNotes caveats={data.caveats} />}
        </>
      }
      footer={
        <>
          <div className="fill" />
          {data && <ShowFileButton path={data.filePath} />}
          <DialogCancel onCancel={onClose}>{data ? 'Close' : 'Cancel'}</DialogCancel>
          {data === undefined && (
            <Button type="submit" variant="primary" isBusy={isPending}>
              Export
            </Button>
          )}
        </>
      }
    >
      <div className="export-fields">
        <p>
          Exports {isFiltered ? 'every match' : 'all records'}{' '}
          {isLive ? 'that the topics have now' : 'in the selected range'} to one file, oldest first, with the
          topic and the {isMasking ? 'masked' : 'complete'} key, value and headers.
        </p>
        <ExportFields target={target} onChange={setTarget} omitsParquet />
      </div>
    </Dialog>
  )
}
