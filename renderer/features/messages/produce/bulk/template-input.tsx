import { useId, useRef, useState } from 'react'
import { cx } from '../../../../lib/cx.ts'
import { CodeEditor } from '../../../../ui/code-editor/code-editor.tsx'
import type { Suggestions } from '../../../../ui/code-editor/code-editor-props.ts'
import { filterSuggestions } from './template-suggestions.ts'

export interface TemplateInputProps {
  readonly label: string
  readonly value: string
  readonly placeholder?: string
  readonly suggest: ((line: string, caret: number) => Suggestions | null) | undefined
  readonly isInvalid?: boolean
  readonly onChange: (value: string) => void
  readonly onSubmit: () => void
}

const LINE_BREAK = /[\r\n]/

/**
 * A text field that autocompletes `{{…}}` placeholders. It switches to a multi-line editor if the text has line breaks,
 * because an `<input>` element would remove them.
 */
export function TemplateInput(props: TemplateInputProps) {
  const { label, value, onChange, onSubmit, suggest } = props
  // The multi-line editor stays open after the user has deleted the last line break, so that typing is not interrupted.
  const [wasMultiline, setWasMultiline] = useState(false)
  const isMultiline = wasMultiline || LINE_BREAK.test(value)
  if (isMultiline !== wasMultiline) setWasMultiline(isMultiline)
  if (!isMultiline) return <LineInput {...props} />
  return (
    <CodeEditor
      label={label}
      value={value}
      language="plaintext"
      height={62}
      hidesLineNumbers
      onChange={onChange}
      onSubmit={onSubmit}
      {...(suggest === undefined ? {} : { suggest })}
    />
  )
}

function LineInput(props: TemplateInputProps) {
  const { label, value, placeholder, isInvalid, onChange, onSubmit } = props
  const input = useRef<HTMLInputElement>(null)
  const completion = useCompletion(props, input)
  const listId = useId()
  const { items, activeIndex } = completion
  return (
    <span className="template-input">
      <input
        ref={input}
        className={cx('template-input-field mono', /^\{\{[^{}]*\}\}$/.test(value) && 'is-template')}
        aria-label={label}
        aria-invalid={isInvalid === true}
        role="combobox"
        aria-expanded={items.length > 0}
        aria-controls={listId}
        aria-autocomplete="list"
        {...(items.length > 0 ? { 'aria-activedescendant': `${listId}-${activeIndex}` } : {})}
        value={value}
        placeholder={placeholder}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => {
          onChange(event.currentTarget.value)
          completion.update(event.currentTarget)
        }}
        onPaste={(event) => {
          const text = event.clipboardData.getData('text/plain')
          if (!LINE_BREAK.test(text)) return
          event.preventDefault() // the default paste would remove the line breaks
          const { selectionStart, selectionEnd } = event.currentTarget
          onChange(value.slice(0, selectionStart ?? 0) + text + value.slice(selectionEnd ?? 0))
        }}
        onKeyDown={(event) => {
          if (completion.onKeyDown(event)) event.preventDefault()
          else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) onSubmit()
        }}
        onBlur={completion.close}
      />
      <ul
        id={listId}
        role="listbox"
        aria-label="Template values"
        className="template-list"
        hidden={items.length === 0}
      >
        {items.map((item, index) => (
          <li
            key={item.label}
            id={`${listId}-${index}`}
            role="option"
            aria-selected={index === activeIndex}
            onPointerDown={(event) => {
              event.preventDefault() // keeps the focus in the input
              completion.accept(index)
            }}
          >
            <span className="mono">{item.label}</span>
            <span className="mono muted truncate">{item.detail}</span>
          </li>
        ))}
      </ul>
    </span>
  )
}

interface Completion {
  readonly items: Suggestions['items']
  readonly activeIndex: number
  readonly update: (input: HTMLInputElement) => void
  readonly accept: (index: number) => void
  readonly close: () => void
  /** Returns true if the suggestion list handled the key press. */
  readonly onKeyDown: (event: React.KeyboardEvent<HTMLInputElement>) => boolean
}

function useCompletion(
  { value, suggest, onChange }: TemplateInputProps,
  input: React.RefObject<HTMLInputElement | null>,
): Completion {
  const [suggestions, setSuggestions] = useState<Suggestions | null>(null)
  const [activeIndex, setActiveIndex] = useState(0)
  const items = suggestions?.items ?? []
  const close = () => setSuggestions(null)
  const openSuggestions = (element: HTMLInputElement, isTriggeredManually: boolean) => {
    const caret = element.selectionStart ?? 0
    const line = element.value
    const isInBraces = /\{\{[^{}]*$/.test(line.slice(0, caret))
    const allSuggestions = isInBraces || isTriggeredManually ? (suggest?.(line, caret) ?? null) : null
    const matchingItems = allSuggestions === null ? [] : filterSuggestions(line, caret, allSuggestions)
    setSuggestions(
      allSuggestions === null || matchingItems.length === 0
        ? null
        : { ...allSuggestions, items: matchingItems },
    )
    setActiveIndex(0)
  }
  const accept = (index: number) => {
    const item = items[index]
    if (suggestions === null || item === undefined) return
    const caret = suggestions.start + item.insertText.length
    onChange(value.slice(0, suggestions.start) + item.insertText + value.slice(suggestions.end))
    close()
    requestAnimationFrame(() => input.current?.setSelectionRange(caret, caret))
  }
  const onKeyDown = (event: React.KeyboardEvent<HTMLInputElement>): boolean => {
    if (event.key === ' ' && event.ctrlKey) {
      openSuggestions(event.currentTarget, true)
      return true
    }
    if (items.length === 0) return false
    switch (event.key) {
      case 'ArrowDown':
      case 'ArrowUp':
        setActiveIndex((activeIndex + (event.key === 'ArrowDown' ? 1 : -1) + items.length) % items.length)
        return true
      case 'Tab':
      case 'Enter':
        if (event.ctrlKey || event.metaKey || event.shiftKey) return false
        accept(activeIndex)
        return true
      case 'Escape':
        event.stopPropagation() // close only the suggestion list
        close()
        return true
      default:
        return false
    }
  }
  return {
    items,
    activeIndex,
    update: (element) => openSuggestions(element, false),
    accept,
    close,
    onKeyDown,
  }
}
