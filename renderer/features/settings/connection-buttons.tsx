import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import type { ConnectionProfile } from '#contract/app/connections'
import { makeUniqueName } from '#logic/connections/unique-name'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionQueries, useConnections } from '../../domain/connection/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection/connection-dialog-store.ts'
import { OpenFileButton } from '../../domain/files/open-file-button.tsx'
import { errorMessage, mutationProps } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

/** A button that duplicates a connection, including its passwords, and opens the copy for editing. */
export function DuplicateButton({ profile }: { readonly profile: ConnectionProfile }) {
  const usedNames = new Set(useConnections().profiles.map(({ name }) => name))
  const copy = { ...profile, name: makeUniqueName(profile.name, usedNames) }
  return (
    <Button
      isSmall
      aria-label={`Duplicate ${profile.name}`}
      onClick={() => openConnectionDialog(copy, { isCopy: true })}
    >
      Duplicate
    </Button>
  )
}

/** The buttons that import and export connections. */
export function ImportExportButtons() {
  const [dialog, setDialog] = useState<'import' | 'export' | null>(null)
  const hasRemoteConnection = useConnections().profiles.some(({ kind }) => kind === 'remote')
  return (
    <>
      <Button onClick={() => setDialog('import')}>Import…</Button>
      <Button
        disabledReason={hasRemoteConnection ? null : 'Add a connection first.'}
        onClick={() => setDialog('export')}
      >
        Export…
      </Button>
      {dialog === 'import' && <ImportDialog onClose={() => setDialog(null)} />}
      {dialog === 'export' && <ExportDialog onClose={() => setDialog(null)} />}
    </>
  )
}

function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const [folder, setFolder] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const exportMutation = useAction({
    run: ({ client }) => client.connections.export({ folder, passphrase }),
  })
  if (exportMutation.isSuccess)
    return (
      <Dialog
        name="settings/connections-exported"
        isOpen
        title="Connections exported"
        width={640}
        onClose={onClose}
      >
        <TextField
          label="File"
          isData
          isReadOnly
          value={exportMutation.data.filePath}
          onChange={() => {}}
          rightSection={<CopyButton isSmall text={exportMutation.data.filePath} what="path" />}
        />
      </Dialog>
    )
  return (
    <ConfirmDialog
      name="settings/export-connections"
      title="Export connections"
      confirmLabel={passphrase === '' ? 'Export without passwords' : 'Export with passwords'}
      {...mutationProps(exportMutation)}
      onCancel={onClose}
      onConfirm={() => exportMutation.mutate()}
    >
      <TextField
        label="Passphrase (optional)"
        help="With a passphrase, the export is encrypted and includes the passwords. Keystore files are never exported."
        isSecret
        autoFocus
        value={passphrase}
        onChange={setPassphrase}
      />
      <TextField label="Folder" placeholder="Downloads" isData value={folder} onChange={setFolder} />
    </ConfirmDialog>
  )
}

const OUTCOME_LABELS = { added: 'New', renamed: 'New, renamed', skipped: 'Saved already' } as const

function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const queryClient = useQueryClient()
  const [text, setText] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const importMutation = useAction({
    run: ({ client }, input: { readonly text: string; readonly isPreview: boolean }) =>
      client.connections.import({ ...input, passphrase }),
    onSuccess: (_, { isPreview }) => {
      if (!isPreview) onClose()
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionQueries.all }),
  })
  const previewFile = (content: string) => {
    setText(content)
    importMutation.mutate({ text: content, isPreview: true })
  }
  const newConnections = importMutation.data?.filter(({ outcome }) => outcome !== 'skipped')
  return (
    <ConfirmDialog
      name="settings/import-connections"
      title="Import connections"
      confirmLabel={
        newConnections === undefined ? 'Continue' : `Add ${plural(newConnections.length, 'connection')}`
      }
      isBusy={importMutation.isPending}
      problem={
        importMutation.isError
          ? text === ''
            ? 'Open a file first.'
            : errorMessage(importMutation.error)
          : null
      }
      onCancel={onClose}
      onConfirm={() => importMutation.mutate({ text, isPreview: newConnections === undefined })}
    >
      <OpenFileButton onOpen={previewFile} />
      {importMutation.data === undefined ? (
        <TextField
          label="Passphrase"
          help="Required only if the file contains passwords."
          isSecret
          value={passphrase}
          onChange={setPassphrase}
        />
      ) : (
        <ul aria-label="Connections in the file">
          {importMutation.data.map(({ name, bootstrapServers, outcome }) => (
            <li key={name} className="setting">
              <div className="truncate">
                {name}
                <div className="setting-help mono truncate" title={bootstrapServers}>
                  {bootstrapServers}
                </div>
              </div>
              <span className="muted">{OUTCOME_LABELS[outcome]}</span>
            </li>
          ))}
        </ul>
      )}
    </ConfirmDialog>
  )
}
