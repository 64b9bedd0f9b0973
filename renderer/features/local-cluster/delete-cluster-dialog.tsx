import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { ConnectionUses } from '../../domain/connection/connection-uses.tsx'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import type { ClusterDialogProps } from './cluster-dialog-props.ts'

export function DeleteClusterDialog({ status: { connectionId, settings }, onClose }: ClusterDialogProps) {
  const { select } = useConnections()
  const remove = useAction({
    run: ({ client }, confirmation: string) => client.localCluster.remove({ connectionId, confirmation }),
    onSuccess: () => select(LOCAL_CONNECTION_ID),
  })
  return (
    <ConfirmDialog
      name="local-cluster/delete-cluster"
      title={`Delete ${settings.name}`}
      confirmLabel="Delete cluster"
      isDanger
      nameToType={settings.name}
      {...mutationProps(remove)}
      onCancel={onClose}
      onConfirm={(name) => remove.mutate(name)}
    >
      <p className="secondary">
        The cluster stops. Its topics, records, schemas, connectors, queries and snapshots are deleted
        permanently, and so is its connection.
      </p>
      <ConnectionUses connectionId={connectionId} />
    </ConfirmDialog>
  )
}
