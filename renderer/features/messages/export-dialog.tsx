import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { Job } from '#contract/jobs'
import type { ExportFormat, ScanInput } from '#contract/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { formatInteger } from '../../lib/format-number.ts'
import { readStored, writeStored } from '../../lib/local-store.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { Progress } from '../../ui/progress.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { Checkbox, TextField } from '../../ui/text-field.tsx'

const FOLDER_KEY = 'export.folder'

const FORMATS = [
  { value: 'ndjson', label: 'NDJSON' },
  { value: 'json', label: 'JSON' },
  { value: 'csv', label: 'CSV' },
  { value: 'parquet', label: 'Parquet' },
] as const

export interface ExportDialogProps {
  readonly scan: ScanInput
  readonly isFiltered: boolean
  /** Number of records in the offset range to export, or null if it is unknown. */
  readonly recordCount: number | null
  readonly onClose: () => void
}

/**
 * Exports all matching records in the selected offset range. The export continues even if the user closes
 * the dialog or the page.
 */
export function ExportDialog({ scan, isFiltered, recordCount, onClose }: ExportDialogProps) {
  const client = useClient()
  const [format, setFormat] = useState<ExportFormat>('ndjson')
  const [isRaw, setIsRaw] = useState(false)
  const [folder, setFolder] = useState(() => readStored(FOLDER_KEY, asText) ?? '')
  const startExport = useMutation({
    mutationFn: () =>
      client.messages.export({ scan, format, folder, csvForm: isRaw ? 'raw' : 'spreadsheet' }),
    onSuccess: () => writeStored(FOLDER_KEY, folder),
  })
  const job = useJob(startExport.data?.jobId)
  const canStart = !startExport.isPending && (startExport.data === undefined || job?.state === 'failed')
  const recordCountText = recordCount === null ? 'all records' : `${formatInteger(recordCount)} records`
  return (
    <Dialog
      isOpen
      title={`Export ${scan.topic}`}
      onClose={onClose}
      onSubmit={() => canStart && startExport.mutate()}
      result={
        <>
          {startExport.isError && <p className="export-problem">{errorMessage(startExport.error)}</p>}
          {job !== undefined && <ExportJobStatus job={job} />}
        </>
      }
      footer={
        <>
          <div className="fill" />
          <Button onClick={onClose}>{startExport.data === undefined ? 'Cancel' : 'Close'}</Button>
          {(canStart || startExport.isPending) && (
            <Button type="submit" variant="primary" isBusy={startExport.isPending}>
              {job === undefined ? 'Export' : 'Try again'}
            </Button>
          )}
        </>
      }
    >
      <div className="export-fields">
        <p>
          {isFiltered
            ? `Searches ${recordCountText} in the selected range and exports every match`
            : `Exports ${recordCountText} in the selected range`}
          , including the complete key, value and headers.
        </p>
        <Segmented label="Format" value={format} options={FORMATS} onChange={setFormat} />
        {format === 'csv' && (
          <Checkbox
            label="Raw text"
            help="Omits the apostrophe before text that begins with = + - or @. A spreadsheet can then run such text as a formula."
            isChecked={isRaw}
            onChange={setIsRaw}
          />
        )}
        <TextField
          label="Folder"
          isData
          value={folder}
          placeholder="Downloads"
          help="A folder on this computer. If the field is empty, the file is saved in your downloads folder."
          onChange={setFolder}
        />
      </div>
    </Dialog>
  )
}

/** Returns the current state of a background job, or undefined until the job stream reports the job. */
function useJob(jobId: string | undefined): Job | undefined {
  const openStream = useContractStream('jobs.watch', {})
  const { latest } = useStream(openStream, { capacity: 1, shouldReopen: true })
  return latest?.find(({ id }) => id === jobId)
}

/** Shows the progress of the export job, or its result after it has finished. */
function ExportJobStatus({ job }: { readonly job: Job }) {
  const client = useClient()
  if (job.state !== 'running') {
    return <p className={job.state === 'failed' ? 'export-problem' : undefined}>{job.result}</p>
  }
  const { done = 0, total = null } = job.progress ?? {}
  return (
    <div className="export-running">
      <div className="fill">
        <Progress ratio={total === null || total === 0 ? 0 : done / total} label="Exported" />
      </div>
      <span className="secondary nowrap">
        {formatInteger(done)} of {total === null ? '…' : formatInteger(total)}
      </span>
      <Button isSmall onClick={() => void client.jobs.cancel({ id: job.id })}>
        Stop
      </Button>
    </div>
  )
}

function asText(value: unknown): string | null {
  return typeof value === 'string' ? value : null
}
