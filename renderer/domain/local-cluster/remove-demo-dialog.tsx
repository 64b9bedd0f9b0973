import { useQueryClient } from '@tanstack/react-query'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { mutationProps } from '../requests/describe-error.tsx'

export function RemoveDemoDialog({
  status: { connectionId },
  onClose,
}: {
  readonly status: LocalClusterStatus
  readonly onClose: () => void
}) {
  const queryClient = useQueryClient()
  const removal = useAction({
    run: ({ client }) => client.localCluster.removeDemo({ connectionId }),
    onSuccess: ({ kept }) => {
      void queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) })
      if (kept.length === 0) onClose()
    },
  })
  if (removal.isSuccess)
    return (
      <Dialog
        name="local-cluster/the-demo-shop-is-removed"
        isOpen
        isTextOnly
        title="The demo shop is removed"
        onClose={onClose}
      >
        <p>Loupe kept the objects that your work depends on: {removal.data.kept.join(', ')}.</p>
        <p>
          A topic that is kept still contains the shop’s records. To remove them, delete the topic or its
          records.
        </p>
      </Dialog>
    )
  return (
    <ConfirmDialog
      name="local-cluster/remove-the-demo-shop"
      isDanger
      title="Remove the demo shop?"
      confirmLabel="Remove"
      {...mutationProps(removal)}
      onCancel={onClose}
      onConfirm={() => removal.mutate()}
    >
      <p>
        This deletes the shop’s topics with all their records, and its groups, schemas, connectors, query and
        files.
      </p>
      <p>
        Everything that you created is kept, as is any shop topic that your groups, streams or running
        applications use.
      </p>
    </ConfirmDialog>
  )
}
