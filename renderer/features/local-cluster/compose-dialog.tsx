import { useState } from 'react'
import { NEWEST_RELEASE } from '#broker/base/kafka-releases'
import { MAX_LOCAL_NAME_CHARACTERS } from '#contract/local-cluster'
import { unwrapText } from '#contract/logic/text/text-file'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { TextField } from '../../ui/text-field.tsx'

/** The file's values replace these. */
const PLACEHOLDERS = { brokerCount: 1, kafkaVersion: NEWEST_RELEASE, isSecured: false }

/** Creates and starts the cluster of a Compose file. */
export function ComposeDialog({ onClose }: { readonly onClose: () => void }) {
  const { select } = useConnections()
  const [path, setPath] = useState('')
  const [name, setName] = useState('')
  const [isPathMissing, setIsPathMissing] = useState(false)
  // Windows copies a path with quotes.
  const composeFile = unwrapText(path).replace(/^"(.*)"$/, '$1')
  const folderName = composeFile.split(/[/\\]/).findLast((part) => !/^$|\.ya?ml$/i.test(part)) ?? 'Compose'
  const defaultName = folderName.slice(0, MAX_LOCAL_NAME_CHARACTERS)
  const create = useAction({
    run: async ({ client }) => {
      const { connectionId } = await client.localCluster.create({
        ...PLACEHOLDERS,
        name: name.trim() || defaultName,
        composeFile,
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
        placeholder={defaultName}
        value={name}
        maxLength={MAX_LOCAL_NAME_CHARACTERS}
        onChange={setName}
      />
      <p className="secondary">
        The cluster uses the brokers, ports, users, configs and topics defined in the file, which Loupe reads
        at each start. Loupe does not run any command from the file. Stop the file’s Kafka containers first.
      </p>
    </ConfirmDialog>
  )
}
