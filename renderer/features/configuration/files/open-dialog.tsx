import { FileButton } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { FolderOpen } from 'lucide-react'
import { useState } from 'react'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useIsDesktop } from '../../../domain/copy/export-fields.tsx'
import { readTextFile } from '../../../domain/files/read-text-file.ts'
import { mutationProps } from '../../../domain/requests/describe-error.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { TextField } from '../../../ui/text-field.tsx'
import { addFiles, draftStore, updateDraft } from './files-draft.ts'

/** A browser does not reveal the path of a picked file, so such a file is a copy. */
export function OpenDialog({ onClose }: { readonly onClose: () => void }) {
  const client = useClient()
  const queryClient = useQueryClient()
  const [path, setPath] = useState(draftStore().get().path ?? '')
  const open = useMutation({
    mutationFn: async (picked: readonly File[] | null) => {
      if (picked !== null) {
        const files = picked.map(async (file) => ({ name: file.name, text: await readTextFile(file) }))
        return addFiles(await Promise.all(files))
      }
      await queryClient.fetchQuery({
        ...contractQuery(client, 'configFiles.open', { path }),
        staleTime: 0,
        retry: false,
      })
      updateDraft({ path, activeId: '' })
    },
    onSuccess: onClose,
  })
  const browse = async () => setPath((await client.system.chooseFolder({ current: path })).path ?? path)
  return (
    <ConfirmDialog
      title="Open file or folder"
      confirmLabel="Open"
      {...mutationProps(open)}
      onCancel={onClose}
      onConfirm={() => (path === '' ? onClose() : open.mutate(null))}
      aside={
        <FileButton multiple accept=".yaml,.yml" onChange={open.mutate}>
          {(props) => (
            <Button {...props} variant="quiet">
              Pick files to copy in
            </Button>
          )}
        </FileButton>
      }
    >
      <TextField
        label="Path"
        isData
        autoFocus
        placeholder="~/shop/kafka"
        help="A YAML file, or a folder with its subfolders. Save writes your edits back."
        value={path}
        onChange={setPath}
        rightSection={
          useIsDesktop() && (
            <IconButton
              isSmall
              label="Browse…"
              icon={<FolderOpen size={14} />}
              onClick={() => void browse()}
            />
          )
        }
      />
    </ConfirmDialog>
  )
}
