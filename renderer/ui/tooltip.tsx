import { Tooltip as MantineTooltip } from '@mantine/core'
import type { ReactElement, ReactNode } from 'react'
import { KeyHint } from './key-hint.tsx'

export interface TooltipProps {
  readonly label: ReactNode
  readonly shortcut?: string
  /** True for a text that the user waits for, such as the reason why a button is disabled. */
  readonly isUrgent?: boolean
  readonly children: ReactElement
}

/** A text that appears on hover and focus. Do not put essential information into a tooltip. */
export function Tooltip({ label, shortcut, isUrgent, children }: TooltipProps) {
  return (
    <MantineTooltip
      openDelay={isUrgent ? 100 : 450}
      disabled={!label}
      withinPortal
      multiline
      maw={320}
      transitionProps={{ duration: 80 }}
      events={{ hover: true, focus: true, touch: false }}
      label={
        shortcut === undefined ? (
          label
        ) : (
          <span className="row">
            {label} <KeyHint keys={shortcut} />
          </span>
        )
      }
    >
      {children}
    </MantineTooltip>
  )
}
