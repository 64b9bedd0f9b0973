import { ChevronDown, X } from 'lucide-react'
import { useEffect, useState } from 'react'
import { formatPartitions, parsePartitions } from '#logic/records/partition-text'
import { IconButton } from '../../ui/button.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { MenuButton } from '../../ui/menu.tsx'

export interface PartitionPickerProps {
  readonly partitionCount: number
  /** The selected partitions. An empty list means all partitions. */
  readonly selected: readonly number[]
  readonly onChange: (selected: readonly number[]) => void
}

/** If a topic has more partitions than this, no menu is shown, and the user must type the partition numbers. */
const MAX_MENU_ENTRIES = 32

/**
 * A field to select partitions of a topic. The user types a text such as `3, 7-12`, or selects partitions in a menu.
 */
export function PartitionPicker({ partitionCount, selected, onChange }: PartitionPickerProps) {
  const selectionText = formatPartitions(selected)
  const [text, setText] = useState(selectionText)
  useEffect(() => setText(selectionText), [selectionText])
  const parsedPartitions = parsePartitions(text, partitionCount)
  const applyText = () => {
    if (parsedPartitions !== null && formatPartitions(parsedPartitions) !== selectionText)
      onChange(parsedPartitions)
    else if (parsedPartitions !== null) setText(selectionText)
  }
  return (
    <TextField
      ariaLabel={`Partitions, 0 to ${partitionCount - 1}, such as 3, 7-12; empty for all`}
      isData
      className="partition-picker"
      value={text}
      placeholder="All partitions"
      error={parsedPartitions === null}
      onChange={setText}
      onBlur={applyText}
      onKeyDown={(event) => {
        if (event.key === 'Enter') applyText()
        else if (event.key === 'Escape') setText(selectionText)
      }}
      rightSection={
        partitionCount > MAX_MENU_ENTRIES ? (
          text !== '' && (
            <IconButton
              label="All partitions"
              isSmall
              icon={<X size={12} />}
              onClick={() => {
                setText('')
                onChange([])
              }}
            />
          )
        ) : (
          <PartitionMenu partitionCount={partitionCount} selected={selected} onChange={onChange} />
        )
      }
    />
  )
}

function PartitionMenu({ partitionCount, selected, onChange }: PartitionPickerProps) {
  const selectedPartitions = new Set(selected)
  const partitionEntries = Array.from({ length: partitionCount }, (_, partition) => ({
    id: String(partition),
    label: `Partition ${partition}`,
    isChecked: selectedPartitions.has(partition),
    onSelect: () => {
      const newSelection = new Set(selectedPartitions)
      if (!newSelection.delete(partition)) newSelection.add(partition)
      onChange([...newSelection].sort((left, right) => left - right))
    },
  }))
  const allPartitionsEntry = {
    id: 'all',
    label: 'All partitions',
    isChecked: selected.length === 0,
    onSelect: () => onChange([]),
  }
  return (
    <MenuButton
      label="Partitions"
      position="bottom-end"
      entries={[allPartitionsEntry, 'divider', ...partitionEntries]}
    >
      <button type="button" className="icon-button icon-button--small" aria-label="Choose partitions">
        <ChevronDown size={13} aria-hidden="true" />
      </button>
    </MenuButton>
  )
}
