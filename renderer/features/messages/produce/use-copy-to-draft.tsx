import { type ReactNode, useCallback, useState } from 'react'
import type { RecordDetail } from '#contract/kafka/messages'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { draftFromRecord, type ProduceDraft } from './draft.ts'
import { useDraft } from './draft-store.ts'

export interface CopyToDraft {
  /** Copies a record to the Produce panel. Asks for confirmation if the copy would replace an unsent draft. */
  readonly editAsNew: (record: RecordDetail) => void
  /** The confirmation dialog, which the caller must render. */
  readonly dialog: ReactNode
}

/** Implements the "Edit as new" action, which copies an existing record to the Produce panel. */
export function useCopyToDraft(topic: string, openProducePanel: () => void): CopyToDraft {
  const { setDraft, isUnsent } = useDraft(useConnectionId(), topic)
  const [pendingDraft, setPendingDraft] = useState<ProduceDraft | null>(null)
  const editAsNew = useCallback(
    (record: RecordDetail) => {
      const copiedDraft = draftFromRecord(record)
      openProducePanel()
      if (isUnsent) setPendingDraft(copiedDraft)
      else setDraft(copiedDraft)
    },
    [isUnsent, setDraft, openProducePanel],
  )
  const dialog = pendingDraft !== null && (
    <ConfirmDialog
      name="messages/replace-your-draft"
      title="Replace your draft?"
      confirmLabel="Replace"
      onCancel={() => setPendingDraft(null)}
      onConfirm={() => {
        setDraft(pendingDraft)
        setPendingDraft(null)
      }}
    >
      You have an unsent message for {topic}. Replace it with a copy of this record?
    </ConfirmDialog>
  )
  return { editAsNew, dialog }
}
