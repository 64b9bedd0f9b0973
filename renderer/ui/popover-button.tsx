import { Popover } from '@mantine/core'
import { ChevronDown } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Button } from './button.tsx'
import { PopoverContext } from './popover-context.ts'

export interface PopoverButtonProps {
  readonly label: ReactNode
  /** The accessible name of the panel. */
  readonly panelLabel: string
  readonly title?: string
  readonly width: number
  /** If true, the button is plain text, and the panel opens above it. */
  readonly isInStatusBar?: boolean
  /** If true, the button is small and has no frame. */
  readonly isQuiet?: boolean
  /** Returns the content of the panel. `close` closes the panel and returns the focus to the button. */
  readonly children: (close: () => void) => ReactNode
}

/**
 * A button that opens a small panel with controls. The panel closes when the user presses Escape or clicks outside it.
 */
export function PopoverButton({
  label,
  panelLabel,
  title,
  width,
  isInStatusBar = false,
  isQuiet = false,
  children,
}: PopoverButtonProps) {
  const [isOpen, setOpen] = useState(false)
  const close = () => setOpen(false)
  return (
    <Popover
      opened={isOpen}
      onChange={setOpen}
      position={isInStatusBar ? 'top-end' : 'bottom-end'}
      offset={4}
      width={width}
      shadow="none"
      trapFocus
      returnFocus
      withinPortal
      transitionProps={{ duration: 80 }}
    >
      <Popover.Target>
        {isInStatusBar ? (
          <button
            type="button"
            className="status-button"
            aria-expanded={isOpen}
            title={title}
            onClick={() => setOpen(!isOpen)}
          >
            {label}
          </button>
        ) : (
          <Button
            {...(isQuiet && { variant: 'quiet', isSmall: true })}
            aria-expanded={isOpen}
            title={title}
            onClick={() => setOpen(!isOpen)}
          >
            <span className="truncate">{label}</span>
            <ChevronDown size={13} aria-hidden="true" />
          </Button>
        )}
      </Popover.Target>
      <Popover.Dropdown aria-label={panelLabel}>
        <PopoverContext value={true}>{isOpen && children(close)}</PopoverContext>
      </Popover.Dropdown>
    </Popover>
  )
}
