import type { Ref } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import type { ProducedRecord } from '#contract/kafka/producing'

export interface ProducePanelProps {
  readonly panelRef?: Ref<HTMLElement>
  readonly topic: string
  readonly partitionCount: number
  readonly onClose: () => void
  /** Called after a record was produced, with a row for the record table. */
  readonly onSent: (row: RecordPreview) => void
  /** Shows a produced record in the record table. */
  readonly onShow: (record: ProducedRecord) => void
  /** Starts a live tail that shows only the records from one bulk produce run. */
  readonly onFollowRun: (id: string) => void
}
