/** Draws a part of a text with its matches. A UUID, a time and a frame of a stack trace each stay on one line. */
import { Fragment, type ReactNode } from 'react'
import { isFrame } from '#logic/records/stack-trace'
import type { Match } from '#logic/records/text-matches'

/** The matches in one text, in order, and the one to which the view scrolls. */
export interface Marks {
  readonly matches: readonly Match[]
  readonly current: Match | null
}

export const NO_MARKS: Marks = { matches: [], current: null }

const UNBROKEN =
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\d(?:[T ][\d:.]{5,18}(?:Z|[+-][\d:]{2,5})?)?/gi
/** In a longer text, an element for each id or line would be slow. */
const MAX_ARRANGED_CHARACTERS = 100_000
/** A stack trace in a JSON string has its line breaks and tabs as escapes. */
const HAS_FRAME = /\n[ \t]{1,20}at |\\n(?:\\t| {1,20})at /

export interface MarkedTextProps extends Partial<Match> {
  readonly text: string
  readonly marks: Marks
}

export function MarkedText({ text, marks, start = 0, end = text.length }: MarkedTextProps) {
  const matches = marks.matches.filter((match) => match.end > start && match.start < end)
  const mark = (from: number, to: number) =>
    wrapRanges({ start: from, end: to }, matches, {
      plain: (range) => text.slice(range.start, range.end),
      wrap: (range, match) => (
        <mark aria-current={match === marks.current}>{text.slice(range.start, range.end)}</mark>
      ),
    })
  const keepWhole = (from: number, to: number) =>
    wrapRanges({ start: from, end: to }, listRanges(text.slice(from, to), UNBROKEN, from), {
      plain: (range) => mark(range.start, range.end),
      wrap: (range) => <span className="nowrap">{mark(range.start, range.end)}</span>,
    })
  if (end - start > MAX_ARRANGED_CHARACTERS) return mark(start, end)
  const source = text.slice(start, end)
  if (!HAS_FRAME.test(source)) return keepWhole(start, end)
  const lineEnds = listRanges(source, source.includes('\n') ? /\r?\n/g : /(?:\\r)?\\n/g, start)
  return [...lineEnds, { start: end, end }].map(({ start: to }, index) => {
    const from = lineEnds[index - 1]?.end ?? start
    const line = text.slice(from, to)
    const hasMatch = matches.some((match) => match.end > from && match.start < to)
    if (hasMatch || !isFrame(line.replace(/^\\t/, '  '))) return <div key={from}>{keepWhole(from, to)}</div>
    // The package gives way first, then the class. The method and its line number stay.
    const frame = line.replace(/^\\t/, '').trim()
    const methodStart = Math.max(0, frame.lastIndexOf('.', frame.indexOf('(')))
    const classStart = frame.lastIndexOf('.', methodStart - 1) + 1
    return (
      <div key={from} className="stack-frame" title={frame}>
        <span>{frame.slice(0, Math.min(classStart, methodStart))}</span>
        <span>{frame.slice(classStart, methodStart)}</span>
        <span>{frame.slice(methodStart)}</span>
      </div>
    )
  })
}

function listRanges(text: string, pattern: RegExp, shift: number): Match[] {
  return Array.from(text.matchAll(pattern), ({ index, 0: found }) => ({
    start: shift + index,
    end: shift + index + found.length,
  }))
}

/** Draws `whole` in pieces: `wrap` for the parts that lie in one of the ordered `ranges`, and `plain` for the rest. */
function wrapRanges(
  whole: Match,
  ranges: readonly Match[],
  draw: { plain: (piece: Match) => ReactNode; wrap: (piece: Match, range: Match) => ReactNode },
): ReactNode {
  const nodes: ReactNode[] = []
  let position = whole.start
  for (const range of ranges) {
    const piece = { start: Math.max(position, range.start), end: Math.min(whole.end, range.end) }
    if (piece.start >= piece.end) continue
    nodes.push(
      <Fragment key={position}>
        {draw.plain({ start: position, end: piece.start })}
        {draw.wrap(piece, range)}
      </Fragment>,
    )
    position = piece.end
  }
  return [...nodes, <Fragment key="rest">{draw.plain({ start: position, end: whole.end })}</Fragment>]
}
