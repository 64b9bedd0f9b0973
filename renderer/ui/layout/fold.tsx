import { ChevronRight } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import './fold.css'

export interface FoldProps {
  readonly title: ReactNode
  /** Follows the title while the fold is closed. */
  readonly summary?: ReactNode
  readonly startsOpen?: boolean
  /** For an error inside. The fold stays open when the error is fixed. */
  readonly mustBeOpen?: boolean
  readonly children: ReactNode
}

/** Content that few users need. It is rendered only while the fold is open. */
export function Fold({ title, summary, startsOpen = false, mustBeOpen = false, children }: FoldProps) {
  const [isOpen, setIsOpen] = useState(startsOpen)
  if (mustBeOpen && !isOpen) setIsOpen(true)
  return (
    <div className="fold">
      <button type="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        <ChevronRight size={14} aria-hidden="true" />
        <span>{title}</span>
        {!isOpen && <span className="muted truncate fill">{summary}</span>}
      </button>
      {isOpen && children}
    </div>
  )
}
