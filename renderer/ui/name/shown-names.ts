/**
 * Watches all names of the window, and tells each one how to cut itself. One observer measures them after the layout and
 * before the paint, so a scrolling list forces no layout of its own.
 *
 * Every name that is rendered is a neighbour of every other. A name keeps its cut until its room changes, or until a new
 * neighbour could be mistaken for it, so the rows of a list do not flicker while it scrolls.
 */
import { flushSync } from 'react-dom'
import { countColumns, cutName, isAmbiguous, type NamePart } from './cut-name.ts'

/** Absorbs the rounding of widths to fractions of a pixel. */
const SPARE_COLUMNS = 0.1

interface ShownName {
  readonly text: string
  readonly onCut: (parts: readonly NamePart[] | null) => void
  /** In columns. It is null while the name is not rendered, as on a tab in the background. */
  room: number | null
  cut: { readonly room: number; readonly parts: readonly NamePart[] } | null
}

const names = new Map<Element, ShownName>()
/** Names that are not rendered now, but that a shortened name must not be mistaken for. */
const hiddenNeighbours = new Set<readonly string[]>()
let observer: ResizeObserver | null = null

/**
 * The first child of `element` must be as wide as the whole text. `onCut` gets null when the name fits again. Returns a
 * function that ends the watch.
 */
export function watchName(element: Element, text: string, onCut: ShownName['onCut']): () => void {
  observer ??= new ResizeObserver(updateCuts)
  names.set(element, { text, onCut, room: null, cut: null })
  observer.observe(element)
  return () => {
    observer?.unobserve(element)
    names.delete(element)
  }
}

/** Makes these names neighbours of all others, until the returned function is called. */
export function addNeighbours(texts: readonly string[]): () => void {
  hiddenNeighbours.add(texts)
  return () => void hiddenNeighbours.delete(texts)
}

function updateCuts(entries: readonly ResizeObserverEntry[]): void {
  for (const { target } of entries) {
    const name = names.get(target)
    if (name !== undefined) name.room = measureRoom(target, name.text)
  }
  const rendered = [...names.values()].filter(({ room }) => room !== null)
  const neighbours = [...new Set([...rendered.map(({ text }) => text), ...[...hiddenNeighbours].flat()])]
  // A name that is shown several times in the same room has one cut.
  const cuts = new Map(
    rendered.flatMap(({ text, cut }) => (cut === null ? [] : [[`${cut.room} ${text}`, cut] as const])),
  )
  const changed = rendered.filter((name) => {
    const { text, cut } = name
    const room = name.room ?? 0
    const doesFit = room >= countColumns(text)
    if (doesFit ? cut === null : cut?.room === room && !isAmbiguous(text, cut.parts, neighbours)) return false
    const known = cuts.get(`${room} ${text}`)
    if (doesFit) name.cut = null
    else if (known !== undefined && !isAmbiguous(text, known.parts, neighbours)) name.cut = known
    else {
      name.cut = { room, parts: cutName(text, room, neighbours) }
      cuts.set(`${room} ${text}`, name.cut)
    }
    return true
  })
  if (changed.length === 0) return
  flushSync(() => {
    for (const { onCut, cut } of changed) onCut(cut?.parts ?? null)
  })
}

/** The ratio of the two widths needs no size of a character, which depends on the font, the zoom and the system. */
function measureRoom(element: Element, text: string): number | null {
  const wholeWidth = element.firstElementChild?.getBoundingClientRect().width ?? 0
  if (wholeWidth === 0) return null
  return Math.floor((countColumns(text) * element.getBoundingClientRect().width) / wholeWidth + SPARE_COLUMNS)
}
