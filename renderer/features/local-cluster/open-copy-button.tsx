import { FileButton } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { FolderOpen } from 'lucide-react'
import { useState } from 'react'
import { z } from 'zod'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { connectionQueries, useConnections } from '../../domain/connection/connection-context.tsx'
import { FileDrop } from '../../domain/copy/file-drop.tsx'
import { useFileUpload } from '../../domain/copy/use-file-upload.ts'
import { CopyFacts } from '../../domain/reproduce/copy-facts.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

const CHECK_DELAY_MS = 300

const SearchParams = z.object({
  open: z.literal('copy').optional().catch(undefined),
  /** The file that the user has opened on the desktop. */
  file: z.string().catch(''),
})

export function OpenCopyButton() {
  const [{ open, file }, setParams] = useSearchState(SearchParams)
  return (
    <>
      <Button
        isSmall
        variant="quiet"
        icon={<FolderOpen size={14} />}
        onClick={() => setParams({ open: 'copy' })}
      >
        Open a .loupe file…
      </Button>
      {open === 'copy' && (
        <OpenCopyDialog
          key={file}
          initialPath={file}
          onClose={() => setParams({ open: undefined, file: undefined })}
        />
      )}
    </>
  )
}

/** Shows what a `.loupe` file contains, and starts a new local cluster from it. */
function OpenCopyDialog({
  initialPath,
  onClose,
}: {
  readonly initialPath: string
  readonly onClose: () => void
}) {
  const client = useClient()
  const queryClient = useQueryClient()
  const { select } = useConnections()
  const [text, setText] = useState(initialPath)
  const upload = useFileUpload(setText)
  // Windows puts quotes around a copied path.
  const path = text.trim().replace(/^"(.*)"$/, '$1')
  const [checkedPath] = useDebouncedValue(path, CHECK_DELAY_MS)
  const file = useQuery({
    ...contractQuery(client, 'exactCopy.describe', { path: checkedPath }),
    enabled: checkedPath !== '',
    retry: false,
    gcTime: 0,
  })
  const open = useAction({
    run: ({ client }) => client.exactCopy.open({ path }),
    onSuccess: async ({ connectionId }) => {
      await queryClient.invalidateQueries({ queryKey: connectionQueries.all })
      onClose()
      select(connectionId)
    },
  })
  const error = file.error ?? open.error
  return (
    <Dialog
      name="local-cluster/open-a-loupe-file"
      isOpen
      title="Open a .loupe file"
      width={600}
      onClose={onClose}
      onSubmit={() => path === '' || open.isPending || open.mutate()}
      result={error && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Start the cluster"
          isBusy={open.isPending}
          disabledReason={path === '' ? 'Choose a file.' : null}
          onCancel={onClose}
        />
      }
    >
      <p className="secondary">
        An exact copy from “Reproduce locally” starts a new local cluster. The file contains only data, so
        opening it does not run any code.
      </p>
      <div className="row">
        <TextField
          ariaLabel="Path"
          className="fill"
          isData
          autoFocus
          placeholder="The path of the file"
          value={text}
          onChange={setText}
        />
        <FileButton accept=".loupe" onChange={(chosen) => chosen && upload.open(chosen)}>
          {(props) => (
            <Button {...props} icon={<FolderOpen size={13} />}>
              Choose…
            </Button>
          )}
        </FileButton>
      </div>
      {upload.status !== null && <p role="status">{upload.status}</p>}
      {file.data && <CopyFacts summary={file.data} />}
      <FileDrop label="Drop the .loupe file" onDrop={upload.open} />
    </Dialog>
  )
}
