import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import type { ConnectionProfile } from '#contract/connections'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionQueries, useConnections } from '../../domain/connection-context.tsx'
import { openConnectionDialog } from '../../domain/connection-dialog-store.ts'
import { errorMessage } from '../../domain/describe-error.tsx'
import { plural } from '../../lib/format-number.ts'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Dialog, DialogProblem } from '../../ui/dialog.tsx'
import { OpenFileButton } from '../../ui/open-file-button.tsx'
import { TextField } from '../../ui/text-field.tsx'

/** Copies a connection with its passwords, and opens the copy. */
export function DuplicateButton({ profile }: { readonly profile: ConnectionProfile }) {
  const client = useClient()
  const queries = useQueryClient()
  const duplicate = useMutation({
    mutationFn: () => client.connections.duplicate({ connectionId: profile.id }),
    onSuccess: async (copy) => {
      await queries.invalidateQueries({ queryKey: connectionQueries.all })
      openConnectionDialog(copy)
    },
  })
  return (
    <>
      {duplicate.isError && <DialogProblem>{errorMessage(duplicate.error)}</DialogProblem>}
      <Button
        isSmall
        aria-label={`Duplicate ${profile.name}`}
        isBusy={duplicate.isPending}
        onClick={() => duplicate.mutate()}
      >
        Duplicate
      </Button>
    </>
  )
}

/** Imports and exports connections. */
export function TransferButtons() {
  const [dialog, setDialog] = useState<'import' | 'export' | null>(null)
  const hasRemote = useConnections().profiles.some(({ kind }) => kind === 'remote')
  return (
    <>
      <Button onClick={() => setDialog('import')}>Import…</Button>
      <Button
        disabledReason={hasRemote ? null : 'Add a connection first.'}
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
  const client = useClient()
  const [folder, setFolder] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const write = useMutation({
    mutationFn: () => client.connections.export({ folder, passphrase }),
    gcTime: 0,
  })
  if (write.isSuccess)
    return (
      <Dialog isOpen title="Connections exported" width={640} onClose={onClose}>
        <TextField
          label="File"
          isData
          isReadOnly
          value={write.data.filePath}
          onChange={() => {}}
          rightSection={<CopyButton isSmall text={write.data.filePath} what="path" />}
        />
      </Dialog>
    )
  return (
    <ConfirmDialog
      title="Export connections"
      confirmLabel={passphrase === '' ? 'Export without passwords' : 'Export with passwords'}
      isBusy={write.isPending}
      problem={write.isError ? errorMessage(write.error) : null}
      onCancel={onClose}
      onConfirm={() => write.mutate()}
    >
      <TextField
        label="Passphrase (optional)"
        help="With a passphrase, the file is encrypted and contains the passwords. It never contains key store files."
        isSecret
        autoFocus
        value={passphrase}
        onChange={setPassphrase}
      />
      <TextField label="Folder" placeholder="Downloads" isData value={folder} onChange={setFolder} />
    </ConfirmDialog>
  )
}

const OUTCOMES = { added: 'New', renamed: 'New, renamed', skipped: 'Saved already' } as const

function ImportDialog({ onClose }: { readonly onClose: () => void }) {
  const client = useClient()
  const queries = useQueryClient()
  const [text, setText] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const read = useMutation({
    mutationFn: (input: { readonly text: string; readonly isPreview: boolean }) =>
      client.connections.import({ ...input, passphrase }),
    onSuccess: (_, { isPreview }) => {
      if (!isPreview) onClose()
    },
    onSettled: () => queries.invalidateQueries({ queryKey: connectionQueries.all }),
    gcTime: 0,
  })
  const open = (content: string) => {
    setText(content)
    read.mutate({ text: content, isPreview: true })
  }
  const added = read.data?.filter(({ outcome }) => outcome !== 'skipped')
  return (
    <ConfirmDialog
      title="Import connections"
      confirmLabel={added === undefined ? 'Continue' : `Add ${plural(added.length, 'connection')}`}
      isBusy={read.isPending}
      problem={read.isError ? (text === '' ? 'Open a file first.' : errorMessage(read.error)) : null}
      onCancel={onClose}
      onConfirm={() => read.mutate({ text, isPreview: added === undefined })}
    >
      <OpenFileButton onOpen={open} />
      {read.data === undefined ? (
        <TextField
          label="Passphrase"
          help="Only for a file with passwords."
          isSecret
          value={passphrase}
          onChange={setPassphrase}
        />
      ) : (
        <ul aria-label="Connections in the file">
          {read.data.map(({ name, bootstrapServers, outcome }) => (
            <li key={name} className="setting">
              <div className="truncate">
                {name}
                <div className="setting-help mono truncate" title={bootstrapServers}>
                  {bootstrapServers}
                </div>
              </div>
              <span className="muted">{OUTCOMES[outcome]}</span>
            </li>
          ))}
        </ul>
      )}
    </ConfirmDialog>
  )
}
