import { useMutation } from '@tanstack/react-query'
import { useCallback, useState } from 'react'
import type { Job } from '#contract/jobs'
import type { ExportFormat, ScanInput } from '#contract/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useStream } from '../../bridge/use-stream.ts'
import { errorMessage } from '../../domain/describe-error.tsx'
import { formatInteger } from '../../lib/format-number.ts'
import { readStored, writeStored } from '../../lib/local-store.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { Progress } from '../../ui/progress.tsx'
import { Segmented } from '../../ui/segmented.tsx'
import { TextField } from '../../ui/text-field.tsx'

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
  /** Number of records in the range, or null if it is unknown. */
  readonly recordCount: number | null
  readonly onClose: () => void
}

/** Exports all matching records of the range. The export continues when the dialog or the page is closed. */
export function ExportDialog({ scan, isFiltered, recordCount, onClose }: ExportDialogProps) {
  const client = useClient()
  const [format, setFormat] = useState<ExportFormat>('ndjson')
  const [folder, setFolder] = useState(() => readStored(FOLDER_KEY, asText) ?? '')
  const start = useMutation({
    mutationFn: () => client.messages.export({ scan, format, folder }),
    onSuccess: () => writeStored(FOLDER_KEY, folder),
  })
  const job = useJob(start.data?.jobId)
  const canStart = !start.isPending && (start.data === undefined || job?.state === 'failed')
  const count = recordCount === null ? 'all records' : `${formatInteger(recordCount)} records`
  return (
    <Dialog
      isOpen
      title={`Export ${scan.topic}`}
      onClose={onClose}
      onSubmit={() => canStart && start.mutate()}
      result={
        <>
          {start.isError && <p className="export-problem">{errorMessage(start.error)}</p>}
          {job !== undefined && <ExportState job={job} />}
        </>
      }
      footer={
        <>
          <div className="fill" />
          <Button onClick={onClose}>{start.data === undefined ? 'Cancel' : 'Close'}</Button>
          {(canStart || start.isPending) && (
            <Button type="submit" variant="primary" isBusy={start.isPending}>
              {job === undefined ? 'Export' : 'Try again'}
            </Button>
          )}
        </>
      }
    >
      <div className="export-fields">
        <p>
          {isFiltered
            ? `Searches ${count} of the range and writes every match`
            : `Writes ${count} of the range`}
          , with the whole key, value and headers.
        </p>
        <Segmented label="Format" value={format} options={FORMATS} onChange={setFormat} />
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

/** Undefined until the job is known. */
function useJob(jobId: string | undefined): Job | undefined {
  const client = useClient()
  const openStream = useCallback((signal: AbortSignal) => client.jobs.watch({}, { signal }), [client])
  const { latest } = useStream(openStream, { capacity: 1, reopens: true })
  return latest?.find(({ id }) => id === jobId)
}

/** The progress and the result of the job. */
function ExportState({ job }: { readonly job: Job }) {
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
