import { memo, type ReactNode } from 'react'
import type { PayloadPreview } from '#contract/messages'
import { type Highlighter, type Match, previewStart } from './highlight.ts'

/** Maximum number of characters in a cell. More characters would not be visible. */
const MAX_CELL_CHARACTERS = 280

const PUNCTUATION = /[{}[\]",:]+/g

export interface PreviewTextProps {
  readonly payload: PayloadPreview
  readonly part: 'key' | 'value'
  readonly highlight: Highlighter
}

/** A key or value on one line. It starts near the first match, so that the match is visible. */
export const PreviewText = memo(function PreviewText({ payload, part, highlight }: PreviewTextProps) {
  const { kind, isTruncated } = payload
  if (kind === 'null') return <Placeholder>{part === 'key' ? 'null' : 'tombstone'}</Placeholder>
  if (kind === 'empty') return <Placeholder>empty</Placeholder>
  const matchesInPreview = highlight(payload.text, part)
  const excerpt = matchesInPreview.length === 0 ? payload.excerpt : undefined
  const isExcerpt = excerpt !== undefined
  const text = excerpt ?? payload.text
  const matches = isExcerpt ? highlight(text, part) : matchesInPreview
  const start = previewStart(text, matches[0])
  const end = Math.min(text.length, start + MAX_CELL_CHARACTERS)
  const isCut = end < text.length || (isTruncated && !isExcerpt)
  return (
    <span className="preview mono truncate" title={payload.undecodedReason}>
      {kind === 'binary' && (
        <Placeholder>{payload.undecodedReason === undefined ? 'binary ' : 'not decoded '}</Placeholder>
      )}
      {(start > 0 || isExcerpt) && <Placeholder>…</Placeholder>}
      {/* The context menu finds the clicked JSON field from this index. An excerpt has no known index. */}
      <span data-start={isExcerpt ? undefined : start}>
        {renderWithMatches(text, { start, end }, { matches, isJson: kind === 'json' })}
      </span>
      {isCut && <Placeholder>…</Placeholder>}
    </span>
  )
})

function Placeholder({ children }: { readonly children: ReactNode }) {
  return <span className="payload-word">{children}</span>
}

/**
 * Marks the matches in the text and shows the punctuation of JSON in grey. The length of the text must not change,
 * because the context menu finds JSON fields by character index.
 */
function renderWithMatches(
  text: string,
  { start, end }: Match,
  { matches, isJson }: { readonly matches: readonly Match[]; readonly isJson: boolean },
): readonly ReactNode[] {
  const nodes: ReactNode[] = []
  let at = start
  for (const match of matches) {
    if (match.end <= at || match.start >= end) continue
    nodes.push(...renderPlainText(text, { start: at, end: match.start }, isJson))
    nodes.push(<mark key={match.start}>{oneLine(text.slice(Math.max(at, match.start), match.end))}</mark>)
    at = match.end
  }
  if (at < end) nodes.push(...renderPlainText(text, { start: at, end }, isJson))
  return nodes
}

function renderPlainText(text: string, { start, end }: Match, isJson: boolean): readonly ReactNode[] {
  const part = oneLine(text.slice(start, end))
  if (!isJson) return [part]
  const nodes: ReactNode[] = []
  let at = 0
  for (const { index, 0: punctuation } of part.matchAll(PUNCTUATION)) {
    if (index > at) nodes.push(part.slice(at, index))
    // The React key does not depend on the text, so that a reused row keeps its elements.
    nodes.push(<i key={`${start}-${nodes.length}`}>{punctuation}</i>)
    at = index + punctuation.length
  }
  if (at < part.length) nodes.push(part.slice(at))
  return nodes
}

function oneLine(text: string): string {
  return text.replace(/\s/g, ' ')
}

/** Returns the offset in the payload's text at a screen position, or null if the point is not on the text. */
export function payloadOffsetAt(cell: HTMLElement, x: number, y: number): number | null {
  const content = cell.querySelector<HTMLElement>('[data-start]')
  const caret = document.caretPositionFromPoint(x, y)
  if (content === null || caret === null || !content.contains(caret.offsetNode)) return null
  const range = document.createRange()
  range.setStart(content, 0)
  range.setEnd(caret.offsetNode, caret.offset)
  return Number(content.dataset['start']) + range.toString().length
}
