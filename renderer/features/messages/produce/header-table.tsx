import { MoreHorizontal, Plus } from 'lucide-react'
import { useRef, useState } from 'react'
import { cx } from '../../../lib/cx.ts'
import { Button, IconButton, LinkButton } from '../../../ui/button.tsx'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import { EMPTY_PAYLOAD, type HeaderDraft, isEdited, type PayloadMode, withMode } from './draft.ts'
import { type PayloadInputProps, PayloadLineEditor } from './payload-input.tsx'

export interface HeaderTableProps {
  readonly headers: readonly HeaderDraft[]
  /** The indexes of invalid headers. */
  readonly invalidIndexes: ReadonlySet<number>
  readonly suggest: PayloadInputProps['suggest']
  readonly onChange: (headers: readonly HeaderDraft[]) => void
  readonly onSubmit: () => void
}

/** A longer name scrolls, so that its value keeps some room. */
const MAX_NAME_COLUMNS = 44

/** More rows would leave the editor of the value fewer than 20 lines in the default window. The CSS has their height. */
const FOLDED_HEADER_COUNT = 3

export function HeaderTable({ headers, invalidIndexes, suggest, onChange, onSubmit }: HeaderTableProps) {
  const tableRef = useRef<HTMLDivElement>(null)
  const [isExpanded, setExpanded] = useState(false)
  const updateHeader = (id: number, changes: Partial<HeaderDraft>) =>
    onChange(headers.map((header) => (header.id === id ? { ...header, ...changes } : header)))
  const addHeader = () => {
    const id = headers.reduce((highest, header) => Math.max(highest, header.id + 1), 0)
    onChange([...headers, { id, key: '', value: EMPTY_PAYLOAD }])
    requestAnimationFrame(() =>
      tableRef.current?.querySelector<HTMLInputElement>('.header-row:last-child input')?.focus(),
    )
  }
  return (
    <section className={cx('produce-headers', isExpanded && 'is-expanded')} aria-label="Headers">
      <div className="produce-label">
        <h3>Headers</h3>
        {headers.length > FOLDED_HEADER_COUNT && (
          <LinkButton aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {isExpanded ? 'Fewer' : `All ${headers.length}`}
          </LinkButton>
        )}
      </div>
      {headers.length > 0 && (
        <div className="header-table" ref={tableRef}>
          {headers.map(({ id, key, value }, index) => (
            <div
              key={id}
              className={cx('header-row', isEdited(value) && 'is-edited')}
              role="group"
              aria-label={`Header ${key || index + 1}`}
            >
              <input
                className="header-name mono"
                aria-label="Header name"
                aria-invalid={invalidIndexes.has(index)}
                style={{ minWidth: `${Math.min(Math.max(key.length, 16), MAX_NAME_COLUMNS) + 2}ch` }}
                value={key}
                placeholder="name"
                spellCheck={false}
                autoComplete="off"
                onChange={(event) => updateHeader(id, { key: event.currentTarget.value })}
              />
              <PayloadLineEditor
                label="Header value"
                draft={value}
                placeholder="value"
                isInvalid={invalidIndexes.has(index)}
                suggest={suggest}
                onChange={(next) => updateHeader(id, { value: next })}
                onSubmit={onSubmit}
              />
              <MenuButton
                position="bottom-end"
                label="Header"
                entries={headerMenuEntries(value.mode, {
                  setMode: (mode) => updateHeader(id, { value: withMode(value, mode) }),
                  remove: () => onChange(headers.filter((header) => header.id !== id)),
                })}
              >
                <IconButton
                  isSmall
                  label={`Options for header ${key || index + 1}`}
                  icon={<MoreHorizontal size={13} />}
                />
              </MenuButton>
            </div>
          ))}
        </div>
      )}
      <Button variant="quiet" isSmall icon={<Plus size={13} />} onClick={addHeader}>
        Add
      </Button>
    </section>
  )
}

const MODE_LABELS = {
  text: 'Text',
  hex: 'Bytes as hex digits',
  file: 'Content of a file',
  empty: 'Empty, 0 bytes',
  null: 'Null',
} as const

function headerMenuEntries(
  mode: PayloadMode,
  actions: { readonly setMode: (mode: PayloadMode) => void; readonly remove: () => void },
): readonly MenuEntry[] {
  const modes = ['text', 'hex', 'file', 'empty', 'null'] as const
  return [
    { caption: 'Value' },
    ...modes.map((value) => ({
      id: value,
      label: MODE_LABELS[value],
      disabledReason: value === mode ? 'Selected' : null,
      onSelect: () => actions.setMode(value),
    })),
    'divider',
    { id: 'remove', label: 'Remove header', onSelect: actions.remove },
  ]
}
