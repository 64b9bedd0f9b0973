import { useCallback, useState } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { DeleteRecordsDialog, type RecordDeletion } from '../../domain/topics/delete-records-dialog.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'

/** The menu entry that deletes a record together with the earlier ones of its partition, and its dialog. */
export function useRecordDeletion(listTopic: string) {
  const { readOnlyReason } = useGuardedAction()
  const [deletion, setDeletion] = useState<RecordDeletion | null>(null)
  const deletionEntry = useCallback(
    ({ topic = listTopic, topicId, partition, offset }: RecordPreview): MenuEntry => ({
      id: 'delete',
      label: 'Delete up to this record…',
      isDanger: true,
      disabledReason: readOnlyReason,
      onSelect: () => setDeletion({ topic, topicId, partition, beforeOffset: offset + 1 }),
    }),
    [listTopic, readOnlyReason],
  )
  return {
    deletionEntry,
    deletionDialog: deletion && (
      <DeleteRecordsDialog deletions={[deletion]} onClose={() => setDeletion(null)} />
    ),
  }
}
