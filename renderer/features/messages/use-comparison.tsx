/** Compares any two records: the user marks one, and then chooses another in any topic or connection. */
import { type ReactNode, useMemo, useState } from 'react'
import type { RecordPreview } from '#contract/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { CompareDialog } from '../../domain/records/compare-dialog.tsx'
import { findRowSource } from '../../domain/records/topic-formats.ts'
import { formatLocation, type RecordLocation } from '../../domain/records/use-record.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import type { MenuEntry } from '../../ui/menu.tsx'

type Position = Pick<RecordPreview, 'topic' | 'topicId' | 'partition' | 'offset'>

export interface Comparison {
  readonly menuEntries: (record: Position) => readonly MenuEntry[]
  readonly open: (before: Position, after: Position) => void
  readonly dialog: ReactNode
}

const markedRecord = createStore<RecordLocation | null>(null)

export function useComparison(topic: string, formats: PayloadFormats): Comparison {
  const connectionId = useConnectionId()
  const marked = useStore(markedRecord)
  const [pair, setPair] = useState<{
    readonly before: RecordLocation
    readonly after: RecordLocation
  } | null>(null)
  return useMemo(() => {
    const locate = ({ topic: ownTopic, topicId, partition, offset }: Position) => ({
      connectionId,
      ...findRowSource(
        connectionId,
        { topic: ownTopic === topic ? undefined : ownTopic },
        { topic, formats },
      ),
      topicId,
      partition,
      offset,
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
  }, [connectionId, topic, formats, marked, pair])
}
