import type { ReactNode } from 'react'
import type { ChangePreview } from '#contract/kafka/changes'
import { ValueChanges } from '../../domain/changes/value-change.tsx'
import { cx } from '../../lib/cx.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Name } from '../../ui/name/name.tsx'

export interface ChangeLineProps {
  readonly preview: ChangePreview
  /** The content at the start of the line: a check box, or an icon for the result. */
  readonly leadingContent: ReactNode
  /** Text after the values: the expected effect, the result or an error. */
  readonly note: string
  readonly tone: 'notice' | 'bad' | null
  readonly isMuted?: boolean
  /** An input field. While the user edits the change, it is shown instead of the old and new values. */
  readonly editor?: ReactNode
  /** Actions on the right. */
  readonly children?: ReactNode
}

/** Shows one change: the affected resource, the property, the old and new values, and the expected effect. */
export function ChangeLine(props: ChangeLineProps) {
  const { preview, leadingContent, note, tone, isMuted, editor, children } = props
  const isDeletion = preview.after === null
  return (
    <li className={cx('change-line', isMuted === true && 'muted')}>
      {leadingContent}
      <Name text={preview.objectName} wraps />
      {editor ? (
        <span className="row">
          {preview.property} {editor}
        </span>
      ) : (
        <span>
          {isDeletion && <span className="change-line-deletion">{preview.action} </span>}
          <ValueChanges preview={preview} />
        </span>
      )}
      <span className="truncate change-line-note">
        {tone === null ? note : <StateDot tone={tone} label={note} />}
      </span>
      <span className="change-line-actions">{children}</span>
    </li>
  )
}
