import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupQueries } from '../../domain/requests/queries.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Dialog, DialogFooter } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

export interface NewGroupDialogProps {
  /** The id and topics of the group whose offsets are copied. Null if the new group is not a clone. */
  readonly source: { readonly groupId: string; readonly topics: readonly string[] } | null
  readonly onClose: () => void
}

/** Asks for the id of a new group, then opens the page on which the user selects the group's initial offsets. */
export function NewGroupDialog({ source, onClose }: NewGroupDialogProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { data } = useQuery(groupQueries.list(useClient(), connectionId))
  const [groupId, setGroupId] = useState('')
  const [problem, setProblem] = useState<string | null>(null)
  const submit = () => {
    const id = groupId.trim()
    if (id === '') return setProblem('Enter a group id.')
    if (data?.groups.some((group) => group.groupId === id) === true)
      return setProblem('A group with this id already exists. Open it to reset its offsets.')
    onClose()
    const sourceParams = source === null ? {} : { source: source.groupId, topics: source.topics }
    openPage(routes.group(connectionId, id, { view: 'reset', ...sourceParams }))
  }
  return (
    <Dialog
      name="groups/new-group"
      isOpen
      title={source === null ? 'Create consumer group' : `Clone ${source.groupId}`}
      onClose={onClose}
      onSubmit={submit}
      footer={<DialogFooter confirmLabel="Choose offsets" onCancel={onClose} />}
    >
      <TextField
        label="Group id"
        help="Kafka creates the group when its first offsets are committed."
        value={groupId}
        error={problem}
        isData
        autoFocus
        onChange={(value) => {
          setGroupId(value)
          setProblem(null)
        }}
      />
    </Dialog>
  )
}
