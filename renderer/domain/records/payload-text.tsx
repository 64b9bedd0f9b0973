import { memo } from 'react'
import { tokenizeJson } from '../../lib/json-lossless.ts'
import { Name } from '../../ui/name/name.tsx'
import '../domain.css'

export interface PayloadTextProps {
  readonly kind: 'null' | 'empty' | 'json' | 'text' | 'binary'
  readonly text: string
  readonly isTruncated?: boolean
  /** If true, the text is truncated to one line. Otherwise it wraps. */
  readonly isInline?: boolean
}

/** Text with more characters than this is shown without syntax highlighting. */
const MAX_COLOURED_CHARACTERS = 100_000

/** Shows the key, value or header of a record as text. Null and empty values are shown as labels. */
export const PayloadText = memo(function PayloadText(props: PayloadTextProps) {
  const { kind, text, isTruncated, isInline } = props
  const className = isInline === true ? 'payload mono truncate' : 'payload payload--block mono'
  if (kind === 'null') return <span className="payload-word">null</span>
  if (kind === 'empty') return <span className="payload-word">empty</span>
  const tokens =
    kind === 'json' && isTruncated !== true && text.length <= MAX_COLOURED_CHARACTERS
      ? tokenizeJson(text)
      : null
  return (
    <span className={className}>
      {kind === 'binary' && <span className="payload-word">hex </span>}
      {tokens === null
        ? text
        : tokens.map((token) => (
            <span key={token.start} className={`json-${token.type}`}>
              {text.slice(token.start, token.end)}
            </span>
          ))}
      {isTruncated === true && <span className="payload-word"> …</span>}
    </span>
  )
})

/** Keys often share a prefix, so a narrow column keeps their end. */
export function KeyText({ text }: { readonly text: string }) {
  return (
    <span className="mono truncate fill" title={text}>
      <Name text={text} />
    </span>
  )
}

export function AbortedMark() {
  return (
    <span className="payload-word aborted-mark" title="The producer aborted the transaction of this record.">
      aborted
    </span>
  )
}
