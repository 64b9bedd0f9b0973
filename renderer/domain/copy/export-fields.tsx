/** The controls that the export dialog and the Copy records page share. */

import { useQuery } from '@tanstack/react-query'
import { FolderOpen } from 'lucide-react'
import type { FileTarget } from '#contract/kafka/copy'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { copyText } from '../../lib/clipboard.ts'
import { asText, readStored, writeStored } from '../../lib/local-store.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import { useFolderChoice } from '../files/use-folder-choice.ts'
import { errorMessage } from '../requests/describe-error.tsx'

const FOLDER_KEY = 'export.folder'

const FORMATS = [
  { value: 'ndjson', label: 'NDJSON' },
  { value: 'json', label: 'JSON' },
  { value: 'csv', label: 'CSV' },
  { value: 'parquet', label: 'Parquet' },
] as const

/** Returns a target in the folder of the last export. Its `path` is a folder. */
export function createFileTarget(): FileTarget {
  return {
    type: 'file',
    path: readStored(FOLDER_KEY, asText) ?? '',
    format: 'ndjson',
    csvForm: 'spreadsheet',
  }
}

export function rememberFolder({ path }: FileTarget): void {
  writeStored(FOLDER_KEY, path)
}

/** Ends the path with a separator, so that a missing folder is not taken for the name of the file. */
export function asFolderTarget(target: FileTarget): FileTarget {
  return { ...target, path: target.path.trim().replace(/[^\\/]$/, '$&/') }
}

export function ExportFields({
  target,
  onChange,
  omitsParquet = false,
}: {
  readonly omitsParquet?: boolean
  readonly target: FileTarget
  readonly onChange: (target: FileTarget) => void
}) {
  const chooseFolder = useFolderChoice((path) => onChange({ ...target, path }))
  return (
    <>
      <Segmented
        label="Format"
        value={target.format}
        options={FORMATS.filter(({ value }) => !omitsParquet || value !== 'parquet')}
        onChange={(format) => onChange({ ...target, format })}
      />
      {target.format === 'csv' && (
        <Checkbox
          label="Raw text"
          help="Omits the apostrophe before text that begins with = + - or @. A spreadsheet can then run such text as a formula."
          isChecked={target.csvForm === 'raw'}
          onChange={(isRaw) => onChange({ ...target, csvForm: isRaw ? 'raw' : 'spreadsheet' })}
        />
      )}
      <TextField
        label="Folder"
        isData
        value={target.path}
        placeholder="Downloads"
        help="A folder on this computer."
        rightSection={
          useIsDesktop() && (
            <IconButton
              isSmall
              label="Browse…"
              icon={<FolderOpen size={14} />}
              onClick={() => chooseFolder(target.path)}
            />
          )
        }
        onChange={(path) => onChange({ ...target, path })}
      />
    </>
  )
}

/** A browser cannot open the file manager, so it offers the path instead. */
export function ShowFileButton({ path }: { readonly path: string }) {
  const show = useAction({ run: ({ client }) => client.system.showFile({ path }) })
  if (!useIsDesktop()) return <Button onClick={() => void copyText(path)}>Copy the path</Button>
  return (
    <Button disabledReason={show.isError ? errorMessage(show.error) : null} onClick={() => show.mutate()}>
      Show file
    </Button>
  )
}

export function useIsDesktop(): boolean {
  return useQuery(contractQuery(useClient(), 'system.info', {})).data?.host === 'electron'
}
