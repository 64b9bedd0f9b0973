import { FileButton } from '@mantine/core'
import { useQueryClient } from '@tanstack/react-query'
import { FolderOpen } from 'lucide-react'
import { useState } from 'react'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useIsDesktop } from '../../../domain/copy/export-fields.tsx'
import { readTextFile } from '../../../domain/files/read-text-file.ts'
import { useFolderChoice } from '../../../domain/files/use-folder-choice.ts'
import { mutationProps } from '../../../domain/requests/describe-error.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { addFiles, draftStore, updateDraft } from './files-draft.ts'

/** A browser does not reveal the path of a picked file, so such a file is a copy. */
export function OpenDialog({ onClose }: { readonly onClose: () => void }) {
  const queryClient = useQueryClient()
  const [path, setPath] = useState(draftStore().get().path ?? '')
  const open = useAction({
    run: async ({ client }, picked: readonly File[] | null) => {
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
  const browse = useFolderChoice(setPath)
  return (
    <ConfirmDialog
      name="configuration/open-file-or-folder"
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
              onClick={() => browse(path)}
            />
          )
        }
      />
    </ConfirmDialog>
  )
}
