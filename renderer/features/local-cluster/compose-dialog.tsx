import { useState } from 'react'
import { MAX_LOCAL_NAME_CHARACTERS } from '#contract/kafka/local-cluster'
import { unwrapText } from '#logic/files/text-file'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

/** Starts the cluster of a Compose file, and creates it if the project has none. */
export function ComposeDialog({ onClose }: { readonly onClose: () => void }) {
  const { select } = useConnections()
  const [path, setPath] = useState('')
  const [name, setName] = useState('')
  const [isPathMissing, setIsPathMissing] = useState(false)
  // Windows copies a path with quotes.
  const composeFile = unwrapText(path).replace(/^"(.*)"$/, '$1')
  const create = useAction({
    run: async ({ client }) => {
      const { connectionId } = await client.localCluster.openProject({
        path: composeFile,
        name: name.trim() || undefined,
      })
      select(connectionId)
      client.localCluster.start({ connectionId }).catch(() => {}) // the page shows the error from the status
    },
    onSuccess: onClose,
  })
  const submit = () => {
    setIsPathMissing(composeFile === '')
    if (composeFile !== '' && !create.isPending) create.mutate()
  }
  return (
    <ConfirmDialog
      name="local-cluster/new-local-cluster-from-a-compose-file"
      title="New local cluster from a Compose file"
      confirmLabel="Create and start"
      width={560}
      {...mutationProps(create)}
      onCancel={onClose}
      onConfirm={submit}
    >
      <TextField
        label="Compose file or its folder"
        placeholder="~/shop/docker-compose.yml"
        value={path}
        error={isPathMissing && composeFile === '' ? 'Enter a path.' : null}
        onChange={setPath}
        isData
        autoFocus
      />
      <TextField
        label="Name"
        placeholder="The name of the project’s folder"
        value={name}
        maxLength={MAX_LOCAL_NAME_CHARACTERS}
        onChange={setName}
      />
      <p className="secondary">
        The cluster uses the brokers, ports, users, configs and topics defined in the file, which Loupe reads
        at each start. Loupe does not run any command from the file. If the project already has a cluster,
        Loupe opens that cluster. Stop the file’s Kafka containers first.
      </p>
    </ConfirmDialog>
  )
}
