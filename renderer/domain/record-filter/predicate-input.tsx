import { type KeyboardEvent, useEffect, useRef } from 'react'
import { KeyHint } from '../../ui/key-hint.tsx'
import type { SearchScope } from './suggestions.ts'

export interface PredicateInputProps {
  readonly value: string
  readonly onChange: (value: string) => void
  readonly onSubmit: (scope: SearchScope) => void
  readonly onCancel: () => void
}

const EXAMPLES = [
  'value.total > 100 && value.currency === "EUR"',
  'value.lines.some((line) => line.sku === "lamp")',
  'headers.source !== "load-test" && partition < 3',
]

/**
 * The editor for a JavaScript filter condition. Pressing Enter starts the search, and Shift+Enter inserts a line break.
 */
export function PredicateInput({ value, onChange, onSubmit, onCancel }: PredicateInputProps) {
  const textAreaRef = useRef<HTMLTextAreaElement>(null)
  useEffect(() => textAreaRef.current?.focus(), [])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing || event.shiftKey) return
    if (event.key === 'Escape') {
      event.stopPropagation()
      onCancel()
    } else if (event.key === 'Enter') {
      event.preventDefault()
      onSubmit(event.ctrlKey || event.metaKey ? 'all' : 'newest')
    }
  }
  return (
    <>
      <textarea
        ref={textAreaRef}
        className="predicate-input mono"
        aria-label="JavaScript condition"
        rows={1}
        spellCheck={false}
        placeholder={EXAMPLES[0]}
        value={value}
        onChange={(event) => onChange(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
      <div className="suggestions predicate-help" onMouseDown={(event) => event.preventDefault()}>
        <p>
          Write a condition that is true for the records that you want to see. It can use <code>key</code>,{' '}
          <code>value</code> (parsed JSON, or text), <code>headers</code>, <code>partition</code>,{' '}
          <code>offset</code> and <code>timestamp</code>.
        </p>
        {EXAMPLES.map((example) => (
          <button key={example} type="button" className="suggestion mono" onClick={() => onChange(example)}>
            {example}
          </button>
        ))}
        <p className="predicate-keys">
          <KeyHint keys="Enter" /> newest records <KeyHint keys="mod+Enter" /> whole range{' '}
          <KeyHint keys="shift+Enter" /> new line
        </p>
      </div>
    </>
  )
}
