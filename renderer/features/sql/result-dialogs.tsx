import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import type { SqlExportFormat } from '#contract/kafka/sql'
import { useClient } from '../../bridge/client-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import { sqlQueries } from './queries.ts'
import { useSqlMutation } from './use-sql-mutation.ts'

export const FORMAT_NAMES = { csv: 'CSV', json: 'JSON', ndjson: 'NDJSON', parquet: 'Parquet' } as const

export interface ResultDialogProps {
  readonly runId: string
  readonly rowCount: number
  readonly onClose: () => void
  readonly onDone: (message: string) => void
}

export function ExportDialog({
  runId,
  rowCount,
  format,
  onClose,
  onDone,
}: ResultDialogProps & { readonly format: SqlExportFormat }) {
  const client = useClient()
  const folder = useQuery(sqlQueries.catalog(client)).data?.filesFolder
  const [file, setFile] = useState(`result.${format}`)
  const [isRaw, setIsRaw] = useState(false)
  const { mutate, isPending, error } = useSqlMutation(async ({ client }) => {
    const { filePath } = await client.sql.export({
      runId,
      format,
      file: file.trim(),
      csvForm: isRaw ? 'raw' : 'spreadsheet',
    })
    onDone(`${plural(rowCount, 'row')} written to ${filePath}`)
  })
  return (
    <Dialog
      name="sql/export"
      isOpen
      title={`Export ${plural(rowCount, 'row')} as ${FORMAT_NAMES[format]}`}
      onClose={onClose}
      onSubmit={() => mutate()}
      result={error && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Export"
          isBusy={isPending}
          disabledReason={file.trim() === '' ? 'Enter a file name.' : null}
          onCancel={onClose}
        />
      }
    >
      <TextField
        autoFocus
        isData
        label="File"
        value={file}
        onChange={setFile}
        help={`The file is written to ${folder}, where queries can read it. To use another folder, enter an absolute path.`}
      />
      {format === 'csv' && (
        <Checkbox
          label="Raw text"
          help="Omits the apostrophe before text that begins with = + - or @. A spreadsheet can then run such text as a formula."
          isChecked={isRaw}
          onChange={setIsRaw}
        />
      )}
    </Dialog>
  )
}
