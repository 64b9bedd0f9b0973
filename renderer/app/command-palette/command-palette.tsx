import { Modal } from '@mantine/core'
import { useIsFetching } from '@tanstack/react-query'
import { useEffect, useId, useRef } from 'react'
import { MAX_LINK_CHARACTERS } from '#logic/app-links'
import { KeyHint } from '../../ui/key-hint.tsx'
import { PaletteOption } from './palette-option.tsx'
import { usePalette } from './use-palette.ts'
import type { ShellActions } from './use-shell-commands.ts'
import './command-palette.css'

export interface CommandPaletteProps {
  readonly isOpen: boolean
  readonly onClose: () => void
  readonly shellActions: ShellActions
}

export function CommandPalette({ isOpen, onClose, shellActions }: CommandPaletteProps) {
  return (
    <Modal.Root
      opened={isOpen}
      onClose={onClose}
      size={600}
      yOffset="10vh"
      classNames={{ content: 'palette', body: 'palette-body' }}
      // The opening animation is disabled: the input has no focus during the animation, so the user's first keystrokes
      // would be lost.
      transitionProps={{ duration: 0 }}
    >
      <Modal.Overlay />
      <Modal.Content aria-label="Go to anything">
        <Modal.Body>{isOpen && <PaletteContent onClose={onClose} shellActions={shellActions} />}</Modal.Body>
      </Modal.Content>
    </Modal.Root>
  )
}

const focusOnMount = (input: HTMLInputElement | null) => input?.focus()

function PaletteContent({ onClose, shellActions }: Omit<CommandPaletteProps, 'isOpen'>) {
  const { query, rows, activeIndex, command, setQuery, setActiveIndex, choose, onKeyDown } = usePalette(
    shellActions,
    onClose,
  )
  const isLoading = useIsFetching({ predicate: ({ state }) => state.status === 'pending' }) > 0
  const listId = useId()
  const listRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    listRef.current?.children[activeIndex]?.scrollIntoView({ block: 'nearest' })
  }, [activeIndex])
  return (
    <>
      <div className="palette-head">
        {command !== null && <span className="palette-command truncate">{command.title}</span>}
        <input
          className="palette-input"
          data-autofocus
          // While the user picks the target of an action, Escape returns to the action list. Without this attribute,
          // Mantine would close the dialog instead.
          data-mantine-stop-propagation={command !== null}
          ref={focusOnMount}
          role="combobox"
          aria-label={command === null ? 'Go to anything' : command.title}
          aria-expanded="true"
          aria-controls={listId}
          aria-activedescendant={rows.length > 0 ? `${listId}-${activeIndex}` : undefined}
          placeholder={command === null ? 'Go to topic, group or page; > for actions' : 'Type a name'}
          spellCheck={false}
          // A link that is too long stays too long. A pasted file would freeze the search.
          maxLength={MAX_LINK_CHARACTERS + 1}
          autoComplete="off"
          value={query}
          onChange={(event) => setQuery(event.currentTarget.value)}
          onKeyDown={onKeyDown}
        />
      </div>
      <div ref={listRef} className="palette-list" role="listbox" id={listId} aria-label="Results">
        {rows.map((row, index) => (
          <PaletteOption
            key={`${row.kind}:${row.id}`}
            id={`${listId}-${index}`}
            row={row}
            isActive={index === activeIndex}
            onHover={() => setActiveIndex(index)}
            onChoose={() => choose(row)}
          />
        ))}
        {rows.length === 0 && (
          <div className="palette-none">
            {isLoading
              ? 'Loading…'
              : query === ''
                ? 'This cluster has no resources for this action.'
                : `No results for “${query}” on the connected clusters.`}
          </div>
        )}
      </div>
      <div className="palette-footer">
        <span>
          <KeyHint keys="Enter" /> {command === null ? 'open' : 'select'}
        </span>
        {command === null && (
          <span>
            <KeyHint keys=">" /> actions
          </span>
        )}
        <span>
          <KeyHint keys="Esc" /> {command === null ? 'close' : 'back'}
        </span>
      </div>
    </>
  )
}
