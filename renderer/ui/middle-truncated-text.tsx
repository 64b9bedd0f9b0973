import type { CSSProperties } from 'react'
import './middle-truncated-text.css'

const DEFAULT_TAIL_LENGTH = 14

export interface MiddleTruncatedTextProps {
  readonly text: string
  /** Number of characters at the end that are always visible. */
  readonly tailLength?: number
}

/**
 * Shows a name, with an ellipsis in the middle if it is too long. Both ends stay visible, because similar names often
 * differ at the start or at the end. The parent element must have a width and a monospaced font.
 */
export function MiddleTruncatedText({ text, tailLength = DEFAULT_TAIL_LENGTH }: MiddleTruncatedTextProps) {
  if (text.length <= 2 * tailLength) return text
  return (
    <span className="middle-truncated-text" style={{ '--tail': tailLength } as CSSProperties}>
      <span>{text.slice(0, -tailLength)}</span>
      <span>{text.slice(-tailLength)}</span>
    </span>
  )
}
