/** Compares any two records: the user marks one, and then chooses another in any topic or connection. */
import { type ReactNode, useMemo, useState } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { CompareDialog } from '../../domain/records/compare-dialog.tsx'
import { useTabFormats } from '../../domain/records/tab-formats.ts'
import { formatLocation, type RecordLocation, toRecordIdentity } from '../../domain/records/use-record.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import type { MenuEntry } from '../../ui/menu.tsx'

type Position = Pick<RecordPreview, 'topic' | 'topicId' | 'partition' | 'offset' | 'timestampMs'>

export interface Comparison {
  readonly menuEntries: (record: Position) => readonly MenuEntry[]
  readonly open: (before: Position, after: Position) => void
  readonly dialog: ReactNode
}

const markedRecord = createStore<RecordLocation | null>(null)

export function useComparison(topic: string, formats: PayloadFormats): Comparison {
  const connectionId = useConnectionId()
  const { findRowSource } = useTabFormats()
  const marked = useStore(markedRecord)
  const [pair, setPair] = useState<{
    readonly before: RecordLocation
    readonly after: RecordLocation
  } | null>(null)
  return useMemo(() => {
    const locate = (row: Position) => ({
      connectionId,
      ...findRowSource({ topic: row.topic === topic ? undefined : row.topic }, { topic, formats }),
      ...toRecordIdentity(row),
    })
    return {
      menuEntries: (record) => [
        { id: 'mark', label: 'Select for comparison', onSelect: () => markedRecord.set(locate(record)) },
        {
          id: 'compare',
          label: `Compare with ${marked === null ? 'the selected record' : formatLocation(marked)}`,
          disabledReason: marked === null ? 'First select a record for comparison.' : null,
          onSelect: () => setPair(marked && { before: marked, after: locate(record) }),
        },
      ],
      open: (before, after) => setPair({ before: locate(before), after: locate(after) }),
      dialog: pair !== null && <CompareDialog {...pair} onClose={() => setPair(null)} />,
    }
  }, [connectionId, findRowSource, topic, formats, marked, pair])
}
