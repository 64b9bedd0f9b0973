import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Copy, CopyPlus, FolderOpen, History, Laptop, Trash2 } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import type { GroupListing } from '#contract/kafka/groups'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useMissingPermissions } from '../../domain/access/use-missing-permissions.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { copyText } from '../../lib/clipboard.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { deletionConsequence, deletionProblem } from './group-text.ts'
import { NewGroupDialog } from './new-group-dialog.tsx'

export interface GroupActionTarget {
  readonly groupId: string
  readonly kind: GroupListing['kind']
  readonly state: string
  readonly memberCount: number | null
  readonly topics: readonly string[]
}

export interface GroupActions {
  readonly menuEntriesForList: (group: GroupActionTarget) => readonly MenuEntry[]
  /**
   * Menu entries for the group page. They are the entries for the group list, without those that the page shows as buttons.
   */
  readonly menuEntriesForPage: (group: GroupActionTarget) => readonly MenuEntry[]
  readonly dialogs: ReactNode
}

/** Returns the menu entries for a group, and the dialogs that they open. Used by the group list and the group page. */
export function useGroupActions(onDeleted?: () => void): GroupActions {
  const [groupToClone, setGroupToClone] = useState<Pick<GroupActionTarget, 'groupId' | 'topics'> | null>(null)
  const [groupToDelete, setGroupToDelete] = useState<Pick<GroupActionTarget, 'groupId' | 'kind'> | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()

  const menuEntriesForPage = ({
    groupId,
    kind,
    state,
    memberCount,
    topics,
  }: GroupActionTarget): readonly MenuEntry[] => [
    {
      id: 'copy',
      label: 'Copy group id',
      icon: <Copy size={14} />,
      shortcut: 'mod+c',
      onSelect: () => void copyText(groupId),
    },
    'divider',
    ...(kind === 'share'
      ? []
      : [
          {
            id: 'clone',
            label: 'Clone group…',
            icon: <CopyPlus size={14} />,
            onSelect: () => setGroupToClone({ groupId, topics }),
          },
        ]),
    readOnlyReason !== null
      ? { caption: readOnlyReason }
      : {
          id: 'delete',
          label: 'Delete group…',
          icon: <Trash2 size={14} />,
          isDanger: true,
          disabledReason: deletionProblem(state, memberCount),
          onSelect: () => setGroupToDelete({ groupId, kind }),
        },
  ]
  return {
    menuEntriesForPage,
    menuEntriesForList: (group) => [
      {
        id: 'open',
        label: 'Open',
        icon: <FolderOpen size={14} />,
        shortcut: 'Enter',
        onSelect: () => openPage(routes.group(connectionId, group.groupId)),
      },
      {
        id: 'reset',
        label: 'Reset offsets',
        icon: <History size={14} />,
        onSelect: () => openPage(routes.group(connectionId, group.groupId, { view: 'reset' })),
      },
      {
        id: 'reproduce',
        label: 'Reproduce locally…',
        icon: <Laptop size={14} />,
        onSelect: () => openPage(routes.group(connectionId, group.groupId, { dialog: 'reproduce' })),
      },
      ...menuEntriesForPage(group),
    ],
    dialogs: (
      <>
        {groupToClone !== null && (
          <NewGroupDialog source={groupToClone} onClose={() => setGroupToClone(null)} />
        )}
        {groupToDelete !== null && (
          <DeleteGroupDialog
            {...groupToDelete}
            onClose={() => setGroupToDelete(null)}
            {...(onDeleted === undefined ? {} : { onDeleted })}
          />
        )}
      </>
    ),
  }
}

interface DeleteGroupDialogProps {
  readonly groupId: string
  readonly kind: GroupListing['kind']
  readonly onClose: () => void
  readonly onDeleted?: () => void
}

function DeleteGroupDialog({ groupId, kind, onClose, onDeleted }: DeleteGroupDialogProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  // The offsets at the time when the dialog opened. The key is outside that of the connection, so a refresh keeps them.
  const seenGroup = useQuery({
    queryKey: ['group-to-delete', connectionId, groupId],
    queryFn: ({ signal }) => client.groups.get({ connectionId, groupId }, { signal }),
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
  const refusal = useMissingPermissions([{ operation: 'Delete', group: groupId }])
  const deleteMutation = useAction({
    run: ({ client }) =>
      client.groups.delete({
        connectionId,
        groupId,
        expectedOffsets: seenGroup.data?.partitions,
        confirmation: groupId,
      }),
    onError: () => void seenGroup.refetch(),
    onSuccess: async () => {
      await queryClient.invalidateQueries({ queryKey: groupQueries.all(connectionId) })
      onClose()
      onDeleted?.()
    },
  })
  return (
    <ConfirmDialog
      name="groups/delete-group"
      title={kind === 'share' ? 'Delete share group' : 'Delete consumer group'}
      confirmLabel="Delete group"
      isDanger
      {...(groupId === '' ? {} : { nameToType: groupId })}
      isBusy={deleteMutation.isPending}
      problem={deleteMutation.isError ? errorMessage(deleteMutation.error) : refusal}
      onCancel={onClose}
      onConfirm={() => deleteMutation.mutate()}
    >
      {deletionConsequence(kind)}
    </ConfirmDialog>
  )
}
