import { type ReactNode, useCallback, useState } from 'react'
import type { RecordDetail } from '#contract/messages'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { draftOf, type ProduceDraft } from './draft.ts'
import { useDraft } from './draft-store.ts'

export interface CopyToDraft {
  /** Copies a record to the Produce panel. Asks for confirmation if this replaces a message that was not sent. */
  readonly editAsNew: (record: RecordDetail) => void
  /** The confirmation dialog, which the caller must render. */
  readonly dialog: ReactNode
}

/** "Edit as new" for the records of a topic. */
export function useCopyToDraft(topic: string, openComposer: () => void): CopyToDraft {
  const { setDraft, isUnsent } = useDraft(useConnectionId(), topic)
  const [replacement, setReplacement] = useState<ProduceDraft | null>(null)
  const editAsNew = useCallback(
    (record: RecordDetail) => {
      const next = draftOf(record)
      openComposer()
      if (isUnsent) setReplacement(next)
      else setDraft(next)
    },
    [isUnsent, setDraft, openComposer],
  )
  const dialog = replacement !== null && (
    <ConfirmDialog
      title="Replace your draft?"
      confirmLabel="Replace"
      onCancel={() => setReplacement(null)}
      onConfirm={() => {
        setDraft(replacement)
        setReplacement(null)
      }}
    >
      You have an unsent message for {topic}. Replace it with a copy of this record?
    </ConfirmDialog>
  )
  return { editAsNew, dialog }
}
