import { ChevronDown } from 'lucide-react'
import { IconButton } from '../../../ui/button.tsx'
import { MenuButton } from '../../../ui/menu.tsx'
import { Segmented } from '../../../ui/segmented.tsx'
import type { PayloadMode } from './draft.ts'

export const MODE_LABELS: Readonly<Record<PayloadMode, string>> = {
  text: 'Text',
  hex: 'Hex',
  file: 'File',
  empty: 'Empty',
  null: 'Null',
}

const CONTENT_MODES = ['text', 'hex', 'file'] as const

export interface PayloadModesProps {
  /** The part of the record that this control applies to: `Key` or `Value`. */
  readonly partLabel: string
  readonly mode: PayloadMode
  readonly onChange: (mode: PayloadMode) => void
}

/** Lets the user choose whether a key or value is text, empty or null. The menu also offers hex and file input. */
export function PayloadModes({ partLabel, mode, onChange }: PayloadModesProps) {
  const contentMode = mode === 'hex' || mode === 'file' ? mode : 'text'
  const visibleModes: readonly PayloadMode[] = [contentMode, 'empty', 'null']
  return (
    <span className="payload-modes">
      <Segmented
        label={`${partLabel} is`}
        value={mode}
        options={visibleModes.map((value) => ({ value, label: MODE_LABELS[value] }))}
        onChange={onChange}
      />
      <MenuButton
        label={`Enter the ${partLabel.toLowerCase()} as`}
        entries={CONTENT_MODES.map((value) => ({
          id: value,
          label: CONTENT_LABELS[value],
          onSelect: () => onChange(value),
        }))}
      >
        <IconButton
          isSmall
          label={`Enter the ${partLabel.toLowerCase()} as hex or from a file`}
          icon={<ChevronDown size={13} />}
        />
      </MenuButton>
    </span>
  )
}

const CONTENT_LABELS = { text: 'Text', hex: 'Bytes as hex digits', file: 'Content of a file' } as const
