import { useState } from 'react'
import { plural } from '#broker/data'
import { type ClusterSnapshot, MAX_LOCAL_NAME_CHARACTERS } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import type { ClusterDialogProps } from './cluster-dialog-props.ts'

export function SaveSnapshotDialog({ status, onClose }: ClusterDialogProps) {
  const [name, setName] = useState('')
  const [isSubmitted, setIsSubmitted] = useState(false)
  const isEmpty = name.trim() === ''
  const save = useAction({
    run: ({ client }) => client.localCluster.saveSnapshot({ connectionId: status.connectionId, name }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/save-snapshot"
      title={`Save a snapshot of ${status.settings.name}`}
      confirmLabel="Save snapshot"
      {...mutationProps(save)}
      onCancel={onClose}
      onConfirm={() => (isEmpty ? setIsSubmitted(true) : save.mutate())}
    >
      <TextField
        label="Name"
        value={name}
        maxLength={MAX_LOCAL_NAME_CHARACTERS}
        error={isSubmitted && isEmpty ? 'Enter a name.' : null}
        onChange={setName}
        autoFocus
      />
      <RestartNotice status={status} />
    </ConfirmDialog>
  )
}

export function RestoreSnapshotDialog({
  status,
  snapshot,
  onClose,
}: ClusterDialogProps & { readonly snapshot: ClusterSnapshot }) {
  const restore = useAction({
    run: ({ client }) =>
      client.localCluster.restoreSnapshot({ connectionId: status.connectionId, snapshotId: snapshot.id }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/restore-snapshot"
      title={`Restore ${snapshot.name}`}
      confirmLabel="Restore snapshot"
      isDanger
      {...mutationProps(restore)}
      onCancel={onClose}
      onConfirm={() => restore.mutate()}
    >
      <p className="secondary">
        All data of {status.settings.name} is replaced. To keep the current data, save another snapshot first.
        {snapshot.brokerCount !== status.brokerCount &&
          ` The cluster returns to ${plural(snapshot.brokerCount, 'broker')}.`}
      </p>
      <RestartNotice status={status} />
    </ConfirmDialog>
  )
}

export function DeleteSnapshotDialog({
  status,
  snapshot,
  onClose,
}: ClusterDialogProps & { readonly snapshot: ClusterSnapshot }) {
  const remove = useAction({
    run: ({ client }) =>
      client.localCluster.removeSnapshot({ connectionId: status.connectionId, snapshotId: snapshot.id }),
    onSuccess: onClose,
  })
  return (
    <ConfirmDialog
      name="local-cluster/delete-snapshot"
      title={`Delete ${snapshot.name}`}
      confirmLabel="Delete snapshot"
      isDanger
      {...mutationProps(remove)}
      onCancel={onClose}
      onConfirm={() => remove.mutate()}
    >
      <p className="secondary">
        The snapshot is deleted permanently. The data of the cluster does not change.
      </p>
    </ConfirmDialog>
  )
}

function RestartNotice({ status }: Pick<ClusterDialogProps, 'status'>) {
  return (
    status.nodes.some(({ state }) => state !== 'stopped') && (
      <p className="secondary">The cluster stops while its files are copied, and then starts again.</p>
    )
  )
}
