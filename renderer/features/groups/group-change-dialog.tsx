import { useQueryClient } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { assertAllChanged } from '../../domain/groups/offsets-result.ts'
import { mutationProps } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'

/** A change to a member or to the offsets of a group. */
export type GroupChange =
  | { readonly kind: 'delete-offsets'; readonly topic: string }
  | {
      readonly kind: 'remove-member'
      readonly memberId: string
      readonly instanceId: string | null
      readonly clientId: string
    }

export interface GroupChangeDialogProps {
  readonly groupId: string
  readonly change: GroupChange
  /** Called after the change, because a remote group is otherwise read only every few seconds. */
  readonly onChanged?: () => void
  readonly onClose: () => void
}

/** Asks for confirmation, then applies a change to the group. Shows the error if the cluster rejects the change. */
export function GroupChangeDialog({ groupId, change, onChanged, onClose }: GroupChangeDialogProps) {
  const queryClient = useQueryClient()
  const { id: connectionId, guard } = useConnection()
  const mutation = useAction({
    run: async ({ client }) => {
      const baseRequest = { connectionId, groupId, confirmation: groupId }
      if (change.kind === 'delete-offsets')
        assertAllChanged(await client.offsets.deleteTopicOffsets({ ...baseRequest, topic: change.topic }))
      else
        await client.offsets.removeMember({
          ...baseRequest,
          memberId: change.memberId,
          instanceId: change.instanceId,
        })
    },
    onSuccess: async () => {
      onChanged?.()
      await queryClient.invalidateQueries({ queryKey: groupQueries.all(connectionId) })
      onClose()
    },
  })
  const { title, label, text } = describeChange(change)
  return (
    <ConfirmDialog
      name="groups/group-change"
      title={title}
      confirmLabel={label}
      isDanger
      {...(guard === 'typed' ? { nameToType: groupId } : {})}
      {...mutationProps(mutation)}
      onCancel={onClose}
      onConfirm={() => mutation.mutate()}
    >
      {text}
    </ConfirmDialog>
  )
}

function describeChange(change: GroupChange): {
  readonly title: string
  readonly label: string
  readonly text: ReactNode
} {
  if (change.kind === 'delete-offsets')
    return {
      title: `Delete the offsets of ${change.topic}`,
      label: 'Delete offsets',
      text: 'Consumers that read the topic again start at the position set by their auto.offset.reset config. The current offsets are saved, and you can restore them on the “Reset offsets” page while the group has no members.',
    }
  return {
    title: `Remove ${change.instanceId ?? change.clientId}`,
    label: 'Remove member',
    text: 'The group assigns the partitions of this member to other members. If the client is still running, it joins the group again.',
  }
}
