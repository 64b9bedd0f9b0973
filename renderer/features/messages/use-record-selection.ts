/** The records that the user has selected to copy. The table shows its check boxes only while there are some. */
import { useCallback, useState } from 'react'
import { plural } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import { useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { recordRowKey } from '../../domain/records/table/columns.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'

export function useRecordSelection(topic: string, rows: readonly RecordPreview[]) {
  const openCopy = useOpenCopy()
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set())
  const selectionEntries = useCallback(
    (row: RecordPreview): readonly MenuEntry[] => {
      const isSelected = selected.has(recordRowKey(row))
      const chosenRows = isSelected
        ? rows.filter((candidate) => selected.has(recordRowKey(candidate)))
        : [row]
      const records = chosenRows.map(({ partition, offset }) => ({ partition, offset }))
      const sendEntry = {
        id: 'copy-to',
        label: `Send ${plural(records.length, 'record')} to a topic or file…`,
        onSelect: () => openCopy({ topic: row.topic ?? topic, records }),
      }
      // A copy has one source.
      if (row.topic !== undefined) return ['divider', sendEntry]
      return [
        'divider',
        selected.size === 0
          ? {
              id: 'select',
              label: 'Select several records',
              onSelect: () => setSelected(new Set([recordRowKey(row)])),
            }
          : {
              id: 'select',
              label: 'Clear the selection',
              shortcut: 'Escape',
              onSelect: () => setSelected(new Set()),
            },
        sendEntry,
      ]
    },
    [topic, rows, selected, openCopy],
  )
  return {
    selectionEntries,
    selectionProps: selected.size === 0 ? {} : { selection: { selected, onChange: setSelected } },
  }
}
