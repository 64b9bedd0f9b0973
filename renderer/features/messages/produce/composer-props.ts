import type { Ref } from 'react'
import type { RecordPreview } from '#contract/messages'
import type { ProducedRecord } from '#contract/producing'

export interface ComposerProps {
  readonly panelRef?: Ref<HTMLElement>
  readonly topic: string
  readonly partitionCount: number
  readonly onClose: () => void
  /** Called after a record was stored, with its row for the list. */
  readonly onSent: (row: RecordPreview) => void
  /** Shows a sent record in the list. */
  readonly onShow: (stored: ProducedRecord) => void
  /** Starts a live tail of the records of a bulk produce run. */
  readonly onFollowRun: (id: string) => void
}
