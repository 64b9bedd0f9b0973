import { memo, type ReactNode } from 'react'
import { findEnvelope } from '#broker/data'
import type { PayloadPreview } from '#contract/kafka/messages'
import type { PayloadFormats } from '#contract/payload-formats'
import { readInteger } from '#logic/records/hex-text'
import type { Match } from '#logic/records/text-matches'
import { Name } from '../../../ui/name/name.tsx'
import { type Highlighter, previewStartIndex } from '../highlight.ts'
import './record-table.css'

/** Maximum number of characters in a cell. More characters would not be visible. */
const MAX_CELL_CHARACTERS = 280

const PUNCTUATION = /[{}[\]",:]+/g

export interface PreviewTextProps {
  readonly payload: PayloadPreview
  readonly part: 'key' | 'value'
  readonly highlight: Highlighter
  readonly formats: PayloadFormats
}

/**
 * Shows a record key or value on one line. The text starts near the first filter match, so that the match is visible.
 */
export const PreviewText = memo(function PreviewText({
  payload,
  part,
  highlight,
  formats,
}: PreviewTextProps) {
  const { kind, isTruncated } = payload
  if (kind === 'null') return <Placeholder>{part === 'key' ? 'null' : 'tombstone'}</Placeholder>
  if (kind === 'empty') return <Placeholder>empty</Placeholder>
  const isUnknownBinary =
    kind === 'binary' && payload.undecodedReason === undefined && payload.format === undefined
  const integer = isUnknownBinary ? readInteger(payload.text) : null
  if (integer !== null && formats[part] !== 'hex')
    return (
      <span className="preview mono truncate" title={`${integer} (${payload.text})`}>
        {integer} <Placeholder>{payload.sizeBytes === 8 ? 'Long' : 'Integer'}</Placeholder>
      </span>
    )
  const matches = highlight(payload.text, part)
  const isPlainKey =
    part === 'key' &&
    (kind === 'text' || (kind === 'json' && !/^\s*[[{]/.test(payload.text))) &&
    !isTruncated &&
    payload.text.length <= MAX_CELL_CHARACTERS
  if (isPlainKey && matches.length === 0) {
    return (
      <span className="preview mono truncate fill" title={payload.undecodedReason ?? payload.text}>
        <Name text={toSingleLine(payload.text)} />
      </span>
    )
  }
  const { text } = payload
  // Of Connect's envelope, only the payload is shown, unless the search has found nothing but its schema.
  const payloadSpan = findEnvelope(text)?.payload
  const payloadMatch = matches.find((match) => match.start >= (payloadSpan?.start ?? 0))
  const shown =
    payloadSpan && (payloadMatch || matches.length === 0) ? payloadSpan : { start: 0, end: text.length }
  const start = Math.max(shown.start, previewStartIndex(text, payloadMatch ?? matches[0]))
  const end = Math.min(shown.end, start + MAX_CELL_CHARACTERS)
  const showsTrailingEllipsis = end < shown.end || isTruncated
  return (
    <span className="preview mono truncate" title={payload.undecodedReason}>
      {kind === 'binary' && (
        <Placeholder>{payload.undecodedReason === undefined ? 'binary ' : 'not decoded '}</Placeholder>
      )}
      {start > shown.start && <Placeholder>…</Placeholder>}
      {/* The context menu uses `data-start` to find the clicked JSON field. */}
      <span data-start={start}>
        {renderWithMatches(text, { start, end }, { matches, isJson: kind === 'json' })}
      </span>
      {showsTrailingEllipsis && <Placeholder>…</Placeholder>}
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
export function renderWithMatches(
  text: string,
  { start, end }: Match,
  { matches, isJson }: { readonly matches: readonly Match[]; readonly isJson: boolean },
): readonly ReactNode[] {
  const nodes: ReactNode[] = []
  let position = start
  for (const match of matches) {
    if (match.end <= position || match.start >= end) continue
    nodes.push(...renderPlainText(text, { start: position, end: match.start }, isJson))
    nodes.push(
      <mark key={match.start}>{toSingleLine(text.slice(Math.max(position, match.start), match.end))}</mark>,
    )
    position = match.end
  }
  if (position < end) nodes.push(...renderPlainText(text, { start: position, end }, isJson))
  return nodes
}

function renderPlainText(text: string, { start, end }: Match, isJson: boolean): readonly ReactNode[] {
  const segment = toSingleLine(text.slice(start, end))
  if (!isJson) return [segment]
  const nodes: ReactNode[] = []
  let position = 0
  for (const { index, 0: punctuation } of segment.matchAll(PUNCTUATION)) {
    if (index > position) nodes.push(segment.slice(position, index))
    // Use the position as the React key, so that React reuses the elements when the virtualized table recycles a row.
    nodes.push(<i key={`${start}-${nodes.length}`}>{punctuation}</i>)
    position = index + punctuation.length
  }
  if (position < segment.length) nodes.push(segment.slice(position))
  return nodes
}

function toSingleLine(text: string): string {
  return text.replace(/\s/g, ' ')
}

/** Returns the index of the payload character at a screen position, or null if there is no text at that position. */
export function payloadCharIndexAt(cell: HTMLElement, x: number, y: number): number | null {
  const content = cell.querySelector<HTMLElement>('[data-start]')
  const caret = document.caretPositionFromPoint(x, y)
  if (content === null || caret === null || !content.contains(caret.offsetNode)) return null
  const range = document.createRange()
  range.setStart(content, 0)
  range.setEnd(caret.offsetNode, caret.offset)
  return Number(content.dataset['start']) + range.toString().length
}
