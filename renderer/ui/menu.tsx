import { Menu as MantineMenu } from '@mantine/core'
import type { ReactElement, ReactNode } from 'react'
import { KeyHint } from './key-hint.tsx'

export interface MenuAction {
  readonly id: string
  readonly label: string
  readonly icon?: ReactNode
  readonly shortcut?: string
  readonly isDanger?: boolean
  /** If defined, the entry is a check box. The menu stays open after a click on it. */
  readonly isChecked?: boolean
  /** If set, the entry is disabled and shows this reason. */
  readonly disabledReason?: string | null | undefined
  /** Shown at the right, in place of a shortcut. */
  readonly detail?: ReactNode
  readonly onSelect: () => void
  /** Replaces `onSelect` while Alt is held. */
  readonly onAltSelect?: () => void
}

/** An action, a divider, or the caption of a group. */
export type MenuEntry = MenuAction | 'divider' | { readonly caption: string }

export interface MenuButtonProps {
  readonly entries: readonly MenuEntry[]
  /** The button that opens the menu. */
  readonly children: ReactElement
  readonly position?: 'bottom-start' | 'bottom-end'
  readonly label?: string
  /** True if the entries move the focus. It then does not return to the button. */
  readonly movesFocus?: boolean
}

export function MenuButton({
  entries,
  children,
  position = 'bottom-start',
  label,
  movesFocus,
}: MenuButtonProps) {
  return (
    <MantineMenu position={position} {...MENU_DEFAULTS} returnFocus={!movesFocus}>
      <MantineMenu.Target>{children}</MantineMenu.Target>
      <MantineMenu.Dropdown aria-label={label}>
        <MenuEntries entries={entries} />
      </MantineMenu.Dropdown>
    </MantineMenu>
  )
}

export interface ContextMenuProps {
  readonly at: { readonly x: number; readonly y: number } | null
  readonly entries: readonly MenuEntry[]
  readonly label: string
  readonly onClose: () => void
}

/**
 * A context menu that opens at the position `at`. The menu is closed while `at` is null.
 */
export function ContextMenu({ at, entries, label, onClose }: ContextMenuProps) {
  if (at === null) return null
  return (
    <MantineMenu
      opened
      position="bottom-start"
      offset={0}
      // Omit `keydown`, because the key that opens the menu would close it again.
      clickOutsideEvents={['mousedown', 'touchstart']}
      {...MENU_DEFAULTS}
      onChange={(isOpen) => {
        if (!isOpen) onClose()
      }}
    >
      <MantineMenu.Target>
        <button
          type="button"
          tabIndex={-1}
          aria-label={label}
          style={{ position: 'fixed', left: at.x, top: at.y, width: 0, height: 0 }}
        />
      </MantineMenu.Target>
      <MantineMenu.Dropdown aria-label={label}>
        <MenuEntries entries={entries} />
      </MantineMenu.Dropdown>
    </MantineMenu>
  )
}

const MENU_DEFAULTS = {
  withinPortal: true,
  // A long menu can fit neither below nor above its anchor, and then covers it.
  middlewares: { shift: { crossAxis: true } },
  shadow: 'none',
  trapFocus: true,
  returnFocus: true,
  transitionProps: { duration: 80 },
  menuItemTabIndex: 0,
  withInitialFocusPlaceholder: false,
} as const

function MenuEntries({ entries }: { readonly entries: readonly MenuEntry[] }) {
  return entries.map((entry, index) => {
    // Dividers have no id, so the React key is their index.
    if (entry === 'divider') return <MantineMenu.Divider key={`divider-${index}`} />
    if (!isAction(entry)) return <MantineMenu.Label key={entry.caption}>{entry.caption}</MantineMenu.Label>
    return <MenuActionItem key={entry.id} action={entry} />
  })
}

function MenuActionItem({ action }: { readonly action: MenuAction }) {
  const { label, icon, shortcut, isDanger, isChecked, disabledReason, onSelect } = action
  const isDisabled = disabledReason !== null && disabledReason !== undefined
  return (
    <MantineMenu.Item
      data-danger={isDanger}
      aria-disabled={isDisabled}
      role={isChecked === undefined ? 'menuitem' : 'menuitemcheckbox'}
      aria-checked={isChecked}
      closeMenuOnClick={isChecked === undefined}
      leftSection={isChecked === undefined ? icon : <CheckMark isChecked={isChecked} />}
      rightSection={shortcut === undefined ? action.detail : <KeyHint keys={shortcut} />}
      onClick={({ altKey }) => {
        if (!isDisabled) (altKey ? (action.onAltSelect ?? onSelect) : onSelect)()
      }}
      onKeyDownCapture={(event) => {
        // A browser does not click a button on Alt+Enter.
        if (event.altKey && event.key === 'Enter' && action.onAltSelect !== undefined)
          event.currentTarget.dispatchEvent(new MouseEvent('click', { bubbles: true, altKey: true }))
      }}
    >
      {label}
      {isDisabled && <span className="menu-reason">{disabledReason}</span>}
    </MantineMenu.Item>
  )
}

function CheckMark({ isChecked }: { readonly isChecked: boolean }) {
  return (
    <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
      {isChecked && <path d="M3 7.5 6 10l5-6" fill="none" stroke="currentColor" strokeWidth="1.6" />}
    </svg>
  )
}

function isAction(entry: MenuEntry): entry is MenuAction {
  return entry !== 'divider' && 'onSelect' in entry
}
