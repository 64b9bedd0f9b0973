import { Check } from 'lucide-react'
import type { ReactNode } from 'react'
import { Button } from './button.tsx'
import './notice.css'

export interface NoticeProps {
  /** `good` reports a success, and `neutral` work in progress. Default: a warning. */
  readonly tone?: 'neutral' | 'good' | 'notice' | 'bad'
  /** Set it if screen readers must announce the notice when it appears. */
  readonly role?: 'status' | 'alert' | 'note'
  /** The code of the caveat or the error that the notice shows. Tests find the notice by it. */
  readonly code?: string | undefined
  readonly onDismiss?: (() => void) | undefined
  /** The text, and small buttons for the next step. */
  readonly children: ReactNode
}

/** A band across a page, pane or dialog. */
export function Notice({ tone = 'notice', role, code, onDismiss, children }: NoticeProps) {
  return (
    <div className={`notice notice--${tone}`} role={role} data-code={code}>
      {tone === 'good' && <Check size={14} aria-hidden="true" />}
      {children}
      {onDismiss && (
        <Button isSmall onClick={onDismiss}>
          Dismiss
        </Button>
      )}
    </div>
  )
}
